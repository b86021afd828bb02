{{- if eq .Values.certificates.source "cert-manager" }}
{{- if not (.Capabilities.APIVersions.Has "cert-manager.io/v1") }}
{{- fail "certificates.source=cert-manager, and the cluster has no API cert-manager.io/v1: install cert-manager first, or choose another source. With `helm template` add --api-versions cert-manager.io/v1" }}
{{- end }}
{{- $name := include "tempo-admission.fullname" . }}
{{- $wanted := .Values.certificates.certManager }}
{{- $issuer := $wanted.issuerRef }}
{{- if not $issuer }}
{{- $issuer = dict "kind" "Issuer" "name" (printf "%s-ca" $name) }}
# Its own CA, so that the caBundle has one CA that outlives many serving certificates.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $name }}-self-signed
  namespace: {{ include "tempo-admission.namespace" . | quote }}
  labels:
    {{- include "tempo-admission.labels" . | nindent 4 }}
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-ca
  namespace: {{ include "tempo-admission.namespace" . | quote }}
  labels:
    {{- include "tempo-admission.labels" . | nindent 4 }}
spec:
  isCA: true
  commonName: tempo-admission CA
  secretName: {{ $name }}-cert-manager-ca
  duration: 87600h
  privateKey: {algorithm: ECDSA, size: 256}
  issuerRef: {kind: Issuer, name: {{ $name }}-self-signed}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $name }}-ca
  namespace: {{ include "tempo-admission.namespace" . | quote }}
  labels:
    {{- include "tempo-admission.labels" . | nindent 4 }}
spec:
  ca: {secretName: {{ $name }}-cert-manager-ca}
---
{{- end }}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name | quote }}
  namespace: {{ include "tempo-admission.namespace" . | quote }}
  labels:
    {{- include "tempo-admission.labels" . | nindent 4 }}
spec:
  {{- /* The host is no default for it, because it may have 64 bytes at most. The API server ignores it. */}}
  {{- with $wanted.commonName }}
  commonName: {{ quote . }}
  {{- end }}
  dnsNames: [{{ include "tempo-admission.host" . }}]
  secretName: {{ include "tempo-admission.tlsSecret" . | quote }}
  {{- include "tempo-admission.certificateTimes" . | nindent 2 }}
  {{- $algorithm := ($wanted.privateKey).algorithm | default "ECDSA" }}
  usages: [digital signature, {{ if eq $algorithm "RSA" }}key encipherment, {{ end }}server auth]
  privateKey:
    algorithm: {{ $algorithm }}
    {{- with ($wanted.privateKey).size | default (get (dict "ECDSA" 256 "RSA" 2048) $algorithm) }}
    size: {{ . }}
    {{- end }}
    rotationPolicy: Always
  issuerRef:
    {{- toYaml $issuer | nindent 4 }}
{{- end }}
