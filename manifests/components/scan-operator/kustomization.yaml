# The scanner also checks the resources of tempo-operator. List it after the component scan.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- target: {kind: ClusterRole, name: tempo-admission-scan}
  patch: |-
    - {op: add, path: /rules/-, value: {apiGroups: [tempo.grafana.com], resources: [tempomonolithics, tempostacks], verbs: [list]}}
