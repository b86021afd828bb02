"""`values/ignored-key` names a value that the chart does not read, with a hint that fits."""

import pytest
from chart_releases import KAFKA, PARTS, SINGLE, SINGLE_2, TOOLS, by_flux, found_in, with_code
from generated_values import with_key
from repositories import Report, umbrella


def test_a_hint_names_the_key_that_differs_by_a_prefix(tmp_path):
    found, = found_in(tmp_path, {"a.yaml": by_flux(SINGLE_2, {"serviceMonitor.labels.release": "metrics"})})
    assert found["hint"] == "did you mean 'spec.values.serviceMonitor.additionalLabels'?"


def test_no_hint_advises_what_is_written(tmp_path):
    found, = found_in(tmp_path, {"a.yaml": by_flux(SINGLE_2, {"retention": "72h", "tempo.retention": "72h"})})
    assert found["hint"].startswith("remove it") and "applies" not in found["message"]
    shards = {"queryFrontend.config.trace_by_id": {"query_shards": 20, "blocks_per_shard": 0}, "ingest.kafka.address": "kafka:9092"}
    assert "blocks_per_shard" not in str(found_in(tmp_path, {"a.yaml": by_flux(("tempo-distributed", "4.7.0"), shards)}))
    hints = [found["hint"] for found in found_in(tmp_path, {"a.yaml": by_flux(("tempo-distributed", "3.27.0"), shards)})]
    assert "set 'spec.values.tempo.structuredConfig.query_frontend.trace_by_id.blocks_per_shard' to 0" in " ".join(hints)


@pytest.mark.parametrize(("version", "path", "hints"), [
    ("", "ingest.kafka.tls_enabled", []), ("4.7.0", "ingest.kafka.colour", ["remove it"]),
    ("~3.7", "queryFrontend.config.trace_by_id.blocks_per_shard", ["only chart versions since 4.2.0 read it"])])
def test_a_key_that_an_unpinned_chart_may_pass_on_is_kept(tmp_path, version, path, hints):
    found = with_code(tmp_path, TOOLS["Flux"](PARTS, version, with_key(KAFKA, path, 1)), "values/ignored-key")
    assert [one["hint"] for one in found] == hints


@pytest.mark.parametrize(("tool", "release", "path"), [
    ("Flux", (SINGLE, "1.10.3"), "tempo.config"), ("Argo CD", (SINGLE, "3.0.0"), "tempo.config"),
    ("helmfile", (SINGLE, "1.24.4"), "tempoQuery.config"), ("kustomize", (PARTS, "1.61.3"), "tempo.config"),
    ("umbrella", (SINGLE, "2.2.4"), "tempo.config")])
def test_a_config_below_the_top_is_reported_as_ignored(tmp_path, tool, release, path):
    one, = with_code(tmp_path, TOOLS[tool](*release, with_key({}, path, "server: {log_level: warn}\n")), "values/ignored-key")
    assert one["path"].endswith(path)


@pytest.mark.parametrize(
    "values, more, paths",
    [
        ({"retention": "336h", "persistence": {"enabled": True}}, {}, ["persistence", "retention"]),
        ({"tempo-distributed": {"ingester": {"replicas": 3}}}, {}, ["tempo-distributed"]),
        ({"spans": {"retention": "336h"}}, {}, ["spans.retention"]),
        ({"persistence": {"size": "1Gi"}}, {"templates/claim.yaml": "size: {{ .Values.persistence.size }}\n"}, []),
        ({"tempo": {"enabled": True}, "grafana": {"replicas": 1}}, {}, []),
    ],
)
def test_values_that_miss_the_subchart_are_reported(tmp_path, values, more, paths):
    report = Report(tmp_path, {"Chart.yaml": umbrella(), "values.yaml": values} | more)
    assert sorted(one["path"] for one in report.findings if one["code"] == "values/ignored-key") == paths
