"""Values of tempo.yaml that look harmless: a number without its unit, a key without its block."""

import pytest
from support.program import check_json


def findings_in(text, version):
    _, report = check_json("--config", "--tempo-version", version, "-", stdin=text)
    return report["results"][0]["findings"]


@pytest.mark.parametrize(("text", "version", "hint"), [
    ("compactor: {compaction: {block_retention: 168}}", "2.10", "write 168h if you mean hours, or 4032h if you mean days"),
    ("backend_worker: {compaction: {block_retention: 1209600}}", "3.0", "write it with a unit: h, m, s or ms"),
    ("live_store: {complete_block_timeout: 20}", "3.0", "write 20s if you mean seconds, or 20m if you mean minutes"),
    ("server: {http_server_read_timeout: 30}", "2.9", "write 30s if you mean seconds, or 30m if you mean minutes"),
])
def test_every_hint_about_a_bare_number_asks_for_its_unit(text, version, hint):
    findings = findings_in(text, version)
    assert {finding["hint"] for finding in findings} == {hint}
    [bare] = [finding for finding in findings if finding["code"] == "config/bare-duration"]
    assert ("deletes every block" in bare["message"]) == ("block_retention" in text)


@pytest.mark.parametrize("value", ["0", "30s", "30000000000"])
def test_a_duration_that_is_meant_is_not_reported(value):
    assert findings_in(f"server: {{http_server_read_timeout: {value}}}", "3.0") == []


@pytest.mark.parametrize(("text", "codes"), [
    ("query_frontend: {metrics: {query_backend_after: 30m}}", ["config/metrics-window"]),
    ("query_frontend: {metrics: {query_backend_after: 30m}}\nlive_store: {complete_block_timeout: 30m}", []),
    ("live_store: {complete_block_timeout: 10m}", ["config/metrics-window"]),
    ("live_store: {complete_block_timeout: 11m}", []),
])
def test_metrics_queries_must_not_ask_live_stores_for_more_than_they_keep(text, codes):
    assert [finding["code"] for finding in findings_in(text, "3.0")] == codes
    assert findings_in(text, "2.10") == []


def user_overrides(client, more=""):
    return f"overrides: {{{more}user_configurable_overrides: {{client: {{{client}}}}}}}\n"


@pytest.mark.parametrize("version", ["2.9", "2.10", "3.0"])
@pytest.mark.parametrize(("text", "fatal"), [
    ("storage:\n  trace:\n    backend: s3\n    s3:\n", "load"),
    ("storage: {trace: {backend: gcs, gcs: ~}}\n" + user_overrides("backend: gcs"), "load"),
    ("storage: {trace: {backend: azure}}\n" + user_overrides("backend: azure, azure: ~"), "load"),
    ("storage: {trace: {backend: s3}}\n" + user_overrides("backend: s3, s3: ~", "max_bytes_per_trace: 1, "), "load"),
    ("storage: {trace: {backend: gcs, gcs: ~}}", "start"),
    ("storage: {trace: {backend: azure, azure: ~}}", "start"),
    ("storage: {trace: {backend: local, local: ~}}", "start"),
    ("overrides: {user_configurable_overrides: {enabled: true, client: {backend: local, local: ~}}}", "start"),
    ("storage: {trace: {backend: gcs, s3: ~}}", None),
    (user_overrides("backend: s3, s3: ~"), None),
])
def test_an_empty_block_of_a_backend_in_use_stops_tempo(text, fatal, version):
    assert [finding["tempoFatal"] for finding in findings_in(text, version) if finding["tempoFatal"]] == ([fatal] if fatal else [])
