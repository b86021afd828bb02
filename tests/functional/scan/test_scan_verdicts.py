"""What `scan` says about the webhook and about Tempo's needs: guarded, denied, missing, and the plan of an upgrade."""

import json
import re

import pytest
import yaml
from fake_api_server import status
from stored_objects import GOOD, MISSPELT, TEMPO, codes, manifest, overrides, querier, report_of, workload
from support.program import ROOT, check_json, run

CONFIG = "storage: {trace: {backend: local, local: {path: /var/tempo}}}\n"
WITH_TENANTS = CONFIG + "overrides: {per_tenant_override_config: /runtime/overrides.yaml}\n"
SINCE_2_10 = GOOD + "    metrics_generator: {max_active_entities: 5000}\n"
HEAD = "apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\nextends: default\n"
RUNTIME = {"configMap": {"name": "runtime"}}


@pytest.fixture
def extended(tmp_path):
    def write(text):
        (tmp_path / "extended.yaml").write_text(HEAD + text)
        return "--policy", tmp_path / "extended.yaml"
    return write


def tempo(version="2.10.8", runtime=RUNTIME, name="ingester"):
    found = workload({"configMap": {"name": "config"}}, image=f"grafana/tempo:{version}")
    pod = found["spec"]["template"]["spec"]
    pod["volumes"].append({"name": "runtime", **runtime})
    pod["containers"][0]["volumeMounts"].append({"name": "runtime", "mountPath": "/runtime"})
    found["metadata"]["name"] = name
    return found


def config(text=WITH_TENANTS, labels=TEMPO):
    return manifest("ConfigMap", "config", labels, data={"tempo.yaml": text})


def runtime(text, labels=TEMPO):
    return manifest("ConfigMap", "runtime", labels, data={"overrides.yaml": text})


def as_list(objects):
    return json.dumps({"apiVersion": "v1", "kind": "List", "items": objects})


def findings(report, code):
    return [finding for result in report["results"] for finding in result["findings"] if finding["code"] == code]


def result_of(report, name):
    result, = (result for result in report["results"] if result["name"] == name)
    return result


def test_a_refusal_by_label_is_an_error_whose_hint_works(api, extended):
    objects = [tempo(), config(), runtime(SINCE_2_10, {**TEMPO, "app.kubernetes.io/version": "2.8.2"})]
    api.store(*objects)
    for report in (report_of(api), check_json("-", stdin=as_list(objects))[1]):
        found, = findings(report, "manifest/webhook-refuses")
        assert "max_active_entities" in found["message"] and """tempoVersion: "2.10" in its rule 'overrides'""" in found["hint"]
        assert (result_of(report, "runtime")["allowed"], result_of(report, "runtime")["tempoAccepts"]) == (False, True)
    assert api.scan(*extended('tenants: [{name: overrides, tempoVersion: "2.10"}]\n')).returncode == 0


@pytest.mark.parametrize(("chart", "count"), [("1.48.1", 1), ("1.61.2", 1), ("2.26.2", 0)])
def test_values_get_the_refusal_for_the_label_of_their_chart(chart, count):
    values = {"tempo": {"image": {"tag": "2.10.8"}}, "per_tenant_overrides": yaml.safe_load(SINCE_2_10)["overrides"]}
    _, report = check_json("--values", "--chart", f"tempo-distributed@{chart}", "-", stdin=yaml.safe_dump(values))
    assert len(findings(report, "manifest/webhook-refuses")) == count


def test_what_only_the_image_rejects_is_an_error_but_not_denied_and_names_the_workload(api):
    flat = "overrides:\n  team-a: {ingestion_rate_limit_bytes: 1000000, ingestion_burst_size_bytes: 2000000}\n"
    api.store(tempo(), tempo("3.0.3", name="live-store"), config(), runtime(flat, {**TEMPO, "app.kubernetes.io/version": "2.10.8"}))
    result = result_of(report_of(api), "runtime")
    assert result["allowed"]
    assert [found["installations"] for found in result["findings"] if found["severity"] == "error"] == [["tempo/statefulset/live-store"]]


def test_a_mounted_file_without_labels_is_unguarded_and_not_denied(api):
    api.store(tempo(), config(), runtime(MISSPELT, {}))
    done = api.scan()
    assert done.returncode == 1
    assert re.search(r"ConfigMap tempo/runtime:.* unguarded", done.stdout.decode()) and b"would be refused" not in done.stdout
    assert b"kubectl -n tempo label configmap runtime app.kubernetes.io/name=tempo\n" in done.stdout


@pytest.mark.parametrize(("flag", "selector", "is_left_out"), [
    ("--object-selector", {"matchLabels": {"team": "a"}}, True), ("--object-selector", {"matchLabels": TEMPO}, False),
    ("--namespace-selector", {"matchLabels": {"team": "b"}}, True), ("--namespace-selector", {"matchLabels": {"team": "a"}}, False),
    ("--namespace-selector", {}, False)])
def test_what_a_selector_leaves_out_is_unguarded(api, flag, selector, is_left_out):
    api.store(overrides(MISSPELT), querier(), manifest("Namespace", "tempo", {"team": "a"}))
    report = report_of(api, flag, json.dumps(selector), "--namespace", "tempo")
    assert ["unguarded" in result for result in report["results"]] == [is_left_out] * 2
    assert (result_of(report, "runtime")["allowed"], len(findings(report, "scan/unguarded"))) == (is_left_out, is_left_out)
    assert len(api.asked("namespaces")) == (flag == "--namespace-selector" and bool(selector))


@pytest.mark.parametrize("text", ["team=a", "[]", '{"matchlabels": {"a": "b"}}', '{"matchLabels": "a"}',
                                  '{"matchExpressions": [{"key": "a", "operator": "in", "values": ["b"]}]}'])
def test_a_selector_that_is_not_valid_is_refused(api, text):
    done = api.scan("--object-selector", text)
    assert done.returncode == 2 and b"--object-selector: is not a valid label selector" in done.stderr


@pytest.mark.parametrize(("others", "words"), [
    ([], "ConfigMap/runtime does not exist"),
    ([manifest("ConfigMap", "runtime", data={"override.yaml": GOOD})], "ConfigMap/runtime has no key 'overrides.yaml'")])
def test_a_missing_file_of_tenants_is_an_error_of_the_workload(api, others, words):
    api.store(tempo(), config(), *others)
    found, = result_of(report_of(api), "ingester")["findings"]
    assert (found["code"], found["severity"]) == ("scan/missing-file", "error") and found["message"].startswith(words)


@pytest.mark.parametrize("others", [[], [runtime(GOOD)]])
def test_a_component_that_does_not_mount_the_tenants_is_of_the_same_installation(api, others):
    admin = workload({"configMap": {"name": "config"}}, "Deployment", "grafana/tempo:2.10.8")
    api.store(admin, tempo(), config(), *others)
    report = report_of(api)
    assert (len(report["installations"]), report["notJudged"], len(findings(report, "scan/missing-file"))) == (1, [], 1 - len(others))


def test_a_missing_tempo_yaml_is_an_error_unless_the_list_failed(api):
    api.store(tempo())
    assert codes(report_of(api)) == ["scan/missing-file"]
    api.faults["configmaps"] = [status(403)]
    done = api.scan()
    assert (done.returncode, done.stdout) == (2, b"")


@pytest.mark.parametrize("volume", [{"secret": {"secretName": "limits"}}, {"emptyDir": {}},
                                    {"projected": {"sources": [{"secret": {"name": "limits"}}, {"configMap": {"name": "config"}}]}}])
def test_a_file_that_may_be_elsewhere_is_listed_as_not_judged(api, volume):
    api.store(tempo(runtime=volume), config())
    assert (api.scan().returncode, api.scan("--fail-on", "not-judged").returncode) == (0, 1)


@pytest.mark.parametrize("code", ["scan/missing-file", "scan/not-restarted", "scan/not-restorable", "scan/unguarded"])
@pytest.mark.parametrize("example", ["Bad", "Good"])
def test_the_examples_of_the_page(api, code, example):
    section = (ROOT / "docs/findings/scan.md").read_text().split(f"### {code}\n")[1]
    api.store(*yaml.safe_load_all(section.split(f"{example}:\n\n```yaml\n")[1].split("```")[0]))
    others = {"scan/not-restorable": ["declared/unknown-policy"], "scan/unguarded": [code]}.get(code, [])  # one for each file
    assert codes(report_of(api)) == ([*others, code] if example == "Bad" else [])


@pytest.mark.parametrize(("flags", "has_condition"), [([], True), (["--webhook-mode", "audit"], True),
                                                      (["--webhook-mode", "enforce"], False)])
def test_a_stale_port_is_to_be_removed_only_if_the_webhook_puts_it_back(api, flags, has_condition):
    stale = querier()
    stale["metadata"]["annotations"] = {"prometheus.io/scrape": "true", "prometheus.io/port": "3100", "prometheus.io/path": "/metrics"}
    api.store(stale)
    found, = findings(report_of(api, *flags), "service/different-value")
    assert ("once the webhook enforces this rule, run: kubectl annotate" in found["hint"]) == has_condition


@pytest.mark.parametrize("limit", ["ingestion_rate", "ingestion_rate_mb"])
def test_the_tenants_of_mimir_and_loki_are_not_listed(api, limit):
    api.store(runtime(f"overrides:\n  team-a:\n    {limit}: 10\n", {}))
    done = api.scan("--fail-on", "not-judged")
    assert done.returncode == 0 and b"Checked 0 objects" in done.stdout and api.asked("configmaps")


@pytest.mark.parametrize(("text", "is_judged"), [("apiVersion: 1\ndatasources: [{name: Tempo, type: tempo}]\n", False),
                                                 (WITH_TENANTS + "distributor: {receivers: {}}\ndatasources: []\n", True)])
def test_webhook_and_scan_leave_a_data_source_alone(api, extended, text, is_judged):
    source, policy = config(text, {"helm.sh/chart": "tempo-0.1.0"}), extended("configs: [{name: config, mode: enforce}]\n")
    request = {"uid": "1", "operation": "CREATE", "kind": {"group": "", "version": "v1", "kind": "ConfigMap"}, "namespace": "tempo",
               "resource": {"group": "", "version": "v1", "resource": "configmaps"}, "name": "config", "object": source}
    review = {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": request}
    done = run("review", "--phase", "validate", *policy, stdin=json.dumps(review))
    api.store(source)
    assert (not json.loads(done.stdout)["response"]["allowed"], api.scan(*policy, "--fail-on", "not-judged").returncode) == (is_judged,) * 2


@pytest.mark.parametrize(("rule", "text", "allowed", "unguarded"), [
    ("operations: [UPDATE]", MISSPELT, False, False), ("operations: [CREATE]", MISSPELT, True, True),
    ("limits: [{path: ingestion.rate_limit_bytes, max: 5}]", GOOD, True, False),
    ("ratchet: false, limits: [{path: ingestion.rate_limit_bytes, max: 5}]", GOOD, False, False)])
def test_an_error_is_called_denied_only_if_the_next_update_is(api, extended, rule, text, allowed, unguarded):
    api.store(overrides(text))
    report = report_of(api, *extended(f"tenants: [{{name: overrides, {rule}}}]\n"))
    assert (report["summary"]["errors"], report["results"][0]["allowed"], "unguarded" in report["results"][0]) == (1, allowed, unguarded)


@pytest.mark.parametrize(("policy", "is_tolerated"), [
    ("retention: [{max: 10d}]", True), ("tenants: [{name: overrides, tenantIds: {deny: ['team-*']}}]", True),
    ("tenants: [{name: overrides, tenantIds: {deny: ['team-*']}, mode: warn}]", False),
    ("tenants: [{name: overrides, tenantIds: {deny: ['team-*']}, ratchet: false}]", False),
    ("tenants: [{name: overrides, allowedChangers: [bob]}]", False)])
def test_what_only_the_ratchet_lets_pass_cannot_be_restored(api, extended, policy, is_tolerated):
    api.store(overrides(GOOD + "    compaction: {block_retention: 20d}\n"))
    text = api.scan(*extended(policy)).stdout.decode()
    assert "1 object" in text
    assert ("[scan/not-restorable]" in text) == is_tolerated


def test_the_plan_of_an_upgrade_is_that_of_check(api):
    def plan_of(done):
        plan = json.loads(done.stdout)
        steps = [(one["name"], kind, step["code"], step["message"])
                 for one in plan["objects"] for kind in ("breaks", "changes") for step in one[kind]]
        return done.returncode, plan["from"], plan["to"], steps

    objects = [tempo("2.9.0"), config(WITH_TENANTS + "compactor: {compaction: {block_retention: 48h}}\n"), runtime(GOOD)]
    api.store(*objects)
    plan = plan_of(api.scan("--upgrade", "3.0", "--format", "json"))
    assert plan == plan_of(run("check", "--upgrade", "3.0", "--format", "json", "-", stdin=as_list(objects)))
    assert plan[:3] == (1, "2.9", "3.0") and "compactor" in str(plan[3])
    assert api.scan("--upgrade", "3.0", "--every", "1m").returncode == 2


def test_missing_annotations_are_listed_together_for_each_release(api):
    api.store(querier("a"), querier("b"), querier("c", {**TEMPO, "app.kubernetes.io/instance": "u"}))
    text = api.scan().stdout.decode()
    lines = re.findall(r"(?m)^\d Services? of (\S+) lacks? annotations.*\n.*\n +on (.*)", text)
    assert lines == [("tempo/t", "a, b"), ("tempo/u", "c")]
    assert "3 warnings" in text and "Service tempo" not in text
    assert "patched" not in text and b"patched" not in api.scan("--format", "markdown").stdout


def test_the_rest_of_a_credential_after_a_comma_is_not_repeated(api):
    api.store(config("storage:\n  trace:\n    backend: s3\n    s3: {bucket: b, endpoint: e, secret_key: abc,hunter2}\n"))
    for name in ("text", "json"):
        done = api.scan("--format", name)
        assert b"config/unknown-field" in done.stdout and b"hunter2" not in done.stdout


@pytest.mark.parametrize(("path", "is_shown"), [("/var/tempo/wal", True), ("/services/T01/B02/x9Yz", False)])
def test_a_directory_is_shown_in_its_line(api, path, is_shown):
    api.store(config(CONFIG + f"metrics_generator:\n  wal_path: {path}\n"))
    assert (f"wal_path: {path}" in api.scan().stdout.decode()) == is_shown


@pytest.mark.parametrize(("storage", "volume", "loses_traces"), [
    (CONFIG, None, True), (CONFIG, {"emptyDir": {}}, True), (CONFIG, {"persistentVolumeClaim": {"claimName": "data"}}, False),
    ("storage: {trace: {backend: s3, s3: {bucket: traces, endpoint: 'minio:9000'}}}\n", None, False)],
    ids=["no volume", "emptyDir", "claim", "bucket"])
def test_no_restart_is_advised_that_would_delete_the_traces(api, storage, volume, loses_traces):
    section = (ROOT / "docs/findings/scan.md").read_text().split("### scan/not-restarted\n")[1]
    config_map, deployment = yaml.safe_load_all(section.split("Bad:\n\n```yaml\n")[1].split("```")[0])
    config_map["data"]["tempo.yaml"] = storage
    if volume:
        pod = deployment["spec"]["template"]["spec"]
        pod["volumes"].append({"name": "data"} | volume)
        pod["containers"][0]["volumeMounts"].append({"name": "data", "mountPath": "/var/tempo"})
    api.store(config_map, deployment)
    (finding,) = findings(report_of(api), "scan/not-restarted")
    assert ("would delete" in finding["hint"], "rollout restart" in finding["hint"]) == (loses_traces, not loses_traces), finding
