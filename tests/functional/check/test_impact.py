"""A warning is an outage, an ordinary one or minor, and the reports rank it so."""

import pytest
from repositories import CONFIG, OLD, Report, argo, helmfile, run, text, write
from support.objects import with_container, with_spec
from support.without_chart import own_files, own_service, own_workload
from support.writes import Policy

MCP = {"tempo.yaml": CONFIG + "query_frontend: {mcp_server: {enabled: true}}\n"}
RATES = "ingestion: {rate_limit_bytes: 7000000, burst_size_bytes: 9000000}"
OTLP = 'otlp: {protocols: {grpc: {endpoint: "0.0.0.0:4317"}}}'


def impacts(folder, files, code, *arguments):
    return [found["impact"] for found in Report(folder, files, ".", *arguments).findings if found["code"] == code]


def release(values, chart="tempo", version="1.24.4"):
    return {"app.yaml": argo(chart, version, valuesObject=values)}


def installation(*replacements, pod=()):
    files = own_files()
    for old, new in replacements:
        files["data"] = {key: value.replace(old, new) for key, value in files["data"].items()}
    return {"all.yaml": text(files, own_service(), own_workload(*pod))}


CASES = {
    "no rate": (installation((RATES, "compaction: {block_retention: 48h}")), "overrides/no-rate-limit", ["outage"]),
    "a written 0": (installation(("7000000", "0"), ("9000000", "0")), "overrides/no-rate-limit", ["ordinary"]),
    "an unused entry": (installation((RATES, "{}"), ("enabled: true", "enabled: false")), "overrides/no-rate-limit", ["ordinary"]),
    "localhost behind a Service": (installation(("0.0.0.0", "localhost")), "config/unreachable-receiver", ["outage"]),
    "a receiver that nobody targets": (installation((OTLP, OTLP + ", zipkin: {}")), "config/unreachable-receiver", ["ordinary"]),
    "Jaeger turned off": (installation((OTLP, OTLP + ", jaeger: {protocols: {}}")), "config/unreachable-receiver", []),
    "no receiver left": (installation((OTLP, "jaeger: {protocols: {}}")), "config/unreachable-receiver", ["outage"]),
    "a moved port": (installation(("3200", "3100")), "config/closed-port", ["outage"]),
    "a probe without its tool": (installation(pod=[with_container(livenessProbe={"exec": {"command": ["curl", "localhost"]}})]),
                                 "manifest/health-check", ["outage"]),
    "two single binaries": (installation(pod=[with_spec(replicas=2)]), "config/broken-ring", ["ordinary"]),
    "an unexpanded variable": (installation(("bucket: spans", 'bucket: "${BUCKET}"')), "config/unexpanded-env", ["ordinary"]),
    "an error": (installation(("ingester", "ingestor")), "config/unknown-field", [None]),
    "the chart's flat format": (release({"tempo": {"metricsGenerator": {"enabled": True}}}, version="1.12.0"),
                                "config/legacy-overrides", ["minor"]),
    "an old chart": (release({"tempo": {"overrides": {"shop": {}}}}, version="1.3.1"), "tempo/version-older", ["minor"]),
    "your own flat format": (release({"tempo": {"global_overrides": {"max_traces_per_user": 5000}}}, version="1.12.0"),
                             "config/legacy-overrides", ["ordinary"]),
}


@pytest.mark.parametrize("name", CASES)
def test_the_case_decides(tmp_path, name):
    files, code, expected = CASES[name]
    assert impacts(tmp_path, files, code) == expected


@pytest.mark.parametrize(("values", "impact"), [
    ({"dashboards": {"enabled": False, "folder": "traces"}}, "minor"), ({"dashboards": {"enabled": True}}, "ordinary"),
    ({"dashboards": {"enabled": False, "password": "hunter2"}}, "ordinary"), ({"dashboards": False}, "ordinary"),
    ({"retention": "96h", "tempo": {"retention": "96h"}}, "minor"), ({"retention": "96h"}, "ordinary"),
    ({"metricsGenerator": {"enabled": False}, "tempo": {"metricsGenerator": {"enabled": True}}}, "ordinary"),
    ({"tempo": {"serviceAccount": {"create": False}}}, "ordinary"),
    ({"tempo": {"enabled": True}}, "minor"), ({"tempo": {"enabled": False}}, "ordinary"),
    ({"replicaCount": 1, "replicas": 1}, "minor"), ({"replicaCount": 3}, "ordinary"),
    ({"traces": {"otlp": {"http": {"enabled": True}}}}, "minor"), ({"traces": {"otlp": {"http": {"enabled": False}}}}, "ordinary"),
    ({"traces": {"zipkin": {"enabled": True}}}, "ordinary")])
def test_an_unread_key_is_minor_only_if_its_wish_holds(tmp_path, values, impact):
    assert impacts(tmp_path, release(values), "values/ignored-key") == [impact]


@pytest.mark.parametrize(("read", "impact"), [(["v/live.yaml"], "minor"), (["v/live.yaml", "v/absent.yaml"], "ordinary")])
def test_values_are_spare_beside_a_release_whose_files_are_all_known(tmp_path, read, impact):
    s3 = {"backend": "s3", "s3": {"bucket": "spans", "endpoint": "s3.example.com", "secret_key": "Zx81kQp3LmN7vB2c"}}
    files = {"helmfile.yaml": helmfile(values=read), "v/live.yaml": {"ingester": {"replicas": 3}},
             "v/values-old.yaml": {"ingester": {"replica": 3}, "storage": {"trace": s3}}}
    assert impacts(tmp_path, files, "values/ignored-key") == [impact]
    assert impacts(tmp_path, files, "configmap/plaintext-credential") == ["ordinary"]


def test_minor_findings_share_one_line_and_still_count(tmp_path):
    report = run(tmp_path, release({"dashboards": {"enabled": False}, "tempo": {"enabled": True}}), ".").stdout
    note, = [line for line in report.splitlines() if "[values/ignored-key]" in line]
    assert note.startswith("  note: ") and "dashboards" in note and "tempo.enabled" in note and "2 warnings" in report


def test_they_print_in_full_where_they_were_asked_for(tmp_path):
    def is_full(*flags):
        return ": warning: " in run(tmp_path / "new", MCP, ".", "--tempo-version=3.0", *flags).stdout

    write(tmp_path / "old", {"tempo.yaml": CONFIG})
    named = Policy(tmp_path, {"severity": {"config/mcp-server": "warning"}})
    assert not is_full()
    assert is_full("--fail-on=warning") and is_full("--base=../old") and is_full(f"--policy={named.file}")


@pytest.mark.parametrize(("form", "words"), [("text", "with an outage"), ("markdown", "**Outage in "), ("html", "<dd>No")])
def test_a_report_leads_with_an_outage(tmp_path, form, words):
    broken, healthy = (run(tmp_path, files, ".", f"--format={form}") for files in (CASES["no rate"][0], installation()))
    assert words in broken.stdout and words not in healthy.stdout and (broken.returncode, healthy.returncode) == (1, 0)


def test_the_verdict_names_no_outage_in_a_file_that_tempo_does_not_load(tmp_path):
    report = run(tmp_path, installation((RATES, "compaction: {block_retenton: 48h}")), ".", "--format=markdown").stdout
    assert "overrides/no-rate-limit" in report and "cannot restart" in report and "Outage in" not in report


def test_a_file_for_tempo_2_gets_one_warning(tmp_path):
    files = {"tempo.yaml": OLD + "ingester: {trace_idle_period: 20s}\n"}
    report = run(tmp_path, files, ".").stdout
    warning, = [line for line in report.splitlines() if ": warning: " in line]
    assert "'compactor', 'ingester'" in warning and "--upgrade" in report and "remove" not in report
    assert len(Report(tmp_path, files).warnings) == 2
