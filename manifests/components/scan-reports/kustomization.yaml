# The scanner keeps a policy report for each checked object. List it after the component scan.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- target: {kind: ClusterRole, name: tempo-admission-scan}
  patch: |-
    - {op: add, path: /rules/-, value: {apiGroups: [wgpolicyk8s.io], resources: [policyreports], verbs: [list, create, update, delete]}}
    - {op: add, path: /rules/-, value: {apiGroups: [openreports.io], resources: [reports], verbs: [list, create, update, delete]}}
- target: {group: apps, kind: Deployment, name: tempo-admission-scan}
  patch: |-
    - {op: add, path: /spec/template/spec/containers/0/args/-, value: --reports}
