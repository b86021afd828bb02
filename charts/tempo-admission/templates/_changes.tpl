{{/*
What this install or upgrade changes, as JSON, so that the notes repeat nothing: {first, mode, effect, webhooks, outage}.
Where Helm sees no installed release, everything is new.
  first  There is no Deployment yet. After a first install has failed in its hook, Helm counts the next attempt as an upgrade.
  mode   The pods may not be in the release's mode yet, because it is new or because an earlier rollout is unfinished.
*/}}
{{- define "tempo-admission.changes" -}}
{{- $name := include "tempo-admission.fullname" . }}
{{- $deployment := lookup "apps/v1" "Deployment" (include "tempo-admission.namespace" .) $name }}
{{- $pod := dig "spec" "template" "spec" dict $deployment }}
{{- $status := $deployment.status | default dict }}
{{- $hasOldPods := and (hasKey $status "observedGeneration") (lt (int $status.updatedReplicas) (int $status.replicas)) }}
{{- $args := list }}
{{- range $pod.containers }}
{{- $args = concat $args (.args | default list) }}
{{- end }}
{{- $kind := "ValidatingWebhookConfiguration" }}
{{- $before := (lookup "admissionregistration.k8s.io/v1" $kind "" $name).webhooks | include "tempo-admission.reachOfWebhooks" | fromJson }}
{{- $after := include "tempo-admission.webhookList" (dict "root" . "kind" $kind "webhooks" (include "tempo-admission.webhooks" . | fromYaml).validating)
      | fromYamlArray | include "tempo-admission.reachOfWebhooks" | fromJson }}
{{- $policy := printf "--policy=%s" (include "tempo-admission.ownPolicy" . | default (printf "preset:%s" .Values.policy.preset)) }}
{{- $hasNewMode := not (has (printf "--mode=%s" .Values.mode) $args) }}
{{- toJson (dict
      "first" (or .Release.IsInstall (not $deployment))
      "mode" (or $hasNewMode $hasOldPods)
      "effect" (or (include "tempo-admission.policyDiffers" .) (not (has $policy $args)) $hasNewMode)
      "webhooks" (not (deepEqual $before.selectors $after.selectors))
      "outage" (not (deepEqual $before.closed $after.closed))) }}
{{- end }}

{{/*
Takes a list of webhooks, and returns as JSON the selectors of each, and the names of those that fail closed. The one for k3s is not
named, because it only follows the mode and the others.
*/}}
{{- define "tempo-admission.reachOfWebhooks" -}}
{{- $selectors := dict }}
{{- $closed := list }}
{{- range . }}
{{- if .rules }}
{{- $_ := set $selectors .name (list .namespaceSelector .objectSelector) }}
{{- end }}
{{- if and (eq .failurePolicy "Fail") (ne .name "k3s-upgrades.tempo-admission.io") }}
{{- $closed = append $closed .name }}
{{- end }}
{{- end }}
{{- toJson (dict "selectors" $selectors "closed" (sortAlpha $closed)) }}
{{- end }}
