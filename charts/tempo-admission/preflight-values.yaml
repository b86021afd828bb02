# Values for Tempo's chart tempo-distributed, with which the webhook refuses an upgrade before anything changes. You need them only with
# Argo CD, or for a Helm release that is not checked as a whole:
#
#   helm upgrade RELEASE grafana-community/tempo-distributed -f values.yaml -f preflight-values.yaml
#
# A hook creates a copy of each of Tempo's ConfigMaps, which the webhook checks in the place of the original. No pod mounts
# the copies, and Helm deletes them again. See docs/enforcing.md#the-preflight-hook.
#
# Helm replaces lists, so if your values have extraObjects, add this item to them.
# There is no hook before a rollback: if that failed, Helm 3 would lock the release.
extraObjects:
- |
  {{- range $weight, $part := list "runtime" "tempo" }}
  {{- /* Helm ends each manifest with a line break, and the copy must have the same text. */}}
  {{- $original := include (printf "%s/configmap-%s.yaml" $.Template.BasePath $part) $ | printf "%s\n" | fromYaml }}
  {{- if eq ($original.kind | default "") "ConfigMap" }}
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata:
    name: {{ $original.metadata.name }}-preflight
    namespace: {{ $.Release.Namespace | quote }}
    labels: {{ toJson $original.metadata.labels }}
    annotations:
      tempo-admission.io/copy-of: {{ $original.metadata.name | quote }}
      helm.sh/hook: pre-install,pre-upgrade
      helm.sh/hook-weight: {{ $weight | quote }}
      helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded,hook-failed
  data: {{ toJson $original.data }}
  {{- end }}
  {{- end }}
