"""A resource of tempo-operator is checked as the files that the operator makes of it."""

import json

import pytest
from chart_releases import BURST, LIMIT, RETENTION, limits_of
from generated_values import findings_in, with_key
from repositories import OLD, Report, an_object, overlay, text, write
from reviews import overrides, review
from support.program import check_json, run

API = "tempo.grafana.com/v1alpha1"
STACK = an_object(API, "TempoStack", spec={"storage": {"secret": {"name": "store", "type": "gcs"}}})
SINGLE = an_object(API, "TempoMonolithic", spec={"storage": {"traces": {"backend": "pv"}}})
RATES = {"ingestion": {"ingestionRateLimitBytes": 10**7, "ingestionBurstSizeBytes": 10**7}}
SCOPED = {"spec.extraConfig.tempo.overrides.defaults.read.max_search_duration": "9h"}
NEWER = {"status": {"operatorVersion": "0.90.0", "tempoVersion": "3.0.3"}}
LOSS, UNKNOWN = "change/loses-traces", "change/not-known"


def changed(changes, resource=STACK):
    for path, value in changes.items():
        resource = with_key(resource, path, value)
    return resource


def tenant(name="maps", tenant_id="id-7", key=None):
    blocks = {f"spec.limits.perTenant.{key}": RATES, f"spec.retention.perTenant.{key}.traces": "500h"} if key else {}
    return {"spec.template.gateway.enabled": True, "spec.tenants.authentication": [{"tenantName": name, "tenantId": tenant_id}]} | blocks


def found_in(folder, resource):
    write(folder, {"a.yaml": resource})
    return findings_in(check_json(folder)[1])


def losses(folder, before, after):
    write(folder, {f"{side}/{number}.yaml": one for side, objects in (("a", before), ("b", after)) for number, one in enumerate(objects)})
    report = json.loads(run("check", ".", "--base", "../a", "--format=json", cwd=folder / "b").stdout)
    return [one for one in findings_in(report) if one["code"].startswith("change/")]


@pytest.mark.parametrize("changes", [
    SCOPED, {"spec.size": "1x.small"}, tenant(key="id-7"), {"spec.timeout": "90s", "spec.retention.global.traces": "0s"},
    {"spec.extraConfig.tempo.server.http_listen_conn_limit": "${MOST}"},
    {"status.operatorVersion": "0.24.0", "spec.template.querier.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution": [{}]},
    {"spec.size": "1x.small", "spec.extraConfig.tempo.overrides.max_search_duration": "9h"}], ids=str)
def test_what_runs_has_no_finding(tmp_path, changes):
    assert found_in(tmp_path, changed(changes)) == []


@pytest.mark.parametrize(("changes", "severity", "line", "hint"), [
    (SCOPED | {"spec.size": "1x.pico"}, "error", "size:", "spec.extraConfig.tempo.overrides"),
    ({"spec.timeout": "1d"}, "error", "timeout:", "hours"),
    ({"spec.retention.global.traces": "9d"}, "error", "traces:", "hours"),
    ({"spec.extraConfig.tempo.compactor.compacton": {"a": 1}}, "error", "compacton:", "compaction"),
    (tenant(key="id-7") | {"spec.limits.perTenant.id-7.ingestion.maxBytesPerTrace": 0}, "error", "maxBytes", "remove maxBytesPerTrace"),
    (tenant(key="maps"), "warning", "maps:", "'id-7'"),
    ({"spec.limits.perTenant.maps": RATES}, "warning", "maps:", "spec.tenants"),
    ({"spec.retention.globl.traces": "9h"}, "warning", "globl:", "'global'"),
    ({"kind": "TempoStak"}, "error", "kind:", "TempoStack"),
    ({"spec.images.tempo": "grafana/tempo:3.0.3", "status.operatorVersion": "0.22.0"}, "error", "grafana/tempo", "")], ids=str)
def test_a_finding_is_at_the_users_line_and_names_the_resources_fields(tmp_path, changes, severity, line, hint):
    found = found_in(tmp_path, changed(changes))
    lines = (tmp_path / "a.yaml").read_text().splitlines()
    assert {(one["severity"], line in lines[one["fileLine"] - 1], hint in (one["hint"] or "")) for one in found} == {(severity, True, True)}


@pytest.mark.parametrize("changes", [
    NEWER | SCOPED | {"spec.size": "1x.pico", "spec.kafka.address": "a"}, {"spec.images.tempo": "grafana/tempo:3.0.3"},
    {"spec.extraConfig.tempo.storage.trace.s3.retry_max_attempts": 3}], ids=str)
def test_a_newer_operator_is_one_warning(tmp_path, changes):
    assert [one["severity"] for one in found_in(tmp_path, changed(changes))] == ["warning"]


def test_utf_16_is_read_and_an_unknown_kind_is_listed(tmp_path):
    (tmp_path / "a.yaml").write_text(text(changed({"spec.timeout": "1d"}), STACK | {"kind": "TempoCluster"}), encoding="utf-16")
    summary = check_json(tmp_path)[1]["summary"]
    assert (summary["errors"], summary["notJudged"]) == (1, 1)


@pytest.mark.parametrize("beside", [{}, SCOPED, NEWER, {"spec.images.tempo": "grafana/tempo:2.7.2"}], ids=str)
def test_a_cut_of_the_retention_is_found_beside_anything(tmp_path, beside):
    before, after = (changed(beside | {"spec.retention.global.traces": hours}) for hours in ("500h", "100h"))
    found, = losses(tmp_path, [before], [after])
    assert found["code"] == LOSS and "spec.retention.global.traces" in found["hint"]
    assert losses(tmp_path, [STACK], [changed(beside)]) == []


@pytest.mark.parametrize(("before", "after", "codes"), [
    (changed(tenant()), changed(tenant(tenant_id="id-8")), [LOSS]), (changed(tenant()), changed(tenant(name="atlas")), []),
    (changed(tenant(key="maps")), changed(tenant(key="id-7")), []), (changed(tenant(key="id-7")), changed(tenant(key="maps")), [LOSS]),
    (SINGLE, changed({"metadata.name": "other"}, SINGLE), [UNKNOWN]), (STACK, changed({"metadata.name": "other"}), []),
    (SINGLE, changed({"spec.storage.traces.backend": "memory"}, SINGLE), [LOSS])])
def test_traces_follow_the_id_and_the_claim(tmp_path, before, after, codes):
    assert [one["code"] for one in losses(tmp_path, [before], [after])] == codes


@pytest.mark.parametrize(("name", "data", "count"), [("store", {"bucketname": "hidden-2"}, 1), ("other", {"key.json": "new"}, 0)])
def test_only_a_new_place_in_the_secret_counts_and_is_not_shown(tmp_path, name, data, count):
    old = an_object("v1", "Secret", "store", stringData={"bucketname": "hidden-1"})
    new = changed({"metadata.name": name, "stringData": data}, old)
    found = losses(tmp_path, [STACK, old], [changed({"spec.storage.secret.name": name}), new])
    assert len(found) == count and "hidden" not in str(found) and "variable" not in str(found)


def test_tenants_shows_the_id_with_what_it_really_gets(tmp_path):
    write(tmp_path, {"a.yaml": changed(tenant(key="maps") | {"spec.size": "1x.pico"})})
    rows = json.loads(run("tenants", tmp_path, "--format=json").stdout)["installations"][0]["tenants"]
    shown = {row["name"]: [row["fields"][path]["value"] for path in ("compaction.block_retention", "ingestion.rate_limit_bytes")]
             for row in rows}
    assert shown == dict.fromkeys(("id-7", "*"), ["48h0m0s", 600_000])


@pytest.mark.parametrize("writer", ["tempo-operator", "Helm"])
def test_the_operators_config_map_gets_no_advice_on_its_form(writer):
    written = overrides("") | {"data": {"tempo.yaml": OLD + "overrides: {max_traces_per_user: 5}\n"}}
    written["metadata"]["labels"] = {"app.kubernetes.io/name": "tempo", "app.kubernetes.io/managed-by": writer}
    response = json.loads(run("review", "--phase=validate", stdin=review(written)).stdout)["response"]
    assert ("warnings" in response) == (writer == "Helm")


def stack(retention, **spec):
    spec |= {"storage": {"secret": {"name": "s", "type": "gcs"}}, "retention": retention}
    return {"s.yaml": an_object("tempo.grafana.com/v1alpha1", "TempoStack", spec=spec)}


@pytest.mark.parametrize(
    "retention, errors",
    [({"global": {"traces": "2w"}}, 1), ({"global": {"traces": "90m"}}, 0), ({"perTenant": {"a": {"traces": "3d"}}}, 1)],
)
def test_the_operator_knows_no_days(tmp_path, retention, errors):
    assert Report(tmp_path, stack(retention)).errors.count("s.yaml config/wrong-type") == errors


def test_a_stack_shows_the_limits_that_it_sets(tmp_path):
    extra = {"tempo": {"overrides": {"max_traces_per_user": 9}}}
    written = {"global": {"ingestion": {"ingestionRateLimitBytes": 7000, "maxTracesPerUser": 5}}}
    known = limits_of(tmp_path, stack({"global": {"traces": "100h"}}, limits=written, extraConfig=extra))
    assert [known.get(field) for field in (RETENTION, LIMIT, BURST, "ingestion.max_traces_per_user")] == ["100h0m0s", 7000, 20000000, 9]


REPAIRS = "[{op: remove, path: /spec/extraConfig/tempo/querier}]"
ADDS = "[{op: add, path: /spec/extraConfig/tempo/server, value: {log_level: warn}}]"


@pytest.mark.parametrize(("patches", "is_error"), [([REPAIRS], False), ([ADDS], True), ([REPAIRS, ADDS], True)])
def test_an_error_is_a_warning_if_every_overlay_changes_the_settings(tmp_path, patches, is_error):
    misspelt = stack({}, extraConfig={"tempo": {"querier": {"max_concurent_queries": 5}}})
    files = {}
    for number, patch in enumerate(patches):
        files |= overlay(f"zone-{number}", misspelt, patches=[{"target": {"kind": "TempoStack"}, "patch": patch}])
    report = Report(tmp_path, files)
    assert "base/s.yaml config/unknown-field" in (report.errors if is_error else report.warnings)
    assert bool(report.errors) == is_error
