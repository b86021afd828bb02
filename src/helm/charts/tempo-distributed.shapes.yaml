# Written by scripts/chart_shapes.py. src/helm/chart_data.hpp explains the sections.
tempo-distributed >=1.11.0 <=4.7.0:
  mappings:
    gateway.enabled gateway.ingress.enabled: [gateway.ingress.labels]
tempo-distributed >=1.13.0 <=2.26.2:
  blocks:
    ? ''
    : [ingester.zoneAwareReplication]
  lists:
    ingester.zoneAwareReplication.enabled: [ingester.zoneAwareReplication.zones]
tempo-distributed >=1.16.0 <=2.26.2:
  blocks:
    ? ''
    : [compactor.autoscaling]
    compactor.autoscaling.enabled: [compactor.autoscaling.hpa, compactor.autoscaling.keda]
tempo-distributed >=1.20.0 <=4.7.0:
  blocks:
    ? ''
    : [queryFrontend.config.metrics]
tempo-distributed >=1.21.1 <=4.7.0:
  blocks:
    ? ''
    : [tempo.memberlist.service]
  mappings:
    ? ''
    : [tempo.memberlist.service.annotations]
tempo-distributed >=1.22.1 <=4.7.0:
  lists:
    memcachedExporter.enabled: [memcachedExporter.extraArgs]
tempo-distributed >=1.26.0 <=4.7.0:
  blocks:
    ? ''
    : [tempo.service]
tempo-distributed >=1.30.0 <=2.16.4:
  lists:
    ? ''
    : [compactor.extraContainers]
tempo-distributed >=1.31.0 <=4.7.0:
  blocks:
    ? ''
    : [distributor.config.log_discarded_spans]
tempo-distributed >=1.32.6 <=2.26.2:
  blocks:
    ? ''
    : [provisioner]
tempo-distributed >=1.34.0 <=4.7.0:
  blocks:
    ? ''
    : [querier.rollingUpdate]
tempo-distributed >=1.39.0 <=4.7.0:
  mappings:
    gateway.enabled: [gateway.annotations]
tempo-distributed >=1.39.2 <=2.15.1:
  lists:
    ? ''
    : [distributor.extraContainers]
tempo-distributed >=1.40.0 <=4.7.0:
  blocks:
    ? ''
    : [ingress]
  mappings:
    ingress.enabled: [ingress.annotations, ingress.paths]
tempo-distributed >=1.40.2 <=2.26.2:
  mappings:
    ? ''
    : [minio]
tempo-distributed >=1.40.2 <=4.7.0:
  mappings:
    ? ''
    : [rollout_operator]
tempo-distributed >=1.41.2 <=4.7.0:
  mappings:
    ? ''
    : [memcached.livenessProbe]
tempo-distributed >=1.42.1 <=4.7.0:
  lists:
    gateway.enabled: [gateway.extraContainers]
tempo-distributed >=1.46.0 <=4.7.0:
  blocks:
    ? ''
    : [distributor.config.cost_attribution]
tempo-distributed >=1.47.0 <=4.7.0:
  lists:
    ? ''
    : [global.extraArgs]
tempo-distributed >=1.47.4 <=2.26.2:
  mappings:
    ? ''
    : [compactor.annotations]
tempo-distributed >=1.47.4 <=4.7.0:
  mappings:
    ? ''
    : [distributor.annotations, querier.annotations, queryFrontend.annotations]
tempo-distributed >=1.52.0 <=2.26.2:
  blocks:
    ? ''
    : [ingester.serviceDiscovery]
  mappings:
    ? ''
    : [ingester.serviceDiscovery.annotations]
tempo-distributed >=1.52.0 <=4.7.0:
  blocks:
    metricsGenerator.enabled: [metricsGenerator.serviceDiscovery]
  mappings:
    metricsGenerator.enabled: [metricsGenerator.serviceDiscovery.annotations]
tempo-distributed >=1.52.10 <=4.7.0:
  mappings:
    ? ''
    : [global.podLabels]
tempo-distributed >=1.52.6 <=2.26.2:
  mappings:
    ? ''
    : [ingester.labels]
tempo-distributed >=1.53.1 <=4.7.0:
  mappings:
    ? ''
    : [serviceAccount.labels]
tempo-distributed >=1.53.2 <=4.7.0:
  mappings:
    ? ''
    : [global.commonLabels, global.labels]
tempo-distributed >=1.57.0 <=4.7.0:
  blocks:
    ? ''
    : [queryFrontend.mcp_server]
tempo-distributed >=1.58.0 <=4.7.0:
  blocks:
    metricsGenerator.enabled: [metricsGenerator.persistence]
tempo-distributed >=1.59.0 <=2.26.2:
  mappings:
    ? ''
    : [ingester.podDisruptionBudget]
tempo-distributed >=1.9.0 <=2.16.4:
  blocks:
    ? ''
    : [compactor.dnsConfigOverides]
tempo-distributed >=1.9.0 <=2.26.2:
  blocks:
    ? ''
    : [compactor, compactor.config, compactor.config.compaction, compactor.service, enterpriseFederationFrontend, ingester,
      ingester.appProtocol, ingester.autoscaling, ingester.config, ingester.persistence, ingester.service, traces.opencensus]
  lists:
    ? ''
    : [compactor.extraArgs, compactor.extraVolumeMounts, compactor.extraVolumes, ingester.extraArgs, ingester.extraVolumeMounts,
      ingester.extraVolumes]
  mappings:
    ? ''
    : [compactor.podAnnotations, compactor.podLabels, compactor.service.annotations, ingester.annotations, ingester.podAnnotations,
      ingester.podLabels, ingester.service.annotations]
    traces.opencensus.enabled: [traces.opencensus.receiverConfig]
tempo-distributed >=1.9.0 <=2.6.4:
  blocks:
    ? ''
    : [compactor.image, distributor.image, ingester.image, querier.image]
    metricsGenerator.enabled: [metricsGenerator.image]
tempo-distributed >=1.9.0 <=4.1.0:
  blocks:
    ? ''
    : [queryFrontend.config.trace_by_id]
tempo-distributed >=1.9.0 <=4.7.0:
  blocks:
    ? ''
    : [distributor, distributor.appProtocol, distributor.autoscaling, distributor.config, distributor.config.log_received_spans,
      distributor.service, distributor.serviceDiscovery, enterprise, gateway, memcached, memcached.image, memcached.service,
      memcachedExporter, metaMonitoring, metaMonitoring.grafanaAgent, metricsGenerator, querier, querier.appProtocol, querier.autoscaling,
      querier.config, querier.config.frontend_worker, querier.config.search, querier.config.trace_by_id, querier.service,
      queryFrontend, queryFrontend.appProtocol, queryFrontend.autoscaling, queryFrontend.config, queryFrontend.config.search,
      queryFrontend.query, queryFrontend.service, queryFrontend.serviceDiscovery, rbac, server, serviceAccount, storage, storage.trace,
      storage.trace.block, storage.trace.pool, tempo, tempo.image, tempo.memberlist, traces, traces.jaeger, traces.jaeger.grpc,
      traces.jaeger.thriftBinary, traces.jaeger.thriftCompact, traces.jaeger.thriftHttp, traces.otlp, traces.otlp.grpc, traces.otlp.http,
      traces.zipkin]
    enterprise.enabled: [enterprise.image]
    gateway.enabled: [gateway.autoscaling, gateway.basicAuth, gateway.image, gateway.ingress, gateway.nginxConfig, gateway.service]
    memcachedExporter.enabled: [memcachedExporter.image]
    metaMonitoring.grafanaAgent.enabled: [metaMonitoring.grafanaAgent.logs, metaMonitoring.grafanaAgent.metrics, metaMonitoring.grafanaAgent.metrics.scrapeK8s]
    metricsGenerator.enabled: [metricsGenerator.appProtocol, metricsGenerator.config, metricsGenerator.service]
    queryFrontend.query.enabled: [queryFrontend.query.image]
  lists:
    ? ''
    : [distributor.extraArgs, distributor.extraVolumeMounts, distributor.extraVolumes, querier.extraArgs, querier.extraVolumeMounts,
      querier.extraVolumes, queryFrontend.extraArgs, queryFrontend.extraVolumeMounts, queryFrontend.extraVolumes]
    gateway.enabled: [gateway.extraVolumeMounts, gateway.extraVolumes]
    gateway.enabled gateway.ingress.enabled: [gateway.ingress.hosts]
    metaMonitoring.grafanaAgent.enabled: [metaMonitoring.grafanaAgent.logs.additionalClientConfigs, metaMonitoring.grafanaAgent.metrics.additionalRemoteWriteConfigs]
    metaMonitoring.serviceMonitor.enabled: [metaMonitoring.serviceMonitor.relabelings]
    metricsGenerator.enabled: [metricsGenerator.extraArgs, metricsGenerator.extraVolumeMounts, metricsGenerator.extraVolumes]
    queryFrontend.query.enabled: [queryFrontend.query.extraArgs, queryFrontend.query.extraVolumeMounts]
  mappings:
    ? ''
    : [distributor.podAnnotations, distributor.podLabels, distributor.service.annotations, distributor.service.labels, distributor.serviceDiscovery.annotations,
      distributor.serviceDiscovery.labels, global, global.image, memberlist, memcached.podLabels, memcached.service.annotations,
      metaMonitoring.serviceMonitor, prometheusRule, querier.podAnnotations, querier.podLabels, querier.service.annotations,
      queryFrontend.image, queryFrontend.podAnnotations, queryFrontend.podLabels, queryFrontend.service.annotations, queryFrontend.service.labels,
      queryFrontend.serviceDiscovery.annotations, queryFrontend.serviceDiscovery.labels, serviceAccount.annotations, tempo.podAnnotations,
      tempo.podLabels, tempo.structuredConfig]
    gateway.enabled: [gateway.podAnnotations, gateway.podLabels, gateway.service.annotations, gateway.service.labels]
    gateway.enabled gateway.ingress.enabled: [gateway.ingress.annotations]
    metaMonitoring.grafanaAgent.enabled: [metaMonitoring.grafanaAgent.annotations, metaMonitoring.grafanaAgent.labels, metaMonitoring.grafanaAgent.logs.remote,
      metaMonitoring.grafanaAgent.metrics.remote]
    metaMonitoring.serviceMonitor.enabled: [metaMonitoring.serviceMonitor.annotations, metaMonitoring.serviceMonitor.labels]
    metricsGenerator.enabled: [metricsGenerator.annotations, metricsGenerator.podAnnotations, metricsGenerator.podLabels,
      metricsGenerator.service.annotations]
    prometheusRule.enabled: [prometheusRule.annotations, prometheusRule.labels]
    traces.jaeger.grpc.enabled: [traces.jaeger.grpc.receiverConfig]
    traces.jaeger.thriftBinary.enabled: [traces.jaeger.thriftBinary.receiverConfig]
    traces.jaeger.thriftCompact.enabled: [traces.jaeger.thriftCompact.receiverConfig]
    traces.jaeger.thriftHttp.enabled: [traces.jaeger.thriftHttp.receiverConfig]
    traces.otlp.grpc.enabled: [traces.otlp.grpc.receiverConfig]
    traces.otlp.http.enabled: [traces.otlp.http.receiverConfig]
    traces.zipkin.enabled: [traces.zipkin.receiverConfig]
tempo-distributed >=2.1.0 <=2.16.1:
  lists:
    ? ''
    : [querier.extraContainers]
tempo-distributed >=2.1.0 <=2.25.3:
  lists:
    ? ''
    : [ingester.extraContainers]
tempo-distributed >=2.1.0 <=4.7.0:
  lists:
    ? ''
    : [memcached.extraContainers, queryFrontend.extraContainers]
tempo-distributed >=2.11.0 <=4.7.0:
  blocks:
    ? ''
    : [memcachedBloom, memcachedFrontendSearch, memcachedParquetFooter]
    memcachedBloom.enabled: [memcachedBloom.service]
    memcachedFrontendSearch.enabled: [memcachedFrontendSearch.service]
    memcachedParquetFooter.enabled: [memcachedParquetFooter.service]
  lists:
    memcachedBloom.enabled: [memcachedBloom.extraContainers]
    memcachedFrontendSearch.enabled: [memcachedFrontendSearch.extraContainers]
    memcachedParquetFooter.enabled: [memcachedParquetFooter.extraContainers]
  mappings:
    memcachedBloom.enabled: [memcachedBloom.annotations, memcachedBloom.livenessProbe, memcachedBloom.podLabels, memcachedBloom.service.annotations]
    memcachedFrontendSearch.enabled: [memcachedFrontendSearch.annotations, memcachedFrontendSearch.livenessProbe, memcachedFrontendSearch.podLabels,
      memcachedFrontendSearch.service.annotations]
    memcachedParquetFooter.enabled: [memcachedParquetFooter.annotations, memcachedParquetFooter.livenessProbe, memcachedParquetFooter.podLabels,
      memcachedParquetFooter.service.annotations]
tempo-distributed >=2.12.0 <=2.26.2:
  lists:
    ? ''
    : [compactor.extraEnv, ingester.extraEnv]
  mappings:
    ? ''
    : [compactor.resources, ingester.resources]
tempo-distributed >=2.12.0 <=4.7.0:
  lists:
    ? ''
    : [distributor.extraEnv, global.extraEnv, querier.extraEnv, queryFrontend.extraEnv]
    metricsGenerator.enabled: [metricsGenerator.extraEnv]
  mappings:
    ? ''
    : [distributor.resources, global.goSettings, querier.resources, queryFrontend.resources]
    metricsGenerator.enabled: [metricsGenerator.resources]
tempo-distributed >=2.16.0 <=4.7.0:
  blocks:
    ? ''
    : [defaults]
  lists:
    ? ''
    : [defaults.extraArgs, defaults.extraEnv, defaults.extraEnvFrom, defaults.extraVolumeMounts, defaults.extraVolumes, distributor.extraEnvFrom,
      distributor.extraPorts, global.extraEnvFrom]
  mappings:
    ? ''
    : [defaults.podAnnotations, defaults.podLabels, defaults.resources]
tempo-distributed >=2.16.2 <=4.7.0:
  lists:
    ? ''
    : [querier.extraEnvFrom, querier.extraPorts]
tempo-distributed >=2.16.5 <=2.26.2:
  lists:
    ? ''
    : [compactor.extraEnvFrom, compactor.extraPorts]
tempo-distributed >=2.17.0 <=2.26.2:
  blocks:
    backendScheduler.enabled: [backendScheduler.config, backendScheduler.config.provider, backendScheduler.config.provider.compaction,
      backendScheduler.config.provider.retention, backendScheduler.config.work, backendScheduler.service]
  lists:
    backendScheduler.enabled: [backendScheduler.extraArgs, backendScheduler.extraEnv, backendScheduler.extraEnvFrom, backendScheduler.extraPorts,
      backendScheduler.extraVolumeMounts, backendScheduler.extraVolumes]
  mappings:
    backendScheduler.enabled: [backendScheduler.annotations, backendScheduler.config.provider.compaction.compaction, backendScheduler.image,
      backendScheduler.labels, backendScheduler.podAnnotations, backendScheduler.podLabels, backendScheduler.resources, backendScheduler.service.annotations]
tempo-distributed >=2.17.0 <=4.7.0:
  blocks:
    ? ''
    : [backendScheduler]
tempo-distributed >=2.17.3 <=4.7.0:
  lists:
    ? ''
    : [queryFrontend.extraEnvFrom, queryFrontend.extraPorts]
    queryFrontend.query.enabled: [queryFrontend.query.extraEnv, queryFrontend.query.extraEnvFrom]
tempo-distributed >=2.17.5 <=2.26.2:
  mappings:
    ? ''
    : [compactor.dnsConfigOverides]
    backendScheduler.enabled: [backendScheduler.dnsConfigOverides]
tempo-distributed >=2.23.3 <=2.26.2:
  mappings:
    ? ''
    : [compactor.podDisruptionBudget]
tempo-distributed >=2.24.0 <=2.26.2:
  blocks:
    blockBuilder.enabled: [blockBuilder.config, blockBuilder.service]
    liveStore.enabled: [liveStore.service]
  lists:
    blockBuilder.enabled: [blockBuilder.extraArgs, blockBuilder.extraEnv, blockBuilder.extraEnvFrom, blockBuilder.extraPorts,
      blockBuilder.extraVolumeMounts, blockBuilder.extraVolumes]
    liveStore.enabled: [liveStore.extraArgs, liveStore.extraEnv, liveStore.extraEnvFrom, liveStore.extraPorts, liveStore.extraVolumeMounts,
      liveStore.extraVolumes]
  mappings:
    blockBuilder.enabled: [blockBuilder.annotations, blockBuilder.image, blockBuilder.labels, blockBuilder.podAnnotations,
      blockBuilder.podLabels, blockBuilder.resources, blockBuilder.service.annotations]
    liveStore.enabled: [liveStore.annotations, liveStore.image, liveStore.labels, liveStore.podAnnotations, liveStore.podLabels,
      liveStore.resources, liveStore.service.annotations]
tempo-distributed >=2.24.0 <=4.7.0:
  blocks:
    ? ''
    : [blockBuilder, ingest, ingest.kafka, liveStore]
tempo-distributed >=2.25.1 <=4.7.0:
  blocks:
    ? ''
    : [tests, tests.integration]
tempo-distributed >=2.25.4 <=2.26.2:
  lists:
    ? ''
    : [ingester.extraEnvFrom, ingester.extraPorts]
tempo-distributed >=2.25.4 <=4.7.0:
  lists:
    metricsGenerator.enabled: [metricsGenerator.extraEnvFrom]
tempo-distributed >=2.6.5 <=2.26.2:
  mappings:
    ? ''
    : [compactor.image, ingester.image]
tempo-distributed >=2.6.5 <=4.7.0:
  mappings:
    ? ''
    : [distributor.image, querier.image]
    metricsGenerator.enabled: [metricsGenerator.image]
tempo-distributed >=3.0.0 <=4.7.0:
  blocks:
    ? ''
    : [backendScheduler.config, backendScheduler.config.provider, backendScheduler.config.provider.compaction, backendScheduler.config.provider.retention,
      backendScheduler.config.work, backendScheduler.service, backendWorker, backendWorker.autoscaling, backendWorker.config,
      backendWorker.config.backend_scheduler_client, backendWorker.config.backoff, backendWorker.service, blockBuilder.config,
      blockBuilder.service, liveStore.service]
    backendWorker.autoscaling.enabled: [backendWorker.autoscaling.hpa, backendWorker.autoscaling.keda]
  lists:
    ? ''
    : [backendScheduler.extraArgs, backendScheduler.extraEnv, backendScheduler.extraEnvFrom, backendScheduler.extraPorts,
      backendScheduler.extraVolumeMounts, backendScheduler.extraVolumes, backendWorker.extraArgs, backendWorker.extraEnv,
      backendWorker.extraEnvFrom, backendWorker.extraVolumeMounts, backendWorker.extraVolumes, blockBuilder.extraArgs, blockBuilder.extraEnv,
      blockBuilder.extraEnvFrom, blockBuilder.extraPorts, blockBuilder.extraVolumeMounts, blockBuilder.extraVolumes, liveStore.extraArgs,
      liveStore.extraEnv, liveStore.extraEnvFrom, liveStore.extraPorts, liveStore.extraVolumeMounts, liveStore.extraVolumes]
  mappings:
    ? ''
    : [backendScheduler.annotations, backendScheduler.config.provider.compaction.compaction, backendScheduler.image, backendScheduler.labels,
      backendScheduler.podAnnotations, backendScheduler.podLabels, backendScheduler.resources, backendScheduler.service.annotations,
      backendWorker.annotations, backendWorker.config.compaction, backendWorker.image, backendWorker.labels, backendWorker.podAnnotations,
      backendWorker.podLabels, backendWorker.resources, backendWorker.service.annotations, blockBuilder.annotations, blockBuilder.image,
      blockBuilder.labels, blockBuilder.podAnnotations, blockBuilder.podLabels, blockBuilder.resources, blockBuilder.service.annotations,
      liveStore.annotations, liveStore.image, liveStore.labels, liveStore.podAnnotations, liveStore.podLabels, liveStore.resources,
      liveStore.service.annotations]
tempo-distributed >=3.10.0 <=4.7.0:
  blocks:
    ? ''
    : [liveStore.persistence]
tempo-distributed >=3.12.0 <=4.7.0:
  mappings:
    ? ''
    : [backendScheduler.livenessProbe, backendScheduler.readinessProbe, backendScheduler.startupProbe, backendWorker.livenessProbe,
      backendWorker.readinessProbe, backendWorker.startupProbe, blockBuilder.livenessProbe, blockBuilder.readinessProbe, blockBuilder.startupProbe,
      defaults.livenessProbe, defaults.readinessProbe, defaults.startupProbe, distributor.livenessProbe, distributor.readinessProbe,
      distributor.startupProbe, liveStore.livenessProbe, liveStore.readinessProbe, liveStore.startupProbe, querier.livenessProbe,
      querier.readinessProbe, querier.startupProbe, queryFrontend.livenessProbe, queryFrontend.readinessProbe, queryFrontend.startupProbe,
      tempo.livenessProbe, tempo.readinessProbe, tempo.startupProbe]
    metricsGenerator.enabled: [metricsGenerator.startupProbe]
tempo-distributed >=3.13.0 <=4.7.0:
  mappings:
    ? ''
    : [ingest.kafka.sasl, ingest.kafka.sasl.mskIam, ingest.kafka.sasl.oauthbearer, ingest.kafka.tls]
tempo-distributed >=3.18.0 <=4.7.0:
  mappings:
    ? ''
    : [liveStore.podDisruptionBudget.annotations]
tempo-distributed >=3.2.0 <=4.7.0:
  blocks:
    ? ''
    : [blockBuilder.podDisruptionBudget, liveStore.podDisruptionBudget]
tempo-distributed >=3.24.0 <=4.7.0:
  lists:
    ? ''
    : [memcached.extraArgs]
    memcachedBloom.enabled: [memcachedBloom.extraArgs]
    memcachedFrontendSearch.enabled: [memcachedFrontendSearch.extraArgs]
    memcachedParquetFooter.enabled: [memcachedParquetFooter.extraArgs]
tempo-distributed >=3.27.0 <=4.7.0:
  blocks:
    ? ''
    : [memcachedParquetPage]
    memcachedParquetPage.enabled: [memcachedParquetPage.service]
  lists:
    memcachedParquetPage.enabled: [memcachedParquetPage.extraArgs, memcachedParquetPage.extraContainers]
  mappings:
    memcachedParquetPage.enabled: [memcachedParquetPage.annotations, memcachedParquetPage.livenessProbe, memcachedParquetPage.podLabels,
      memcachedParquetPage.service.annotations]
tempo-distributed >=3.4.0 <=4.7.0:
  blocks:
    ? ''
    : [liveStore.zoneAwareReplication]
tempo-distributed >=3.9.0 <=4.7.0:
  blocks:
    ? ''
    : [backendScheduler.persistence]
tempo-distributed >=4.1.0 <=4.7.0:
  mappings:
    memcachedExporter.enabled: [memcachedExporter.livenessProbe, memcachedExporter.readinessProbe]
tempo-distributed >=4.2.0 <=4.7.0:
  mappings:
    ? ''
    : [queryFrontend.config.trace_by_id]
tempo-distributed >=4.3.0 <=4.7.0:
  blocks:
    metricsGenerator.enabled: [metricsGenerator.autoscaling]
tempo-distributed >=4.4.0 <=4.7.0:
  blocks:
    distributor.autoscaling.enabled: [distributor.autoscaling.keda]
    gateway.enabled gateway.autoscaling.enabled: [gateway.autoscaling.keda]
    querier.autoscaling.enabled: [querier.autoscaling.keda]
    queryFrontend.autoscaling.enabled: [queryFrontend.autoscaling.keda]
tempo-distributed >=4.7.0 <=4.7.0:
  blocks:
    ? ''
    : [backendScheduler.appProtocol]
