# The scanner also sees the pods that a PodMonitor scrapes. List it after the component scan.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- target: {kind: ClusterRole, name: tempo-admission-scan}
  patch: |-
    - {op: add, path: /rules/-, value: {apiGroups: [monitoring.coreos.com], resources: [podmonitors], verbs: [list]}}
