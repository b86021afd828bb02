# The default policy, and refuses all that stops Tempo or loses traces: in tenants, tempo.yaml,
# workloads and the resources of tempo-operator. It is meant for a webhook that reads ConfigMaps.
apiVersion: tempo-admission.io/v1alpha1
kind: Policy
extends: default
strictUpdates: true
operatorMode: enforce
severity:
  change/loses-traces: error
configs:
- name: config
  mode: enforce
