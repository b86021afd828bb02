"""Only a certain failure is an outage, and a values file that no release reads never hides one among the minor findings."""

from dataclasses import replace

import pytest
from outage_examples import BURST, DEFAULTS, EXAMPLES, RATE, TENANT, TINY, TRACE_SIZE, UNWRITABLE, Example
from repositories import Report, argo, helmfile, text
from support.objects import with_args, with_container, with_spec

EXPANDS = with_args("-config.expand-env=true")
WAL_IN_IMAGE = EXAMPLES["storage.trace.wal.path in the image of Tempo 3.0.3"]


def findings(folder, files, code, *arguments):
    return [finding for finding in Report(folder, files, ".", *arguments).findings if finding["code"] == code]


def impacts(folder, files, code, *arguments):
    return [finding["impact"] for finding in findings(folder, files, code, *arguments)]


def asks_for_sidecar(workload):
    workload["spec"]["template"]["metadata"]["annotations"] = {"sidecar.istio.io/inject": "true"}


UNCERTAIN = {
    "a variable for a tenant's size": Example(TINY, tenants={TENANT: {TRACE_SIZE: "${SIZE:-5}"}}, pod=(EXPANDS,)),
    "a variable for a default size": Example(TINY, {DEFAULTS + BURST: "${BURST:-5}"}, pod=(EXPANDS,)),
    "a variable for a directory": Example(UNWRITABLE, {"storage.trace.wal.path": "${DATA:-/data}/wal"}, pod=(EXPANDS,)),
    "a rate of 0 beside a negative burst": Example(None, tenants={TENANT: {RATE: 0, BURST: -1}}),
    "a tiny size of a stopped tenant": Example(TINY, tenants={TENANT: {RATE: 0, BURST: 1}}),
    "a default beside the entry of a single tenant": Example(TINY, {DEFAULTS + BURST: 5, "multitenancy_enabled": False},
                                                             {"single-tenant": {}}),
    "a pod that may get more volumes": replace(WAL_IN_IMAGE, pod=(asks_for_sidecar,)),
    "another image": replace(WAL_IN_IMAGE, pod=(with_container(image="example.com/tracing/my-tempo:3.0.3"),)),
}


@pytest.mark.parametrize("name", UNCERTAIN)
def test_an_uncertain_failure_is_no_outage(tmp_path, name):
    report = Report(tmp_path, {"all.yaml": text(*UNCERTAIN[name].manifests())})
    assert report.results and not report.errors
    assert "outage" not in [finding["impact"] for finding in report.findings]


@pytest.mark.parametrize(("overrides", "impact"), [("", "outage"), ("per_tenant_override_config: /conf/limits.yaml, ", "ordinary")])
def test_a_tiny_default_is_no_outage_beside_an_unknown_overrides_file(tmp_path, overrides, impact):
    config = "storage: {trace: {backend: gcs, gcs: {bucket_name: spans}}}\n"
    config += f"overrides: {{{overrides}defaults: {{global: {{max_bytes_per_trace: 8}}}}}}\n"
    assert impacts(tmp_path, {"tempo.yaml": config}, TINY, "--tempo-version=3.0.3") == [impact]


def test_one_parked_component_does_not_hide_the_outage_of_another(tmp_path):
    config_map, running, *others = EXAMPLES["flags as the command"].manifests()
    parked = replace(EXAMPLES["a healthy Tempo 3"], pod=(with_spec(replicas=0),)).workload()
    parked["metadata"]["name"] = "standby"
    finding, = findings(tmp_path, {"all.yaml": text(config_map, parked, *others), "running.yaml": running}, "manifest/flag-as-command")
    assert (finding["impact"], finding["file"]) == ("outage", "running.yaml")


@pytest.mark.parametrize(("replicas", "impact"), [({}, "outage"), ({"replicas": 0}, "ordinary")])
@pytest.mark.parametrize(("values", "code"), [
    ({"storage": {"trace": {"wal": {"path": "/mnt/wal"}}}}, UNWRITABLE),
    ({"overrides": {"defaults": {"ingestion": {"burst_size_bytes": 30}}}}, TINY)])
def test_chart_values_have_the_same_outages(tmp_path, values, code, replicas, impact):
    assert impacts(tmp_path, {"app.yaml": argo("tempo", "2.2.4", valuesObject={"tempo": values} | replicas)}, code) == [impact]


@pytest.mark.parametrize(("values", "code", "impact"), [
    ({"multitenancyEnabled": True, "per_tenant_overrides": {"mail": {"read": {"max_search_duration": "1h"}}}},
     "overrides/no-rate-limit", "ordinary"),
    ({"multitenancyEnabled": True, "per_tenant_overrides": {"mail": {"ingestion": {"rate_limit_bytes": 0, "burst_size_bytes": 0}}}},
     "overrides/no-rate-limit", "minor"),
    ({"overrides": {"defaults": {"ingestion": {"burst_size_bytes": 30}}}}, TINY, "ordinary"),
    ({"server": {"http_listen_port": 3100}}, "config/closed-port", "ordinary"),
    ({"receivers": {"otlp": {"protocols": {"grpc": {"endpoint": "localhost:4317"}}}}}, "config/unreachable-receiver", "ordinary"),
    ({"usage_report": {"enabled": False}}, "values/ignored-key", "ordinary"),
    ({"dashboards": {"enabled": True}}, "values/ignored-key", "minor")])
def test_a_spare_values_file_folds_only_what_would_be_no_outage(tmp_path, values, code, impact):
    files = {"helmfile.yaml": helmfile(chart="grafana/tempo", version="2.2.4", values=["live.yaml"]),
             "live.yaml": {"tempo": {"retention": "48h"}}, "values-prod.yaml": {"tempo": {"retention": "96h"} | values}}
    assert impacts(tmp_path, files, code) == [impact]


OFF = {"enabled": False}


@pytest.mark.parametrize(("chart", "values", "key_in_hint"), [
    ("tempo", {"tempo": {"usage_report": OFF}}, "tempo.reportingEnabled"),
    ("tempo", {"analytics": OFF}, "tempo.reportingEnabled"),
    ("tempo", {"tempo": {"usageReport": OFF, "reportingEnabled": False}}, None),
    ("tempo", {"jaeger": OFF}, "tempo.receivers.jaeger"),
    ("tempo", {"tempo": {"otlp": {"http": OFF}}}, "tempo.receivers.otlp"),
    ("tempo", {"jaeger": {"ui": OFF}}, None),
    ("tempo", {"zipkin": OFF}, None),
    ("tempo", {"zipkin": OFF, "tempo": {"receivers": {"zipkin": {"endpoint": "0.0.0.0:9411"}}}}, "tempo.receivers.zipkin"),
    ("tempo-distributed", {"telemetry": OFF}, "'reportingEnabled'"),
    ("tempo-distributed", {"jaeger": OFF}, None),
    ("tempo-distributed", {"jaeger": OFF, "traces": {"jaeger": {"grpc": {"enabled": True}}}}, "traces.jaeger")])
def test_an_unread_opt_out_is_minor_only_if_the_feature_is_off(tmp_path, chart, values, key_in_hint):
    release = helmfile(chart=f"grafana/{chart}", version="1.24.4" if chart == "tempo" else "1.61.3", values=["values.yaml"])
    finding, = findings(tmp_path, {"helmfile.yaml": release, "values.yaml": values}, "values/ignored-key")
    assert finding["impact"] == ("ordinary" if key_in_hint else "minor")
    assert not key_in_hint or key_in_hint in finding["hint"]


SMALL = text({"tempo": {"retention": "36h", "resources": {"limits": {"memory": "768Mi"}}}})
WITHOUT_BALLAST = {"tempo": {"memBallastSizeMbs": 0}}
NAMED = "--chart=tempo@1.24.4"


@pytest.mark.parametrize(("files", "arguments", "warning_count"), [
    ({"values.yaml": SMALL}, [NAMED], 1),
    ({"values.yaml": "# tempo-admission/chart: tempo@1.24.4\n" + SMALL}, [], 1),
    ({"east/values.yaml": SMALL, "west/values.yaml": SMALL}, [NAMED], 2),
    ({"values.yaml": SMALL}, [], 0),
    ({"values.yaml": WITHOUT_BALLAST, "values-prod.yaml": SMALL}, [NAMED], 0),
    ({"values.yaml": WITHOUT_BALLAST, "prod/values.yaml": SMALL}, [NAMED], 0),
    ({"base/values.yaml": WITHOUT_BALLAST, "overlays/prod/values.yaml": SMALL}, [NAMED], 0),
    ({"helmfile.yaml": helmfile(chart="grafana/tempo", version="1.24.4", values=["live.yaml"]), "live.yaml": WITHOUT_BALLAST,
      "values-prod.yaml": SMALL}, [], 0)])
def test_the_ballast_is_checked_in_a_lone_values_file_but_not_in_an_overlay(tmp_path, files, arguments, warning_count):
    assert len(findings(tmp_path, files, "manifest/memory-ballast", *arguments)) == warning_count
