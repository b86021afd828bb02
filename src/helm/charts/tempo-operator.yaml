# What tempo-operator makes of a resource, in the form that src/helm/chart_data.hpp explains. The values are the resource.
# Sources: internal/manifests/config, internal/manifests/monolithic and the defaults in internal/webhooks of this version.
#
# A field is left out if its value is not set, and a later row wins. Names, TLS and constants that no rule reads are left out.
# The conditions `newerOperator` and `tempo3` are for later versions. Their files are not known, so they are assumed to work.
version: 0.24.0
tempo: 2.10.10
both:
  defaults:
    spec.timeout: 30s
  fields:
    "":
      - [server.http_listen_port, 3200]
      - [server.http_server_read_timeout, ==spec.timeout]
      - [server.http_server_write_timeout, ==spec.timeout]
      - [storage.trace.wal.path, /var/tempo/wal]
      - [usage_report.reporting_enabled, false]
TempoMonolithic:
  containers:
    all: {}
  defaults:
    spec.ingestion.otlp.grpc.enabled: true
    spec.ingestion.otlp.http.enabled: true
    spec.storage.traces.backend: memory
  fields:
    "":
      - [multitenancy_enabled, ==spec.multitenancy.enabled]
      - [storage.trace.backend, ==spec.storage.traces.backend]
    # This is Tempo's default. It is written here because the block shows that the file is for Tempo 2.
    "!tempo3":
      - [compactor.compaction.block_retention, 336h]
    spec.ingestion.otlp.grpc.enabled:
      - [distributor.receivers.otlp.protocols.grpc.endpoint, "0.0.0.0:4317"]
    spec.ingestion.otlp.http.enabled:
      - [distributor.receivers.otlp.protocols.http.endpoint, "0.0.0.0:4318"]
    spec.storage.traces.backend=memory: &local
      - [storage.trace, {backend: local, local: {path: /var/tempo/blocks}}]
    spec.storage.traces.backend=pv: *local
    spec.storage.traces.backend=s3: &s3
      - [storage.trace.s3, {bucket: "${operator_storage}", endpoint: "${operator_storage}"}]
    spec.storage.traces.backend=gcs: &gcs
      - [storage.trace.gcs.bucket_name, "${operator_storage}"]
    spec.storage.traces.backend=azure: &azure
      - [storage.trace.azure, {container_name: "${operator_storage}", storage_account_name: "${operator_storage}"}]
TempoStack:
  containers:
    distributor: {}
    querier: {}
    query-frontend: {}
    compactor: {if: ["!tempo3"]}
    ingester: {if: ["!tempo3"]}
    backend-scheduler: {if: [tempo3]}
    backend-worker: {if: [tempo3]}
    metrics-generator: {if: [spec.template.metricsGenerator.enabled]}
  defaults:
    spec.retention.global.traces: 48h
    spec.search.defaultResultLimit: 20
    spec.search.maxDuration: 0s
    spec.template.metricsGenerator.processors: [span-metrics, service-graphs, local-blocks]
  fields:
    "":
      - [distributor.receivers.otlp.protocols, {grpc: {endpoint: "0.0.0.0:4317"}, http: {endpoint: "0.0.0.0:4318"}}]
      - [distributor.ring.kvstore.store, memberlist]
      - [memberlist.join_members, [gossip-ring]]
      - [querier.frontend_worker.frontend_address, "query-frontend-discovery:9095"]
      - [query_frontend.search.default_result_limit, ==spec.search.defaultResultLimit]
      - [query_frontend.search.max_duration, ==spec.search.maxDuration]
      - [server.grpc_server_max_recv_msg_size, 4194304]
      - [server.grpc_server_max_send_msg_size, 4194304]
      - [storage.trace.backend, ==spec.storage.secret.type]
      - [storage.trace.local.path, /var/tempo/traces]
    "!tempo3":
      - [compactor.compaction.block_retention, ==spec.retention.global.traces]
      - [compactor.ring.kvstore.store, memberlist]
      - [ingester.lifecycler.ring.kvstore.store, memberlist]
      - [ingester.lifecycler.ring.replication_factor, ==spec.replicationFactor]
      - [ingester.max_block_duration, 10m]
    tempo3:
      - [backend_worker.compaction.block_retention, ==spec.retention.global.traces]
    spec.search.maxResultLimit:
      - [query_frontend.search.max_result_limit, ==spec.search.maxResultLimit]
    spec.tenants:
      - [multitenancy_enabled, true]
    spec.storage.secret.type=s3: *s3
    spec.storage.secret.type=gcs: *gcs
    spec.storage.secret.type=azure: *azure
    spec.limits.perTenant: &tenants
      - [overrides.per_tenant_override_config, /conf/overrides.yaml]
    spec.retention.perTenant: *tenants
    spec.template.metricsGenerator.enabled:
      - [metrics_generator.ring.kvstore.store, memberlist]
      - [metrics_generator.storage.path, /var/tempo/generator/wal]
    spec.template.metricsGenerator.remoteWriteURLs spec.template.metricsGenerator.enabled:
      - [metrics_generator.storage.remote_write, [{url: "http://prometheus/api/v1/write"}]]
    spec.template.metricsGenerator.enabled !tempo3:
      - [metrics_generator.traces_storage.path, /var/tempo/generator/traces]
    spec.template.metricsGenerator.enabled !newerOperator:
      - [overrides.metrics_generator_processors, ==spec.template.metricsGenerator.processors]
    spec.size=1x.pico !newerOperator:
      - [overrides.ingestion_rate_limit_bytes, 600000]
      - [overrides.ingestion_burst_size_bytes, 1200000]
    spec.size=1x.extra-small !newerOperator:
      - [overrides.ingestion_rate_limit_bytes, 1200000]
      - [overrides.ingestion_burst_size_bytes, 2400000]
    spec.size=1x.small !newerOperator:
      - [overrides.ingestion_rate_limit_bytes, 5800000]
      - [overrides.ingestion_burst_size_bytes, 11600000]
      - [overrides.max_traces_per_user, 17000]
    spec.size=1x.medium !newerOperator:
      - [overrides.ingestion_rate_limit_bytes, 23000000]
      - [overrides.ingestion_burst_size_bytes, 46000000]
      - [overrides.max_traces_per_user, 54000]
    "!newerOperator":
      - [overrides.ingestion_burst_size_bytes, ==spec.limits.global.ingestion.ingestionBurstSizeBytes]
      - [overrides.ingestion_rate_limit_bytes, ==spec.limits.global.ingestion.ingestionRateLimitBytes]
      - [overrides.max_bytes_per_trace, ==spec.limits.global.ingestion.maxBytesPerTrace]
      - [overrides.max_traces_per_user, ==spec.limits.global.ingestion.maxTracesPerUser]
      - [overrides.max_bytes_per_tag_values_query, ==spec.limits.global.query.maxBytesPerTagValues]
      - [overrides.max_search_duration, ==spec.limits.global.query.maxSearchDuration]
    # Flat limits in extraConfig would clash with a guess at the form.
    newerOperator !spec.extraConfig.tempo.overrides:
      - [overrides.defaults.ingestion.burst_size_bytes, ==spec.limits.global.ingestion.ingestionBurstSizeBytes]
      - [overrides.defaults.ingestion.rate_limit_bytes, ==spec.limits.global.ingestion.ingestionRateLimitBytes]
      - [overrides.defaults.global.max_bytes_per_trace, ==spec.limits.global.ingestion.maxBytesPerTrace]
      - [overrides.defaults.ingestion.max_traces_per_user, ==spec.limits.global.ingestion.maxTracesPerUser]
      - [overrides.defaults.read.max_bytes_per_tag_values_query, ==spec.limits.global.query.maxBytesPerTagValues]
      - [overrides.defaults.read.max_search_duration, ==spec.limits.global.query.maxSearchDuration]
# The block of one tenant. Its values are the tenant's entries in spec.limits.perTenant and spec.retention.perTenant.
tenant:
  fields:
    "":
      - [ingestion.burst_size_bytes, ==ingestion.ingestionBurstSizeBytes]
      - [ingestion.rate_limit_bytes, ==ingestion.ingestionRateLimitBytes]
      - [ingestion.max_traces_per_user, ==ingestion.maxTracesPerUser]
      - [read.max_bytes_per_tag_values_query, ==query.maxBytesPerTagValues]
      - [read.max_search_duration, ==query.maxSearchDuration]
      - [compaction.block_retention, ==traces]
    # Tempo has no such field.
    "!newerOperator":
      - [ingestion.max_bytes_per_trace, ==ingestion.maxBytesPerTrace]
    newerOperator:
      - [global.max_bytes_per_trace, ==ingestion.maxBytesPerTrace]
