apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: tempo-admission-events
  labels:
    app.kubernetes.io/name: tempo-admission
    app.kubernetes.io/part-of: tempo-admission
  annotations:
    tempo-admission.io/side-effects: NoneOnDryRun
rules:
- {apiGroups: [""], resources: [events], verbs: [create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: tempo-admission-events
  labels:
    app.kubernetes.io/name: tempo-admission
    app.kubernetes.io/part-of: tempo-admission
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: tempo-admission-events}
subjects:
# kustomize adds the namespace that the account ends up in. One that is written here would stay.
- {kind: ServiceAccount, name: tempo-admission}
