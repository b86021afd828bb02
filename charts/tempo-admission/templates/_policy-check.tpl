{{/*
Whether and how the program loads the policy before the pods get it, as JSON. Empty: the policy is a preset, at most with
ownersConfirm, or the pods have it already. Otherwise:
  skipped     why nothing can be checked
  isHook      Helm sees the cluster, and so knows that the policy has changed
  withValues  the files that fromFile names are those that the pods will get
  withWebhooks  it also fails if the webhooks, derived or from the value, omit what a rule selects. Only a hook does, so that a
              sync of an unchanged installation still passes
*/}}
{{- define "tempo-admission.policyCheck" -}}
{{- $policy := .Values.policy }}
{{- $namespace := include "tempo-admission.namespace" . }}
{{- $check := dict }}
{{- $isPreset := not (or $policy.inline $policy.existingConfigMap $policy.refuseLosses (include "tempo-admission.policyChanges" . | fromJson)) }}
{{- if $isPreset }}
{{- /* With --reuse-values, an earlier release has no `policyCheck` values. */}}
{{- else if not (dig "enabled" true (.Values.policyCheck | default dict)) }}
{{- $check = dict "skipped" "policyCheck.enabled is false" }}
{{- else if include "tempo-admission.policyDiffers" . }}
{{- /* Only a cluster answers with a list, even an empty one. Helm lists Jobs anyway when it waits for a hook. */}}
{{- $check = dict "isHook" (lookup "batch/v1" "Job" $namespace "" | empty | not) }}
{{- if $policy.valuesSecret }}
{{- $_ := set $check "withValues" (include "tempo-admission.isSettled" (list . "Secret" $policy.valuesSecret)) }}
{{- else }}
{{- $_ := set $check "withValues" (empty .Values.extraVolumeMounts) }}{{/* One of them may hold the values. */}}
{{- end }}
{{- $_ := set $check "withWebhooks" (and $check.isHook $check.withValues) }}
{{- if and $policy.existingConfigMap (not (include "tempo-admission.isSettled" (list . "ConfigMap" $policy.existingConfigMap))) }}
{{- $check = dict "skipped" (printf "the ConfigMap %s does not exist yet, or this release writes it" $policy.existingConfigMap) }}
{{- end }}
{{- end }}
{{- toJson $check }}
{{- end }}

{{/* Not empty if the pods have another policy, or take it or its values from another place. Without a cluster, they have none. */}}
{{- define "tempo-admission.policyDiffers" -}}
{{- $name := include "tempo-admission.fullname" . }}
{{- $namespace := include "tempo-admission.namespace" . }}
{{- $volumes := dict }}
{{- range dig "spec" "template" "spec" "volumes" list (lookup "apps/v1" "Deployment" $namespace $name) }}
{{- $_ := set $volumes .name . }}
{{- end }}
{{- range .Values.extraVolumes }}
{{- $_ := unset $volumes .name }}
{{- end }}
{{- $text := dig "data" "policy.yaml" "" (lookup "v1" "ConfigMap" $namespace $name) }}
{{- if or (ne (trim $text) (include "tempo-admission.policyText" . | trim))
      (ne (dig "policy" "configMap" "name" "" $volumes) (.Values.policy.existingConfigMap | default ""))
      (ne (dig "values" "secret" "secretName" "" $volumes) (.Values.policy.valuesSecret | default "")) -}}
differs
{{- end }}
{{- end }}

{{/* Not empty if the object exists and is not part of this release, which would write it after the hook. Takes [root, kind, name]. */}}
{{- define "tempo-admission.isSettled" -}}
{{- $root := first . }}
{{- with lookup "v1" (index . 1) (include "tempo-admission.namespace" $root) (last .) }}
{{- if ne (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .) $root.Release.Name -}}
settled
{{- end }}
{{- end }}
{{- end }}

{{/* The pod that loads the policy. Takes {root, withValues, withWebhooks, configMap}. It depends on neither `mode` nor `failurePolicy`. */}}
{{- define "tempo-admission.policyCheckPod" -}}
{{- $values := .root.Values }}
{{- $secret := and .withValues $values.policy.valuesSecret }}
{{- $metadata := include "tempo-admission.podMetadata" (list .root "policy-check") | fromYaml }}
{{- /* Whatever the values say: the pod needs no network, and a mesh's sidecar would keep it from ending. */}}
{{- $_ := set $metadata.labels "sidecar.istio.io/inject" "false" }}
{{- $_ = set $metadata.annotations "linkerd.io/inject" "disabled" -}}
metadata:
  {{- toYaml $metadata | nindent 2 }}
spec:
  restartPolicy: Never
  {{- if not $values.serviceAccount.create }}{{/* The chart's own account does not exist before the hook. */}}
  serviceAccountName: {{ include "tempo-admission.serviceAccount" .root | quote }}
  {{- end }}
  automountServiceAccountToken: false
  enableServiceLinks: false
  {{- include "tempo-admission.podSettings" .root | nindent 2 }}
  {{- with include "tempo-admission.nodeAffinity" .root }}
  {{ . }}
  {{- end }}
  containers:
    - name: policy-check
      image: {{ include "tempo-admission.image" .root | quote }}
      imagePullPolicy: {{ $values.image.pullPolicy }}
      {{- if .withValues }}
      args: [policy, validate, /etc/tempo-admission/policy/policy.yaml{{ if $secret }}, --values-dir=/etc/tempo-admission/values{{ end }}{{ if .withWebhooks }}, --webhooks=/etc/tempo-admission/registered/webhooks.yaml{{ end }}]
      {{- else }}
      # This command loads a policy without the files that fromFile names.
      args: [policy, webhooks, --policy=/etc/tempo-admission/policy/policy.yaml]
      {{- end }}
      terminationMessagePolicy: FallbackToLogsOnError
      {{- with $values.resources }}
      resources:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      securityContext:
        {{- include "tempo-admission.securityContext" .root | nindent 8 }}
      volumeMounts:
        - {name: policy, mountPath: /etc/tempo-admission/policy, readOnly: true}
        {{- if .withWebhooks }}
        - {name: registered, mountPath: /etc/tempo-admission/registered, readOnly: true}
        {{- end }}
        {{- if $secret }}
        - {name: values, mountPath: /etc/tempo-admission/values, readOnly: true}
        {{- end }}
  volumes:
    - {name: policy, configMap: {name: {{ $values.policy.existingConfigMap | default .configMap | quote }}}}
    {{- if .withWebhooks }}
    - {name: registered, configMap: {name: {{ quote .configMap }}}}
    {{- end }}
    {{- with $secret }}
    - {name: values, secret: {secretName: {{ quote . }}, defaultMode: 0440}}
    {{- end }}
{{- end }}
