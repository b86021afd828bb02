"""Each example of a policy in the manual admits one write, and refuses or patches another."""

import re
import textwrap

import pytest
import yaml
from repositories import Report, flux
from support.objects import config_map, in_namespace, named, service, with_annotations, with_labels, with_metadata, with_spec
from support.program import ROOT
from support.writes import Policy, rate, tenants

PAGES = ["annotating-services.md", "validating-tenants.md",
         "policy.md", "policy-services.md", "policy-tenants.md", "policy-modes.md", "ignoring.md"]
SCHEME = "service.beta.kubernetes.io/aws-load-balancer-scheme"
BALANCER = (with_labels({"app.kubernetes.io/component": "distributor"}),
            with_spec(type="LoadBalancer", ports=[{"name": "otlp", "port": 4317}]))
TYPO = {"a": {"ingestion": {"rate_limit_byte": 1}}}
HEADER = {"metrics_generator": {"remote_write_headers": {"Authorization": "${TOKEN}"}}}
SIZE = {"global": {"max_bytes_per_trace": 5000000}}
PROVISIONER = "system:serviceaccount:tempo:provisioner"


def examples():
    """{"page: heading": the parsed example}; the second under one heading ends in " 2"."""
    found = {}
    for page in PAGES:
        heading = ""
        for title, block in re.findall(r"(?ms)^#+ ([^\n]*)|^```yaml\n(.*?)^```",
                                       re.sub(r"(?ms)^```(sh|text)\n.*?^```", "", (ROOT / "docs" / page).read_text())):
            heading = title or heading
            if example := block and yaml.safe_load(textwrap.dedent(block)):
                name = f"{page}: {heading}"
                found[f"{name} 2" if name in found else name] = as_policy(example)
    return found


def as_policy(example):
    """An example may be the chart's values, a rule for tenants, or keys of one."""
    if isinstance(example, list):
        return {"tenants": example}
    if "policy" in example:
        return example["policy"]
    return {"tenants": [{"name": "overrides", **example}]} if {"limits", "allowedChangers", "tenantIds"} & example.keys() else example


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
TRACING = in_namespace("tracing")

# The admitted write, the other one, and its code or "patched". A write is an object, or (object, stored object, user).
WRITES = {
    "annotating-services.md: Add your own annotations": (
        service(with_labels({"app.kubernetes.io/name": "loki"})), service(*BALANCER), "patched"),
    "validating-tenants.md: Set your own limits": (tenants({"shop": 50, "checkout": 100}), tenants({"shop": 60}), "tenants/above-maximum"),
    "policy.md: Extending a preset": (tenants({"a": 50}), tenants({"a": 51}), "tenants/above-maximum"),
    "policy.md: The whole file": (tenants({"a": keeping("30d")}), tenants({"a": keeping("31d")}), "tenants/above-maximum"),
    "policy.md: Users and groups": ((tenants({"a": 5}), None, "jane"), (tenants({"a": 5}), None, "joe"), "tenants/changer-not-allowed"),
    "policy.md: A ConfigMap without labels": (by_hand({"a": 5}), by_hand(TYPO), "overrides/unknown-field"),
    "policy.md: Objects without the name label": (tenants({"a": 5}, BY_CHART), tenants(TYPO, BY_CHART), "overrides/unknown-field"),
    "policy.md: Which Tempo it is checked for": (
        tenants({"a": 5}, OLD), tenants({"a": rate(5, metrics_generator={"max_cardinality_per_label": 1})}, OLD),
        "overrides/field-of-other-version"),
    "policy-services.md: Values that the webhook fills in": (
        service(with_spec(ports=[{"name": "otlp", "port": 4317}])), service(), "patched"),
    "policy-services.md: Insisting on a value": (
        service(*BALANCER, with_annotations({SCHEME: "internal"})),
        (service(*BALANCER, with_annotations({SCHEME: "internet-facing"})), service(*BALANCER, with_annotations({SCHEME: "internal"}))),
        "service/different-value"),
    "policy-services.md: Releases with ServiceMonitors": (service(with_labels({"app.kubernetes.io/instance": "my-tempo"})), service(),
                                                          "patched"),
    "policy-tenants.md: Tenants": (tenants({"*": 5, "team-a": 5}), tenants({"*": 5, "team-test-a": 5}), "tenants/name-denied"),
    "policy-tenants.md: A team's own tenant": (tenants({"tempo": 5}), tenants({"shop": 5}), "tenants/name-not-allowed"),
    "policy-tenants.md: limits": (tenants({"shop": rate(100, **HEADER)}), tenants({"search": 51}), "tenants/above-maximum"),
    "policy-tenants.md: limits 2": (with_dimension("http.method"), with_dimension("http.url"), "tenants/value-not-allowed"),
    "policy-tenants.md: Tenants without an entry": (config("s3", "2.10.8"), config("s3", "3.0.3"), "configmap/defaults-above-limit"),
    "policy-tenants.md: Who may change what": (
        (tenants({"a": 15}), tenants({"a": 10}), PROVISIONER), (tenants({"a": 16}), tenants({"a": 10}), PROVISIONER),
        "tenants/change-too-large"),
    "policy-tenants.md: Declared tenants": (declaration("platform-admin"), declaration("shop-admin"), "declared/admin-scope"),
    "policy-tenants.md: Retention": (
        tenants({"*": keeping("30d"), "archive-a": keeping("365d")}, TRACING), tenants({"archive-a": keeping("30d")}, TRACING),
        "tenants/below-minimum"),
    "policy-tenants.md: tempo.yaml": (config("s3", "3.0.3"), config("local", "3.0.3"), "tenants/value-not-allowed"),
    "policy-modes.md: namespaceModes": (tenants(TYPO), tenants(TYPO, in_namespace("tempo-prod")), "overrides/unknown-field"),
    "policy-modes.md: Annotate now, and only audit the rest": (tenants(TYPO), service(), "patched"),
    "ignoring.md: Exempting a tenant from a limit": (
        tenants({"shop": 50, "checkout": 100}), tenants({"shop": 51}), "tenants/above-maximum"),
    "ignoring.md: Exempting namespaces and users": (tenants(TYPO, in_namespace("sandbox")), tenants(TYPO), "overrides/unknown-field"),
    "ignoring.md: Change a severity": (tenants({"a": 5}), tenants({"a": SIZE}), "overrides/no-rate-limit"),
}


def test_every_example_has_its_writes():
    assert examples().keys() == WRITES.keys()


@pytest.mark.parametrize("name", WRITES)
def test_an_example_admits_one_write_and_refuses_or_patches_another(name, tmp_path):
    example = examples()[name]
    for rule in example.get("services", []):
        rule.get("annotations", {}).pop("example.com/contact", None)  # It needs --values-dir.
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
