"""`scan --reports` and `--annotate` beside an API server that misbehaves. tests/e2e has them beside a real one."""

import json

import pytest
from fake_api_server import FakeApiServer, Handler, Scanner, status
from stored_objects import GOOD, MISSPELT, TEMPO, codes, monitor, overrides, querier, report_of
from support.without_chart import own_files, own_workload

WRITES = "tempo_admission_api_writes_total"


class Writable(Handler):
    """Stores reports, and answers the patch of a Service as if no webhook were there."""

    def do_GET(self):
        if self.path.endswith("/v1alpha2") and not self.server.api.faults.get("v1alpha2"):
            return self.answer(200, {"kind": "APIResourceList", "resources": [{"name": "policyreports"}]})
        return super().do_GET()

    def do_POST(self):
        if self.path.endswith("/events"):
            return super().do_POST()
        api, text = self.server.api, self.rfile.read(int(self.headers.get("Content-Length", 0)))
        api.writes.append(self.command)
        if api.faults.get("writes"):
            return api.faults["writes"].pop(0)(self)
        if self.command == "DELETE":
            del api.reports[self.path.rsplit("/", 1)[1]]
        elif self.command != "PATCH":
            api.reports[json.loads(text)["metadata"]["name"]] = json.loads(text)
        return self.answer(200, {})

    do_PUT = do_DELETE = do_PATCH = do_POST  # noqa: N815 - http.server chooses the names


@pytest.fixture
def api(certs, tmp_path):
    with FakeApiServer(certs, tmp_path, handler=Writable) as server:
        server.writes, server.reports = [], server.objects.setdefault("policyreports", {})
        yield server


def writes_of_scan(api, *flags):
    api.writes.clear()
    api.requests.clear()
    done = api.scan(*flags)
    assert api.asked("services"), done.stderr
    return api.writes


def test_a_report_is_written_only_when_it_changes_and_an_incomplete_scan_removes_none(api):
    api.reports["theirs"] = {"metadata": {"name": "theirs", "namespace": "tempo"}}
    for text, writes in ((MISSPELT, ["POST"]), (MISSPELT, []), (GOOD, ["PUT"]), (GOOD, [])):
        api.store(overrides(text))
        assert writes_of_scan(api, "--reports") == writes
    api.objects["configmaps"].clear()
    api.faults["configmaps"] = [status(403)]
    assert writes_of_scan(api, "--reports") == []
    assert writes_of_scan(api, "--reports") == ["DELETE"] and list(api.reports) == ["theirs"]


def test_a_report_is_bounded_shows_no_value_and_keeps_its_ids_when_lines_move(api):
    def report_for(text):
        api.store(overrides(text))
        api.scan("--reports")
        return api.reports["tempo-admission-ConfigMap-runtime"]

    def ids(report):
        return {one["properties"]["resultID"] for one in report["results"]}

    text = "overrides:\n" + "".join(f"  t{number}: {{{'<' * 900}: marker-of-a-value}}\n" for number in range(300))
    report = report_for(text)
    as_go_writes_it = json.dumps(report).replace("<", "\\u003c")
    assert len(as_go_writes_it) < 2**20 and "marker-of-a-value" not in as_go_writes_it
    assert len(ids(report)) == 100 < report["summary"]["fail"]
    assert ids(report_for(f"# a comment\n{text}")) == ids(report)


def test_a_cluster_without_a_report_api_is_scanned_and_told(api):
    api.store(overrides(MISSPELT))
    api.faults = {"v1alpha2": [status(404)], "v1alpha1": [status(404)]}
    done = api.scan("--reports")
    assert done.returncode == 2 and b"has neither policyreports" in done.stderr and b"overrides/unknown-field" in done.stdout


@pytest.mark.parametrize(("fault", "result", "sent"), [(status(403), "forbidden", 2), (status(429, Retry_After=3600), "throttled", 1)])
def test_scanning_goes_on_after_a_refused_write(api, tmp_path, fault, result, sent):
    api.store(overrides(MISSPELT), querier())
    api.faults["writes"] = [fault]
    with Scanner(api, tmp_path / "log", "--reports") as scanner:
        assert scanner.metric(WRITES, kind="report", result=result) == scanner.metric("tempo_admission_scan_complete") == 1
        assert scanner.lines("write failed") and len(api.writes) == sent
        scanner.again()
    assert len(api.reports) == 2


def test_a_service_that_stays_unpatched_is_not_hammered(api, tmp_path):
    api.store(querier())
    with Scanner(api, tmp_path / "log", "--annotate") as scanner:
        scanner.again()
        assert api.writes == ["PATCH"] and scanner.metric(WRITES, kind="Service", result="unpatched") == 1


@pytest.mark.parametrize(("rules", "flags"), [
    ("", ["--webhook-mode=warn"]), ("", ["--mode=audit"]), ("namespaceModes: [{namespaces: [tempo], mode: warn}]", []),
    ("", ['--object-selector={"matchLabels": {"a": "b"}}'])])
def test_no_service_is_written_unless_the_webhook_enforces(api, policy, rules, flags):
    api.store(querier())
    assert writes_of_scan(api, "--annotate", "--policy", policy(f"extends: default\n{rules}\n"), *flags) == []


@pytest.mark.parametrize("flag", ["--skip-service-monitors", "--upgrade=3.0"])
def test_annotate_is_refused_with_a_flag_that_could_make_it_wrong(api, flag):
    api.store(querier())
    done = api.scan("--annotate", flag)
    assert (done.returncode, api.writes) == (2, []) and b"leave out" in done.stderr


@pytest.mark.parametrize("objects", [[querier(), monitor("all", TEMPO)],
                                     [querier() | {"spec": querier()["spec"] | {"type": "LoadBalancer"}}]])
def test_a_service_that_annotations_could_harm_is_skipped_and_reported(api, objects):
    api.store(*objects)
    assert "scan/not-annotated" in codes(report_of(api, "--annotate")) and api.writes == []


def test_a_namespace_that_is_being_deleted_is_no_failure(api):
    api.store(querier())
    api.faults["writes"] = [status(403, {"kind": "Status", "details": {"causes": [{"reason": "NamespaceTerminating"}]}})]
    assert api.scan("--reports").returncode == 0 and api.writes == ["POST"]


def test_no_patch_is_sent_that_the_guard_refuses(api, policy):
    api.store(querier(labels={"name": "querier"}))
    rules = policy("extends: default\nservices: [{name: jsonnet, selector: {matchLabels: {name: querier}}, annotations: {a: b}}]")
    assert "scan/not-annotated" in codes(report_of(api, "--annotate", "--policy", rules)) and api.writes == []


def test_a_scan_says_that_it_may_not_list_pod_monitors(api):
    api.store(querier(), monitor("other", {"a": "b"}))
    api.faults["podmonitors"] = [status(403)]
    api.faults["v1"] = [status(200, {"kind": "APIResourceList", "resources": [{"name": "podmonitors"}]})]
    done = api.scan()
    assert done.returncode == 0 and b"scan.podMonitors" in done.stderr


def test_gauges_and_reports_count_the_violations_that_the_list_has_no_room_for(api, policy, tmp_path):
    entry = "{ingestion: {rate_limit_bytes: 9000000, burst_size_bytes: 9000000}}"
    api.store(overrides("overrides:\n" + "".join(f"  t{number}: {entry}\n" for number in range(250))))
    rules = policy("extends: default\ntenants: [{name: overrides, limits: [{path: ingestion.rate_limit_bytes, max: 8MB}]}]\n")
    with Scanner(api, tmp_path / "log", "--policy", rules, "--reports") as scanner:
        scanner.again()
        report = api.reports["tempo-admission-ConfigMap-runtime"]
        assert len(report["results"]) < report["summary"]["fail"] == 250
        assert scanner.metric("tempo_admission_scan_findings", severity="error") == 250
        assert scanner.metric("tempo_admission_scan_finding_codes", code="tenants/above-maximum") == 250
        assert scanner.metric("tempo_admission_scan_findings", severity="warning") == report["summary"]["warn"]


def test_a_report_quotes_nothing_of_the_policy(api, policy):
    api.store(own_files(), own_workload())
    rules = policy("extends: default\nexempt: {users: [firefighter]}\ntenants: [{name: overrides, allowedChangers: [operator-on-duty]}]")
    printed, written = api.scan("--reports", "--policy", rules).stdout.decode(), json.dumps(api.reports)
    assert "scan/unguarded" in written
    assert all(name in printed and name not in written for name in ("firefighter", "operator-on-duty"))
