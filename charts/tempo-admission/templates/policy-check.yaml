{{- /*
Running pods load a changed policy from their volume, so no rollout would show that it is bad. This Job does. It does not run
before a rollback, which may be the way back to audit.

Without a cluster the chart cannot know what has changed, and Argo CD would run a hook before every sync. There the Job is an
ordinary object with a name that changes with its content, in an earlier wave. Argo CD applies a wave once the one before is
healthy: https://argo-cd.readthedocs.io/en/release-3.2/user-guide/sync-waves/
*/ -}}
{{- $check := include "tempo-admission.policyCheck" . | fromJson }}
{{- if and $check (not $check.skipped) }}
{{- $text := include "tempo-admission.policyText" . }}
{{- $name := printf "%s-policy-check" (include "tempo-admission.fullname" . | trunc 41 | trimSuffix "-") }}
{{- $pod := dict "root" . "withValues" $check.withValues "withWebhooks" $check.withWebhooks "configMap" $name }}
{{- $annotations := dict "helm.sh/hook" "pre-install,pre-upgrade" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
{{- if not $check.isHook }}
{{- $name = printf "%s-%s" $name (print $text (include "tempo-admission.policyCheckPod" $pod) | sha256sum | trunc 8) }}
{{- /* The last good Job is pruned last, so that it is still complete when a bad policy is reverted. */}}
{{- $annotations = dict "argocd.argoproj.io/sync-wave" "-1" "argocd.argoproj.io/sync-options" "PruneLast=true"
      "argocd.argoproj.io/compare-options" "IgnoreExtraneous" }}
{{- end }}
{{- $labels := set (include "tempo-admission.labels" . | fromYaml) "app.kubernetes.io/component" "policy-check" }}
{{- $metadata := dict "name" $name "namespace" (include "tempo-admission.namespace" .) "labels" $labels }}
{{- if or $text $check.withWebhooks }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- toYaml $metadata | nindent 2 }}
  annotations:
    {{- toYaml $annotations | nindent 4 }}
    {{- if $check.isHook }}
    helm.sh/hook-weight: "-1"
    {{- end }}
data:
  {{- with $text }}
  policy.yaml: {{ toJson . }}
  {{- end }}
  {{- if $check.withWebhooks }}
  webhooks.yaml: {{ include "tempo-admission.registered" . | toJson }}
  {{- end }}
---
{{- end }}
apiVersion: batch/v1
kind: Job
metadata:
  {{- toYaml $metadata | nindent 2 }}
  annotations:
    {{- toYaml $annotations | nindent 4 }}
    {{- if $check.isHook }}
    helm.sh/hook-output-log-policy: hook-failed
    {{- end }}
spec:
  {{- if $check.isHook }}
  # Helm leaves a failed hook behind, even when the release is uninstalled.
  activeDeadlineSeconds: 900
  ttlSecondsAfterFinished: 86400
  {{- end }}
  # Only a pod that is killed is replaced.
  backoffLimit: 2
  podFailurePolicy:
    rules:
      - action: FailJob
        onExitCodes: {operator: In, values: [1, 2]}
  template:
    {{- include "tempo-admission.policyCheckPod" (set $pod "configMap" $name) | nindent 4 }}
{{- end }}
