apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: tempo-admission-scan
  labels:
    app.kubernetes.io/name: tempo-admission
    app.kubernetes.io/part-of: tempo-admission
rules:
- {apiGroups: [""], resources: [configmaps, services], verbs: [list]}
- {apiGroups: [apps], resources: [daemonsets, deployments, statefulsets], verbs: [list]}
- {apiGroups: [monitoring.coreos.com], resources: [servicemonitors], verbs: [list]}
- {apiGroups: [""], resources: [events], verbs: [create]}
- apiGroups: [admissionregistration.k8s.io]
  resources: [mutatingwebhookconfigurations, validatingwebhookconfigurations]
  resourceNames: [tempo-admission]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: tempo-admission-scan
  labels:
    app.kubernetes.io/name: tempo-admission
    app.kubernetes.io/part-of: tempo-admission
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: tempo-admission-scan}
subjects:
- {kind: ServiceAccount, name: tempo-admission-scan, namespace: tempo-admission}
