# Every value that adds something and needs no API beyond Kubernetes' own.
replicaCount: 3
image: {registry: ghcr.io, repository: example/tempo-admission, tag: 0.1.0, pullPolicy: Always}
imagePullSecrets: [{name: my-registry}]
nameOverride: guard
commonLabels: {team: observability}
mode: warn
failurePolicy: Fail
timeoutSeconds: 5
readConfigMaps: {enabled: true, egress: [{to: [{ipBlock: {cidr: 192.0.2.0/28}}], ports: [{port: 6443}]}]}
policy: {preset: scrape-gossip-ring, lossMode: enforce, valuesSecret: my-values}
namespaceSelector:
  matchLabels: {team: observability}
objectSelector:
  matchExpressions: [{key: unguarded, operator: DoesNotExist}]
webhookAnnotations: {example.com/owner: observability}
certificates: {helm: {validityDays: 90}}
service: {port: 8443, annotations: {example.com/owner: observability}}
containerPort: 10250
workers: 4
resources: {requests: {cpu: 50m}}
extraArgs: [--log-level=warn]
extraEnv: [{name: TEMPO_ADMISSION_DRAIN_DELAY, value: 5s}]
extraVolumes: [{name: scratch, emptyDir: {}}]
extraVolumeMounts: [{name: scratch, mountPath: /scratch}]
podAnnotations: {example.com/mesh: disabled}
podLabels: {example.com/zone: a}
podSecurityContext: {runAsUser: 20001}
securityContext: {runAsNonRoot: true}
priorityClassName: system-cluster-critical
nodeSelector: {kubernetes.io/os: linux}
tolerations: [{key: dedicated, operator: Exists}]
affinity:
  nodeAffinity:
    preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 1
        preference: {matchExpressions: [{key: kubernetes.io/arch, operator: In, values: [amd64]}]}
topologySpreadConstraints:
  - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule}
podDisruptionBudget: {maxUnavailable: 50%}
serviceAccount: {name: guard, annotations: {example.com/owner: observability}}
networkPolicy:
  metricsFrom: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]
events: {enabled: true}
scan: {enabled: true, operator: true, reports: true, annotate: true, every: 1h, extraArgs: [--timeout=10m]}
dashboard: {enabled: true, annotations: {grafana_folder: Tempo}}
extraObjects:
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: "{{ .Release.Name }}-extra", namespace: "{{ .Release.Namespace }}"}
    data: {host: '{{ include "tempo-admission.host" . }}'}
