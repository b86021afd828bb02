{{- /* One file, because the CA that Helm makes goes into both Secrets and both configurations. */ -}}
{{- /* Helm renders this file first. It drops a key that is left empty, together with its default. The schema cannot require such keys,
because editors also hold a file of changes to it. */ -}}
{{- if not .Values.mode }}
{{- fail "mode is empty: write audit, warn, enforce or \"off\", or remove the key" }}
{{- end }}
{{- range list "timeoutSeconds" "policy" "namespaceSelector" "objectSelector" "certificates" "image" "commonLabels" "containerPort" "metricsPort"
      "hostNetwork" "service" "workers" "podAnnotations" "podLabels" "podDisruptionBudget" "serviceAccount" "networkPolicy" "serviceMonitor"
      "prometheusRule" "dashboard" }}
{{- if not (hasKey $.Values .) }}
{{- fail (printf "%s is empty: write a value, or remove the key" .) }}
{{- end }}
{{- end }}
{{- $caBundle := "" }}
{{- if eq .Values.certificates.source "secret" }}
{{- $caBundle = include "tempo-admission.givenCa" . | b64enc }}
{{- include "tempo-admission.refuseWrongCa" . }}
{{- else if eq .Values.certificates.source "helm" }}
{{- $made := include "tempo-admission.madeByHelm" . | fromYaml }}
{{- $caBundle = dig "serving" "data" "ca.crt" "" $made }}
{{- range $suffix, $secret := dict "helm-ca" $made.authority "helm-tls" $made.serving }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "tempo-admission.fullname" $ }}-{{ $suffix }}
  namespace: {{ include "tempo-admission.namespace" $ | quote }}
  labels:
    {{- include "tempo-admission.labels" $ | nindent 4 }}
  annotations:
    # `helm upgrade` makes a new one from this day on, or if it finds none.
    tempo-admission.io/renew-after: {{ $secret.renewAfter | quote }}
type: kubernetes.io/tls
data:
  {{- toYaml $secret.data | nindent 2 }}
{{- end }}
{{- end }}
{{- $webhooks := include "tempo-admission.webhooks" . | fromYaml }}
{{- range $phase, $kind := dict "mutating" "MutatingWebhookConfiguration" "validating" "ValidatingWebhookConfiguration" }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: {{ $kind }}
metadata:
  name: {{ include "tempo-admission.fullname" $ | quote }}
  labels:
    {{- include "tempo-admission.labels" $ | nindent 4 }}
  {{- with include "tempo-admission.webhookAnnotations" $ }}
  annotations:
    {{- . | nindent 4 }}
  {{- end }}
webhooks:
  {{- include "tempo-admission.webhookList" (dict "root" $ "kind" $kind "webhooks" (get $webhooks $phase) "caBundle" $caBundle) | nindent 2 }}
{{- end }}
