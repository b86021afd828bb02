{{- $settings := .Values.otherNamespaces | default dict }}
{{- $stored := include "tempo-tenants.secrets" (list . (include "tempo-tenants.stored" . | fromYaml)) | fromJson }}
{{- $addsRights := false }}
{{- range $namespace, $names := omit (include "tempo-tenants.secrets" (list . (include "tempo-tenants.lists" . | fromJson)) | fromJson) .Release.Namespace }}
{{- range $names }}
{{- $addsRights = or $addsRights (not (has . (get $stored $namespace | default list))) }}
{{- end }}
{{- end }}
{{- if $addsRights }}
# Helm creates the Roles even if the webhook refuses the ConfigMap. It creates nothing if the webhook refuses this copy.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "tempo-tenants.fullname" . }}-preflight
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "tempo-tenants.labels" . | nindent 4 }}
    tempo-admission.io/tenants: "true"
  annotations:
    tempo-admission.io/backend: {{ .Values.backend }}
    helm.sh/hook: pre-install,pre-upgrade,pre-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    argocd.argoproj.io/hook: PreSync
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation,HookSucceeded
    {{- with $settings.removalAnnotation }}
    {{- $names := list }}
    {{- range (include "tempo-tenants.lists" $ | fromJson).tenants }}
    {{- $names = append $names .name }}
    {{- end }}
    {{ quote . }}: {{ join "," $names | quote }}
    {{- end }}
data:
  tenants.yaml: |
    {{- include "tempo-tenants.declaration" . | nindent 4 }}
{{- end }}
