{{/*
What the API server does while the webhook is down, as JSON: {value, reason}. `reason` completes a sentence of the notes.

Unless the value says otherwise, webhooks fail closed only if an outage then blocks no write that the policy lets pass unchecked. The API
server knows nothing of modes, exempt users or patterns of namespaces, because the program applies those.
*/}}
{{- define "tempo-admission.failurePolicy" -}}
{{- if has .Values.failurePolicy (list "Ignore" "Fail") }}
{{- toJson (dict "value" .Values.failurePolicy "reason" "the release's values say so") }}
{{- else }}
{{- $reason := include "tempo-admission.reasonToFailOpen" . }}
{{- toJson (dict "value" (ternary "Fail" "Ignore" (empty $reason)) "reason" ($reason | default "the release and its policy enforce")) }}
{{- end }}
{{- end }}

{{/* Why an unset failurePolicy means Ignore; empty if it means Fail. */}}
{{- define "tempo-admission.reasonToFailOpen" -}}
{{- $policy := include "tempo-admission.policy" . | fromJson }}
{{- $hasLowerMode := false }}
{{- range $policy.namespaceModes }}
{{- $hasLowerMode = or $hasLowerMode (and (kindIs "map" .) (ne (toString .mode) "enforce")) }}
{{- end }}
{{- if ne .Values.mode "enforce" -}}
mode is {{ .Values.mode }}
{{- else if .Values.policy.existingConfigMap -}}
the chart cannot read policy.existingConfigMap
{{- else if include "tempo-admission.hasOwnWebhooks" . -}}
the `webhooks` value is set
{{- else if ne $policy.mode "enforce" -}}
the policy's mode is {{ $policy.mode }}
{{- else if $hasLowerMode -}}
namespaceModes lowers the mode of some namespaces
{{- else if $policy.exemptsUsers -}}
the policy exempts users
{{- else if toStrings $policy.exempt | join "" | regexMatch "[*?]" -}}
the policy exempts namespaces by a pattern
{{- end }}
{{- end }}

{{/* Not empty if rollouts fail closed. They do not where the policy is known to refuse no workload. */}}
{{- define "tempo-admission.closesRollouts" -}}
{{- if and .Values.rolloutsFailClosed (eq (include "tempo-admission.failurePolicy" . | fromJson).value "Fail") }}
{{- if or .Values.policy.existingConfigMap (eq (include "tempo-admission.policy" . | fromJson).rollouts.workloads "enforce") }}closed{{ end }}
{{- end }}
{{- end }}

{{/* Not empty if upgrades by k3s fail closed. They do not where an outage blocks no other write, and so cannot fail a release. */}}
{{- define "tempo-admission.closesK3sUpgrades" -}}
{{- if and .Values.rolloutsFailClosed (include "tempo-admission.sendsReleases" .) (include "tempo-admission.blockedByOutage" .) }}closed{{ end }}
{{- end }}

{{/* The writes that an outage blocks, in the words of the notes; empty if it blocks none. */}}
{{- define "tempo-admission.blockedByOutage" -}}
{{- $blocked := list }}
{{- $webhooks := include "tempo-admission.webhooks" . }}
{{- if and (eq (include "tempo-admission.failurePolicy" . | fromJson).value "Fail") (contains "failurePolicy: Fail" $webhooks) }}
{{- $blocked = append $blocked "the files that enforcing rules check" }}
{{- end }}
{{- if and (include "tempo-admission.closesRollouts" .) (contains "name: workloads.tempo-admission.io" $webhooks) }}
{{- $blocked = append $blocked "Tempo's workloads that are new or have a new checksum" }}
{{- end }}
{{- join ", and " $blocked }}
{{- end }}
