# The scanner also checks that nothing bypasses declared tokens. List it after the component scan.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- target: {kind: ClusterRole, name: tempo-admission-scan}
  patch: |-
    - {op: add, path: /rules/-, value: {apiGroups: [networking.k8s.io], resources: [ingresses, networkpolicies], verbs: [list]}}
