# Written by scripts/chart_shapes.py. src/helm/chart_data.hpp explains the sections.
tempo-distributed >=1.13.0 <=2.26.2:
  mappings:
    ? ''
    : [ingester.zoneAwareReplication]
tempo-distributed >=1.16.0 <=2.26.2:
  mappings:
    ? ''
    : [compactor.autoscaling]
tempo-distributed >=1.22.1 <=3.3.0:
  lists:
    memcachedExporter.enabled: [memcachedExporter.extraArgs]
tempo-distributed >=1.26.0 <=3.3.0:
  mappings:
    ? ''
    : [tempo.service]
tempo-distributed >=1.30.0 <=2.16.4:
  lists:
    ? ''
    : [compactor.extraContainers]
tempo-distributed >=1.32.6 <=2.26.2:
  mappings:
    ? ''
    : [provisioner]
tempo-distributed >=1.34.0 <=3.3.0:
  mappings:
    ? ''
    : [querier.rollingUpdate]
tempo-distributed >=1.39.2 <=2.15.1:
  lists:
    ? ''
    : [distributor.extraContainers]
tempo-distributed >=1.40.0 <=3.3.0:
  mappings:
    ? ''
    : [ingress]
tempo-distributed >=1.42.1 <=3.3.0:
  lists:
    gateway.enabled: [gateway.extraContainers]
tempo-distributed >=1.52.0 <=2.26.2:
  mappings:
    ? ''
    : [ingester.serviceDiscovery]
tempo-distributed >=1.52.0 <=3.3.0:
  mappings:
    metricsGenerator.enabled: [metricsGenerator.serviceDiscovery]
tempo-distributed >=1.57.0 <=3.3.0:
  mappings:
    ? ''
    : [queryFrontend.mcp_server]
tempo-distributed >=1.58.0 <=3.3.0:
  mappings:
    metricsGenerator.enabled: [metricsGenerator.persistence]
tempo-distributed >=1.9.0 <=2.16.4:
  mappings:
    ? ''
    : [compactor.dnsConfigOverides]
tempo-distributed >=1.9.0 <=2.26.2:
  lists:
    ? ''
    : [compactor.extraArgs, compactor.extraVolumeMounts, compactor.extraVolumes, ingester.extraArgs, ingester.extraVolumeMounts,
      ingester.extraVolumes]
  mappings:
    ? ''
    : [compactor, compactor.config, compactor.service, enterpriseFederationFrontend, ingester, ingester.appProtocol, ingester.autoscaling,
      ingester.config, ingester.persistence, ingester.service, traces.opencensus]
tempo-distributed >=1.9.0 <=2.6.4:
  mappings:
    ? ''
    : [compactor.image, distributor.image, ingester.image, querier.image]
    metricsGenerator.enabled: [metricsGenerator.image]
tempo-distributed >=1.9.0 <=3.3.0:
  lists:
    ? ''
    : [distributor.extraArgs, distributor.extraVolumeMounts, distributor.extraVolumes, extraObjects, querier.extraArgs, querier.extraVolumeMounts,
      querier.extraVolumes, queryFrontend.extraArgs, queryFrontend.extraVolumeMounts, queryFrontend.extraVolumes]
    gateway.enabled: [gateway.extraVolumeMounts, gateway.extraVolumes]
    metricsGenerator.enabled: [metricsGenerator.extraArgs, metricsGenerator.extraVolumeMounts, metricsGenerator.extraVolumes]
  mappings:
    ? ''
    : [distributor, distributor.appProtocol, distributor.autoscaling, distributor.config, distributor.service, distributor.serviceDiscovery,
      enterprise, gateway, memcached, memcached.image, memcached.service, memcachedExporter, metaMonitoring, metaMonitoring.grafanaAgent,
      metricsGenerator, querier, querier.appProtocol, querier.autoscaling, querier.config, querier.service, queryFrontend,
      queryFrontend.appProtocol, queryFrontend.autoscaling, queryFrontend.config, queryFrontend.query, queryFrontend.service,
      queryFrontend.serviceDiscovery, rbac, server, serviceAccount, storage, storage.trace, tempo, tempo.image, tempo.memberlist,
      traces, traces.jaeger, traces.otlp, traces.zipkin]
    enterprise.enabled: [enterprise.image]
    gateway.enabled: [gateway.autoscaling, gateway.basicAuth, gateway.image, gateway.ingress, gateway.nginxConfig, gateway.service]
    memcachedExporter.enabled: [memcachedExporter.image]
    metricsGenerator.enabled: [metricsGenerator.appProtocol, metricsGenerator.config, metricsGenerator.service]
tempo-distributed >=2.1.0 <=2.16.1:
  lists:
    ? ''
    : [querier.extraContainers]
tempo-distributed >=2.1.0 <=2.25.3:
  lists:
    ? ''
    : [ingester.extraContainers]
tempo-distributed >=2.1.0 <=3.3.0:
  lists:
    ? ''
    : [memcached.extraContainers, queryFrontend.extraContainers]
tempo-distributed >=2.11.0 <=3.3.0:
  lists:
    memcachedBloom.enabled: [memcachedBloom.extraContainers]
    memcachedFrontendSearch.enabled: [memcachedFrontendSearch.extraContainers]
    memcachedParquetFooter.enabled: [memcachedParquetFooter.extraContainers]
  mappings:
    ? ''
    : [memcachedBloom, memcachedFrontendSearch, memcachedParquetFooter]
    memcachedBloom.enabled: [memcachedBloom.service]
    memcachedFrontendSearch.enabled: [memcachedFrontendSearch.service]
    memcachedParquetFooter.enabled: [memcachedParquetFooter.service]
tempo-distributed >=2.12.0 <=2.26.2:
  lists:
    ? ''
    : [compactor.extraEnv, ingester.extraEnv]
tempo-distributed >=2.12.0 <=3.3.0:
  lists:
    ? ''
    : [distributor.extraEnv, querier.extraEnv, queryFrontend.extraEnv]
    metricsGenerator.enabled: [metricsGenerator.extraEnv]
tempo-distributed >=2.16.0 <=3.3.0:
  lists:
    ? ''
    : [defaults.extraArgs, defaults.extraEnv, defaults.extraEnvFrom, defaults.extraVolumeMounts, defaults.extraVolumes, distributor.extraEnvFrom,
      distributor.extraPorts]
  mappings:
    ? ''
    : [defaults]
tempo-distributed >=2.16.2 <=3.3.0:
  lists:
    ? ''
    : [querier.extraEnvFrom, querier.extraPorts]
tempo-distributed >=2.16.5 <=2.26.2:
  lists:
    ? ''
    : [compactor.extraEnvFrom, compactor.extraPorts]
tempo-distributed >=2.17.0 <=2.26.2:
  lists:
    backendScheduler.enabled: [backendScheduler.extraArgs, backendScheduler.extraEnv, backendScheduler.extraEnvFrom, backendScheduler.extraPorts,
      backendScheduler.extraVolumeMounts, backendScheduler.extraVolumes]
  mappings:
    backendScheduler.enabled: [backendScheduler.config, backendScheduler.service]
tempo-distributed >=2.17.0 <=3.3.0:
  mappings:
    ? ''
    : [backendScheduler]
tempo-distributed >=2.17.3 <=3.3.0:
  lists:
    ? ''
    : [queryFrontend.extraEnvFrom]
tempo-distributed >=2.24.0 <=2.26.2:
  lists:
    blockBuilder.enabled: [blockBuilder.extraArgs, blockBuilder.extraEnv, blockBuilder.extraEnvFrom, blockBuilder.extraPorts,
      blockBuilder.extraVolumeMounts, blockBuilder.extraVolumes]
    liveStore.enabled: [liveStore.extraArgs, liveStore.extraEnv, liveStore.extraEnvFrom, liveStore.extraPorts, liveStore.extraVolumeMounts,
      liveStore.extraVolumes]
  mappings:
    blockBuilder.enabled: [blockBuilder.config, blockBuilder.service]
    liveStore.enabled: [liveStore.service]
tempo-distributed >=2.24.0 <=3.3.0:
  mappings:
    ? ''
    : [blockBuilder, ingest, ingest.kafka, liveStore]
tempo-distributed >=2.25.1 <=3.3.0:
  mappings:
    ? ''
    : [tests, tests.integration]
tempo-distributed >=2.25.4 <=2.26.2:
  lists:
    ? ''
    : [ingester.extraEnvFrom]
tempo-distributed >=2.25.4 <=3.3.0:
  lists:
    metricsGenerator.enabled: [metricsGenerator.extraEnvFrom]
tempo-distributed >=3.0.0 <=3.3.0:
  lists:
    ? ''
    : [backendScheduler.extraArgs, backendScheduler.extraEnv, backendScheduler.extraEnvFrom, backendScheduler.extraPorts,
      backendScheduler.extraVolumeMounts, backendScheduler.extraVolumes, backendWorker.extraArgs, backendWorker.extraEnv,
      backendWorker.extraEnvFrom, backendWorker.extraVolumeMounts, backendWorker.extraVolumes, blockBuilder.extraArgs, blockBuilder.extraEnv,
      blockBuilder.extraEnvFrom, blockBuilder.extraPorts, blockBuilder.extraVolumeMounts, blockBuilder.extraVolumes, liveStore.extraArgs,
      liveStore.extraEnv, liveStore.extraEnvFrom, liveStore.extraPorts, liveStore.extraVolumeMounts, liveStore.extraVolumes]
  mappings:
    ? ''
    : [backendScheduler.config, backendScheduler.service, backendWorker, backendWorker.autoscaling, backendWorker.config,
      backendWorker.service, blockBuilder.config, blockBuilder.service, liveStore.service]
tempo-distributed >=3.2.0 <=3.3.0:
  mappings:
    ? ''
    : [blockBuilder.podDisruptionBudget, liveStore.podDisruptionBudget]
