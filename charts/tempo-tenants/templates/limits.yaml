{{- /*
No label follows the chart's version, so an upgrade that changes no limits changes nothing here. Helm applies ConfigMaps in the
order of their templates' names, so the declaration is stored even if this one is refused.
*/}}
{{- $limits := .Values.limits | default dict }}
{{- $overrides := include "tempo-tenants.overrides" . }}
{{- if $limits.configMap -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $limits.configMap | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    app.kubernetes.io/name: tempo
    app.kubernetes.io/component: tenant-limits
    app.kubernetes.io/instance: {{ .Release.Name | quote }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    {{- with $limits.tempoVersion }}
    app.kubernetes.io/version: {{ quote . }}
    {{- end }}
  annotations:
    {{- /* Tempo's pods do not start without this ConfigMap, so no tool may delete it. */}}
    {{- $annotations := dict
      "helm.sh/resource-policy" "keep"
      "argocd.argoproj.io/sync-options" "Prune=false"
      "argocd.argoproj.io/compare-options" "IgnoreExtraneous"
      "kustomize.toolkit.fluxcd.io/prune" "disabled"
      "tempo-admission.io/limits" (include "tempo-tenants.limitsRevision" .)
      "tempo-admission.io/tempo-config" ($limits.tempoConfigMap | default "tempo-config") }}
    {{- merge $annotations ($limits.annotations | default dict) | toYaml | nindent 4 }}
data:
  overrides.yaml: |
    {{- $overrides | nindent 4 }}
{{- else if (fromYaml $overrides).overrides }}
{{- fail "tenants have limits, but no ConfigMap gets them; set limits.configMap, and mount it in Tempo" }}
{{- end }}
