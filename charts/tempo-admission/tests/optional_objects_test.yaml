suite: optional objects
release: {name: guard, namespace: platform}
set: {certificates.source: openshift}
tests:
- it: leaves out what is turned off
  templates: [monitoring.yaml, networkpolicy.yaml, poddisruptionbudget.yaml, serviceaccount.yaml]
  set: {networkPolicy.enabled: false, podDisruptionBudget.enabled: false, serviceAccount.create: false}
  asserts:
  - hasDocuments: {count: 0}

- it: lets nothing out of pods that read no ConfigMaps
  template: networkpolicy.yaml
  set: {readConfigMaps.enabled: false}
  asserts:
  - contains: {path: spec.policyTypes, content: Egress}
  - notExists: {path: spec.egress}

- it: limits who reads metrics, but not who calls the webhook
  template: networkpolicy.yaml
  set:
    networkPolicy.metricsFrom: &peers [{namespaceSelector: {matchLabels: {team: monitoring}}}]
  asserts:
  - equal:
      path: spec.ingress
      value:
      - {ports: [{port: 8443, protocol: TCP}]}
      - {ports: [{port: 8080, protocol: TCP}], from: *peers}

- it: takes a percentage as the disruption budget
  template: poddisruptionbudget.yaml
  set: {podDisruptionBudget.maxUnavailable: 50%}
  asserts:
  - equal: {path: spec.maxUnavailable, value: 50%}

- it: labels the ServiceMonitor for its Prometheus
  template: monitoring.yaml
  set:
    serviceMonitor: {enabled: true, labels: {release: prometheus}}
  asserts:
  - isKind: {of: ServiceMonitor}
  - equal: {path: metadata.labels.release, value: prometheus}

- it: renders the strings of extra objects as templates
  template: extra-objects.yaml
  set:
    extraObjects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: "{{ .Release.Name }}-notes"}}]
  asserts:
  - equal: {path: metadata.name, value: guard-notes}

- it: writes a limit on retention and the mode of workloads into the policy
  template: configmap.yaml
  set:
    policy: {retention: [{max: 30d}], workloadMode: warn}
  asserts:
  - matchRegex: {path: 'data["policy.yaml"]', pattern: "retention:\n- max: 30d\nworkloadMode: warn"}
