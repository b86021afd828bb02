{{- $secrets := include "tempo-tenants.secrets" (list . (include "tempo-tenants.lists" . | fromJson)) | fromJson }}
{{- range include "tempo-tenants.missingNamespaces" . | fromJsonArray }}
{{- $_ := unset $secrets . }}
{{- end }}
{{- $own := list (include "tempo-tenants.ownSecret" .) }}
{{- $_ := set $secrets .Release.Namespace (concat $own (get $secrets .Release.Namespace | default list)) }}
{{- $account := include "tempo-tenants.fullname" . }}
{{- $role := include "tempo-tenants.role" . }}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "tempo-tenants.metadata" . | nindent 2 }}
automountServiceAccountToken: false
{{- range $namespace, $names := $secrets }}
{{- $metadata := dict "name" $role "namespace" $namespace "labels" (include "tempo-tenants.labels" $ | fromYaml) }}
{{- if ne $namespace $.Release.Namespace }}
{{- /* Argo CD starts this wave only after the webhook has admitted the ConfigMap. */}}
{{- $_ := set $metadata "annotations" (dict "argocd.argoproj.io/sync-wave" "1") }}
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- toYaml $metadata | nindent 2 }}
rules:
  {{- if eq $namespace $.Release.Namespace }}
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: {{ list $account ($.Values.limits).configMap | compact | toJson }}
    verbs: [get]
  {{- end }}
  {{- with $names }}{{/* A rule without names would allow all Secrets. */}}
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: {{ toJson . }}
    verbs: [get, create, patch]
  {{- end }}
  {{- if and (eq $namespace $.Release.Namespace) (not $.Values.strict) }}
  - apiGroups: [""]
    resources: [events]
    verbs: [create]
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- toYaml $metadata | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $role | quote }}}
subjects:
  - {kind: ServiceAccount, name: {{ $account | quote }}, namespace: {{ $.Release.Namespace | quote }}}
{{- end }}
