"""What keeps people from switching the gate off: no false alarm, one finding for one mistake, and its consequence."""

import json

import pytest
import yaml
from generated_values import findings_in, with_key
from repositories import BUCKET, CONFIG, GOOD, OLD, an_object, config_map, container, deployment, flux, text, write
from support.program import check_json, run

SINGLE, PARTS = ("tempo", "2.2.4"), ("tempo-distributed", "2.26.2")
STORED = with_key(BUCKET, "storage.trace.backend", "s3") | {"traces": {"otlp": {"grpc": {"enabled": True}}}}
LARGE = 40_000_000
VARIABLE = [{"name": "REGION", "value": "north"}]


def release(chart, changes=()):
    values = {"persistence": {"enabled": True}} if chart[0] == "tempo" else STORED
    for path, value in dict(changes).items():
        values = with_key(values, path, value)
    return flux(chart[1], "tempo", "tracing", chart[0], values=values)


def found_in(folder, files):
    write(folder, files)
    return findings_in(check_json(folder)[1])


def fails_gate(folder, before, after):
    write(folder, {"a/tempo.yaml": before, "b/tempo.yaml": after})
    return run("check", ".", "--base", "../a", "--fail-on", "loss", cwd=folder / "b").returncode


def at_aws(host):
    return {"storage.trace.s3.endpoint": f"{host}.us-east-2.amazonaws.com"}


@pytest.mark.parametrize(("chart", "wrong", "repair", "severity", "words"), [
    (SINGLE, {"replicas": 2}, {"replicas": 1}, "warning", "2 replicas"),
    (PARTS, at_aws("spans.s3"), at_aws("s3"), "warning", "starts with the bucket"),
    *((PARTS, GOOD | {"multitenancyEnabled": True, "per_tenant_overrides.a.global.max_bytes_per_trace": 1,
                      f"{holder}.global.max_bytes_per_trace": LARGE},
       dict.fromkeys(["server.grpc_server_max_recv_msg_size", "server.grpc_server_max_send_msg_size",
                      "querier.config.frontend_worker.grpc_client_config.max_send_msg_size"], 2 * LARGE), "warning", "message size")
      for holder in ("overrides.defaults", "per_tenant_overrides.a")),
    (("tempo-distributed", "2.24.0"), {"defaults.extraEnv": VARIABLE}, {"ingester.extraEnv": VARIABLE}, "warning", "to: ingester"),
    (SINGLE, {"retention": "72h"}, {"retention": None}, "warning", "72h is written, and 24h applies"),
    (SINGLE, {"tempo.retension": "72h"}, {"tempo.retension": None}, "warning", "72h is written, and 24h applies"),
    (SINGLE, {"storage.trace.backend": "gcs"}, {"storage": None}, "warning", "gcs is written, and local applies"),
    (PARTS, {"persistence.enabled": True}, {"persistence": None}, "warning", "true is written, and false applies"),
    (SINGLE, {"persistence": True}, {"persistence": {"enabled": True}}, "error", "must be a mapping"),
    (PARTS, {"gateway": {"enabled": True, "ingress": True}}, {"gateway.enabled": False}, "error", "must be a mapping"),
    (PARTS, {"querier.extraArgs": {"log.level": "warn"}}, {"querier.extraArgs": ["-log.level=warn"]}, "error", "must be a list"),
    (SINGLE, {"podAnnotations": ["a: b"]}, {"podAnnotations": []}, "error", "must be a mapping"),
    (SINGLE, {"extraVolumes": "data"}, {"extraVolumes": {}}, "error", "must be a list"),
    (("tempo", "1.10.3"), {"tempo.overrides.defaults.global.max_bytes_per_trace": 1}, {"tempo.overrides": None}, "warning", "a tenant"),
    (SINGLE, {"tempo.extraArgs": ["-log.level=warn"]}, {"tempo.extraArgs": {"log.level": "warn"}}, "error", "the flag -0")])
def test_a_mistake_is_one_finding_and_its_twin_none(tmp_path, chart, wrong, repair, severity, words):
    found = found_in(tmp_path, {"a.yaml": release(chart, wrong)})
    assert [(one["severity"], words in one["message"]) for one in found] == [(severity, True)], found
    assert found_in(tmp_path, {"a.yaml": release(chart, wrong | repair)}) == []


def test_a_hint_names_the_key_that_differs_by_a_prefix(tmp_path):
    found, = found_in(tmp_path, {"a.yaml": release(SINGLE, {"serviceMonitor.labels.release": "metrics"})})
    assert found["hint"] == "did you mean 'spec.values.serviceMonitor.additionalLabels'?"


def test_no_hint_advises_what_is_written(tmp_path):
    found, = found_in(tmp_path, {"a.yaml": release(SINGLE, {"retention": "72h", "tempo.retention": "72h"})})
    assert found["hint"].startswith("remove it") and "applies" not in found["message"]
    shards = {"queryFrontend.config.trace_by_id": {"query_shards": 20, "blocks_per_shard": 0}, "ingest.kafka.address": "kafka:9092"}
    assert "blocks_per_shard" not in str(found_in(tmp_path, {"a.yaml": release(("tempo-distributed", "3.27.0"), shards)}))


def test_the_plan_for_tempo_3_allows_the_single_binary_one_replica(tmp_path):
    write(tmp_path, {"a.yaml": release(SINGLE, {"replicas": 2, "tempo.extraArgs": {"target": "scalable-single-binary"}})})
    plan = run("check", tmp_path, "--upgrade", "3.0").stdout.decode()
    line, = (line for line in plan.splitlines() if "scalable" in line)
    assert "one replica" in line and "has no key" not in line


@pytest.mark.parametrize(("chart", "version", "changes", "fails"), [
    (SINGLE, "2.2.40", {}, False), (PARTS, "2.26.40", {}, False), (("tempo", "3.40.0"), "3.40.1", {}, False),
    (SINGLE, "2.40.0", {}, True), (SINGLE, "2.2.40", {"tempo.retention": "2h"}, True),
    (SINGLE, "2.2.4", {"persistence.storageClassName": "fast"}, True), (SINGLE, "2.2.4", {"persistence.size": "90Gi"}, False)])
def test_the_gate_stops_only_what_may_lose_traces(tmp_path, chart, version, changes, fails):
    assert fails_gate(tmp_path, release(chart), release((chart[0], version), changes)) == fails


def test_a_claim_of_its_own_cannot_change_its_class_unseen(tmp_path):
    workload = deployment(container())
    pod = workload["spec"]["template"]["spec"]
    pod["volumes"] = [*pod["volumes"], {"name": "blocks", "persistentVolumeClaim": {"claimName": "traces"}}]
    pod["containers"][0]["volumeMounts"] = [*pod["containers"][0]["volumeMounts"], {"name": "blocks", "mountPath": "/var/tempo/blocks"}]
    before, after = (text(workload, config_map({"main.yaml": CONFIG}),
                          an_object("v1", "PersistentVolumeClaim", spec={"storageClassName": name})) for name in "ab")
    assert (fails_gate(tmp_path, before, after), fails_gate(tmp_path, before, before)) == (1, 0)


@pytest.mark.parametrize("older", ["", "querier: {search: {prefer_self: 2, external_hedge_requests_up_to: 2}}\n"])
@pytest.mark.parametrize("mistake", [OLD.replace("48h", "2d"), OLD + "server: {http_port: 1}\n"])
def test_a_file_is_read_as_the_version_that_fits_it_best(tmp_path, older, mistake):
    assert [one["severity"] for one in found_in(tmp_path, {"tempo.yaml": mistake + older})] == ["error"]


def test_a_leftover_key_makes_no_old_chart_and_hides_no_loss(tmp_path):
    def unpinned(leftover):
        values = {"overrides.defaults.read.max_search_duration": "9h", "global_overrides.defaults": leftover}
        return release(("tempo-distributed", ""), values)

    assert [one["code"] for one in found_in(tmp_path / "c", {"a.yaml": unpinned({"forwarders": []})})] == ["values/ignored-key"]
    assert fails_gate(tmp_path, *(unpinned({"compaction": {"block_retention": hours}}) for hours in ("90h", "9h")))


@pytest.mark.parametrize(("chart", "host", "count"), [
    (SINGLE, "tempo-query-frontend.tracing", 1), (PARTS, "tempo.tracing.svc", 1), (SINGLE, "tempo.tracing", 0),
    (SINGLE, "tempo-query-frontend.elsewhere.svc", 0), (SINGLE, "tempo-gateway.tracing", 0)])
def test_a_client_that_names_a_service_of_the_other_chart(tmp_path, chart, host, count):
    source = {"apiVersion": 1, "datasources": [{"name": "a", "type": "tempo", "url": f"http://{host}:3200"}]}
    own = an_object("v1", "Service", "tempo-gateway", "tracing", spec={"ports": [{"port": 3200}]})
    assert len(found_in(tmp_path, {"a.yaml": release(chart), "b.yaml": source, "c.yaml": own})) == count


def test_each_element_of_an_application_set_is_a_release_with_its_values(tmp_path):
    source = {"repoURL": "https://example.com", "chart": "{{ .chart }}", "targetRevision": "2.2.4",
              "helm": {"valueFiles": ["$own/{{.site}}.yaml"]}}
    elements = [{"site": site, "chart": chart} for site, chart in (("north", "tempo"), ("south", "tempo"), ("logs", "loki"))]
    spec = {"generators": [{"list": {"elements": elements}}], "template": {"spec": {"sources": [source]}}}
    good = {"persistence": {"enabled": True}}
    found, = found_in(tmp_path, {"set.yaml": an_object("argoproj.io/v1alpha1", "ApplicationSet", spec=spec),
                                 "north.yaml": good, "south.yaml": good | {"replica": 1}})
    assert found["file"].endswith("south.yaml")
    assert [one["complete"] for one in check_json(tmp_path)[1]["installations"]] == [True, True]


@pytest.mark.parametrize(("template", "keep", "codes", "is_complete"), [
    ("{{keep}}", "96h", [], True), ("{{keep}}", "4d", ["config/wrong-type"], True), ("{{ lower .keep }}", "96H", [], False)])
def test_an_element_fills_in_a_parameter_or_leaves_it_unknown(tmp_path, template, keep, codes, is_complete):
    helm = {"parameters": [{"name": "tempo.retention", "value": template}]}
    source = {"repoURL": "https://example.com", "chart": "tempo", "targetRevision": "2.2.4", "helm": helm}
    spec = {"generators": [{"list": {"elements": [{"keep": keep}]}}], "template": {"spec": {"source": source}}}
    found = found_in(tmp_path, {"set.yaml": an_object("argoproj.io/v1alpha1", "ApplicationSet", spec=spec)})
    assert [one["code"] for one in found] == codes
    assert [one["complete"] for one in check_json(tmp_path)[1]["installations"]] == [is_complete]


@pytest.mark.parametrize("item", [".parts/a.yaml", {"path": [".parts/a.yaml"]}])
def test_compose_includes_a_file_in_a_hidden_directory(tmp_path, item):
    service = {"image": "grafana/tempo:2.10.8", "command": ["-config.file=/a.yaml"], "volumes": ["./b.yaml:/a.yaml"]}
    found = found_in(tmp_path, {"compose.yaml": {"include": [item]}, ".parts/a.yaml": {"services": {"spans": service}},
                                ".parts/b.yaml": CONFIG + "servr: {}\n"})
    assert [one["code"] for one in found] == ["config/unknown-field"]


@pytest.mark.parametrize("key", ["tenantsByName", "per_tenant_overrides"])
def test_a_syntax_error_in_a_file_of_ours_fails_with_its_line(tmp_path, key):
    write(tmp_path, {"a.yaml": f"{key}:\n    a: {{}}\n  b: {{}}\n"})
    done = run("check", tmp_path)
    assert done.returncode == 2 and b"a.yaml:3" in done.stderr


def test_flat_tenants_in_values_are_converted_with_the_same_limits(tmp_path):
    flat = {"ingestion_rate_limit_bytes": 7_000_000, "ingestion_burst_size_bytes": 8_000_000}
    written = release(PARTS, {"multitenancyEnabled": True, "per_tenant_overrides": {"b": flat, "a": flat | {"block_retention": "99h"}}})
    write(tmp_path, {"a/a.yaml": written, "b/a.yaml": written})
    run("check", tmp_path / "b", "--fix")
    tenants = yaml.safe_load((tmp_path / "b/a.yaml").read_text())["spec"]["values"]["per_tenant_overrides"]
    assert {name: sorted(block) for name, block in tenants.items()} == {"a": ["compaction", "ingestion"], "b": ["ingestion"]}
    assert json.loads(run("tenants", ".", "--base", "../a", "--format=json", cwd=tmp_path / "b").stdout)["changes"] == []


@pytest.mark.parametrize(("name", "shown"), [(":smile:", ":<span></span>smile:"), ("1. x", "1\\. x"), ("- x", "\\- x")])
def test_a_name_stays_text_in_markdown(tmp_path, name, shown):
    write(tmp_path, {f"{side}/overrides.yaml": {"overrides": {name: {"ingestion": {"rate_limit_bytes": rate}}}}
                     for rate, side in enumerate("ab", 1)})
    assert f"- {shown}" in run("tenants", ".", "--base", "../a", "--format=markdown", cwd=tmp_path / "b").stdout.decode()
