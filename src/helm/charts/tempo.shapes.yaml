# Written by scripts/chart_shapes.py. src/helm/chart_data.hpp explains the sections.
tempo >=1.10.0 <=2.2.4:
  mappings:
    ? ''
    : [networkPolicy]
    networkPolicy.enabled: [networkPolicy.egress]
tempo >=1.8.0 <=2.2.4:
  lists:
    ? ''
    : [extraVolumes, tempo.extraVolumeMounts]
    tempoQuery.enabled: [tempoQuery.extraVolumeMounts]
  mappings:
    ? ''
    : [persistence, service, serviceAccount, serviceMonitor, tempo, tempo.metricsGenerator, tempoQuery]
    tempoQuery.enabled: [tempoQuery.ingress, tempoQuery.service]
