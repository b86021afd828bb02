# Written by scripts/chart_data.py. src/helm/chart_data.hpp explains the sections.
releases:
  2.4.0: [1.9.0]
  2.4.1: [1.9.1, 1.9.2, 1.9.3, 1.9.4, 1.9.5, 1.9.6, 1.9.7, 1.9.8, 1.9.9]
  2.4.2: [1.9.10, 1.9.11]
  2.5.0: [1.10.0, 1.11.0, 1.11.1, 1.12.0, 1.13.0, 1.13.1, 1.13.2, 1.14.0, 1.15.0, 1.15.1, 1.15.2, 1.15.3, 1.15.4, 1.16.0, 1.16.1, 1.16.2, 1.17.0]
  2.6.0: [1.18.0, 1.18.1, 1.18.2, 1.18.3, 1.18.4, 1.18.5, 1.19.0, 1.20.0, 1.20.1, 1.21.0, 1.21.1, 1.22.0, 1.22.1, 1.22.2, 1.23.0, 1.23.1, 1.23.2, 1.24.0, 1.25.0, 1.25.1, 1.25.2, 1.26.0, 1.26.1, 1.26.2, 1.26.3, 1.27.0, 1.28.0, 1.28.1, 1.28.2]
  2.7.0: [1.29.0, 1.30.0, 1.31.0, 1.32.0]
  2.7.1: [1.32.1, 1.32.2, 1.32.3, 1.32.4, 1.32.5, 1.32.6, 1.32.7, 1.33.0, 1.34.0, 1.35.0, 1.36.0, 1.37.0, 1.38.0, 1.38.1, 1.38.2, 1.38.3, 1.39.0, 1.39.1, 1.39.2, 1.39.3]
  2.7.2: [1.39.4, 1.39.5, 1.40.0, 1.40.1, 1.40.2, 1.40.3, 1.40.4, 1.41.0, 1.41.1, 1.41.2]
  2.8.0: [1.42.0, 1.42.1, 1.42.2]
  2.8.1: [1.42.3, 1.43.0, 1.44.0, 1.44.1, 1.45.0, 1.46.0, 1.46.1, 1.46.2]
  2.8.2: [1.46.3, 1.46.4, 1.46.5, 1.47.0, 1.47.1, 1.47.2, 1.47.3, 1.47.4, 1.48.0, 1.48.1]
  2.9.0: [1.49.0, 1.50.0, 1.51.0, 1.51.1, 1.51.2, 1.52.0, 1.52.1, 1.52.2, 1.52.3, 1.52.4, 1.52.5, 1.52.6, 1.52.7, 1.52.8, 1.52.9, 1.52.10, 1.53.0, 1.53.1, 1.53.2, 1.54.0, 1.54.1, 1.55.0, 1.56.0, 1.56.1, 1.56.2, 1.57.0, 1.57.1, 1.58.0, 1.58.1, 1.59.0, 1.60.0, 1.61.0, 1.61.1, 1.61.2, 1.61.3, 1.62.0, 1.62.1]
  2.10.0: [1.63.0, 1.63.1, 1.64.0, 2.0.0, 2.1.0, 2.1.1, 2.1.2]
  2.10.1: [2.1.3, 2.2.0, 2.3.0, 2.3.1, 2.3.2, 2.4.2, 2.4.3, 2.5.0, 2.5.1, 2.6.0]
  2.10.2: [2.6.1, 2.6.2]
  2.10.3: [2.6.3, 2.6.4, 2.6.5, 2.7.0, 2.8.0, 2.9.0, 2.10.0, 2.11.0, 2.12.0, 2.12.1, 2.13.0, 2.14.0, 2.14.1, 2.14.2]
  2.10.4: [2.14.3, 2.14.4, 2.15.0, 2.15.1, 2.16.0, 2.16.1, 2.16.2, 2.16.3, 2.16.4, 2.16.5, 2.16.6]
  2.10.5: [2.16.7, 2.17.0, 2.17.1, 2.17.2, 2.17.3, 2.17.4, 2.17.5, 2.17.6, 2.17.7, 2.17.8, 2.17.9, 2.17.10, 2.18.0, 2.19.0, 2.20.0, 2.20.1, 2.21.0, 2.21.1, 2.21.2, 2.21.3, 2.21.4, 2.22.0, 2.22.1, 2.23.0, 2.23.1, 2.23.2, 2.23.3, 2.23.4]
  2.10.6: [2.23.5, 2.24.0, 2.25.0, 2.25.1]
  2.10.7: [2.25.2, 2.25.3, 2.25.4, 2.25.5, 2.26.0, 2.26.1, 2.26.2]
  3.0.0: [3.0.0]
  3.0.2: [3.0.1, 3.0.2, 3.0.3, 3.0.4, 3.0.5, 3.0.6]
  3.0.3: [3.0.7, 3.1.0, 3.2.0, 3.2.1, 3.2.2, 3.3.0, 3.4.0, 3.5.0, 3.5.1, 3.6.0, 3.6.1, 3.7.0, 3.7.1, 3.7.2]
  3.1.0: [3.8.0, 3.9.0, 3.10.0, 3.10.1, 3.11.0, 3.11.1, 3.12.0, 3.13.0, 3.14.0, 3.14.1, 3.14.2]
  3.1.1: [3.14.3, 3.15.0, 3.16.0, 3.17.0, 3.17.1, 3.18.0, 3.19.0, 3.20.0, 3.21.0, 3.22.0, 3.23.0, 3.24.0, 3.25.0, 3.26.0, 3.27.0, 3.27.1, 3.28.0, 3.29.0, 3.29.1, 3.30.0, 3.30.1, 4.0.0, 4.1.0, 4.2.0, 4.2.1, 4.2.2, 4.2.3, 4.3.0, 4.4.0, 4.4.1, 4.4.2, 4.4.3, 4.5.0, 4.5.1]
  3.1.2: [4.5.2, 4.5.3, 4.6.0, 4.6.1, 4.6.2, 4.6.3, 4.7.0]
tempo-distributed >=1.9.0 <1.9.4:
  keys:
    "": [image]
    image: [pullSecrets]
tempo-distributed >=1.9.0 <1.10.0:
  defaults:
    queryFrontend.config.trace_by_id.hedge_requests_at: 2s
    queryFrontend.config.trace_by_id.hedge_requests_up_to: 2
  fields:
    "":
      - [query_frontend.trace_by_id.hedge_requests_at, =queryFrontend.config.trace_by_id.hedge_requests_at]
      - [query_frontend.trace_by_id.hedge_requests_up_to, =queryFrontend.config.trace_by_id.hedge_requests_up_to]
  keys:
    queryFrontend.config.trace_by_id: [hedge_requests_at, hedge_requests_up_to]
  templates:
    config: 3697007420
tempo-distributed >=1.9.0 <1.13.0:
  containers:
    ingester: {args: [ingester.extraArgs], tag: [ingester.image.tag, tempo.image.tag]}
tempo-distributed >=1.9.0 <1.32.0:
  defaults:
    querier.config.search.external_backend: ''
    querier.config.search.external_endpoints: []
    querier.config.search.external_hedge_requests_at: 8s
    querier.config.search.external_hedge_requests_up_to: 2
    querier.config.search.google_cloud_run: {}
    querier.config.search.prefer_self: 10
  fields:
    "":
      - [querier.search.external_backend, =querier.config.search.external_backend]
      - [querier.search.external_endpoints, ==querier.config.search.external_endpoints]
      - [querier.search.external_hedge_requests_at, =querier.config.search.external_hedge_requests_at]
      - [querier.search.external_hedge_requests_up_to, =querier.config.search.external_hedge_requests_up_to]
      - [querier.search.prefer_self, =querier.config.search.prefer_self]
    "querier.config.search.google_cloud_run":
      - [querier.search.google_cloud_run, ==querier.config.search.google_cloud_run]
  keys:
    querier.config.search: [external_backend, external_endpoints, external_hedge_requests_at, external_hedge_requests_up_to, google_cloud_run, prefer_self]
tempo-distributed >=1.9.0 <1.33.0:
  defaults:
    global_overrides.per_tenant_override_config: /runtime-config/overrides.yaml
  fields:
    "":
      - [overrides, ==global_overrides]
  keys:
    "": [global_overrides]
tempo-distributed >=1.9.0 <1.38.2:
  fields:
    "":
      - [storage.trace.blocklist_poll, 5m]
tempo-distributed >=1.9.0 <1.41.0:
  defaults:
    server.httpListenPort: 3100
tempo-distributed >=1.9.0 <1.47.0:
  containers:
    compactor: {args: [compactor.extraArgs], tag: [compactor.image.tag, tempo.image.tag]}
    distributor: {args: [distributor.extraArgs], tag: [distributor.image.tag, tempo.image.tag]}
    querier: {args: [querier.extraArgs], tag: [querier.image.tag, tempo.image.tag]}
tempo-distributed >=1.9.0 <1.52.8:
  containers:
    metrics-generator: {args: [metricsGenerator.extraArgs], tag: [metricsGenerator.image.tag, tempo.image.tag], if: [metricsGenerator.enabled]}
    query-frontend: {args: [queryFrontend.extraArgs], tag: [queryFrontend.image.tag, tempo.image.tag]}
tempo-distributed >=1.9.0 <2.11.0:
  fields:
    "":
      - [cache, ==cache]
tempo-distributed >=1.9.0 <2.12.1:
  keys:
    "": [podDisruptionBudget]
tempo-distributed >=1.9.0 <2.17.0:
  fields:
    "":
      - [compactor.compaction.block_retention, =compactor.config.compaction.block_retention]
      - [compactor.compaction.compacted_block_retention, =compactor.config.compaction.compacted_block_retention]
      - [compactor.compaction.compaction_cycle, =compactor.config.compaction.compaction_cycle]
      - [compactor.compaction.compaction_window, =compactor.config.compaction.compaction_window]
      - [compactor.compaction.max_block_bytes, =compactor.config.compaction.max_block_bytes]
      - [compactor.compaction.max_compaction_objects, =compactor.config.compaction.max_compaction_objects]
      - [compactor.compaction.max_time_per_tenant, =compactor.config.compaction.max_time_per_tenant]
      - [compactor.compaction.retention_concurrency, =compactor.config.compaction.retention_concurrency]
      - [compactor.compaction.v2_in_buffer_bytes, =compactor.config.compaction.v2_in_buffer_bytes]
      - [compactor.compaction.v2_out_buffer_bytes, =compactor.config.compaction.v2_out_buffer_bytes]
      - [compactor.compaction.v2_prefetch_traces_count, =compactor.config.compaction.v2_prefetch_traces_count]
      - [compactor.ring.kvstore.store, memberlist]
tempo-distributed >=1.9.0 <2.24.0:
  fields:
    "":
      - [ingester.lifecycler.ring.kvstore.store, memberlist]
      - [ingester.lifecycler.ring.replication_factor, =ingester.config.replication_factor]
      - [ingester.lifecycler.tokens_file_path, /var/tempo/tokens.json]
    "ingester.config.complete_block_timeout":
      - [ingester.complete_block_timeout, =ingester.config.complete_block_timeout]
    "ingester.config.flush_all_on_shutdown":
      - [ingester.flush_all_on_shutdown, =ingester.config.flush_all_on_shutdown]
    "ingester.config.flush_check_period":
      - [ingester.flush_check_period, =ingester.config.flush_check_period]
    "ingester.config.max_block_bytes":
      - [ingester.max_block_bytes, =ingester.config.max_block_bytes]
    "ingester.config.max_block_duration":
      - [ingester.max_block_duration, =ingester.config.max_block_duration]
    "ingester.config.trace_idle_period":
      - [ingester.trace_idle_period, =ingester.config.trace_idle_period]
tempo-distributed >=1.9.0 <3.0.0:
  defaults:
    compactor.config.compaction.block_retention: 48h
    compactor.config.compaction.compacted_block_retention: 1h
    compactor.config.compaction.compaction_cycle: 30s
    compactor.config.compaction.compaction_window: 1h
    compactor.config.compaction.max_block_bytes: 107374182400
    compactor.config.compaction.max_compaction_objects: 6000000
    compactor.config.compaction.max_time_per_tenant: 5m
    compactor.config.compaction.retention_concurrency: 10
    compactor.config.compaction.v2_in_buffer_bytes: 5242880
    compactor.config.compaction.v2_out_buffer_bytes: 20971520
    compactor.config.compaction.v2_prefetch_traces_count: 1000
    ingester.config.flush_all_on_shutdown: false
    ingester.config.replication_factor: 3
    traces.opencensus.enabled: false
    traces.opencensus.receiverConfig: {}
  fields:
    "traces.opencensus.enabled":
      - [distributor.receivers.opencensus, ==traces.opencensus.receiverConfig]
      - [distributor.receivers.opencensus.endpoint, '0.0.0.0:55678']
  keys:
    "": [compactor, ingester]
    adminApi: [livenessProbe, priorityClassName]
    compactor: [affinity, annotations, config, dnsConfigOverides, extraArgs, extraEnv, extraEnvFrom, extraVolumeMounts, extraVolumes, hostAliases, image, nodeSelector, podAnnotations, podDisruptionBudget, podLabels, priorityClassName, replicas, resources, service, terminationGracePeriodSeconds, tolerations, topologySpreadConstraints]
    compactor.config: [compaction]
    compactor.config.compaction: [block_retention, compacted_block_retention, compaction_cycle, compaction_window, max_block_bytes, max_compaction_objects, max_time_per_tenant, retention_concurrency, v2_in_buffer_bytes, v2_out_buffer_bytes, v2_prefetch_traces_count]
    compactor.dnsConfigOverides: [dnsConfig, enabled]
    compactor.image: [pullSecrets, registry, repository, tag]
    compactor.service: [annotations]
    enterprise: [podAnnotations, podDisruptionBudget]
    enterpriseGateway: [livenessProbe, priorityClassName]
    enterpriseGateway.ingress: [ingressClassName]
    ingester: [affinity, annotations, appProtocol, autoscaling, config, extraArgs, extraEnv, extraEnvFrom, extraVolumeMounts, extraVolumes, hostAliases, image, nodeSelector, persistence, podAnnotations, podDisruptionBudget, podLabels, priorityClassName, replicas, resources, service, terminationGracePeriodSeconds, tolerations, topologySpreadConstraints]
    ingester.appProtocol: [grpc]
    ingester.autoscaling: [behavior, enabled, maxReplicas, minReplicas, targetCPUUtilizationPercentage, targetMemoryUtilizationPercentage]
    ingester.config: [complete_block_timeout, flush_all_on_shutdown, flush_check_period, max_block_bytes, max_block_duration, replication_factor, trace_idle_period]
    ingester.image: [pullSecrets, registry, repository, tag]
    ingester.persistence: [annotations, enabled, inMemory, size, storageClass]
    ingester.service: [annotations]
    memcachedExporter: [podAnnotations, podDisruptionBudget]
    tempo: [podDisruptionBudget]
    tokengenJob: [extraVolumeMounts, extraVolumes, podLabels, priorityClassName, securityContext]
    traces: [opencensus]
    traces.opencensus: [enabled, receiverConfig]
tempo-distributed >=1.9.0 <3.0.3:
  defaults:
    metricsGenerator.config.traces_storage.path: /var/tempo/traces
  fields:
    "metricsGenerator.enabled":
      - [metrics_generator.traces_storage, ==metricsGenerator.config.traces_storage]
  keys:
    metricsGenerator.config: [traces_storage]
tempo-distributed >=1.9.0 <4.6.2:
  defaults:
    server.grpc_server_max_recv_msg_size: 4194304
    server.grpc_server_max_send_msg_size: 4194304
tempo-distributed >=1.9.0:
  defaults:
    cache.caches: [{memcached: {consistent_hash: true, host: '{{ include "tempo.fullname" . }}-memcached', service: memcached-client, timeout: 500ms}, roles: [parquet-footer, bloom, frontend-search]}]
    distributor.config.log_received_spans.enabled: false
    distributor.config.log_received_spans.filter_by_status_error: false
    distributor.config.log_received_spans.include_all_attributes: false
    memberlist.abort_if_cluster_join_fails: false
    memberlist.bind_addr: []
    memberlist.bind_port: 7946
    memberlist.gossip_interval: 1s
    memberlist.gossip_nodes: 2
    memberlist.gossip_to_dead_nodes_time: 30s
    memberlist.leave_timeout: 5s
    memberlist.left_ingesters_timeout: 5m
    memberlist.max_join_backoff: 1m
    memberlist.max_join_retries: 10
    memberlist.min_join_backoff: 1s
    memberlist.node_name: ''
    memberlist.packet_dial_timeout: 5s
    memberlist.packet_write_timeout: 5s
    memberlist.pull_push_interval: 30s
    memberlist.randomize_node_name: true
    memberlist.rejoin_interval: 0s
    memberlist.retransmit_factor: 2
    memberlist.stream_timeout: 10s
    metricsGenerator.config.metrics_ingestion_time_range_slack: 30s
    metricsGenerator.config.processor.service_graphs.dimensions: []
    metricsGenerator.config.processor.service_graphs.histogram_buckets: [0.1, 0.2, 0.4, 0.8, 1.6, 3.2, 6.4, 12.8]
    metricsGenerator.config.processor.service_graphs.max_items: 10000
    metricsGenerator.config.processor.service_graphs.wait: 10s
    metricsGenerator.config.processor.service_graphs.workers: 10
    metricsGenerator.config.processor.span_metrics.dimensions: []
    metricsGenerator.config.processor.span_metrics.histogram_buckets: [0.002, 0.004, 0.008, 0.016, 0.032, 0.064, 0.128, 0.256, 0.512, 1.02, 2.05, 4.1]
    metricsGenerator.config.registry.collection_interval: 15s
    metricsGenerator.config.registry.external_labels: {}
    metricsGenerator.config.registry.stale_duration: 15m
    metricsGenerator.config.storage.path: /var/tempo/wal
    metricsGenerator.config.storage.remote_write: []
    metricsGenerator.config.storage.remote_write_flush_deadline: 1m
    metricsGenerator.config.storage.wal: null
    metricsGenerator.enabled: false
    multitenancyEnabled: false
    querier.config.frontend_worker.grpc_client_config: {}
    querier.config.max_concurrent_queries: 20
    querier.config.search.query_timeout: 30s
    querier.config.trace_by_id.query_timeout: 10s
    queryFrontend.config.max_outstanding_per_tenant: 2000
    queryFrontend.config.max_retries: 2
    queryFrontend.config.search.concurrent_jobs: 1000
    queryFrontend.config.search.target_bytes_per_job: 104857600
    queryFrontend.config.trace_by_id.query_shards: 50
    reportingEnabled: true
    server.http_server_read_timeout: 30s
    server.http_server_write_timeout: 30s
    server.logFormat: logfmt
    server.logLevel: info
    storage.trace.backend: local
    storage.trace.block.dedicated_columns: []
    storage.trace.pool.max_workers: 400
    storage.trace.pool.queue_depth: 20000
    traces.jaeger.grpc.enabled: false
    traces.jaeger.grpc.receiverConfig: {}
    traces.jaeger.thriftBinary.enabled: false
    traces.jaeger.thriftBinary.receiverConfig: {}
    traces.jaeger.thriftCompact.enabled: false
    traces.jaeger.thriftCompact.receiverConfig: {}
    traces.jaeger.thriftHttp.enabled: false
    traces.jaeger.thriftHttp.receiverConfig: {}
    traces.kafka: {}
    traces.otlp.grpc.enabled: false
    traces.otlp.grpc.receiverConfig: {}
    traces.otlp.http.enabled: false
    traces.otlp.http.receiverConfig: {}
    traces.zipkin.enabled: false
    traces.zipkin.receiverConfig: {}
  fields:
    "":
      - [distributor.ring.kvstore.store, memberlist]
      - [memberlist, ==memberlist]
      - [memberlist.join_members, ['dns+release-tempo-gossip-ring:7946']]
      - [multitenancy_enabled, =multitenancyEnabled]
      - [querier.frontend_worker.frontend_address, 'release-tempo-query-frontend-discovery:9095']
      - [querier.max_concurrent_queries, =querier.config.max_concurrent_queries]
      - [querier.search.query_timeout, =querier.config.search.query_timeout]
      - [querier.trace_by_id.query_timeout, =querier.config.trace_by_id.query_timeout]
      - [query_frontend.max_outstanding_per_tenant, =queryFrontend.config.max_outstanding_per_tenant]
      - [query_frontend.max_retries, =queryFrontend.config.max_retries]
      - [query_frontend.search.concurrent_jobs, =queryFrontend.config.search.concurrent_jobs]
      - [query_frontend.search.target_bytes_per_job, =queryFrontend.config.search.target_bytes_per_job]
      - [query_frontend.trace_by_id.query_shards, =queryFrontend.config.trace_by_id.query_shards]
      - [server.grpc_server_max_recv_msg_size, =server.grpc_server_max_recv_msg_size]
      - [server.grpc_server_max_send_msg_size, =server.grpc_server_max_send_msg_size]
      - [server.http_listen_port, =server.httpListenPort]
      - [server.http_server_read_timeout, =server.http_server_read_timeout]
      - [server.http_server_write_timeout, =server.http_server_write_timeout]
      - [server.log_format, =server.logFormat]
      - [server.log_level, =server.logLevel]
      - [storage.trace.backend, =storage.trace.backend]
      - [storage.trace.local.path, /var/tempo/traces]
      - [storage.trace.pool.max_workers, =storage.trace.pool.max_workers]
      - [storage.trace.pool.queue_depth, =storage.trace.pool.queue_depth]
      - [storage.trace.wal.path, /var/tempo/wal]
      - [usage_report.reporting_enabled, =reportingEnabled]
    "distributor.config.extend_writes":
      - [distributor.extend_writes, =distributor.config.extend_writes]
    "distributor.config.log_received_spans.enabled":
      - [distributor.log_received_spans.enabled, =distributor.config.log_received_spans.enabled]
      - [distributor.log_received_spans.filter_by_status_error, =distributor.config.log_received_spans.filter_by_status_error]
      - [distributor.log_received_spans.include_all_attributes, =distributor.config.log_received_spans.include_all_attributes]
    "metricsGenerator.enabled":
      - [metrics_generator.metrics_ingestion_time_range_slack, =metricsGenerator.config.metrics_ingestion_time_range_slack]
      - [metrics_generator.processor, ==metricsGenerator.config.processor]
      - [metrics_generator.registry, ==metricsGenerator.config.registry]
      - [metrics_generator.ring.kvstore.store, memberlist]
      - [metrics_generator.storage, ==metricsGenerator.config.storage]
    "querier.config.frontend_worker.grpc_client_config":
      - [querier.frontend_worker.grpc_client_config, ==querier.config.frontend_worker.grpc_client_config]
    "storage.trace.backend=azure":
      - [storage.trace.azure, ==storage.trace.azure]
    "storage.trace.backend=gcs":
      - [storage.trace.gcs, ==storage.trace.gcs]
    "storage.trace.backend=s3":
      - [storage.trace.s3, ==storage.trace.s3]
    "storage.trace.block.dedicated_columns storage.trace.block.version":
      - [storage.trace.block.parquet_dedicated_columns, ==storage.trace.block.dedicated_columns]
    "storage.trace.block.version":
      - [storage.trace.block.version, =storage.trace.block.version]
    "traces.jaeger.grpc.enabled":
      - [distributor.receivers.jaeger.protocols.grpc, ==traces.jaeger.grpc.receiverConfig]
      - [distributor.receivers.jaeger.protocols.grpc.endpoint, '0.0.0.0:14250']
    "traces.jaeger.thriftBinary.enabled":
      - [distributor.receivers.jaeger.protocols.thrift_binary, ==traces.jaeger.thriftBinary.receiverConfig]
      - [distributor.receivers.jaeger.protocols.thrift_binary.endpoint, '0.0.0.0:6832']
    "traces.jaeger.thriftCompact.enabled":
      - [distributor.receivers.jaeger.protocols.thrift_compact, ==traces.jaeger.thriftCompact.receiverConfig]
      - [distributor.receivers.jaeger.protocols.thrift_compact.endpoint, '0.0.0.0:6831']
    "traces.jaeger.thriftHttp.enabled":
      - [distributor.receivers.jaeger.protocols.thrift_http, ==traces.jaeger.thriftHttp.receiverConfig]
      - [distributor.receivers.jaeger.protocols.thrift_http.endpoint, '0.0.0.0:14268']
    "traces.kafka":
      - [distributor.receivers.kafka, ==traces.kafka]
    "traces.otlp.grpc.enabled":
      - [distributor.receivers.otlp.protocols.grpc, ==traces.otlp.grpc.receiverConfig]
      - [distributor.receivers.otlp.protocols.grpc.endpoint, '0.0.0.0:4317']
    "traces.otlp.http.enabled":
      - [distributor.receivers.otlp.protocols.http, ==traces.otlp.http.receiverConfig]
      - [distributor.receivers.otlp.protocols.http.endpoint, '0.0.0.0:4318']
    "traces.zipkin.enabled":
      - [distributor.receivers.zipkin, ==traces.zipkin.receiverConfig]
      - [distributor.receivers.zipkin.endpoint, '0.0.0.0:9411']
  keys:
    "": [adminApi, cache, config, configStorageType, distributor, enterprise, enterpriseFederationFrontend, enterpriseGateway, externalConfigSecretName, externalConfigVersion, externalRuntimeConfigName, extraObjects, fullnameOverride, gateway, global, grafana-agent-operator, license, memberlist, memcached, memcachedExporter, metaMonitoring, metricsGenerator, minio, multitenancyEnabled, nameOverride, overrides, prometheusRule, querier, queryFrontend, rbac, reportingEnabled, server, serviceAccount, storage, tags, tempo, tokengenJob, traces, useExternalConfig]
    adminApi: [affinity, annotations, containerSecurityContext, env, extraArgs, extraContainers, extraEnvFrom, extraVolumeMounts, extraVolumes, hostAliases, image, initContainers, nodeSelector, persistence, podAnnotations, podDisruptionBudget, podLabels, readinessProbe, replicas, resources, securityContext, service, strategy, terminationGracePeriodSeconds, tolerations, topologySpreadConstraints]
    adminApi.image: [registry, repository, tag]
    adminApi.persistence: [subPath]
    adminApi.service: [annotations, labels]
    distributor: [affinity, annotations, appProtocol, autoscaling, config, extraArgs, extraEnv, extraEnvFrom, extraVolumeMounts, extraVolumes, hostAliases, image, nodeSelector, podAnnotations, podDisruptionBudget, podLabels, priorityClassName, replicas, resources, service, serviceDiscovery, terminationGracePeriodSeconds, tolerations, topologySpreadConstraints]
    distributor.appProtocol: [grpc]
    distributor.autoscaling: [behavior, enabled, maxReplicas, minReplicas, targetCPUUtilizationPercentage, targetMemoryUtilizationPercentage]
    distributor.config: [extend_writes, log_received_spans, log_received_traces]
    distributor.config.log_received_spans: [enabled, filter_by_status_error, include_all_attributes]
    distributor.image: [pullSecrets, registry, repository, tag]
    distributor.service: [annotations, labels, loadBalancerIP, loadBalancerSourceRanges, type]
    distributor.serviceDiscovery: [annotations, labels]
    enterprise: [enabled, image]
    enterprise.image: [registry, repository, tag]
    enterpriseFederationFrontend: [affinity, annotations, autoscaling, enabled, extraArgs, extraEnv, extraEnvFrom, extraVolumeMounts, extraVolumes, hostAliases, image, nodeSelector, podAnnotations, podDisruptionBudget, podLabels, priorityClassName, proxy_targets, replicas, resources, service, terminationGracePeriodSeconds, tolerations, topologySpreadConstraints]
    enterpriseFederationFrontend.autoscaling: [enabled, maxReplicas, minReplicas, targetCPUUtilizationPercentage, targetMemoryUtilizationPercentage]
    enterpriseFederationFrontend.image: [pullSecrets, registry, repository, tag]
    enterpriseFederationFrontend.service: [annotations, loadBalancerIP, loadBalancerSourceRanges, port, type]
    enterpriseGateway: [affinity, annotations, containerSecurityContext, env, extraArgs, extraContainers, extraEnvFrom, extraVolumeMounts, extraVolumes, hostAliases, image, ingress, initContainers, nodeSelector, persistence, podAnnotations, podDisruptionBudget, podLabels, proxy, readinessProbe, replicas, resources, securityContext, service, strategy, terminationGracePeriodSeconds, tolerations, topologySpreadConstraints, useDefaultProxyURLs]
    enterpriseGateway.image: [registry, repository, tag]
    enterpriseGateway.ingress: [annotations, enabled, hosts, tls]
    enterpriseGateway.persistence: [subPath]
    enterpriseGateway.service: [annotations, labels, port]
    gateway: [affinity, autoscaling, basicAuth, enabled, extraArgs, extraEnv, extraEnvFrom, extraVolumeMounts, extraVolumes, hostAliases, image, ingress, nginxConfig, nodeSelector, podAnnotations, podDisruptionBudget, podLabels, priorityClassName, readinessProbe, replicas, resources, service, terminationGracePeriodSeconds, tolerations, topologySpreadConstraints, verboseLogging]
    gateway.autoscaling: [behavior, enabled, maxReplicas, minReplicas, targetCPUUtilizationPercentage, targetMemoryUtilizationPercentage]
    gateway.basicAuth: [enabled, existingSecret, htpasswd, password, username]
    gateway.image: [pullPolicy, pullSecrets, registry, repository, tag]
    gateway.ingress: [annotations, enabled, hosts, ingressClassName, tls]
    gateway.nginxConfig: [file, httpSnippet, logFormat, resolver, serverSnippet]
    gateway.service: [additionalPorts, annotations, clusterIP, labels, loadBalancerIP, nodePort, port, type]
    license: [contents, external, secretName]
    memcached: [affinity, annotations, enabled, extraArgs, extraEnv, extraEnvFrom, host, image, nodeSelector, podAnnotations, podDisruptionBudget, podLabels, priorityClassName, replicas, resources, service, tolerations, topologySpreadConstraints]
    memcached.image: [pullPolicy, pullSecrets, registry, repository, tag]
    memcached.service: [annotations]
    memcachedExporter: [enabled, hostAliases, image, resources]
    memcachedExporter.image: [pullPolicy, pullSecrets, registry, repository, tag]
    metaMonitoring: [grafanaAgent, serviceMonitor]
    metaMonitoring.grafanaAgent: [annotations, enabled, installOperator, labels, logs, metrics, namespace]
    metaMonitoring.grafanaAgent.logs: [additionalClientConfigs, remote]
    metaMonitoring.grafanaAgent.metrics: [additionalRemoteWriteConfigs, remote, scrapeK8s]
    metaMonitoring.grafanaAgent.metrics.scrapeK8s: [enabled, kubeStateMetrics]
    metaMonitoring.grafanaAgent.metrics.scrapeK8s.kubeStateMetrics: [labelSelectors, namespace]
    metaMonitoring.serviceMonitor: [annotations, clusterLabel, enabled, interval, labels, metricRelabelings, namespace, namespaceSelector, relabelings, scheme, scrapeTimeout, tlsConfig]
    metricsGenerator: [affinity, annotations, appProtocol, config, enabled, extraArgs, extraEnv, extraEnvFrom, extraVolumeMounts, extraVolumes, hostAliases, image, kind, nodeSelector, persistence, podAnnotations, podDisruptionBudget, podLabels, ports, priorityClassName, replicas, resources, service, terminationGracePeriodSeconds, tolerations, topologySpreadConstraints, walEmptyDir]
    metricsGenerator.appProtocol: [grpc]
    metricsGenerator.config: [metrics_ingestion_time_range_slack, processor, registry, storage]
    metricsGenerator.image: [pullSecrets, registry, repository, tag]
    metricsGenerator.persistence: [annotations, enabled, size, storageClass]
    metricsGenerator.service: [annotations]
    prometheusRule: [annotations, enabled, groups, labels, namespace]
    querier: [affinity, annotations, appProtocol, autoscaling, config, extraArgs, extraEnv, extraEnvFrom, extraVolumeMounts, extraVolumes, hostAliases, image, nodeSelector, podAnnotations, podDisruptionBudget, podLabels, priorityClassName, replicas, resources, service, terminationGracePeriodSeconds, tolerations, topologySpreadConstraints]
    querier.appProtocol: [grpc]
    querier.autoscaling: [behavior, enabled, maxReplicas, minReplicas, targetCPUUtilizationPercentage, targetMemoryUtilizationPercentage]
    querier.config: [frontend_worker, max_concurrent_queries, search, trace_by_id]
    querier.config.frontend_worker: [grpc_client_config]
    querier.config.search: [query_timeout]
    querier.config.trace_by_id: [query_timeout]
    querier.image: [pullSecrets, registry, repository, tag]
    querier.service: [annotations]
    queryFrontend: [affinity, annotations, appProtocol, autoscaling, config, extraArgs, extraEnv, extraEnvFrom, extraVolumeMounts, extraVolumes, hostAliases, image, ingress, nodeSelector, podAnnotations, podDisruptionBudget, podLabels, priorityClassName, query, replicas, resources, service, serviceDiscovery, terminationGracePeriodSeconds, tolerations, topologySpreadConstraints]
    queryFrontend.appProtocol: [grpc]
    queryFrontend.autoscaling: [behavior, enabled, maxReplicas, minReplicas, targetCPUUtilizationPercentage, targetMemoryUtilizationPercentage]
    queryFrontend.config: [max_outstanding_per_tenant, max_retries, search, trace_by_id]
    queryFrontend.config.search: [concurrent_jobs, target_bytes_per_job]
    queryFrontend.config.trace_by_id: [query_shards]
    queryFrontend.image: [pullSecrets, registry, repository, tag]
    queryFrontend.ingress: [annotations, enabled, hosts, ingressClassName, tls]
    queryFrontend.query: [config, enabled, extraArgs, extraEnv, extraEnvFrom, extraVolumeMounts, extraVolumes, image, resources]
    queryFrontend.query.image: [pullSecrets, registry, repository, tag]
    queryFrontend.service: [annotations, labels, loadBalancerIP, loadBalancerSourceRanges, port, type]
    queryFrontend.serviceDiscovery: [annotations, labels]
    rbac: [create, pspEnabled]
    server: [grpc_server_max_recv_msg_size, grpc_server_max_send_msg_size, httpListenPort, http_server_read_timeout, http_server_write_timeout, logFormat, logLevel]
    serviceAccount: [annotations, automountServiceAccountToken, create, imagePullSecrets, name]
    storage: [admin, trace]
    storage.admin: [azure, backend, filesystem, gcs, s3, swift]
    storage.trace: [azure, backend, block, gcs, pool, s3]
    storage.trace.block: [dedicated_columns, version]
    storage.trace.pool: [max_workers, queue_depth]
    tempo: [image, memberlist, podAnnotations, podLabels, podSecurityContext, readinessProbe, securityContext, structuredConfig]
    tempo.image: [pullPolicy, pullSecrets, registry, repository, tag]
    tempo.memberlist: [appProtocol]
    tokengenJob: [annotations, containerSecurityContext, enable, env, extraArgs, extraEnvFrom, hostAliases, initContainers]
    traces: [jaeger, kafka, otlp, zipkin]
    traces.jaeger: [grpc, thriftBinary, thriftCompact, thriftHttp]
    traces.jaeger.grpc: [enabled, receiverConfig]
    traces.jaeger.thriftBinary: [enabled, receiverConfig]
    traces.jaeger.thriftCompact: [enabled, receiverConfig]
    traces.jaeger.thriftHttp: [enabled, receiverConfig]
    traces.otlp: [grpc, http]
    traces.otlp.grpc: [enabled, receiverConfig]
    traces.otlp.http: [enabled, receiverConfig]
    traces.zipkin: [enabled, receiverConfig]
tempo-distributed >=1.9.2:
  keys:
    enterpriseGateway.service: [clusterIP, loadBalancerIP, type]
tempo-distributed >=1.9.3 <3.0.0:
  keys:
    ingester: [initContainers]
tempo-distributed >=1.9.3:
  keys:
    metricsGenerator: [initContainers]
tempo-distributed >=1.9.4 <3.0.0:
  keys:
    tokengenJob: [podAnnotations, podDisruptionBudget]
tempo-distributed >=1.9.4:
  keys:
    adminApi.image: [pullSecrets]
    enterpriseGateway.image: [pullSecrets]
    tokengenJob: [image]
    tokengenJob.image: [pullSecrets, registry, repository, tag]
tempo-distributed >=1.10.0 <1.13.0:
  templates:
    config: 1184224798
tempo-distributed >=1.11.0:
  keys:
    gateway.ingress: [labels]
tempo-distributed >=1.12.0:
  defaults:
    metricsGenerator.config.storage.remote_write_add_org_id_header: true
tempo-distributed >=1.13.0 <1.20.0:
  templates:
    config: 2568437052
tempo-distributed >=1.13.0 <2.24.0:
  fields:
    "ingester.zoneAwareReplication.enabled":
      - [ingester.lifecycler.ring.zone_awareness_enabled, true]
tempo-distributed >=1.13.0 <3.0.0:
  defaults:
    ingester.zoneAwareReplication.enabled: false
  keys:
    ingester: [storageClass, zoneAwareReplication]
    ingester.zoneAwareReplication: [enabled, maxUnavailable, topologyKey, zones]
tempo-distributed >=1.13.0:
  keys:
    "": [rollout_operator]
    enterprise: [legacyLabels]
tempo-distributed >=1.15.0 <1.47.0:
  containers:
    ingester: {args: [ingester.extraArgs], tag: [ingester.image.tag, tempo.image.tag]}
tempo-distributed >=1.15.0:
  keys:
    distributor.service: [externalTrafficPolicy]
tempo-distributed >=1.16.0 <3.0.0:
  keys:
    compactor: [autoscaling]
    compactor.autoscaling: [enabled, hpa, keda, maxReplicas, minReplicas]
    compactor.autoscaling.hpa: [behavior, enabled, targetCPUUtilizationPercentage, targetMemoryUtilizationPercentage]
    compactor.autoscaling.keda: [enabled, triggers]
tempo-distributed >=1.17.0 <3.0.0:
  keys:
    compactor: [maxUnavailable]
    ingester: [maxUnavailable]
tempo-distributed >=1.17.0:
  keys:
    distributor: [maxUnavailable]
    enterpriseFederationFrontend: [maxUnavailable]
    gateway: [maxUnavailable]
    memcached: [maxUnavailable]
    metricsGenerator: [maxUnavailable]
    querier: [maxUnavailable]
    queryFrontend: [maxUnavailable]
tempo-distributed >=1.18.2 <1.18.5:
  keys:
    compactor: [env]
tempo-distributed >=1.20.0 <1.23.0:
  templates:
    config: 1235769490
tempo-distributed >=1.20.0:
  defaults:
    queryFrontend.config.metrics.max_duration: 3h
  fields:
    "":
      - [query_frontend.metrics.max_duration, =queryFrontend.config.metrics.max_duration]
  keys:
    queryFrontend.config: [metrics]
    queryFrontend.config.metrics: [max_duration]
tempo-distributed >=1.21.0:
  defaults:
    memberlist.cluster_label: '{{ .Release.Name }}.{{ .Release.Namespace }}'
tempo-distributed >=1.21.1:
  keys:
    tempo.memberlist: [service]
    tempo.memberlist.service: [annotations]
tempo-distributed >=1.22.0 <3.0.0:
  keys:
    ingester.service: [internalTrafficPolicy, type]
tempo-distributed >=1.22.0:
  keys:
    distributor.service: [internalTrafficPolicy]
tempo-distributed >=1.22.1:
  keys:
    memcached: [extraVolumeMounts, extraVolumes]
    memcachedExporter: [extraArgs]
tempo-distributed >=1.23.0 <1.31.0:
  templates:
    config: 1342016906
tempo-distributed >=1.23.0 <3.2.2:
  defaults:
    queryFrontend.config.metrics.query_backend_after: 30m
tempo-distributed >=1.23.0:
  defaults:
    queryFrontend.config.metrics.concurrent_jobs: 1000
    queryFrontend.config.metrics.duration_slo: 0s
    queryFrontend.config.metrics.interval: 5m
    queryFrontend.config.metrics.target_bytes_per_job: 104857600
    queryFrontend.config.metrics.throughput_bytes_slo: 0
  fields:
    "":
      - [query_frontend.metrics.concurrent_jobs, =queryFrontend.config.metrics.concurrent_jobs]
      - [query_frontend.metrics.duration_slo, =queryFrontend.config.metrics.duration_slo]
      - [query_frontend.metrics.interval, =queryFrontend.config.metrics.interval]
      - [query_frontend.metrics.query_backend_after, =queryFrontend.config.metrics.query_backend_after]
      - [query_frontend.metrics.target_bytes_per_job, =queryFrontend.config.metrics.target_bytes_per_job]
      - [query_frontend.metrics.throughput_bytes_slo, =queryFrontend.config.metrics.throughput_bytes_slo]
  keys:
    queryFrontend.config.metrics: [concurrent_jobs, duration_slo, interval, query_backend_after, target_bytes_per_job, throughput_bytes_slo]
tempo-distributed >=1.24.0 <3.0.0:
  keys:
    ingester: [persistentVolumeClaimRetentionPolicy]
    ingester.persistentVolumeClaimRetentionPolicy: [enabled, whenDeleted, whenScaled]
tempo-distributed >=1.26.0:
  keys:
    tempo: [service]
    tempo.service: [ipFamilies, ipFamilyPolicy]
tempo-distributed >=1.28.0:
  keys:
    metricsGenerator: [persistentVolumeClaimRetentionPolicy]
    metricsGenerator.persistentVolumeClaimRetentionPolicy: [enabled, whenDeleted, whenScaled]
tempo-distributed >=1.30.0 <3.0.0:
  keys:
    compactor: [extraContainers, initContainers]
tempo-distributed >=1.31.0 <1.32.0:
  templates:
    config: 1057213473
tempo-distributed >=1.31.0:
  defaults:
    distributor.config.log_discarded_spans.enabled: false
    distributor.config.log_discarded_spans.filter_by_status_error: false
    distributor.config.log_discarded_spans.include_all_attributes: false
  fields:
    "distributor.config.log_discarded_spans.enabled":
      - [distributor.log_discarded_spans.enabled, =distributor.config.log_discarded_spans.enabled]
      - [distributor.log_discarded_spans.filter_by_status_error, =distributor.config.log_discarded_spans.filter_by_status_error]
      - [distributor.log_discarded_spans.include_all_attributes, =distributor.config.log_discarded_spans.include_all_attributes]
  keys:
    distributor.config: [log_discarded_spans]
    distributor.config.log_discarded_spans: [enabled, filter_by_status_error, include_all_attributes]
tempo-distributed >=1.32.0 <1.33.0:
  templates:
    config: 1165771955
tempo-distributed >=1.32.4:
  keys:
    "": [kubectlImage]
    kubectlImage: [pullPolicy, repository, tag]
    tokengenJob: [adminTokenSecret, storeTokenInSecret]
    tokengenJob.containerSecurityContext: [readOnlyRootFilesystem]
tempo-distributed >=1.32.5:
  keys:
    querier: [maxSurge]
tempo-distributed >=1.32.6 <3.0.0:
  keys:
    provisioner: [podAnnotations, podDisruptionBudget]
tempo-distributed >=1.32.6:
  keys:
    "": [provisioner]
    provisioner: [additionalTenants, affinity, annotations, apiUrl, enabled, env, extraArgs, extraVolumeMounts, hookType, image, labels, nodeSelector, priorityClassName, provisionedSecretPrefix, securityContext, tolerations]
    provisioner.image: [digest, pullPolicy, registry, repository, tag]
tempo-distributed >=1.32.7 <3.0.0:
  keys:
    ingester: [statefulStrategy]
tempo-distributed >=1.33.0 <1.38.2:
  templates:
    config: 1564498045
tempo-distributed >=1.33.0:
  defaults:
    overrides.defaults: {}
    overrides.per_tenant_override_config: /runtime-config/overrides.yaml
  fields:
    "":
      - [overrides, ==overrides]
  keys:
    "": [per_tenant_overrides]
tempo-distributed >=1.34.0:
  keys:
    querier: [rollingUpdate]
    querier.rollingUpdate: [maxUnavailable]
tempo-distributed >=1.35.0:
  keys:
    distributor: [initContainers]
    memcached: [initContainers]
    querier: [initContainers]
    queryFrontend: [initContainers]
tempo-distributed >=1.36.0:
  keys:
    distributor: [strategy]
tempo-distributed >=1.37.0:
  keys:
    queryFrontend.config.search: [max_spans_per_span_set]
tempo-distributed >=1.38.0 <3.0.0:
  keys:
    ingester.persistence: [labels]
tempo-distributed >=1.38.0:
  keys:
    metricsGenerator.persistence: [labels]
tempo-distributed >=1.38.1 <3.0.0:
  keys:
    compactor: [minReadySeconds]
tempo-distributed >=1.38.1:
  keys:
    distributor: [minReadySeconds]
    gateway: [minReadySeconds]
    metricsGenerator: [minReadySeconds]
    querier: [minReadySeconds]
    queryFrontend: [minReadySeconds]
tempo-distributed >=1.38.2 <1.42.2:
  templates:
    config: 2759357409
tempo-distributed >=1.38.2:
  defaults:
    storage.trace.blocklist_poll: 5m
    storage.trace.search.prefetch_trace_count: 1000
  fields:
    "":
      - [storage.trace.search, ==storage.trace.search]
    "!storage.trace.blocklist_poll":
      - [storage.trace.blocklist_poll, 5m]
    "storage.trace.blocklist_poll":
      - [storage.trace.blocklist_poll, =storage.trace.blocklist_poll]
    "storage.trace.blocklist_poll_concurrency":
      - [storage.trace.blocklist_poll_concurrency, =storage.trace.blocklist_poll_concurrency]
    "storage.trace.blocklist_poll_fallback":
      - [storage.trace.blocklist_poll_fallback, =storage.trace.blocklist_poll_fallback]
    "storage.trace.blocklist_poll_stale_tenant_index":
      - [storage.trace.blocklist_poll_stale_tenant_index, =storage.trace.blocklist_poll_stale_tenant_index]
    "storage.trace.blocklist_poll_tenant_index_builders":
      - [storage.trace.blocklist_poll_tenant_index_builders, =storage.trace.blocklist_poll_tenant_index_builders]
  keys:
    storage.trace: [blocklist_poll, blocklist_poll_concurrency, blocklist_poll_fallback, blocklist_poll_stale_tenant_index, blocklist_poll_tenant_index_builders, search]
tempo-distributed >=1.39.0:
  keys:
    gateway: [annotations]
tempo-distributed >=1.39.1:
  keys:
    tempo: [revisionHistoryLimit]
tempo-distributed >=1.39.2:
  keys:
    distributor: [extraContainers]
tempo-distributed >=1.39.3:
  keys:
    provisioner: [extraVolumes]
tempo-distributed >=1.40.0:
  keys:
    "": [ingress]
    ingress: [annotations, enabled, hosts, ingressClassName, labels, paths, tls]
tempo-distributed >=1.41.0:
  defaults:
    server.httpListenPort: 3200
tempo-distributed >=1.41.2:
  keys:
    memcached: [livenessProbe, readinessProbe]
tempo-distributed >=1.42.1:
  keys:
    gateway: [extraContainers]
tempo-distributed >=1.42.2 <1.46.0:
  templates:
    config: 1151948917
tempo-distributed >=1.42.2:
  defaults:
    queryFrontend.config.search.max_spans_per_span_set: 100
  fields:
    "":
      - [query_frontend.search.max_spans_per_span_set, =queryFrontend.config.search.max_spans_per_span_set]
tempo-distributed >=1.44.0:
  keys:
    traces.otlp.grpc: [port]
tempo-distributed >=1.46.0 <1.47.3:
  templates:
    config: 2919256006
tempo-distributed >=1.46.0:
  defaults:
    distributor.config.cost_attribution.enabled: false
    distributor.config.cost_attribution.max_cardinality: 10000
    distributor.config.cost_attribution.stale_duration: 15m0s
  fields:
    "distributor.config.cost_attribution.enabled":
      - [distributor.usage.cost_attribution.enabled, =distributor.config.cost_attribution.enabled]
      - [distributor.usage.cost_attribution.max_cardinality, =distributor.config.cost_attribution.max_cardinality]
      - [distributor.usage.cost_attribution.stale_duration, =distributor.config.cost_attribution.stale_duration]
  keys:
    distributor.config: [cost_attribution]
    distributor.config.cost_attribution: [enabled, max_cardinality, stale_duration]
tempo-distributed >=1.47.0 <2.16.0:
  containers:
    distributor: {args: [distributor.extraArgs, global.extraArgs], tag: [distributor.image.tag, tempo.image.tag]}
tempo-distributed >=1.47.0 <2.16.2:
  containers:
    querier: {args: [querier.extraArgs, global.extraArgs], tag: [querier.image.tag, tempo.image.tag]}
tempo-distributed >=1.47.0 <2.16.5:
  containers:
    compactor: {args: [compactor.extraArgs, global.extraArgs], tag: [compactor.image.tag, tempo.image.tag]}
tempo-distributed >=1.47.0 <2.24.0:
  containers:
    ingester: {args: [ingester.extraArgs, global.extraArgs], tag: [ingester.image.tag, tempo.image.tag]}
tempo-distributed >=1.47.2:
  keys:
    distributor: [lifecycle]
tempo-distributed >=1.47.3 <1.51.2:
  templates:
    config: 3441051913
tempo-distributed >=1.47.3 <2.6.4:
  defaults:
    distributor.config.max_attribute_bytes: 0
tempo-distributed >=1.47.3:
  fields:
    "distributor.config.max_attribute_bytes":
      - [distributor.max_attribute_bytes, =distributor.config.max_attribute_bytes]
  keys:
    distributor.config: [max_attribute_bytes]
tempo-distributed >=1.51.0:
  keys:
    gateway: [livenessProbe]
    tempo: [livenessProbe]
tempo-distributed >=1.51.2 <1.57.0:
  templates:
    config: 1759569933
tempo-distributed >=1.51.2:
  fields:
    "storage.trace.empty_tenant_deletion_age":
      - [storage.trace.empty_tenant_deletion_age, =storage.trace.empty_tenant_deletion_age]
    "storage.trace.empty_tenant_deletion_enabled":
      - [storage.trace.empty_tenant_deletion_enabled, =storage.trace.empty_tenant_deletion_enabled]
  keys:
    storage.trace: [empty_tenant_deletion_age, empty_tenant_deletion_enabled]
tempo-distributed >=1.52.0 <3.0.0:
  keys:
    ingester: [serviceDiscovery]
    ingester.serviceDiscovery: [annotations]
tempo-distributed >=1.52.0:
  keys:
    metricsGenerator: [serviceDiscovery]
    metricsGenerator.serviceDiscovery: [annotations]
tempo-distributed >=1.52.6 <3.0.0:
  keys:
    ingester: [labels]
tempo-distributed >=1.52.8 <2.17.3:
  containers:
    query-frontend: {args: [queryFrontend.extraArgs, global.extraArgs], tag: [queryFrontend.image.tag, tempo.image.tag]}
tempo-distributed >=1.52.8 <2.25.4:
  containers:
    metrics-generator: {args: [metricsGenerator.extraArgs, global.extraArgs], tag: [metricsGenerator.image.tag, tempo.image.tag], if: [metricsGenerator.enabled]}
tempo-distributed >=1.52.9 <3.0.0:
  keys:
    compactor: [strategy]
tempo-distributed >=1.53.1:
  keys:
    serviceAccount: [labels]
tempo-distributed >=1.54.1:
  keys:
    queryFrontend.service: [grpcPort, httpMetricsPort]
tempo-distributed >=1.57.0 <1.58.1:
  templates:
    config: 3697357489
tempo-distributed >=1.57.0:
  defaults:
    queryFrontend.mcp_server.enabled: false
  fields:
    "":
      - [query_frontend.mcp_server.enabled, =queryFrontend.mcp_server.enabled]
  keys:
    queryFrontend: [mcp_server]
    queryFrontend.mcp_server: [enabled]
tempo-distributed >=1.58.0 <3.0.0:
  keys:
    ingester.persistence: [enableStatefulSetRecreationForSizeChange]
tempo-distributed >=1.58.0:
  keys:
    metricsGenerator.persistence: [enableStatefulSetRecreationForSizeChange]
tempo-distributed >=1.58.1 <1.61.2:
  templates:
    config: 3981236612
tempo-distributed >=1.58.1:
  defaults:
    streamOverHTTPEnabled: false
  fields:
    "":
      - [stream_over_http_enabled, =streamOverHTTPEnabled]
  keys:
    "": [streamOverHTTPEnabled]
tempo-distributed >=1.61.2 <2.6.4:
  templates:
    config: 2117126805
tempo-distributed >=2.1.0 <3.0.0:
  keys:
    ingester: [extraContainers]
tempo-distributed >=2.1.0:
  keys:
    memcached: [extraContainers]
    metricsGenerator: [extraContainers]
    querier: [extraContainers]
    queryFrontend: [extraContainers]
tempo-distributed >=2.4.2 <3.0.0:
  keys:
    compactor: [livenessProbe, readinessProbe]
    ingester: [livenessProbe, readinessProbe]
tempo-distributed >=2.4.2:
  keys:
    distributor: [livenessProbe, readinessProbe]
    querier: [livenessProbe, readinessProbe]
    queryFrontend: [livenessProbe, readinessProbe]
tempo-distributed >=2.6.4 <2.11.0:
  templates:
    config: 1672634646
tempo-distributed >=2.6.5:
  keys:
    enterprise.image: [pullSecrets]
    provisioner.image: [pullSecrets]
tempo-distributed >=2.8.0:
  keys:
    gateway.nginxConfig: [ssl, tlsSecretName]
tempo-distributed >=2.11.0 <2.14.1:
  templates:
    config: 1042414349
tempo-distributed >=2.11.0 <3.24.0:
  fields:
    "memcached.enabled":
      - [cache.caches, [{memcached: {host: release-tempo-memcached, service: memcached-client, consistent_hash: =memcached.consistentHash, timeout: =memcached.timeout}, roles: [parquet-footer, bloom, frontend-search]}]]
tempo-distributed >=2.11.0:
  defaults:
    memcached.consistentHash: true
    memcached.enabled: true
    memcached.timeout: 500ms
  fields:
    "!memcached.enabled":
      - [cache, ==cache]
  keys:
    "": [memcachedBloom, memcachedFrontendSearch, memcachedParquetFooter]
    memcached: [consistentHash, timeout]
    memcachedBloom: [affinity, annotations, consistentHash, enabled, extraArgs, extraContainers, extraEnv, extraEnvFrom, extraVolumeMounts, extraVolumes, image, initContainers, livenessProbe, maxUnavailable, nodeSelector, podAnnotations, podDisruptionBudget, podLabels, priorityClassName, readinessProbe, replicas, resources, service, timeout, tolerations, topologySpreadConstraints]
    memcachedBloom.image: [pullSecrets, registry, repository, tag]
    memcachedBloom.service: [annotations]
    memcachedFrontendSearch: [affinity, annotations, consistentHash, enabled, extraArgs, extraContainers, extraEnv, extraEnvFrom, extraVolumeMounts, extraVolumes, image, initContainers, livenessProbe, maxUnavailable, nodeSelector, podAnnotations, podDisruptionBudget, podLabels, priorityClassName, readinessProbe, replicas, resources, service, timeout, tolerations, topologySpreadConstraints]
    memcachedFrontendSearch.image: [pullSecrets, registry, repository, tag]
    memcachedFrontendSearch.service: [annotations]
    memcachedParquetFooter: [affinity, annotations, consistentHash, enabled, extraArgs, extraContainers, extraEnv, extraEnvFrom, extraVolumeMounts, extraVolumes, image, initContainers, livenessProbe, maxUnavailable, nodeSelector, podAnnotations, podDisruptionBudget, podLabels, priorityClassName, readinessProbe, replicas, resources, service, timeout, tolerations, topologySpreadConstraints]
    memcachedParquetFooter.image: [pullSecrets, registry, repository, tag]
    memcachedParquetFooter.service: [annotations]
tempo-distributed >=2.12.0 <3.0.0:
  keys:
    tokengenJob: [resources]
    tokengenJob.resources: [limits]
    tokengenJob.resources.limits: [memory]
tempo-distributed >=2.13.0:
  keys:
    "": [route]
    gateway: [route]
    queryFrontend: [route]
tempo-distributed >=2.14.0:
  keys:
    gateway.service: [grpcNodePort]
tempo-distributed >=2.14.1 <2.17.0:
  templates:
    config: 4130125890
tempo-distributed >=2.14.1:
  fields:
    "queryFrontend.config.search.max_result_limit":
      - [query_frontend.search.max_result_limit, =queryFrontend.config.search.max_result_limit]
  keys:
    queryFrontend.config.search: [max_result_limit]
tempo-distributed >=2.16.0 <3.13.0:
  containers:
    distributor: {args: [global.extraArgs, defaults.extraArgs, distributor.extraArgs], tag: [distributor.image.tag, tempo.image.tag]}
tempo-distributed >=2.16.0:
  keys:
    "": [defaults]
    defaults: [affinity, containerSecurityContext, extraArgs, extraEnv, extraEnvFrom, extraVolumeMounts, extraVolumes, hostAliases, livenessProbe, nodeSelector, podAnnotations, podLabels, podSecurityContext, priorityClassName, readinessProbe, resources, tolerations]
    distributor: [containerSecurityContext, extraPorts, podSecurityContext]
    tempo: [resources]
tempo-distributed >=2.16.1:
  keys:
    gateway.nginxConfig: [enableIPv6]
tempo-distributed >=2.16.2:
  containers:
    querier: {args: [global.extraArgs, defaults.extraArgs, querier.extraArgs], tag: [querier.image.tag, tempo.image.tag]}
  keys:
    querier: [containerSecurityContext, extraPorts, lifecycle, podSecurityContext]
tempo-distributed >=2.16.5 <2.17.0:
  containers:
    compactor: {args: [global.extraArgs, defaults.extraArgs, compactor.extraArgs], tag: [compactor.image.tag, tempo.image.tag]}
tempo-distributed >=2.16.5 <2.17.5:
  keys:
    compactor.dnsConfigOverides.dnsConfig: [options]
tempo-distributed >=2.16.5 <3.0.0:
  keys:
    compactor: [containerSecurityContext, extraPorts, lifecycle, podSecurityContext]
tempo-distributed >=2.17.0 <2.17.5:
  keys:
    backendScheduler.dnsConfigOverides.dnsConfig: [options]
    backendWorker.dnsConfigOverides.dnsConfig: [options]
tempo-distributed >=2.17.0 <2.21.2:
  keys:
    backendWorker.config: [max_compaction_level, max_input_blocks, max_jobs_per_tenant, min_cycle_interval, min_input_blocks]
tempo-distributed >=2.17.0 <2.21.4:
  defaults:
    backendScheduler.config.provider.compaction.compaction.v2_in_buffer_bytes: 5242880
    backendScheduler.config.provider.compaction.compaction.v2_out_buffer_bytes: 20971520
    backendScheduler.config.provider.compaction.compaction.v2_prefetch_traces_count: 1000
tempo-distributed >=2.17.0 <2.24.0:
  templates:
    config: 3432793617
tempo-distributed >=2.17.0 <3.0.0:
  containers:
    compactor: {args: [global.extraArgs, defaults.extraArgs, compactor.extraArgs], tag: [compactor.image.tag, tempo.image.tag], if: ['!backendScheduler.enabled']}
  defaults:
    backendScheduler.enabled: false
  fields:
    "!backendScheduler.enabled":
      - [compactor.compaction.block_retention, =compactor.config.compaction.block_retention]
      - [compactor.compaction.compacted_block_retention, =compactor.config.compaction.compacted_block_retention]
      - [compactor.compaction.compaction_cycle, =compactor.config.compaction.compaction_cycle]
      - [compactor.compaction.compaction_window, =compactor.config.compaction.compaction_window]
      - [compactor.compaction.max_block_bytes, =compactor.config.compaction.max_block_bytes]
      - [compactor.compaction.max_compaction_objects, =compactor.config.compaction.max_compaction_objects]
      - [compactor.compaction.max_time_per_tenant, =compactor.config.compaction.max_time_per_tenant]
      - [compactor.compaction.retention_concurrency, =compactor.config.compaction.retention_concurrency]
      - [compactor.compaction.v2_in_buffer_bytes, =compactor.config.compaction.v2_in_buffer_bytes]
      - [compactor.compaction.v2_out_buffer_bytes, =compactor.config.compaction.v2_out_buffer_bytes]
      - [compactor.compaction.v2_prefetch_traces_count, =compactor.config.compaction.v2_prefetch_traces_count]
      - [compactor.ring.kvstore.store, memberlist]
    "backendScheduler.enabled":
      - [backend_scheduler.provider.compaction.compaction.v2_in_buffer_bytes, =backendScheduler.config.provider.compaction.compaction.v2_in_buffer_bytes]
      - [backend_scheduler.provider.compaction.compaction.v2_out_buffer_bytes, =backendScheduler.config.provider.compaction.compaction.v2_out_buffer_bytes]
      - [backend_scheduler.provider.compaction.compaction.v2_prefetch_traces_count, =backendScheduler.config.provider.compaction.compaction.v2_prefetch_traces_count]
  keys:
    backendScheduler: [dnsConfigOverides, podDisruptionBudget]
    backendScheduler.dnsConfigOverides: [dnsConfig, enabled]
    backendWorker: [dnsConfigOverides]
    backendWorker.dnsConfigOverides: [dnsConfig, enabled]
tempo-distributed >=2.17.0 <3.10.1:
  keys:
    backendWorker: [persistence]
    backendWorker.persistence: [annotations, enableStatefulSetRecreationForSizeChange, enabled, inMemory, labels, size, storageClass]
tempo-distributed >=2.17.0 <4.2.0:
  defaults:
    backendScheduler.config.provider.compaction.compaction.compaction_cycle: 30s
    backendScheduler.config.provider.compaction.compaction.max_time_per_tenant: 5m
  fields:
    "backendScheduler.enabled":
      - [backend_scheduler.provider.compaction.compaction.compaction_cycle, =backendScheduler.config.provider.compaction.compaction.compaction_cycle]
      - [backend_scheduler.provider.compaction.compaction.max_time_per_tenant, =backendScheduler.config.provider.compaction.compaction.max_time_per_tenant]
tempo-distributed >=2.17.0:
  containers:
    backend-scheduler: {args: [global.extraArgs, defaults.extraArgs, backendScheduler.extraArgs], tag: [backendScheduler.image.tag, tempo.image.tag], if: [backendScheduler.enabled]}
    backend-worker: {args: [global.extraArgs, defaults.extraArgs, backendWorker.extraArgs], tag: [backendWorker.image.tag, tempo.image.tag], if: [backendScheduler.enabled]}
  defaults:
    backendScheduler.config.backend_flush_interval: 1m
    backendScheduler.config.job_timeout: 15s
    backendScheduler.config.local_work_path: /var/tempo
    backendScheduler.config.maintenance_interval: 1m
    backendScheduler.config.provider.compaction.compaction.block_retention: 48h
    backendScheduler.config.provider.compaction.compaction.compacted_block_retention: 1h
    backendScheduler.config.provider.compaction.compaction.compaction_window: 1h
    backendScheduler.config.provider.compaction.compaction.max_block_bytes: 107374182400
    backendScheduler.config.provider.compaction.compaction.max_compaction_objects: 6000000
    backendScheduler.config.provider.compaction.compaction.retention_concurrency: 10
    backendScheduler.config.provider.compaction.max_compaction_level: 0
    backendScheduler.config.provider.compaction.max_input_blocks: 4
    backendScheduler.config.provider.compaction.max_jobs_per_tenant: 1000
    backendScheduler.config.provider.compaction.min_cycle_interval: 30s
    backendScheduler.config.provider.compaction.min_input_blocks: 2
    backendScheduler.config.provider.retention.interval: 1h
    backendScheduler.config.work.dead_job_timeout: 24h
    backendScheduler.config.work.prune_age: 1h
    backendWorker.config.backend_scheduler_client.grpc_client_config: {}
    backendWorker.config.backoff.max_period: 1m
    backendWorker.config.backoff.max_retries: 0
    backendWorker.config.backoff.min_period: 100ms
    backendWorker.config.compaction: {}
    backendWorker.config.finish_on_shutdown_timeout: 30s
  fields:
    "backendScheduler.enabled":
      - [backend_scheduler.backend_flush_interval, =backendScheduler.config.backend_flush_interval]
      - [backend_scheduler.job_timeout, =backendScheduler.config.job_timeout]
      - [backend_scheduler.local_work_path, =backendScheduler.config.local_work_path]
      - [backend_scheduler.maintenance_interval, =backendScheduler.config.maintenance_interval]
      - [backend_scheduler.provider.compaction.compaction.block_retention, =backendScheduler.config.provider.compaction.compaction.block_retention]
      - [backend_scheduler.provider.compaction.compaction.compacted_block_retention, =backendScheduler.config.provider.compaction.compaction.compacted_block_retention]
      - [backend_scheduler.provider.compaction.compaction.compaction_window, =backendScheduler.config.provider.compaction.compaction.compaction_window]
      - [backend_scheduler.provider.compaction.compaction.max_block_bytes, =backendScheduler.config.provider.compaction.compaction.max_block_bytes]
      - [backend_scheduler.provider.compaction.compaction.max_compaction_objects, =backendScheduler.config.provider.compaction.compaction.max_compaction_objects]
      - [backend_scheduler.provider.compaction.compaction.retention_concurrency, =backendScheduler.config.provider.compaction.compaction.retention_concurrency]
      - [backend_scheduler.provider.compaction.max_compaction_level, =backendScheduler.config.provider.compaction.max_compaction_level]
      - [backend_scheduler.provider.compaction.max_input_blocks, =backendScheduler.config.provider.compaction.max_input_blocks]
      - [backend_scheduler.provider.compaction.max_jobs_per_tenant, =backendScheduler.config.provider.compaction.max_jobs_per_tenant]
      - [backend_scheduler.provider.compaction.min_cycle_interval, =backendScheduler.config.provider.compaction.min_cycle_interval]
      - [backend_scheduler.provider.compaction.min_input_blocks, =backendScheduler.config.provider.compaction.min_input_blocks]
      - [backend_scheduler.provider.retention.interval, =backendScheduler.config.provider.retention.interval]
      - [backend_scheduler.work.dead_job_timeout, =backendScheduler.config.work.dead_job_timeout]
      - [backend_scheduler.work.prune_age, =backendScheduler.config.work.prune_age]
      - [backend_worker.backend_scheduler_addr, 'release-tempo-backend-scheduler:9095']
      - [backend_worker.backoff.max_period, =backendWorker.config.backoff.max_period]
      - [backend_worker.backoff.max_retries, =backendWorker.config.backoff.max_retries]
      - [backend_worker.backoff.min_period, =backendWorker.config.backoff.min_period]
      - [backend_worker.compaction, ==backendScheduler.config.provider.compaction.compaction]
      - [backend_worker.compaction, ==backendWorker.config.compaction]
      - [backend_worker.finish_on_shutdown_timeout, =backendWorker.config.finish_on_shutdown_timeout]
      - [backend_worker.ring.kvstore.store, memberlist]
    "backendScheduler.enabled backendWorker.config.backend_scheduler_client.grpc_client_config":
      - [backend_scheduler_client.grpc_client_config, ==backendWorker.config.backend_scheduler_client.grpc_client_config]
  keys:
    "": [backendScheduler, backendWorker]
    backendScheduler: [affinity, annotations, config, containerSecurityContext, enabled, extraArgs, extraContainers, extraEnv, extraEnvFrom, extraPorts, extraVolumeMounts, extraVolumes, hostAliases, image, initContainers, labels, lifecycle, livenessProbe, nodeSelector, persistence, persistentVolumeClaimRetentionPolicy, podAnnotations, podLabels, podSecurityContext, priorityClassName, readinessProbe, resources, service, statefulStrategy, terminationGracePeriodSeconds, tolerations, topologySpreadConstraints]
    backendScheduler.config: [backend_flush_interval, job_timeout, local_work_path, maintenance_interval, provider, work]
    backendScheduler.config.provider: [compaction, retention]
    backendScheduler.config.provider.compaction: [compaction, max_compaction_level, max_input_blocks, max_jobs_per_tenant, measure_interval, min_cycle_interval, min_input_blocks]
    backendScheduler.config.provider.retention: [interval]
    backendScheduler.config.work: [dead_job_timeout, prune_age]
    backendScheduler.image: [pullSecrets, registry, repository, tag]
    backendScheduler.persistence: [annotations, enableStatefulSetRecreationForSizeChange, enabled, inMemory, labels, size, storageClass]
    backendScheduler.persistentVolumeClaimRetentionPolicy: [enabled, whenDeleted, whenScaled]
    backendScheduler.service: [annotations]
    backendWorker: [affinity, annotations, autoscaling, config, containerSecurityContext, extraArgs, extraContainers, extraEnv, extraEnvFrom, extraPorts, extraVolumeMounts, extraVolumes, hostAliases, image, initContainers, labels, lifecycle, livenessProbe, maxUnavailable, nodeSelector, persistentVolumeClaimRetentionPolicy, podAnnotations, podDisruptionBudget, podLabels, podSecurityContext, priorityClassName, readinessProbe, replicas, resources, service, statefulStrategy, terminationGracePeriodSeconds, tolerations, topologySpreadConstraints]
    backendWorker.autoscaling: [enabled, hpa, keda, maxReplicas, minReplicas]
    backendWorker.autoscaling.hpa: [behavior, enabled, targetCPUUtilizationPercentage, targetMemoryUtilizationPercentage]
    backendWorker.autoscaling.keda: [enabled, triggers]
    backendWorker.config: [backend_scheduler_client, backoff, compaction, finish_on_shutdown_timeout]
    backendWorker.config.backend_scheduler_client: [grpc_client_config]
    backendWorker.config.backoff: [max_period, max_retries, min_period]
    backendWorker.image: [pullSecrets, registry, repository, tag]
    backendWorker.persistentVolumeClaimRetentionPolicy: [enabled, whenDeleted, whenScaled]
    backendWorker.service: [annotations]
tempo-distributed >=2.17.3:
  containers:
    query-frontend: {args: [global.extraArgs, defaults.extraArgs, queryFrontend.extraArgs], tag: [queryFrontend.image.tag, tempo.image.tag]}
  keys:
    queryFrontend: [containerSecurityContext, extraPorts, lifecycle, podSecurityContext]
tempo-distributed >=2.17.5 <3.0.0:
  keys:
    distributor: [dnsConfigOverides]
    distributor.dnsConfigOverides: [dnsConfig, enabled]
    querier: [dnsConfigOverides]
    querier.dnsConfigOverides: [dnsConfig, enabled]
    queryFrontend: [dnsConfigOverides]
    queryFrontend.dnsConfigOverides: [dnsConfig, enabled]
tempo-distributed >=2.19.0:
  keys:
    gateway.nginxConfig: [mainSnippet]
tempo-distributed >=2.22.0 <3.0.0:
  keys:
    compactor: [kind, labels]
    compactor.autoscaling.keda: [advanced, annotations, cooldownPeriod, fallback, initialCooldownPeriod, pollingInterval]
tempo-distributed >=2.22.0:
  keys:
    backendWorker: [kind]
    backendWorker.autoscaling.keda: [advanced, annotations, cooldownPeriod, fallback, initialCooldownPeriod, pollingInterval]
tempo-distributed >=2.23.1 <3.0.0:
  keys:
    compactor: [statefulStrategy]
tempo-distributed >=2.24.0 <2.25.1:
  templates:
    config: 2562471096
tempo-distributed >=2.24.0 <2.25.4:
  containers:
    ingester: {args: [ingester.extraArgs, global.extraArgs], tag: [ingester.image.tag, tempo.image.tag], if: [ingester.enabled]}
tempo-distributed >=2.24.0 <3.0.0:
  defaults:
    blockBuilder.enabled: false
    ingester.enabled: true
    liveStore.enabled: false
  fields:
    "ingester.config.complete_block_timeout ingester.enabled":
      - [ingester.complete_block_timeout, =ingester.config.complete_block_timeout]
    "ingester.config.flush_all_on_shutdown ingester.enabled":
      - [ingester.flush_all_on_shutdown, =ingester.config.flush_all_on_shutdown]
    "ingester.config.flush_check_period ingester.enabled":
      - [ingester.flush_check_period, =ingester.config.flush_check_period]
    "ingester.config.max_block_bytes ingester.enabled":
      - [ingester.max_block_bytes, =ingester.config.max_block_bytes]
    "ingester.config.max_block_duration ingester.enabled":
      - [ingester.max_block_duration, =ingester.config.max_block_duration]
    "ingester.config.trace_idle_period ingester.enabled":
      - [ingester.trace_idle_period, =ingester.config.trace_idle_period]
    "ingester.enabled":
      - [ingester.lifecycler.ring.kvstore.store, memberlist]
      - [ingester.lifecycler.ring.replication_factor, =ingester.config.replication_factor]
      - [ingester.lifecycler.tokens_file_path, /var/tempo/tokens.json]
    "ingester.enabled ingester.zoneAwareReplication.enabled":
      - [ingester.lifecycler.ring.zone_awareness_enabled, true]
  keys:
    blockBuilder: [dnsConfigOverides, podDisruptionBudget]
    blockBuilder.dnsConfigOverides: [dnsConfig, enabled]
    ingester: [enabled]
    liveStore: [dnsConfigOverides, podDisruptionBudget]
    liveStore.dnsConfigOverides: [dnsConfig, enabled]
tempo-distributed >=2.24.0 <3.13.0:
  containers:
    block-builder: {args: [global.extraArgs, defaults.extraArgs, blockBuilder.extraArgs], tag: [blockBuilder.image.tag, tempo.image.tag], if: [blockBuilder.enabled]}
    live-store: {args: [global.extraArgs, defaults.extraArgs, liveStore.extraArgs], tag: [liveStore.image.tag, tempo.image.tag], if: [liveStore.enabled]}
tempo-distributed >=2.24.0:
  defaults:
    blockBuilder.config.partitions_per_instance: 1
    ingest.kafka.address: ''
    ingest.kafka.auto_create_topic_default_partitions: 3
    ingest.kafka.auto_create_topic_enabled: true
    ingest.kafka.topic: tempo-traces
    liveStore.config.ring.kvstore.store: memberlist
  fields:
    "blockBuilder.enabled":
      - [block_builder.partitions_per_instance, =blockBuilder.config.partitions_per_instance]
    "ingest.kafka.address":
      - [ingest.kafka.address, =ingest.kafka.address]
      - [ingest.kafka.auto_create_topic_default_partitions, =ingest.kafka.auto_create_topic_default_partitions]
      - [ingest.kafka.auto_create_topic_enabled, =ingest.kafka.auto_create_topic_enabled]
      - [ingest.kafka.topic, =ingest.kafka.topic]
    "liveStore.config liveStore.enabled":
      - [live_store, ==liveStore.config]
  keys:
    "": [blockBuilder, ingest, liveStore]
    blockBuilder: [affinity, annotations, config, containerSecurityContext, enabled, extraArgs, extraContainers, extraEnv, extraEnvFrom, extraPorts, extraVolumeMounts, extraVolumes, hostAliases, image, initContainers, labels, lifecycle, livenessProbe, nodeSelector, podAnnotations, podLabels, podSecurityContext, priorityClassName, readinessProbe, replicas, resources, service, statefulStrategy, terminationGracePeriodSeconds, tolerations, topologySpreadConstraints]
    blockBuilder.config: [partitions_per_instance]
    blockBuilder.image: [pullSecrets, registry, repository, tag]
    blockBuilder.service: [annotations]
    ingest: [kafka]
    ingest.kafka: [address, auto_create_topic_default_partitions, auto_create_topic_enabled, topic]
    liveStore: [affinity, annotations, config, containerSecurityContext, enabled, extraArgs, extraContainers, extraEnv, extraEnvFrom, extraPorts, extraVolumeMounts, extraVolumes, hostAliases, image, initContainers, labels, lifecycle, livenessProbe, nodeSelector, podAnnotations, podLabels, podSecurityContext, priorityClassName, readinessProbe, replicas, resources, service, statefulStrategy, terminationGracePeriodSeconds, tolerations, topologySpreadConstraints]
    liveStore.image: [pullSecrets, registry, repository, tag]
    liveStore.service: [annotations]
tempo-distributed >=2.25.1 <3.0.0:
  defaults:
    liveStore.config.partition_ring.kvstore.store: memberlist
  fields:
    "!ingester.enabled ingest.kafka.address":
      - [distributor.ingester_write_path_enabled, false]
    "blockBuilder.enabled liveStore.enabled":
      - [partition_ring_live_store, true]
    "ingest.kafka.address":
      - [distributor.kafka_write_path_enabled, true]
      - [ingest.enabled, true]
    "liveStore.enabled":
      - [querier.query_live_store, true]
  templates:
    config: 430885471
tempo-distributed >=2.25.1:
  keys:
    "": [tests]
    tests: [integration]
    tests.integration: [enabled]
tempo-distributed >=2.25.4 <3.0.0:
  containers:
    ingester: {args: [global.extraArgs, defaults.extraArgs, ingester.extraArgs], tag: [ingester.image.tag, tempo.image.tag], if: [ingester.enabled]}
  keys:
    ingester: [containerSecurityContext, dnsConfigOverides, extraPorts, lifecycle, podSecurityContext]
    ingester.dnsConfigOverides: [dnsConfig, enabled]
    metricsGenerator: [dnsConfigOverides]
    metricsGenerator.dnsConfigOverides: [dnsConfig, enabled]
tempo-distributed >=2.25.4 <3.13.0:
  containers:
    metrics-generator: {args: [global.extraArgs, defaults.extraArgs, metricsGenerator.extraArgs], tag: [metricsGenerator.image.tag, tempo.image.tag], if: [metricsGenerator.enabled]}
tempo-distributed >=2.25.4:
  keys:
    metricsGenerator: [containerSecurityContext, extraPorts, lifecycle, livenessProbe, podSecurityContext, readinessProbe]
    metricsGenerator.persistence: [inMemory]
tempo-distributed >=2.26.0:
  keys:
    distributor: [shutdownDelay]
tempo-distributed >=2.26.1 <3.0.0:
  keys:
    compactor: [dnsConfig]
    ingester: [dnsConfig]
tempo-distributed >=2.26.1:
  keys:
    backendScheduler: [dnsConfig]
    backendWorker: [dnsConfig]
    blockBuilder: [dnsConfig]
    defaults: [dnsConfig]
    distributor: [dnsConfig]
    liveStore: [dnsConfig]
    metricsGenerator: [dnsConfig]
    querier: [dnsConfig]
    queryFrontend: [dnsConfig]
    tempo: [dnsConfig]
tempo-distributed >=3.0.0 <3.0.3:
  templates:
    config: 688848345
tempo-distributed >=3.0.0:
  defaults:
    backendScheduler.enabled: true
    blockBuilder.enabled: true
    liveStore.enabled: true
  keys:
    adminApi.containerSecurityContext: [readOnlyRootFilesystem]
    adminApi.readinessProbe: [httpGet, initialDelaySeconds]
    adminApi.readinessProbe.httpGet: [path, port]
    adminApi.resources: [requests]
    adminApi.resources.requests: [cpu, memory]
    adminApi.strategy: [rollingUpdate, type]
    adminApi.strategy.rollingUpdate: [maxSurge, maxUnavailable]
    backendWorker.podDisruptionBudget: [enabled]
    distributor.podDisruptionBudget: [enabled, unhealthyPodEvictionPolicy]
    enterpriseFederationFrontend.podDisruptionBudget: [enabled]
    enterpriseGateway.containerSecurityContext: [readOnlyRootFilesystem]
    enterpriseGateway.readinessProbe: [httpGet, initialDelaySeconds]
    enterpriseGateway.readinessProbe.httpGet: [path, port]
    enterpriseGateway.resources: [requests]
    enterpriseGateway.resources.requests: [cpu, memory]
    enterpriseGateway.strategy: [rollingUpdate, type]
    enterpriseGateway.strategy.rollingUpdate: [maxSurge, maxUnavailable]
    gateway.podDisruptionBudget: [enabled, unhealthyPodEvictionPolicy]
    memcached.podDisruptionBudget: [enabled, unhealthyPodEvictionPolicy]
    memcachedBloom.podDisruptionBudget: [enabled]
    memcachedFrontendSearch.podDisruptionBudget: [enabled]
    memcachedParquetFooter.podDisruptionBudget: [enabled]
    metricsGenerator.podDisruptionBudget: [enabled, unhealthyPodEvictionPolicy]
    provisioner.securityContext: [runAsGroup, runAsNonRoot, runAsUser]
    querier.podDisruptionBudget: [enabled, unhealthyPodEvictionPolicy]
    queryFrontend.podDisruptionBudget: [enabled, unhealthyPodEvictionPolicy]
tempo-distributed >=3.0.3 <3.13.0:
  templates:
    config: 3163715038
tempo-distributed >=3.2.0:
  keys:
    blockBuilder: [maxUnavailable, podDisruptionBudget]
    blockBuilder.podDisruptionBudget: [enabled, unhealthyPodEvictionPolicy]
    liveStore: [maxUnavailable, podDisruptionBudget]
    liveStore.podDisruptionBudget: [enabled, unhealthyPodEvictionPolicy]
tempo-distributed >=3.2.1:
  keys:
    distributor.service: [trafficDistribution]
    gateway.service: [trafficDistribution]
    metricsGenerator.service: [trafficDistribution]
    querier.service: [trafficDistribution]
    queryFrontend.service: [trafficDistribution]
    tempo.service: [trafficDistribution]
tempo-distributed >=3.2.2:
  defaults:
    queryFrontend.config.metrics.query_backend_after: 15m
tempo-distributed >=3.4.0:
  keys:
    liveStore: [zoneAwareReplication]
    liveStore.zoneAwareReplication: [enabled, maxUnavailable, noDownscale, podDisruptionBudget, prepareDownscale, rolloutOperatorManagedExternally, topologyKey, zones]
    liveStore.zoneAwareReplication.podDisruptionBudget: [crossZoneEvictionDelay, enabled, maxUnavailable, podNamePartitionRegex, podNameRegexGroup]
    liveStore.zoneAwareReplication.prepareDownscale: [enabled, httpPath, minTimeBetweenZonesDownscale]
tempo-distributed >=3.5.0:
  keys:
    tempo: [useHeadlessGoverningService]
tempo-distributed >=3.9.0:
  keys:
    backendScheduler: [walEmptyDir]
tempo-distributed >=3.10.0:
  keys:
    liveStore: [persistence, persistentVolumeClaimRetentionPolicy, walEmptyDir]
    liveStore.persistence: [annotations, enableStatefulSetRecreationForSizeChange, enabled, inMemory, labels, size, storageClass]
    liveStore.persistentVolumeClaimRetentionPolicy: [enabled, whenDeleted, whenScaled]
tempo-distributed >=3.11.0:
  keys:
    backendScheduler: [startupProbe]
    backendWorker: [startupProbe]
    blockBuilder: [startupProbe]
    defaults: [startupProbe]
    distributor: [startupProbe]
    liveStore: [startupProbe]
    metricsGenerator: [startupProbe]
    querier: [startupProbe]
    queryFrontend: [startupProbe]
    tempo: [startupProbe]
tempo-distributed >=3.13.0 <3.19.0:
  fields:
    "!ingest.kafka.sasl.existingSecret !ingest.kafka.sasl.mechanism ingest.kafka.address ingest.kafka.sasl.username":
      - [ingest.kafka.sasl_username, ==ingest.kafka.sasl.username]
    "!ingest.kafka.sasl.existingSecret ingest.kafka.address ingest.kafka.sasl.mechanism=PLAIN ingest.kafka.sasl.username":
      - [ingest.kafka.sasl_username, ==ingest.kafka.sasl.username]
    "!ingest.kafka.sasl.existingSecret ingest.kafka.address ingest.kafka.sasl.mechanism=SCRAM-SHA-256 ingest.kafka.sasl.username":
      - [ingest.kafka.sasl_username, ==ingest.kafka.sasl.username]
    "!ingest.kafka.sasl.existingSecret ingest.kafka.address ingest.kafka.sasl.mechanism=SCRAM-SHA-512 ingest.kafka.sasl.username":
      - [ingest.kafka.sasl_username, ==ingest.kafka.sasl.username]
  templates:
    config: 183875571
tempo-distributed >=3.13.0:
  containers:
    block-builder: {args: [global.extraArgs, defaults.extraArgs, blockBuilder.extraArgs], tag: [blockBuilder.image.tag, tempo.image.tag], if: [blockBuilder.enabled], flags: {ingest.kafka.sasl.existingSecret: [-ingest.sasl-username=$(TEMPO_KAFKA_SASL_USERNAME), -ingest.sasl-password=$(TEMPO_KAFKA_SASL_PASSWORD)], ingest.kafka.sasl.mskIam.existingSecret: [-ingest.sasl-msk-iam-access-key=$(TEMPO_KAFKA_SASL_MSK_IAM_ACCESS_KEY), -ingest.sasl-msk-iam-secret-key=$(TEMPO_KAFKA_SASL_MSK_IAM_SECRET_KEY)], ingest.kafka.sasl.oauthbearer.existingSecret: [-ingest.sasl-oauthbearer-token=$(TEMPO_KAFKA_SASL_OAUTHBEARER_TOKEN)]}}
    distributor: {args: [global.extraArgs, defaults.extraArgs, distributor.extraArgs], tag: [distributor.image.tag, tempo.image.tag], flags: {ingest.kafka.sasl.existingSecret: [-ingest.sasl-username=$(TEMPO_KAFKA_SASL_USERNAME), -ingest.sasl-password=$(TEMPO_KAFKA_SASL_PASSWORD)], ingest.kafka.sasl.mskIam.existingSecret: [-ingest.sasl-msk-iam-access-key=$(TEMPO_KAFKA_SASL_MSK_IAM_ACCESS_KEY), -ingest.sasl-msk-iam-secret-key=$(TEMPO_KAFKA_SASL_MSK_IAM_SECRET_KEY)], ingest.kafka.sasl.oauthbearer.existingSecret: [-ingest.sasl-oauthbearer-token=$(TEMPO_KAFKA_SASL_OAUTHBEARER_TOKEN)]}}
    live-store: {args: [global.extraArgs, defaults.extraArgs, liveStore.extraArgs], tag: [liveStore.image.tag, tempo.image.tag], if: [liveStore.enabled], flags: {ingest.kafka.sasl.existingSecret: [-ingest.sasl-username=$(TEMPO_KAFKA_SASL_USERNAME), -ingest.sasl-password=$(TEMPO_KAFKA_SASL_PASSWORD)], ingest.kafka.sasl.mskIam.existingSecret: [-ingest.sasl-msk-iam-access-key=$(TEMPO_KAFKA_SASL_MSK_IAM_ACCESS_KEY), -ingest.sasl-msk-iam-secret-key=$(TEMPO_KAFKA_SASL_MSK_IAM_SECRET_KEY)], ingest.kafka.sasl.oauthbearer.existingSecret: [-ingest.sasl-oauthbearer-token=$(TEMPO_KAFKA_SASL_OAUTHBEARER_TOKEN)]}}
    metrics-generator: {args: [global.extraArgs, defaults.extraArgs, metricsGenerator.extraArgs], tag: [metricsGenerator.image.tag, tempo.image.tag], if: [metricsGenerator.enabled], flags: {ingest.kafka.sasl.existingSecret: [-ingest.sasl-username=$(TEMPO_KAFKA_SASL_USERNAME), -ingest.sasl-password=$(TEMPO_KAFKA_SASL_PASSWORD)], ingest.kafka.sasl.mskIam.existingSecret: [-ingest.sasl-msk-iam-access-key=$(TEMPO_KAFKA_SASL_MSK_IAM_ACCESS_KEY), -ingest.sasl-msk-iam-secret-key=$(TEMPO_KAFKA_SASL_MSK_IAM_SECRET_KEY)], ingest.kafka.sasl.oauthbearer.existingSecret: [-ingest.sasl-oauthbearer-token=$(TEMPO_KAFKA_SASL_OAUTHBEARER_TOKEN)]}}
  defaults:
    ingest.kafka.sasl.existingSecret: ''
    ingest.kafka.sasl.mechanism: ''
    ingest.kafka.sasl.mskIam.accessKey: ''
    ingest.kafka.sasl.mskIam.existingSecret: ''
    ingest.kafka.sasl.mskIam.filePath: ''
    ingest.kafka.sasl.mskIam.httpSocketPath: ''
    ingest.kafka.sasl.mskIam.httpSocketTimeout: ''
    ingest.kafka.sasl.mskIam.secretKey: ''
    ingest.kafka.sasl.mskIam.sessionToken: ''
    ingest.kafka.sasl.mskIam.userAgent: ''
    ingest.kafka.sasl.oauthbearer.existingSecret: ''
    ingest.kafka.sasl.oauthbearer.extensions: {}
    ingest.kafka.sasl.oauthbearer.filePath: ''
    ingest.kafka.sasl.oauthbearer.httpSocketPath: ''
    ingest.kafka.sasl.oauthbearer.httpSocketTimeout: ''
    ingest.kafka.sasl.oauthbearer.token: ''
    ingest.kafka.sasl.oauthbearer.zid: ''
    ingest.kafka.sasl.password: ''
    ingest.kafka.sasl.username: ''
    ingest.kafka.tls.caPath: ''
    ingest.kafka.tls.certPath: ''
    ingest.kafka.tls.enabled: false
    ingest.kafka.tls.insecureSkipVerify: false
    ingest.kafka.tls.keyPath: ''
    ingest.kafka.tls.minVersion: ''
    ingest.kafka.tls.serverName: ''
  fields:
    "!ingest.kafka.sasl.existingSecret !ingest.kafka.sasl.mechanism ingest.kafka.address ingest.kafka.sasl.password":
      - [ingest.kafka.sasl_password, ==ingest.kafka.sasl.password]
    "!ingest.kafka.sasl.existingSecret ingest.kafka.address ingest.kafka.sasl.mechanism=PLAIN ingest.kafka.sasl.password":
      - [ingest.kafka.sasl_password, ==ingest.kafka.sasl.password]
    "!ingest.kafka.sasl.existingSecret ingest.kafka.address ingest.kafka.sasl.mechanism=SCRAM-SHA-256 ingest.kafka.sasl.password":
      - [ingest.kafka.sasl_password, ==ingest.kafka.sasl.password]
    "!ingest.kafka.sasl.existingSecret ingest.kafka.address ingest.kafka.sasl.mechanism=SCRAM-SHA-512 ingest.kafka.sasl.password":
      - [ingest.kafka.sasl_password, ==ingest.kafka.sasl.password]
    "!ingest.kafka.sasl.mskIam.existingSecret ingest.kafka.address ingest.kafka.sasl.mechanism=AWS_MSK_IAM ingest.kafka.sasl.mskIam.accessKey":
      - [ingest.kafka.sasl_msk_iam_access_key, ==ingest.kafka.sasl.mskIam.accessKey]
    "!ingest.kafka.sasl.mskIam.existingSecret ingest.kafka.address ingest.kafka.sasl.mechanism=AWS_MSK_IAM ingest.kafka.sasl.mskIam.secretKey":
      - [ingest.kafka.sasl_msk_iam_secret_key, ==ingest.kafka.sasl.mskIam.secretKey]
    "!ingest.kafka.sasl.mskIam.existingSecret ingest.kafka.address ingest.kafka.sasl.mechanism=AWS_MSK_IAM ingest.kafka.sasl.mskIam.sessionToken":
      - [ingest.kafka.sasl_msk_iam_session_token, ==ingest.kafka.sasl.mskIam.sessionToken]
    "!ingest.kafka.sasl.oauthbearer.existingSecret ingest.kafka.address ingest.kafka.sasl.mechanism=OAUTHBEARER ingest.kafka.sasl.oauthbearer.token":
      - [ingest.kafka.sasl_oauthbearer_token, ==ingest.kafka.sasl.oauthbearer.token]
    "ingest.kafka.address ingest.kafka.sasl.mechanism":
      - [ingest.kafka.sasl_mechanism, =ingest.kafka.sasl.mechanism]
    "ingest.kafka.address ingest.kafka.sasl.mechanism=AWS_MSK_IAM ingest.kafka.sasl.mskIam.filePath":
      - [ingest.kafka.sasl_msk_iam_file_path, ==ingest.kafka.sasl.mskIam.filePath]
    "ingest.kafka.address ingest.kafka.sasl.mechanism=AWS_MSK_IAM ingest.kafka.sasl.mskIam.httpSocketPath":
      - [ingest.kafka.sasl_msk_iam_http_socket_path, ==ingest.kafka.sasl.mskIam.httpSocketPath]
    "ingest.kafka.address ingest.kafka.sasl.mechanism=AWS_MSK_IAM ingest.kafka.sasl.mskIam.httpSocketTimeout":
      - [ingest.kafka.sasl_msk_iam_http_socket_timeout, =ingest.kafka.sasl.mskIam.httpSocketTimeout]
    "ingest.kafka.address ingest.kafka.sasl.mechanism=AWS_MSK_IAM ingest.kafka.sasl.mskIam.userAgent":
      - [ingest.kafka.sasl_msk_iam_user_agent, ==ingest.kafka.sasl.mskIam.userAgent]
    "ingest.kafka.address ingest.kafka.sasl.mechanism=OAUTHBEARER ingest.kafka.sasl.oauthbearer.extensions":
      - [ingest.kafka.sasl_oauthbearer_extensions, ==ingest.kafka.sasl.oauthbearer.extensions]
    "ingest.kafka.address ingest.kafka.sasl.mechanism=OAUTHBEARER ingest.kafka.sasl.oauthbearer.filePath":
      - [ingest.kafka.sasl_oauthbearer_file_path, ==ingest.kafka.sasl.oauthbearer.filePath]
    "ingest.kafka.address ingest.kafka.sasl.mechanism=OAUTHBEARER ingest.kafka.sasl.oauthbearer.httpSocketPath":
      - [ingest.kafka.sasl_oauthbearer_http_socket_path, ==ingest.kafka.sasl.oauthbearer.httpSocketPath]
    "ingest.kafka.address ingest.kafka.sasl.mechanism=OAUTHBEARER ingest.kafka.sasl.oauthbearer.httpSocketTimeout":
      - [ingest.kafka.sasl_oauthbearer_http_socket_timeout, =ingest.kafka.sasl.oauthbearer.httpSocketTimeout]
    "ingest.kafka.address ingest.kafka.sasl.mechanism=OAUTHBEARER ingest.kafka.sasl.oauthbearer.zid":
      - [ingest.kafka.sasl_oauthbearer_zid, ==ingest.kafka.sasl.oauthbearer.zid]
    "ingest.kafka.address ingest.kafka.tls.caPath ingest.kafka.tls.enabled":
      - [ingest.kafka.tls_ca_path, ==ingest.kafka.tls.caPath]
    "ingest.kafka.address ingest.kafka.tls.certPath ingest.kafka.tls.enabled":
      - [ingest.kafka.tls_cert_path, ==ingest.kafka.tls.certPath]
    "ingest.kafka.address ingest.kafka.tls.enabled":
      - [ingest.kafka.tls_enabled, true]
    "ingest.kafka.address ingest.kafka.tls.enabled ingest.kafka.tls.insecureSkipVerify":
      - [ingest.kafka.tls_insecure_skip_verify, true]
    "ingest.kafka.address ingest.kafka.tls.enabled ingest.kafka.tls.keyPath":
      - [ingest.kafka.tls_key_path, ==ingest.kafka.tls.keyPath]
    "ingest.kafka.address ingest.kafka.tls.enabled ingest.kafka.tls.minVersion":
      - [ingest.kafka.tls_min_version, =ingest.kafka.tls.minVersion]
    "ingest.kafka.address ingest.kafka.tls.enabled ingest.kafka.tls.serverName":
      - [ingest.kafka.tls_server_name, ==ingest.kafka.tls.serverName]
  keys:
    ingest.kafka: [sasl, tls]
    ingest.kafka.sasl: [existingSecret, mechanism, mskIam, oauthbearer, password, passwordKey, username, usernameKey]
    ingest.kafka.sasl.mskIam: [accessKey, accessKeyKey, existingSecret, filePath, httpSocketPath, httpSocketTimeout, secretKey, secretKeyKey, sessionToken, sessionTokenKey, userAgent]
    ingest.kafka.sasl.oauthbearer: [existingSecret, extensions, filePath, httpSocketPath, httpSocketTimeout, token, tokenKey, zid]
    ingest.kafka.tls: [caPath, certPath, enabled, insecureSkipVerify, keyPath, minVersion, serverName]
tempo-distributed >=3.17.0:
  keys:
    gateway: [lifecycle, strategy]
tempo-distributed >=3.18.0:
  keys:
    liveStore.podDisruptionBudget: [annotations]
tempo-distributed >=3.19.0 <4.2.0:
  templates:
    config: 3298263323
tempo-distributed >=3.19.0:
  fields:
    "!ingest.kafka.sasl.mechanism ingest.kafka.address ingest.kafka.sasl.username":
      - [ingest.kafka.sasl_username, ==ingest.kafka.sasl.username]
    "ingest.kafka.address ingest.kafka.sasl.mechanism=PLAIN ingest.kafka.sasl.username":
      - [ingest.kafka.sasl_username, ==ingest.kafka.sasl.username]
    "ingest.kafka.address ingest.kafka.sasl.mechanism=SCRAM-SHA-256 ingest.kafka.sasl.username":
      - [ingest.kafka.sasl_username, ==ingest.kafka.sasl.username]
    "ingest.kafka.address ingest.kafka.sasl.mechanism=SCRAM-SHA-512 ingest.kafka.sasl.username":
      - [ingest.kafka.sasl_username, ==ingest.kafka.sasl.username]
tempo-distributed >=3.20.0:
  keys:
    defaults: [statefulSetRecreateJob]
    defaults.statefulSetRecreateJob: [image]
    defaults.statefulSetRecreateJob.image: [registry, repository, tag]
tempo-distributed >=3.22.0:
  keys:
    queryFrontend.appProtocol: [http]
tempo-distributed >=3.24.0:
  fields:
    "memcached.enabled":
      - [cache.caches, [{memcached: {host: release-tempo-memcached, service: memcached-client, consistent_hash: =memcached.consistentHash, timeout: =memcached.timeout, max_item_size: 5242880}, roles: [parquet-footer, bloom, frontend-search]}]]
  keys:
    memcached: [allocatedMemory, connectionLimit, maxItemMemory]
    memcachedBloom: [allocatedMemory, connectionLimit, maxItemMemory]
    memcachedFrontendSearch: [allocatedMemory, connectionLimit, maxItemMemory]
    memcachedParquetFooter: [allocatedMemory, connectionLimit, maxItemMemory]
tempo-distributed >=3.25.0:
  keys:
    memcached: [allocatedCPU, deriveResources]
    memcachedBloom: [allocatedCPU, deriveResources]
    memcachedFrontendSearch: [allocatedCPU, deriveResources]
    memcachedParquetFooter: [allocatedCPU, deriveResources]
tempo-distributed >=3.26.0:
  keys:
    memcachedBloom.podDisruptionBudget: [unhealthyPodEvictionPolicy]
    memcachedFrontendSearch.podDisruptionBudget: [unhealthyPodEvictionPolicy]
    memcachedParquetFooter.podDisruptionBudget: [unhealthyPodEvictionPolicy]
tempo-distributed >=3.27.0:
  keys:
    "": [memcachedParquetPage]
    memcachedParquetPage: [affinity, allocatedCPU, allocatedMemory, annotations, connectionLimit, consistentHash, deriveResources, enabled, extraArgs, extraContainers, extraEnv, extraEnvFrom, extraVolumeMounts, extraVolumes, image, initContainers, livenessProbe, maxItemMemory, maxUnavailable, nodeSelector, podAnnotations, podDisruptionBudget, podLabels, priorityClassName, readinessProbe, replicas, resources, service, timeout, tolerations, topologySpreadConstraints]
    memcachedParquetPage.image: [pullSecrets, registry, repository, tag]
    memcachedParquetPage.podDisruptionBudget: [enabled, unhealthyPodEvictionPolicy]
    memcachedParquetPage.service: [annotations]
tempo-distributed >=4.1.0:
  keys:
    memcachedExporter: [livenessProbe, readinessProbe]
tempo-distributed >=4.2.0:
  fields:
    "backendScheduler.config.provider.compaction.compaction.compaction_cycle backendScheduler.enabled":
      - [backend_scheduler.provider.compaction.compaction.compaction_cycle, =backendScheduler.config.provider.compaction.compaction.compaction_cycle]
    "backendScheduler.config.provider.compaction.compaction.max_time_per_tenant backendScheduler.enabled":
      - [backend_scheduler.provider.compaction.compaction.max_time_per_tenant, =backendScheduler.config.provider.compaction.compaction.max_time_per_tenant]
    "queryFrontend.config.trace_by_id.blocks_per_shard?":
      - [query_frontend.trace_by_id.blocks_per_shard, =queryFrontend.config.trace_by_id.blocks_per_shard]
  keys:
    queryFrontend.config.trace_by_id: [blocks_per_shard]
  templates:
    config: 2235858692
tempo-distributed >=4.3.0:
  keys:
    metricsGenerator: [autoscaling, labels]
    metricsGenerator.autoscaling: [enabled, hpa, keda, maxReplicas, minReplicas]
    metricsGenerator.autoscaling.hpa: [behavior, enabled, targetCPUUtilizationPercentage, targetMemoryUtilizationPercentage]
    metricsGenerator.autoscaling.keda: [advanced, annotations, cooldownPeriod, enabled, fallback, initialCooldownPeriod, pollingInterval, triggers]
tempo-distributed >=4.4.0:
  keys:
    "": [allocatedMemory, connectionLimit, maxItemMemory]
    allocatedMemory: [autoscaling, enabled]
    allocatedMemory.autoscaling: [enabled, keda]
    allocatedMemory.autoscaling.keda: [enabled, triggers]
    connectionLimit: [autoscaling, enabled]
    connectionLimit.autoscaling: [enabled, keda]
    connectionLimit.autoscaling.keda: [enabled, triggers]
    distributor: [enabled, kind, labels]
    distributor.autoscaling: [keda]
    distributor.autoscaling.keda: [advanced, annotations, cooldownPeriod, enabled, fallback, initialCooldownPeriod, pollingInterval, triggers]
    gateway: [kind, labels]
    gateway.autoscaling: [keda]
    gateway.autoscaling.keda: [advanced, annotations, cooldownPeriod, enabled, fallback, initialCooldownPeriod, pollingInterval, triggers]
    maxItemMemory: [autoscaling, enabled]
    maxItemMemory.autoscaling: [enabled, keda]
    maxItemMemory.autoscaling.keda: [enabled, triggers]
    querier: [enabled, kind, labels]
    querier.autoscaling: [keda]
    querier.autoscaling.keda: [advanced, annotations, cooldownPeriod, enabled, fallback, initialCooldownPeriod, pollingInterval, triggers]
    queryFrontend: [enabled, kind, labels]
    queryFrontend.autoscaling: [keda]
    queryFrontend.autoscaling.keda: [advanced, annotations, cooldownPeriod, enabled, fallback, initialCooldownPeriod, pollingInterval, triggers]
tempo-distributed >=4.6.2:
  defaults:
    server.grpc_server_max_recv_msg_size: 16777216
    server.grpc_server_max_send_msg_size: 16777216
tempo-distributed >=4.7.0:
  keys:
    backendScheduler: [appProtocol]
    backendScheduler.appProtocol: [grpc]
