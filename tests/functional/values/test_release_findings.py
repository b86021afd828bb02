"""The findings about a Helm release's values: their number, severity and words, and the repair that ends them."""

import pytest
from chart_releases import KAFKA, PARTS, PARTS_2, SINGLE, SINGLE_2, TOOLS, by_flux, found_in, with_code
from generated_values import with_key
from repositories import GOOD, an_object, flux, text

LARGE = 40_000_000
VARIABLE = [{"name": "REGION", "value": "north"}]


def at_aws(host):
    return {"storage.trace.s3.endpoint": f"{host}.us-east-2.amazonaws.com"}


@pytest.mark.parametrize(("chart", "wrong", "repair", "severity", "words"), [
    (SINGLE_2, {"replicas": 2}, {"replicas": 1}, "warning", "2 replicas"),
    (PARTS_2, at_aws("spans.s3"), at_aws("s3"), "warning", "starts with the bucket"),
    *((PARTS_2, GOOD | {"multitenancyEnabled": True, "per_tenant_overrides.a.global.max_bytes_per_trace": 1000,
                      f"{holder}.global.max_bytes_per_trace": LARGE},
       dict.fromkeys(["server.grpc_server_max_recv_msg_size", "server.grpc_server_max_send_msg_size",
                      "querier.config.frontend_worker.grpc_client_config.max_send_msg_size"], 2 * LARGE), "warning", "message size")
      for holder in ("overrides.defaults", "per_tenant_overrides.a")),
    (("tempo-distributed", "2.24.0"), {"defaults.extraEnv": VARIABLE}, {"ingester.extraEnv": VARIABLE}, "warning", "to: ingester"),
    (SINGLE_2, {"retention": "72h"}, {"retention": None}, "warning", "72h is written, and 24h applies"),
    (SINGLE_2, {"tempo.retension": "72h"}, {"tempo.retension": None}, "warning", "72h is written, and 24h applies"),
    (SINGLE_2, {"storage.trace.backend": "gcs"}, {"storage": None}, "warning", "gcs is written, and local applies"),
    (PARTS_2, {"persistence.enabled": True}, {"persistence": None}, "warning", "true is written, and false applies"),
    (SINGLE_2, {"persistence": True}, {"persistence": {"enabled": True}}, "error", "must be a mapping"),
    (PARTS_2, {"gateway": {"enabled": True, "ingress": True}}, {"gateway.enabled": False}, "error", "must be a mapping"),
    (PARTS_2, {"querier.extraArgs": {"log.level": "warn"}}, {"querier.extraArgs": ["-log.level=warn"]}, "error", "must be a list"),
    (SINGLE_2, {"podAnnotations": ["a: b"]}, {"podAnnotations": []}, "error", "must be a mapping"),
    (SINGLE_2, {"extraVolumes": "data"}, {"extraVolumes": {}}, "error", "must be a list"),
    (("tempo", "1.10.3"), {"tempo.overrides.defaults.global.max_bytes_per_trace": 1000}, {"tempo.overrides": None},
     "warning", "a tenant"),
    (SINGLE_2, {"tempo.extraArgs": ["-log.level=warn"]}, {"tempo.extraArgs": {"log.level": "warn"}}, "error", "the flag -0")])
def test_a_mistake_is_one_finding_and_its_twin_none(tmp_path, chart, wrong, repair, severity, words):
    found = found_in(tmp_path, {"a.yaml": by_flux(chart, wrong)})
    assert [(one["severity"], words in one["message"]) for one in found] == [(severity, True)], found
    assert found_in(tmp_path, {"a.yaml": by_flux(chart, wrong | repair)}) == []


@pytest.mark.parametrize(("tool", "release", "path", "value"), [
    ("Flux", (SINGLE, "3.99.0"), "tempo.queryFrontend.trace_by_id.hedge_after", 9),
    ("Argo CD", (PARTS, "4.99.0"), "tempo.structuredConfig.ingest.kafka.proxy_address", "proxy"),
    ("helmfile", (PARTS, "99.0.0"), "tempo.structuredConfig.query_frontend.trace_by_id.hedge_after", 9),
    ("kustomize", (PARTS, "4.99.0"), "config", "ingest: {kafka: {proxy_address: proxy}}\n"),
    ("umbrella", (PARTS, "4.99.0"), "tempo.structuredConfig.ingest.kafka.proxy_address", "proxy")])
def test_a_field_that_the_charts_tempo_may_have_is_kept(tmp_path, tool, release, path, value):
    one, = with_code(tmp_path, TOOLS[tool](*release, with_key(KAFKA, path, value)), "newer-field")
    assert one["severity"] == "warning" and "may be new" in one["message"] and "remove" not in (one["hint"] or "")


@pytest.mark.parametrize("spans", ["received", "discarded"])
def test_a_finding_about_a_secret_says_no_more_than_is_true(tmp_path, spans):
    values = with_key({}, f"distributor.config.log_{spans}_spans.enabled", True)
    secret = an_object("v1", "Secret", stringData={"values.yaml": text(values)})
    one, = with_code(tmp_path, {"a.yaml": text(flux(valuesFrom=[{"kind": "Secret", "name": "traces"}]), secret)}, "config/span-logging")
    assert spans in one["message"] and "every span" not in one["message"]
