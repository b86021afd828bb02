"""`scan` against a stand-in for the API server: what it reports, what it serves, and which Events it writes."""

import json
import re
from pathlib import Path

import pytest
from fake_api_server import Scanner, status
from stored_objects import GOOD, MISSPELT, TEMPO, codes, manifest, monitor, overrides, querier, report_of, workload
from support.program import ROOT, check_json, is_sanitized

FINDINGS = "tempo_admission_scan_findings"
COMPLETE = "tempo_admission_scan_complete"


@pytest.mark.parametrize("kind", ["Deployment", "StatefulSet", "DaemonSet"])
def test_a_file_is_judged_as_check_judges_it_for_the_image_that_mounts_it(api, kind):
    objects = [workload({"configMap": {"name": "runtime"}}, kind), overrides(MISSPELT + "# \u2028 \U0001f600\n")]
    objects[1]["data"]["tempo.yaml"] = "storage: {trace: {backend: local, local: {path: /var/tempo}}}\n"
    api.store(*objects)
    scanned, checked = report_of(api), check_json("-", stdin=json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))[1]
    result, = scanned["results"]
    assert (result["tempoVersion"], result["tempoVersionFrom"], result["allowed"]) == ("2.9", "image", False)
    assert codes(scanned) == codes(checked)


def test_a_finding_has_its_line_in_the_file_of_the_config_map(api):
    api.store(overrides(MISSPELT))
    done = api.scan()
    assert done.returncode == 1
    assert "(overrides.yaml:4:14) [overrides/unknown-field]" in done.stdout.decode()
    assert "4 |     global: {max_bytes_per_trase: 1}" in done.stdout.decode()


@pytest.mark.parametrize("name", ["text", "json", "sarif", "junit", "code-quality", "markdown"])
def test_each_format_has_the_finding(api, name):
    api.store(overrides(MISSPELT))
    assert b"overrides/unknown-field" in api.scan("--format", name).stdout


@pytest.mark.parametrize("mode", ["enforce", "audit"])
def test_a_service_that_lacks_annotations_has_one_warning_with_a_command(api, mode):
    api.store(querier())
    finding, = report_of(api, "--mode", mode)["results"][0]["findings"]
    assert (finding["code"], finding["severity"]) == ("service/missing-annotation", "warning")
    assert finding["hint"].endswith("\nkubectl -n tempo patch service querier --type=json --patch='[]'")
    assert (api.scan().returncode, api.scan("--fail-on", "warning").returncode) == (0, 1)


def test_a_monitor_of_another_namespace_is_seen_to_scrape_twice(api):
    far = monitor("far", TEMPO, namespaceSelector={"any": True})
    far["metadata"]["namespace"] = "monitoring"
    api.store(querier(), far, monitor("of-others", {"app": "shop"}))
    assert codes(report_of(api)).count("manifest/scraped-twice") == 1


def test_the_files_that_tempo_mounts_are_judged_whatever_their_names_and_labels(api):
    config = "server: {http_listen_prt: 3200}\noverrides: {per_tenant_override_config: /conf/limits.yml}\n"
    api.store(workload({"configMap": {"name": "traces"}}, labels={}),
              manifest("ConfigMap", "traces", {}, data={"tempo.yaml": config, "limits.yml": MISSPELT}))
    report = report_of(api)
    assert {"config/unknown-field", "overrides/unknown-field"} <= set(codes(report))
    assert [found["file"] for found in report["installations"]] == ["tempo/statefulset/ingester"]


def test_a_config_in_a_secret_is_listed_as_not_judged(api):
    api.store(workload({"secret": {"secretName": "tempo-config"}}))
    listed, = report_of(api)["notJudged"]
    assert (listed["kind"], listed["name"], listed["key"]) == ("Secret", "tempo-config", "tempo.yaml")
    assert api.scan("--fail-on", "not-judged").returncode == 1
    assert api.asked("secrets") == []


def test_the_secret_of_another_program_is_not_listed(api):
    api.store(workload({"secret": {"secretName": "tempo-alerts"}}, image="prom/alertmanager:v0.28.0", labels={}))
    assert report_of(api)["notJudged"] == []


def test_a_partial_scan_reports_its_errors_and_still_fails(api):
    api.store(overrides(MISSPELT))
    api.faults["deployments"] = [status(403)]
    done = api.scan()
    assert done.returncode == 2 and b"max_bytes_per_trase" in done.stdout
    assert done.stderr.decode().endswith("the scan is incomplete\n")


def test_a_misspelt_namespace_is_not_clean(api):
    done = api.scan("--namespace", "temop")
    assert (done.returncode, done.stdout) == (2, b"") and b"no objects in the namespace 'temop'" in done.stderr


def peak_mib(api):
    with Scanner(api, api.token_file.with_name("scan.log")) as scanner:
        assert scanner.metric(COMPLETE) == 1
        return int(Path(f"/proc/{scanner.process.pid}/status").read_text().split("VmHWM:")[1].split()[0]) / 1024


@pytest.mark.skipif(is_sanitized(), reason="a sanitizer keeps what was freed")
def test_memory_does_not_grow_with_objects_of_others(api):
    large = "x" * 200_000

    def store_others(numbers):
        for name in (f"shop-{number}" for number in numbers):
            others = [manifest("ConfigMap", name, {}, data={"overrides.yaml": large}), querier(name, {}),
                      monitor(name, {"app": name}), workload({"configMap": {"name": name}}, image="grafana/loki:3.0.0", labels={})]
            for obj in others:
                obj["metadata"].update(name=name, annotations={} if "data" in obj else {"note": large})
            api.store(*others)

    api.store(querier())
    store_others(range(2))
    before = peak_mib(api)
    store_others(range(2, 42))
    assert peak_mib(api) < before + 4


def test_the_gauges_follow_what_is_stored(api, tmp_path):
    api.store(overrides(MISSPELT), querier())
    with Scanner(api, tmp_path / "scan.log") as scanner:
        assert scanner.metric(FINDINGS, object_namespace="tempo", kind="ConfigMap", object="runtime", severity="error") == 1
        assert scanner.metric(FINDINGS, kind="Service", object="querier", severity="warning") == 1
        api.store(overrides(GOOD))
        api.objects["services"].clear()
        scanner.again()
        assert not [name for name in scanner.metrics() if name.startswith(FINDINGS)]
        assert scanner.metric(COMPLETE) == 1
        assert scanner.terminate() in (0, -15)


def test_the_page_names_each_gauge(api, tmp_path):
    api.store(querier())
    api.store(overrides(MISSPELT))
    documented = set(re.findall(r"(?m)^\| `(tempo_admission_scan_\w+)` \| gauge", (ROOT / "docs/metrics.md").read_text()))
    api.faults["guard"] = [status(200)] * 2
    with Scanner(api, tmp_path / "scan.log", "--webhook-name=guard") as scanner:
        assert {name.split("{")[0] for name in scanner.metrics()} == documented | {"tempo_admission_api_writes_total"}


def test_a_failed_scan_says_so_and_resolves_nothing(api, tmp_path):
    api.store(overrides(MISSPELT))
    with Scanner(api, tmp_path / "scan.log") as scanner:
        api.faults["configmaps"] = [status(500)]
        scanner.again()
        assert (scanner.metric(COMPLETE), scanner.metric(FINDINGS, severity="error")) == (0, 1)
        assert scanner.get("/readyz").status == 200
        scanner.again()
        assert scanner.metric(COMPLETE) == 1
        assert [event["type"] for event in api.events] == ["Warning"]


def test_an_event_is_written_when_findings_change_and_only_then(api, tmp_path):
    api.store(overrides(MISSPELT), overrides(GOOD, "fine"))
    api.objects["configmaps"]["ConfigMap-fine"]["metadata"]["labels"] = {"app.kubernetes.io/name": "tempo"}
    with Scanner(api, tmp_path / "scan.log") as scanner:
        for text in (MISSPELT, "# moved\n" + MISSPELT, MISSPELT + "  team-b:\n", GOOD, GOOD):
            api.store(overrides(text))
            scanner.again()
    assert [(event["type"], event["message"].split(",")[0]) for event in api.events] == [
        ("Warning", "1 error"), ("Warning", "2 errors"), ("Normal", "no findings are left")]
    assert api.events[0]["involvedObject"] == {"apiVersion": "v1", "kind": "ConfigMap", "namespace": "tempo",
                                               "name": "runtime", "uid": "ConfigMap-runtime"}


def test_an_event_that_was_refused_is_written_with_the_next_scan(api, tmp_path):
    api.store(overrides(MISSPELT), querier())
    api.faults["events"] = [status(403)]
    with Scanner(api, tmp_path / "scan.log") as scanner:
        assert "403 Forbidden" in scanner.lines("cannot write an Event")[0]["detail"]
        scanner.again()
    assert [event["involvedObject"]["name"] for event in api.events] == ["querier", "runtime"]


def test_a_changed_policy_needs_no_restart(api, tmp_path, policy):
    api.store(overrides(MISSPELT))
    rule = "tenants:\n- {name: ours, key: overrides.yaml, format: overrides, selector: {matchLabels: {app.kubernetes.io/instance: %s}}}\n"
    with Scanner(api, tmp_path / "scan.log", "--policy", policy(rule % "other")) as scanner:
        assert scanner.metric(FINDINGS) == 0
        policy(rule % "t")
        scanner.again()
        assert scanner.metric(FINDINGS, severity="error") == 1
