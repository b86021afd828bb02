"""Each example of a policy in the manual can be pasted into Helm values. It admits one write, and refuses or patches another."""

import json
import re
import shutil

import jsonschema
import pytest
import yaml
from repositories import Report, flux
from support.objects import config_map, in_namespace, named, service, with_annotations, with_labels, with_metadata, with_spec
from support.program import ROOT, run
from support.writes import Policy, rate, tenants

PAGES = ["annotating-services.md", "validating-tenants.md", "policy.md", "policy-tenants.md", "ignoring.md"]
WHOLE_FILE = "policy.md: The whole file"
CHART = ROOT / "charts/tempo-admission"
# The manual describes these uses in words, or on a page that is not in PAGES.
FURTHER_EXAMPLES = """
users and groups:
  tenants: [{name: overrides, allowedChangers: [jane, {group: "system:serviceaccounts:delivery"}]}]
the default charts:
  recognize: {charts: [tempo, tempo-distributed, grafana-tempo], unlabelled: true}
values that are filled in:
  services:
  - name: component-metrics
    selector: {matchLabels: {app.kubernetes.io/name: tempo}}
    ports: [http-metrics]
    annotations: {prometheus.io/scrape: "true", prometheus.io/port: '{{ port "http-metrics" }}'}
restricted changes:
  tenants:
  - name: overrides
    allowedChangers: ["system:serviceaccount:tempo:provisioner"]
    deleteProtection: true
    changes:
      immutable: [ingestion.tenant_shard_size]
      maxChange: [{path: ingestion.rate_limit_bytes, percent: 50}]
      removalAnnotation: example.com/remove-tenants
every key of a rule for tempo.yaml:
  configs:
  - name: config
    mode: enforce
    selector: {matchLabels: {app.kubernetes.io/name: tempo}}
    key: tempo.yaml
    tempoVersion: "3.0"
    secrets: true
    limits: [{path: storage.trace.backend, allowed: [s3, gcs]}, {path: internal_server, forbidden: true}]
modes of namespaces:
  mode: enforce
  namespaceModes:
  - {namespaces: [tempo-prod], mode: enforce}
  - {namespaces: ["staging-*"], mode: warn}
  - {namespaces: ["*"], mode: audit}
only Services are enforced:
  tenants: [{name: overrides, mode: audit}, {name: declared-tenants, mode: audit}]
  configs: [{name: config, mode: audit}]
  lossMode: audit
  workloadMode: audit
  operatorMode: audit
an exception for a tenant:
  tenants:
  - name: overrides
    limits:
    - {path: ingestion.rate_limit_bytes, max: 50MB}
    - {path: ingestion.rate_limit_bytes, max: 100MB, tenants: [checkout], exception: true}
a lowered and a raised severity:
  severity: {tenants/required-field: warning, overrides/no-rate-limit: error}
  tenants: [{name: overrides, limits: [{path: global.max_bytes_per_trace, required: true}]}]
"""
SCHEME = "service.beta.kubernetes.io/aws-load-balancer-scheme"
BALANCER = (with_labels({"app.kubernetes.io/component": "distributor"}),
            with_spec(type="LoadBalancer", ports=[{"name": "otlp", "port": 4317}]))
TYPO = {"a": {"ingestion": {"rate_limit_byte": 1}}}
HEADER = {"metrics_generator": {"remote_write_headers": {"Authorization": "${TOKEN}"}}}
SIZE = {"global": {"max_bytes_per_trace": 5000000}}
PROVISIONER = "system:serviceaccount:tempo:provisioner"


def yaml_blocks(page):
    """Yields the heading and the text of each YAML block that has more than comments."""
    heading = ""
    for title, block in re.findall(r"(?ms)^#+ ([^\n]*)|^```yaml\n(.*?)^```", re.sub(r"(?ms)^```(sh|text)\n.*?^```", "", page.read_text())):
        heading = title or heading
        if re.search(r"(?m)^[^#\n]", block):
            yield heading, block


def shown_examples():
    """{"page: heading": the parsed example}; the second under one heading ends in " 2"."""
    found = {}
    for page in PAGES:
        for heading, block in yaml_blocks(ROOT / "docs" / page):
            name = f"{page}: {heading}"
            found[f"{name} 2" if name in found else name] = yaml.safe_load(block)
    return found


def examples():
    """{name: the policy} of the manual's examples and of the further ones."""
    shown = {name: example if name == WHOLE_FILE else example["policy"] for name, example in shown_examples().items()}
    return shown | yaml.safe_load(FURTHER_EXAMPLES)


def keeping(retention):
    return rate(5, compaction={"block_retention": retention})


def with_dimension(name):
    generator = {"processors": ["span-metrics"], "processor": {"span_metrics": {"dimensions": [name]}}}
    return tenants({"a": rate(5, metrics_generator=generator)})


def config(backend, version):
    text = f"storage: {{trace: {{backend: {backend}, local: {{path: /var/tempo}}, s3: {{bucket: a, endpoint: s3.example.com}}}}}}"
    return config_map({"tempo.yaml": text}, with_labels({"app.kubernetes.io/version": version}))


def declaration(policy):
    text = f"tenants: [{{name: shop}}]\naccess_policies: [{{name: {policy}, realms: [{{tenant: shop}}], scopes: [admin]}}]"
    return config_map({"tenants.yaml": text}, with_metadata(labels={"tempo-admission.io/tenants": "true"}))


def by_hand(entries):
    return config_map({"limits.yml": tenants(entries)["data"]["overrides.yaml"]}, with_metadata(labels=None), named("trace-limits"),
                      in_namespace("tracing"))


OLD = with_labels({"app.kubernetes.io/instance": "old-tempo", "app.kubernetes.io/version": "3.0.3"})
BY_CHART = with_labels({"app.kubernetes.io/name": "traces", "helm.sh/chart": "tempo-distributed-2.26.2"})
BY_ALIAS = with_labels({"app.kubernetes.io/name": "traces", "helm.sh/chart": "traces-2.26.2"})
TRACING = in_namespace("tracing")
SINCE_2_10 = {"a": rate(5, metrics_generator={"max_cardinality_per_label": 1})}

# The admitted write, the other one, and its code or "patched". A write is an object, or (object, stored object, user).
WRITES = {
    "annotating-services.md: Add your own annotations": (
        service(with_labels({"app.kubernetes.io/name": "loki"})), service(*BALANCER), "patched"),
    "validating-tenants.md: Set your own limits": (tenants({"shop": 50, "checkout": 100}), tenants({"shop": 60}), "tenants/above-maximum"),
    "validating-tenants.md: Put tenants into tiers": (
        tenants({"a": 5, "search": 20, "mail": 50, "shop": 100}), tenants({"search": 50}), "tenants/above-maximum"),
    "validating-tenants.md: Require a format for tenant names": (tenants({"team-shop": 5}), tenants({"Shop": 5}), "tenants/name-pattern"),
    "validating-tenants.md: Let only one group change the tenants": (
        (tenants({"a": 5}, with_annotations({"example.com/owner": "jane"})), tenants({"a": 5})),
        (tenants({"a": 6}), tenants({"a": 5})), "tenants/changer-not-allowed"),
    "validating-tenants.md: Prevent deletions and large changes": (
        (tenants({"a": 5}, with_annotations({"example.com/remove-tenants": "b"})), tenants({"a": 5, "b": 5})),
        (None, tenants({"a": 5})), "tenants/delete-protected"),
    "policy.md: Extending a preset": (tenants({"a": 50}), tenants({"a": 51}), "tenants/above-maximum"),
    "policy.md: The whole file": (tenants({"a": keeping("30d")}), tenants({"a": keeping("31d")}), "tenants/above-maximum"),
    "users and groups": ((tenants({"a": 5}), None, "jane"), (tenants({"a": 5}), None, "joe"), "tenants/changer-not-allowed"),
    "policy.md: A ConfigMap without labels": (by_hand({"a": 5}), by_hand(TYPO), "overrides/unknown-field"),
    "policy.md: Objects without the name label": (tenants({"a": 5}, BY_ALIAS), tenants(TYPO, BY_ALIAS), "overrides/unknown-field"),
    "the default charts": (tenants({"a": 5}, BY_CHART), tenants(TYPO, BY_CHART), "overrides/unknown-field"),
    "policy.md: Set the version of a private image": (tenants({"a": 5}), tenants(SINCE_2_10), "overrides/field-of-other-version"),
    "policy.md: Set the version of a private image 2": (
        tenants({"a": 5}, OLD), tenants(SINCE_2_10, OLD), "overrides/field-of-other-version"),
    "policy.md: Environment variables": (
        tenants({"a": {"ingestion": {"rate_limit_bytes": "${RATE}", "burst_size_bytes": "${BURST:-20000000}"}}}),
        tenants({"a": {"ingestion": {"rate_limit_byte": "${RATE}"}}}), "overrides/unknown-field"),
    "values that are filled in": (
        service(with_spec(ports=[{"name": "otlp", "port": 4317}])), service(), "patched"),
    "annotating-services.md: Insisting on a value": (
        service(*BALANCER, with_annotations({SCHEME: "internal"})),
        (service(*BALANCER, with_annotations({SCHEME: "internet-facing"})), service(*BALANCER, with_annotations({SCHEME: "internal"}))),
        "service/different-value"),
    "annotating-services.md: Releases with ServiceMonitors": (
        service(with_labels({"app.kubernetes.io/instance": "my-tempo"})), service(), "patched"),
    "policy-tenants.md: Tenants": (tenants({"*": 5, "team-a": 5}), tenants({"*": 5, "team-test-a": 5}), "tenants/name-denied"),
    "policy-tenants.md: A team's own tenant": (
        tenants({"tempo": 5, "tempo_eu": 5}), tenants({"shop": 5}), "tenants/name-not-allowed"),
    "policy-tenants.md: limits": (tenants({"shop": rate(100, **HEADER)}), tenants({"search": 51}), "tenants/above-maximum"),
    "policy-tenants.md: limits 2": (with_dimension("http.method"), with_dimension("http.url"), "tenants/value-not-allowed"),
    "restricted changes": (
        (tenants({"a": 15}), tenants({"a": 10}), PROVISIONER), (tenants({"a": 16}), tenants({"a": 10}), PROVISIONER),
        "tenants/change-too-large"),
    "policy-tenants.md: Declared tenants": (declaration("platform-admin"), declaration("shop-admin"), "declared/admin-scope"),
    "policy-tenants.md: Retention": (
        tenants({"*": keeping("30d"), "archive-a": keeping("365d")}, TRACING), tenants({"archive-a": keeping("30d")}, TRACING),
        "tenants/below-minimum"),
    "policy-tenants.md: tempo.yaml": (config("s3", "3.0.3"), config("local", "3.0.3"), "tenants/value-not-allowed"),
    "every key of a rule for tempo.yaml": (config("s3", "3.0.3"), config("local", "3.0.3"), "tenants/value-not-allowed"),
    "modes of namespaces": (tenants(TYPO), tenants(TYPO, in_namespace("tempo-prod")), "overrides/unknown-field"),
    "only Services are enforced": (tenants(TYPO), service(), "patched"),
    "an exception for a tenant": (
        tenants({"shop": 50, "checkout": 100}), tenants({"shop": 51}), "tenants/above-maximum"),
    "ignoring.md: Exempting namespaces and users": (tenants(TYPO, in_namespace("sandbox")), tenants(TYPO), "overrides/unknown-field"),
    "ignoring.md: Suppress a finding": (
        tenants({"billing": rate(5, metrics_generator={"remote_write_headers": {"X-Scope-OrgID": "finance"}})}),
        tenants({"billing": TYPO["a"]}), "overrides/unknown-field"),
    "a lowered and a raised severity": (tenants({"a": 5}), tenants({"a": SIZE}), "overrides/no-rate-limit"),
    "ignoring.md: Change a severity": (tenants({"a": 5}), tenants({"a": SIZE}), "overrides/no-rate-limit"),
}


@pytest.mark.parametrize("name", sorted(shown_examples().keys() - {WHOLE_FILE}))
def test_an_example_is_helm_values_that_the_charts_schema_accepts(name):
    example = json.loads(json.dumps(shown_examples()[name], default=str))
    assert list(example) == ["policy"]
    values = yaml.safe_load((CHART / "values.yaml").read_text())
    values["policy"] |= example["policy"]
    jsonschema.validate(values, json.loads((CHART / "values.schema.json").read_text()))


def test_one_example_is_a_complete_file():
    assert run("policy", "validate", "-", stdin=yaml.safe_dump(shown_examples()[WHOLE_FILE])).returncode == 0
    assert shown_examples()[WHOLE_FILE]["kind"] == "Policy"


def test_no_other_page_shows_a_policy_outside_helm_values():
    """The pages of findings are left out, because their examples are inputs for the program."""
    outside = re.compile(r"(?m)^(kind: Policy|(exempt|suppressions|severity|namespaceModes|lossMode|recognize|configs):"
                         r"|(tenants|services):\n- name: .*\n  (limits|selector):)")
    pages = [ROOT / "README.md", *ROOT.glob("docs/*.md"), *ROOT.glob("docs/recipes/*.md")]
    assert [f"{page.name}: {heading}" for page in pages for heading, block in yaml_blocks(page) if outside.search(block)] == [WHOLE_FILE]


def test_every_example_has_its_writes():
    assert examples().keys() == WRITES.keys()


@pytest.mark.parametrize("name", WRITES)
def test_an_example_admits_one_write_and_refuses_or_patches_another(name, tmp_path):
    example = examples()[name]
    if example.get("mode") == "audit":
        example = {key: value for key, value in example.items() if key != "mode" and not key.endswith("Mode")}
    policy = Policy(tmp_path, example)
    admitted, other = (write if isinstance(write, tuple) else (write,) for write in WRITES[name][:2])
    assert not [line for line in policy.warnings() if "weakens the preset" not in line and "only audit" not in line]
    assert policy.refusals(*admitted) == set()
    if WRITES[name][2] == "patched":
        assert (policy.result(*admitted)["patch"], bool(policy.result(*other)["patch"])) == ([], True)
    else:
        assert WRITES[name][2] in policy.refusals(*other)


MAPPING = {"dimension_mappings": [{"name": "user", "source_labels": ["user.id"]}]}


@pytest.mark.parametrize(("span_metrics", "is_refused"), [({"dimensions": ["region"]}, False), ({"dimensions": ["user.id"]}, True),
                                                          (MAPPING, True)])
@pytest.mark.parametrize("place", ["the generator's settings", "the defaults"])
def test_the_example_that_forbids_a_dimension_covers_tempo_yaml(tmp_path, place, span_metrics, is_refused):
    processor = {"processor": {"span_metrics": span_metrics}}
    values = {"the generator's settings": {"metricsGenerator": {"enabled": True, "config": processor}},
              "the defaults": {"overrides": {"defaults": {"metrics_generator": processor}}}}[place]
    policy = Policy(tmp_path, examples()["policy-tenants.md: limits 2"])
    report = Report(tmp_path / "repository", {"release.yaml": flux("2.26.2", values=values)}, ".", "--policy", policy.file)
    assert len(report.errors) == is_refused, report.findings


def values_file(folder, name):
    file = folder / "trial-values.yaml"
    file.write_text(yaml.safe_dump(shown_examples()[name]))
    return file


def check(*arguments, **options):
    """Returns the exit code and the output."""
    done = run("check", *arguments, **options)
    return done.returncode, (done.stdout + done.stderr).decode()


@pytest.fixture
def repository(tmp_path):
    return shutil.copytree(ROOT / "examples/fixed", tmp_path / "repository")


def append(file, text):
    file.write_text(file.read_text() + text)


def test_a_tenant_moves_to_a_higher_tier(tmp_path):
    values = values_file(tmp_path, "validating-tenants.md: Put tenants into tiers")
    fast = yaml.safe_dump(tenants({"search": 50}))
    code, printed = check("--policy", values, "-", stdin=fast)
    assert code == 1 and "hint: write 20000000 or less; ask the platform team for a higher tier" in printed
    promoted = yaml.safe_load(values.read_text())
    _, middle, highest, _ = promoted["policy"]["tenants"][0]["limits"]
    middle["tenants"].remove("search")
    highest["tenants"].append("search")
    values.write_text(yaml.safe_dump(promoted))
    assert check("--policy", values, "-", stdin=fast)[0] == 0


@pytest.mark.parametrize(("day", "code"), [("2099-01-15", 0), ("2099-01-16", 1)])
def test_the_temporary_tier_includes_its_last_day(tmp_path, day, code):
    values = values_file(tmp_path, "validating-tenants.md: Put tenants into tiers")
    assert check("--policy", values, "--now", day, "-", stdin=yaml.safe_dump(tenants({"mail": 50})))[0] == code


@pytest.mark.parametrize(("user", "is_refused"), [({"userInfo": {"username": "jane", "groups": ["developers"]}}, True),
                                                  ({"userInfo": {"username": "jane", "groups": ["sre"]}}, False), ({}, False)])
def test_only_the_group_changes_the_tenants_if_the_review_has_a_user(tmp_path, user, is_refused):
    request = {"uid": "example", "operation": "UPDATE", "kind": {"version": "v1", "kind": "ConfigMap"}, "namespace": "tempo",
               "oldObject": tenants({"shop": 15}), "object": tenants({"shop": 18}), **user}
    review = {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": request}
    values = values_file(tmp_path, "validating-tenants.md: Let only one group change the tenants")
    code, printed = check("--policy", values, "-", stdin=yaml.safe_dump(review))
    assert (code, "[tenants/changer-not-allowed]" in printed) == (int(is_refused), is_refused)


def test_a_pull_request_with_a_large_change_is_told_the_first_step(tmp_path, repository):
    values = repository / "values.yaml"
    values.write_text(values.read_text().replace("rate_limit_bytes: 5000000\n", "rate_limit_bytes: 8000000\n"))
    policy = values_file(tmp_path, "validating-tenants.md: Prevent deletions and large changes")
    code, printed = check(repository, "--base", ROOT / "examples/fixed", "--policy", policy)
    assert code == 1 and "[tenants/change-too-large]" in printed and "change it in several steps, first to 7500000" in printed


def test_a_private_image_is_checked_for_the_version_of_the_policy(tmp_path):
    repository = shutil.copytree(ROOT / "examples/tempo-2", tmp_path / "repository")
    append(repository / "values.yaml", "tempo: {image: {registry: registry.example, repository: tempo, tag: prod-17}}\n")
    code, printed = check(repository, "--policy", values_file(tmp_path, "policy.md: Set the version of a private image"))
    assert code == 0 and "judged as 2.9.1: no findings" in printed


def test_a_standalone_file_with_variables_has_no_findings(tmp_path):
    entry = {"ingestion": {"rate_limit_bytes": "${SHOP_RATE}", "burst_size_bytes": "${SHOP_BURST:-20000000}", "max_traces_per_user": 10000},
             "read": {"max_bytes_per_tag_values_query": 1000000}, **SIZE}
    (tmp_path / "overrides.yaml").write_text(yaml.safe_dump({"overrides": {"shop": entry}}))
    code, printed = check("--policy", values_file(tmp_path, "policy.md: Environment variables"), tmp_path / "overrides.yaml")
    assert code == 0 and "1 file: 0 errors, 0 warnings" in printed


def test_the_suppression_hides_its_finding_and_is_counted(repository):
    append(repository / "values.yaml", "    metrics_generator:\n      remote_write_headers:\n        X-Scope-OrgID: finance\n")
    assert "[overrides/foreign-org-id]" in check(".", cwd=repository)[1]
    (repository / ".tempo-admission.yaml").write_text(f"policy: {values_file(repository, 'ignoring.md: Suppress a finding').name}\n")
    code, printed = check(".", cwd=repository)
    assert code == 0 and "0 errors, 0 warnings, 1 suppressed" in printed
