{{- /*
Helm creates the Roles even if the webhook refuses the ConfigMap. It creates nothing if the webhook refuses one of these hooks.
A new object is judged in full, old errors included, so each hook has no more than it must. Argo CD needs none: see rbac.yaml.
*/}}
{{- $lists := include "tempo-tenants.lists" . | fromJson }}
{{- $elsewhere := omit (include "tempo-tenants.secrets" (list . $lists) | fromJson) .Release.Namespace }}
{{- $hooks := dict }}
{{- if and $elsewhere (include "tempo-tenants.seesCluster" .) }}
{{- $stored := include "tempo-tenants.secrets" (list . (include "tempo-tenants.stored" . | fromYaml)) | fromJson }}
{{- range $namespace, $names := $elsewhere }}
{{- range $names }}
{{- if not (has . (get $stored $namespace | default list)) }}
{{- $_ := set $hooks "preflight" (dict "events" "pre-install,pre-upgrade" "lists" $lists) }}
{{- end }}
{{- end }}
{{- /* A rollback may start from any later revision, so it asks about every namespace, and about nothing else. */}}
{{- $tenant := dict "name" ($lists.tenants | default (list (dict "name" "preflight")) | first).name "secretNamespace" $namespace }}
{{- $_ := set $hooks (print "preflight-" $namespace) (dict "events" "pre-rollback" "lists" (dict "tenants" (list $tenant))) }}
{{- end }}
{{- end }}
{{- range $suffix, $hook := $hooks }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "tempo-tenants.fullname" $ }}-{{ $suffix }}
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    {{- include "tempo-tenants.labels" $ | nindent 4 }}
    tempo-admission.io/tenants: "true"
  annotations:
    tempo-admission.io/backend: {{ $.Values.backend }}
    helm.sh/hook: {{ $hook.events }}
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
data:
  tenants.yaml: |
    {{- toYaml $hook.lists | nindent 4 }}
{{- end }}
{{- /*
Helm also goes on after a refused ConfigMap, which would leave an upgrade half stored. A webhook that reads ConfigMaps judges these
copies as the updates that they stand for, and any other passes them. Refused limits must not hold up a revocation, so they get no
copy beside one.
*/}}
{{- $storedText := include "tempo-tenants.stored" . }}
{{- if $storedText }}
{{- $inactiveNow := regexFindAll "status: inactive" (include "tempo-tenants.declaration" .) -1 }}
{{- $revokes := gt (len $inactiveNow) (len (regexFindAll "status: inactive" $storedText -1)) }}
{{- range $template, $needsCopy := dict "/configmap.yaml" (not $hooks.preflight) "/limits.yaml" (not $revokes) }}
{{- $copy := include (print $.Template.BasePath $template) $ | fromYaml }}
{{- if and $needsCopy $copy.metadata }}
{{- $annotations := dict "tempo-admission.io/copy-of" $copy.metadata.name "helm.sh/hook" "pre-upgrade"
      "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded,hook-failed" }}
{{- $_ := set $copy.metadata "annotations" (merge $annotations (omit $copy.metadata.annotations "helm.sh/resource-policy")) }}
{{- $_ = set $copy.metadata.labels "tempo-admission.io/only-compare" "true" }}
{{- $_ = set $copy.metadata "name" (print $copy.metadata.name "-preflight") }}
---
{{ toYaml $copy }}
{{- end }}
{{- end }}
{{- end }}
