"""A finding about a client is listed under each environment that deploys the client with that mistake."""

import json

import pytest
from repositories import Report, an_object, flux, flux_patch, run, text

PORT, TENANT = "manifest/client-port", "manifest/client-without-tenant"
TEMPO = flux("2.2.4", "spans", "obs", "tempo", values={"persistence": {"enabled": True}})
TENANTS = {"patch": text(flux_patch("spans", "obs", values={"tempo": {"multitenancyEnabled": True}}))}


def collector(**spec):
    return an_object("opentelemetry.io/v1beta1", "OpenTelemetryCollector", "edge", "obs", spec=spec)


def exporting_to(port):
    exporter = {"endpoint": f"spans-tempo.obs.svc:{port}", "tls": {"insecure": True}}
    return collector(config={"exporters": {"otlp": exporter}, "service": {"pipelines": {"traces": {"exporters": ["otlp"]}}}})


def exporter_patch(**settings):
    return {"patch": text(collector(config={"exporters": {"otlp": settings}}))}


def environments(port=3200, **patches):
    base = {"base/kustomization.yaml": {"resources": ["tempo.yaml", "edge.yaml"]},
            "base/tempo.yaml": TEMPO, "base/edge.yaml": exporting_to(port)}
    return base | {f"envs/{name}/kustomization.yaml": {"resources": ["../../base"], "patches": items} for name, items in patches.items()}


def affected(root, files, code=PORT):
    """Returns the directories of the installations of each finding with the code."""
    return [sorted(place.split("/")[-2] for place in found["installations"])
            for found in Report(root, files).findings if found["code"] == code]


def test_each_heading_shows_the_finding_and_the_total_counts_it_once(tmp_path):
    report = run(tmp_path, environments(qa=[], live=[], edge=[]), ".").stdout
    headings = [line for line in report.splitlines() if line.startswith("Tempo")]
    assert [line.endswith(": 1 finding") for line in headings] == [True] * 3
    assert (report.count(PORT), report.count("shares findings with")) == (1, 2)
    assert "0 errors, 1 warning" in report


def test_json_lists_every_installation(tmp_path):
    assert affected(tmp_path, environments(qa=[], live=[])) == [["live", "qa"]]


def test_an_overlay_that_patches_tempo_has_the_finding_too(tmp_path):
    retention = {"patch": text(flux_patch("spans", "obs", values={"tempo": {"retention": "96h"}}))}
    assert affected(tmp_path, environments(qa=[], live=[retention])) == [["base", "live"]]


def test_an_overlay_that_only_scales_the_client_has_the_finding_too(tmp_path):
    assert affected(tmp_path, environments(qa=[], live=[{"patch": text(collector(replicas=4))}])) == [["live", "qa"]]


@pytest.mark.parametrize("patch", [exporter_patch(endpoint="spans-tempo.obs.svc:4317"),
                                   {"patch": text(collector() | {"$patch": "delete"})}])
def test_an_overlay_that_corrects_or_deletes_the_client_does_not_have_it(tmp_path, patch):
    assert affected(tmp_path, environments(qa=[], live=[patch])) == [["qa"]]


def test_an_overlay_without_the_client_does_not_have_it(tmp_path):
    files = environments(qa=[], live=[]) | {
        "base/kustomization.yaml": {"resources": ["tempo.yaml"]}, "base/edge.yaml": "",
        "agents/kustomization.yaml": {"resources": ["edge.yaml"]}, "agents/edge.yaml": exporting_to(3200),
        "envs/qa/kustomization.yaml": {"resources": ["../../base", "../../agents"]}}
    assert affected(tmp_path, files) == [["qa"]]


def test_only_the_overlays_with_multitenancy_and_no_header_lack_a_tenant(tmp_path):
    header = exporter_patch(headers={"X-Scope-OrgID": "shop"})
    assert affected(tmp_path, environments(4317, qa=[], live=[TENANTS], edge=[TENANTS, header]), TENANT) == [["live"]]


def test_a_new_environment_makes_the_finding_new_only_for_itself(tmp_path):
    run(tmp_path / "old", environments(qa=[], live=[]), ".")
    done = run(tmp_path / "new", environments(qa=[], live=[], west=[]), ".", "--base", "../old", "--format", "json")
    findings = [found for result in json.loads(done.stdout)["results"] for found in result["findings"] if found["code"] == PORT]
    assert [found["installations"] for found in findings] == [["envs/west/kustomization.yaml:1"]]
