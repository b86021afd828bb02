{{- if include "tempo-admission.callsApiServer" . }}
{{- $reads := include "tempo-admission.readsConfigMaps" . }}
{{- $name := include "tempo-admission.fullname" . }}
{{- $account := include "tempo-admission.serviceAccount" . }}
{{- if and $reads (eq $account "default") }}
{{- fail "readConfigMaps.enabled would let every pod with the service account 'default' read all ConfigMaps; set serviceAccount.name to another account" }}
{{- else if eq $account "default" }}
{{- fail "events.enabled would let every pod with the service account 'default' create Events; set serviceAccount.name to another account" }}
{{- end }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name | quote }}
  labels:
    {{- include "tempo-admission.labels" . | nindent 4 }}
rules:
  {{- if $reads }}
  - {apiGroups: [""], resources: [configmaps], verbs: [get]}
  {{- end }}
  {{- if (.Values.events).enabled }}
  - {apiGroups: [""], resources: [events], verbs: [create]}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $name | quote }}
  labels:
    {{- include "tempo-admission.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $name | quote }}}
subjects:
  - {kind: ServiceAccount, name: {{ $account | quote }}, namespace: {{ include "tempo-admission.namespace" . | quote }}}
{{- end }}
