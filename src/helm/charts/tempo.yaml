# Written by scripts/chart_data.py. src/helm/chart_data.hpp explains the sections.
releases:
  2.4.2: [1.8.0]
  2.5.0: [1.9.0, 1.10.0, 1.10.1, 1.10.2, 1.10.3, 1.11.0, 1.12.0]
  2.6.1: [1.13.0, 1.14.0, 1.15.0, 1.16.0, 1.17.0]
  2.7.0: [1.18.0, 1.18.1]
  2.7.1: [1.18.2, 1.18.3, 1.19.0, 1.20.0, 1.21.0, 1.21.1, 1.22.0]
  2.8.0: [1.23.0, 1.23.1]
  2.8.1: [1.23.2]
  2.8.2: [1.23.3]
  2.9.0: [1.24.0, 1.24.1, 1.24.2, 1.24.3, 1.24.4, 1.25.0]
  2.10.0: [1.26.0, 1.26.1, 1.26.2]
  2.10.1: [1.26.3, 1.26.4, 1.26.5, 1.26.6, 1.26.7, 2.0.0, 2.1.0, 2.1.1]
  2.10.5: [2.1.2, 2.2.0]
  2.10.6: [2.2.1, 2.2.2]
  2.10.7: [2.2.3]
  2.10.8: [2.2.4, 2.3.0, 2.4.0]
  3.0.3: [3.0.0]
  3.1.0: [3.1.0, 3.2.0]
  3.1.1: [3.2.1]
  3.1.2: [3.2.2]
tempo >=1.8.0 <1.12.0:
  templates:
    config: 2590533969
tempo >=1.8.0 <1.19.0:
  defaults:
    tempo.global_overrides.per_tenant_override_config: /conf/overrides.yaml
  fields:
    "":
      - [overrides, ==tempo.global_overrides]
    "tempo.metricsGenerator.enabled":
      - [overrides.metrics_generator_processors, [service-graphs, span-metrics]]
  keys:
    tempo: [global_overrides]
tempo >=1.8.0 <1.23.1:
  defaults:
    tempo.server.http_listen_port: 3100
tempo >=1.8.0 <1.24.2:
  fields:
    "tempo.metricsGenerator.enabled":
      - [metrics_generator.storage.path, /tmp/tempo]
      - [metrics_generator.storage.remote_write, [{url: =tempo.metricsGenerator.remoteWriteUrl}]]
tempo >=1.8.0 <2.2.2:
  defaults:
    tempo.receivers.opencensus: null
tempo >=1.8.0 <3.0.0:
  defaults:
    tempo.ingester: {}
  fields:
    "":
      - [compactor.compaction.block_retention, =tempo.retention]
      - [ingester, ==tempo.ingester]
  keys:
    tempo: [ingester, memBallastSizeMbs]
tempo >=1.8.0:
  containers:
    tempo: {args: [tempo.extraArgs], tag: [tempo.tag]}
  defaults:
    tempo.metricsGenerator.enabled: false
    tempo.metricsGenerator.remoteWriteUrl: 'http://prometheus.monitoring:9090/api/v1/write'
    tempo.multitenancyEnabled: false
    tempo.querier: {}
    tempo.queryFrontend: {}
    tempo.receivers.jaeger.protocols.grpc.endpoint: '0.0.0.0:14250'
    tempo.receivers.jaeger.protocols.thrift_binary.endpoint: '0.0.0.0:6832'
    tempo.receivers.jaeger.protocols.thrift_compact.endpoint: '0.0.0.0:6831'
    tempo.receivers.jaeger.protocols.thrift_http.endpoint: '0.0.0.0:14268'
    tempo.receivers.otlp.protocols.grpc.endpoint: '0.0.0.0:4317'
    tempo.receivers.otlp.protocols.http.endpoint: '0.0.0.0:4318'
    tempo.reportingEnabled: true
    tempo.retention: 24h
    tempo.storage.trace.backend: local
    tempo.storage.trace.local.path: /var/tempo/traces
    tempo.storage.trace.wal.path: /var/tempo/wal
  fields:
    "":
      - [distributor.receivers, ==tempo.receivers]
      - [multitenancy_enabled, =tempo.multitenancyEnabled]
      - [querier, ==tempo.querier]
      - [query_frontend, ==tempo.queryFrontend]
      - [server, ==tempo.server]
      - [storage, ==tempo.storage]
      - [usage_report.reporting_enabled, =tempo.reportingEnabled]
  keys:
    "": [affinity, annotations, config, extraLabels, extraVolumes, fullnameOverride, global, nameOverride, nodeSelector, persistence, podAnnotations, podLabels, priorityClassName, replicas, revisionHistoryLimit, securityContext, service, serviceAccount, serviceMonitor, tags, tempo, tempoQuery, tolerations]
    persistence: [accessModes, annotations, enabled, selector, size, storageClassName]
    service: [annotations, clusterIP, externalIPs, labels, loadBalancerIP, loadBalancerSourceRanges, type]
    serviceAccount: [annotations, automountServiceAccountToken, create, imagePullSecrets, labels, name]
    serviceMonitor: [additionalLabels, annotations, enabled, interval, scrapeTimeout]
    tempo: [extraArgs, extraEnv, extraEnvFrom, extraVolumeMounts, metricsGenerator, multitenancyEnabled, overrides, pullPolicy, pullSecrets, querier, queryFrontend, receivers, reportingEnabled, repository, resources, retention, securityContext, server, storage, tag, updateStrategy]
    tempo.metricsGenerator: [enabled, remoteWriteUrl]
    tempoQuery: [enabled, extraArgs, extraEnv, extraVolumeMounts, ingress, pullPolicy, pullSecrets, repository, resources, securityContext, service, tag]
    tempoQuery.ingress: [annotations, enabled, extraPaths, hosts, ingressClassName, labels, path, pathType, tls]
    tempoQuery.service: [port]
tempo >=1.10.0:
  keys:
    "": [labels, networkPolicy]
    networkPolicy: [allowExternal, egress, enabled, explicitNamespacesSelector, ingress]
    networkPolicy.egress: [blockDNSResolution, enabled, ports, to]
    service: [targetPort]
tempo >=1.12.0 <1.19.0:
  templates:
    config: 642670460
tempo >=1.12.0:
  fields:
    "":
      - [memberlist.cluster_label, release.default]
tempo >=1.14.0:
  keys:
    persistence: [enableStatefulSetAutoDeletePVC]
tempo >=1.15.0:
  keys:
    service: [protocol]
tempo >=1.16.0:
  keys:
    tempo: [livenessProbe, readinessProbe]
tempo >=1.17.0:
  keys:
    "": [hostAliases]
tempo >=1.19.0 <1.21.0:
  templates:
    config: 4185979478
tempo >=1.19.0:
  defaults:
    tempo.overrides.defaults: {}
    tempo.overrides.per_tenant_override_config: /conf/overrides.yaml
  fields:
    "":
      - [overrides, ==tempo.overrides]
  keys:
    tempo: [per_tenant_overrides]
tempo >=1.21.0 <1.24.2:
  fields:
    "tempo.metricsGenerator.enabled":
      - [metrics_generator.traces_storage.path, /tmp/traces]
  templates:
    config: 2340737406
tempo >=1.23.1:
  defaults:
    tempo.server.http_listen_port: 3200
tempo >=1.24.1:
  keys:
    tempo: [registry]
tempo >=1.24.2 <2.2.0:
  templates:
    config: 3397519487
tempo >=1.24.2 <3.0.0:
  defaults:
    tempo.metricsGenerator.traces_storage.path: /tmp/traces
  fields:
    "tempo.metricsGenerator.enabled":
      - [metrics_generator.traces_storage.path, ==tempo.metricsGenerator.traces_storage.path]
  keys:
    tempo.metricsGenerator: [traces_storage]
    tempo.metricsGenerator.traces_storage: [path]
tempo >=1.24.2:
  defaults:
    tempo.metricsGenerator.processor: {}
    tempo.metricsGenerator.registry: {}
    tempo.metricsGenerator.storage.path: /tmp/tempo
    tempo.metricsGenerator.storage.remote_write: []
  fields:
    "!tempo.metricsGenerator.storage.remote_write tempo.metricsGenerator.enabled":
      - [metrics_generator.storage.remote_write, [{url: =tempo.metricsGenerator.remoteWriteUrl}]]
    "tempo.metricsGenerator.enabled":
      - [metrics_generator.storage.path, ==tempo.metricsGenerator.storage.path]
    "tempo.metricsGenerator.enabled tempo.metricsGenerator.processor":
      - [metrics_generator.processor, ==tempo.metricsGenerator.processor]
    "tempo.metricsGenerator.enabled tempo.metricsGenerator.registry":
      - [metrics_generator.registry, ==tempo.metricsGenerator.registry]
    "tempo.metricsGenerator.enabled tempo.metricsGenerator.storage.remote_write":
      - [metrics_generator.storage.remote_write, ==tempo.metricsGenerator.storage.remote_write]
  keys:
    tempo.metricsGenerator: [processor, registry, storage]
    tempo.metricsGenerator.storage: [path, remote_write]
tempo >=2.1.0:
  keys:
    "": [extraContainers, initContainers]
tempo >=2.2.0 <3.0.0:
  templates:
    config: 474815563
tempo >=2.2.0:
  defaults:
    tempo.streamOverHttpEnabled: false
  fields:
    "":
      - [stream_over_http_enabled, =tempo.streamOverHttpEnabled]
  keys:
    tempo: [streamOverHttpEnabled]
tempo >=2.3.0:
  keys:
    "": [route]
tempo >=3.0.0 <3.2.0:
  fields:
    "tempo.backendScheduler":
      - [backend_scheduler, ==tempo.backendScheduler]
  templates:
    config: 120673360
tempo >=3.0.0:
  defaults:
    tempo.backendScheduler: {}
    tempo.backendWorker: {}
    tempo.liveStore: {}
  fields:
    "":
      - [backend_scheduler.provider.compaction.compaction.block_retention, ==tempo.retention]
    "tempo.backendWorker":
      - [backend_worker, ==tempo.backendWorker]
    "tempo.liveStore":
      - [live_store, ==tempo.liveStore]
  keys:
    tempo: [backendScheduler, backendWorker, liveStore]
tempo >=3.2.0:
  fields:
    "":
      - [backend_scheduler, ==tempo.backendScheduler]
      - [backend_worker.compaction.block_retention, ==tempo.retention]
    "tempo.backendScheduler.provider.compaction.compaction":
      - [backend_scheduler.provider.compaction.compaction, ==tempo.backendScheduler.provider.compaction.compaction]
      - [backend_worker.compaction, ==tempo.backendScheduler.provider.compaction.compaction]
  templates:
    config: 430771578
