# Written by scripts/chart_shapes.py. src/helm/chart_data.hpp explains the sections.
tempo >=1.10.0 <=3.2.2:
  blocks:
    ? ''
    : [networkPolicy]
    networkPolicy.enabled: [networkPolicy.egress]
tempo >=1.11.0 <=3.2.2:
  mappings:
    ? ''
    : [global]
tempo >=1.15.0 <=3.2.2:
  mappings:
    ? ''
    : [tempo.receivers]
tempo >=1.20.0 <=3.2.2:
  mappings:
    ? ''
    : [service.labels]
tempo >=1.24.2 <=2.4.0:
  blocks:
    tempo.metricsGenerator.enabled: [tempo.metricsGenerator.traces_storage]
tempo >=1.24.2 <=3.2.2:
  blocks:
    tempo.metricsGenerator.enabled: [tempo.metricsGenerator.storage]
tempo >=1.8.0 <=3.2.2:
  blocks:
    ? ''
    : [persistence, service, serviceAccount, serviceMonitor, tempo, tempo.metricsGenerator, tempoQuery]
    tempoQuery.enabled: [tempoQuery.ingress, tempoQuery.service]
  lists:
    ? ''
    : [extraVolumes, tempo.extraVolumeMounts]
    tempoQuery.enabled: [tempoQuery.extraVolumeMounts]
    tempoQuery.enabled tempoQuery.ingress.enabled: [tempoQuery.ingress.extraPaths]
  mappings:
    ? ''
    : [annotations, extraLabels, podAnnotations, podLabels, service.annotations, serviceAccount.annotations, serviceAccount.labels]
    serviceMonitor.enabled: [serviceMonitor.additionalLabels, serviceMonitor.annotations]
    tempoQuery.enabled tempoQuery.ingress.enabled: [tempoQuery.ingress.labels]
tempo >=2.3.0 <=3.2.2:
  mappings:
    ? ''
    : [global.commonLabels]
tempo >=3.0.0 <=3.2.2:
  mappings:
    ? ''
    : [tempo.backendScheduler]
tempo >=3.2.0 <=3.2.2:
  mappings:
    ? ''
    : [tempo.backendWorker]
