"""Whoever follows a hint or an edit in Helm values loses its finding and gets no other, such as values/ignored-key.

generated_values.py also renders the values that result with the real charts.
"""

import json
import re

import pytest
import yaml
from generated_values import LIMITS, PROCESSORS, REMOTE_WRITE, S3, findings_in, with_key
from support.program import ROOT, check_json, run

SINGLE, OLD_SINGLE = "tempo@2.2.4", "tempo@1.10.3"
DISTRIBUTED, KAFKA = "tempo-distributed@2.26.2", "tempo-distributed@3.0.6"
MOVE = object()


def base_of(chart):
    """Values without a finding."""
    if chart.startswith("tempo@"):
        return {}
    values = {"storage": {"trace": S3}}
    kafka = {"ingest": {"kafka": {"address": "kafka:9092"}}, "liveStore": {"config": {"complete_block_timeout": "30m"}}}
    return values | kafka if chart == KAFKA else values


GENERATOR = {"metricsGenerator.enabled": True}
WRITING = GENERATOR | {"metricsGenerator.config.storage.remote_write": REMOTE_WRITE}
NO_WINDOW = {"liveStore.config.complete_block_timeout": "20m"}

# The chart, the keys that cause the finding, its code, the key that the hint names, and what to write there.
HINTS = [
    (SINGLE, {"tempo.metricsGenerator.enabled": True}, "config/idle-generator",
     "tempo.overrides.defaults.metrics_generator.processors", ["span-metrics"]),
    (SINGLE, {"tempo.overrides.defaults": PROCESSORS}, "config/idle-generator", "tempo.metricsGenerator.enabled", True),
    (DISTRIBUTED, WRITING, "config/idle-generator", "overrides.defaults.metrics_generator.processors", ["span-metrics"]),
    ("tempo-distributed@1.32.0", WRITING, "config/idle-generator",
     "global_overrides.defaults.metrics_generator.processors", ["span-metrics"]),
    (DISTRIBUTED, GENERATOR | {"overrides.defaults": PROCESSORS}, "config/idle-generator",
     "metricsGenerator.config.storage.remote_write", REMOTE_WRITE),
    (KAFKA, NO_WINDOW, "config/metrics-window", "queryFrontend.config.metrics.query_backend_after", "20m"),
    (KAFKA, NO_WINDOW, "config/metrics-window", "liveStore.config.complete_block_timeout", "30m"),
    (KAFKA, NO_WINDOW | {"tempo.structuredConfig.query_frontend.metrics.query_backend_after": "40m"}, "config/metrics-window",
     "tempo.structuredConfig.query_frontend.metrics.query_backend_after", "20m"),
    (DISTRIBUTED, {"storage.trace.backend": "local"}, "config/local-backend", "storage.trace.backend", "s3"),
    (DISTRIBUTED, {"ingester.replicas": 1}, "config/broken-ring", "ingester.config.replication_factor", 1),
    (DISTRIBUTED, {"per_tenant_overrides.a": LIMITS}, "configmap/single-tenant", "multitenancyEnabled", True),
    (SINGLE, {"tempo.per_tenant_overrides.a": LIMITS}, "configmap/single-tenant", "tempo.multitenancyEnabled", True),
    (SINGLE, {"tempo.server.http_listen_port": 3100}, "config/closed-port", "tempo.server.http_listen_port", 3200),
    (DISTRIBUTED, {"server.httpListenPort": 3100}, "config/closed-port", "server.httpListenPort", 3200),
    (SINGLE, {"tempo.storage.trace.backend": "s3", "tempo.storage.trace.s3.bucket": "a"}, "config/empty-value",
     "tempo.storage.trace.s3.endpoint", "objects.example.test"),
    (SINGLE, {"tempo.storage.trace.wal.path": "${WAL}"}, "config/unexpanded-env", "tempo.extraArgs", {"config.expand-env": True}),
    (DISTRIBUTED, {"storage.trace.s3.secret_key": "${KEY}"}, "config/unexpanded-env", "global.extraArgs", ["-config.expand-env=true"]),
    (SINGLE, {"tempo.compactor.compaction.block_retention": "500h"}, "values/ignored-key", "tempo.retention", MOVE),
    (OLD_SINGLE, {"compactor.config.compaction.block_retention": "500h"}, "values/ignored-key", "tempo.retention", MOVE),
    (SINGLE, {"tempo.distributor.receivers": {"zipkin": {"endpoint": "0.0.0.0:9411"}}}, "values/ignored-key", "tempo.receivers", MOVE),
    (SINGLE, {"resources": {"limits": {"memory": "1Gi"}}}, "values/ignored-key", "tempo.resources", MOVE),
    (SINGLE, {"singleBinary.replicas": 1}, "values/ignored-key", "replicas", MOVE),
    (DISTRIBUTED, {"tempo.retention": "500h"}, "values/ignored-key", "compactor.config.compaction.block_retention", MOVE),
    (KAFKA, {"retention": "500h"}, "values/ignored-key", "backendWorker.config.compaction.block_retention", MOVE),
    (DISTRIBUTED, {"ingester.config.concurrent_flushes": 2}, "values/ignored-key",
     "tempo.structuredConfig.ingester.concurrent_flushes", MOVE),
    (DISTRIBUTED, {"server.grpcListenPort": 9095}, "values/ignored-key", "tempo.structuredConfig.server.grpc_listen_port", MOVE),
]


def values_of(chart, keys):
    values = base_of(chart)
    for key, value in keys.items():
        values = with_key(values, key, value)
    return values


def followed(chart, keys, key, value):
    return values_of(chart, {key: next(iter(keys.values()))} if value is MOVE else keys | {key: value})


def followed_values():
    return [(chart, followed(chart, keys, key, value)) for chart, keys, _, key, value in HINTS]


def findings_of(chart, values):
    return findings_in(check_json("--values", "--chart", chart, "-", stdin=yaml.safe_dump(values))[1])


@pytest.mark.parametrize(("chart", "keys", "code", "key", "value"), HINTS, ids=[row[3] for row in HINTS])
def test_a_hint_names_the_key_that_cures_its_finding(chart, keys, code, key, value):
    [found] = findings_of(chart, values_of(chart, keys))
    assert found["code"] == code
    assert f"'{key}'" in found["hint"]
    assert findings_of(chart, followed(chart, keys, key, value)) == []


@pytest.mark.parametrize(("chart", "keys"), [
    (SINGLE, {"ingress": {"enabled": True, "hosts": ["spans.example.test"], "annotations": {"a": "b"}}}),
    (SINGLE, {"service.port": 3200}),
    (SINGLE, {"gateway.replicas": 2}),
    (DISTRIBUTED, {"service.type": "NodePort"}),
    (DISTRIBUTED, {"querier.containerPort": 3200}),
    (KAFKA, {"tempo.compactor.compaction.max_block_bytes": 1000}),
])
def test_where_no_key_has_the_same_meaning_none_is_named(chart, keys):
    assert [found["hint"] for found in findings_of(chart, values_of(chart, keys))] == ["remove it"]


@pytest.mark.parametrize(("chart", "keys"), [
    (SINGLE, {"tempo.receivers.otlp.protocols.grpc.endpoint": "localhost:4317"}),
    (SINGLE, {"tempo.server.log_leve": "info"}),
    (SINGLE, {"tempo.retention": "14d"}),
    (DISTRIBUTED, {"compactor.config.compaction.block_retention": "14d"}),
    (DISTRIBUTED, {"tempo.structuredConfig.memberlist.join_members": ["dns+gossip"]}),
    (DISTRIBUTED, {"overrides.defaults.ingestion.rate_limit_byte": 1000}),
])
def test_an_edit_cures_its_finding(tmp_path, chart, keys):
    file = tmp_path / "values.yaml"
    file.write_text(yaml.safe_dump(values_of(chart, keys)))
    assert findings_of(chart, values_of(chart, keys))
    run("check", "--fix", "--values", "--chart", chart, file)
    assert findings_of(chart, yaml.safe_load(file.read_text())) == []


def test_a_hint_says_that_the_chart_has_no_key():
    [found] = findings_of(OLD_SINGLE, {"tempo": {"metricsGenerator": {"enabled": True}}})
    assert found["code"] == "config/legacy-overrides"
    assert found["hint"].endswith("has no key for it, so write the whole tempo.yaml in 'config'")


def test_hints_quote_the_paths_of_tempo_yaml():
    """The quotes are the mark by which a path becomes a key of the values."""
    page = (ROOT / "docs/findings/config.md").read_text()
    blocks = "overrides|storage|server|distributor|ingester|compactor|quer[a-z_]+|metrics_generator|memberlist|live_store|backend_[a-z]+"
    hints = []
    for example in re.findall(r"^Bad[^\n]*\n\n```yaml\n(.*?)```", page, re.DOTALL | re.MULTILINE):
        for version in ("2.10", "3.0"):
            report = check_json("--config", "--tempo-version", version, "-", stdin=example)[1]
            hints += [found["hint"] or "" for found in findings_in(report)]
    assert len(hints) > 40
    assert [hint for hint in hints if re.search(rf" ({blocks})\.[a-z]", hint)] == []


@pytest.mark.parametrize("flags", [["--upgrade"], ["--tempo-version"], ["--fix", "--tempo-version"]])
def test_the_chart_tempo_is_sent_to_its_own_release_for_tempo_3(tmp_path, flags):
    file = tmp_path / "values.yaml"
    file.write_text("tempo: {retention: 72h, ingester: {max_block_duration: 5m}}\n")
    report = run("check", *flags, "3.0", "--format", "json", "--values", "--chart", SINGLE, file).stdout.decode()
    assert "the chart tempo-3.0.0" in report and "tempo-distributed" not in report


def test_an_image_that_refuses_what_the_chart_writes_is_sent_to_the_chart_for_it():
    values = values_of(DISTRIBUTED, {"tempo.image.tag": "3.0.3"})
    hints = [found["hint"] for found in findings_of(DISTRIBUTED, values) if found["tempoRejects"]]
    assert [hint for hint in hints if hint] == ["use the chart tempo-distributed-3.3.0, which installs Tempo 3.0.3"]


def test_an_upgrade_names_the_keys_that_keep_old_defaults():
    done = run("check", "--upgrade", "3.0", "--format", "json", "--values", "--chart", DISTRIBUTED, "-", stdin=json.dumps(base_of(KAFKA)))
    assert "'overrides.defaults.ingestion.rate_limit_bytes'" in done.stdout.decode()
    assert "'tempo.structuredConfig.distributor.retry_after_on_resource_exhausted'" in done.stdout.decode()
