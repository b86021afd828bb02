"""Helm values with one finding each, and the values that result from following its hint."""

from generated_values import LIMITS, PROCESSORS, RECEIVER, REMOTE_WRITE, S3, with_key

SINGLE, OLD_SINGLE = "tempo@2.2.4", "tempo@1.10.3"
DISTRIBUTED, KAFKA = "tempo-distributed@2.26.2", "tempo-distributed@3.0.6"
MOVE = object()


def base_of(chart):
    """Values without a finding."""
    if chart.startswith("tempo@"):
        return {"persistence": {"enabled": True}}
    values = {"storage": {"trace": S3}} | RECEIVER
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
    (SINGLE, {"resources": {"limits": {"memory": "4Gi"}}}, "values/ignored-key", "tempo.resources", MOVE),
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
