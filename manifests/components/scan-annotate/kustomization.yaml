# The scanner has the webhook annotate existing Services. List it after the component scan.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- guard.yaml
patches:
- target: {kind: ClusterRole, name: tempo-admission-scan}
  patch: |-
    - {op: add, path: /rules/-, value: {apiGroups: [""], resources: [services], verbs: [patch]}}
- target: {group: apps, kind: Deployment, name: tempo-admission-scan}
  patch: |-
    - {op: add, path: /spec/template/spec/containers/0/args/-, value: --annotate}
