{{- /* With --reuse-values, an earlier release has no `scan` values at all. */ -}}
{{- if (.Values.scan).enabled }}
{{- $name := include "tempo-admission.scanName" . }}
{{- $namespace := include "tempo-admission.namespace" . }}
{{- $component := dict "app.kubernetes.io/component" "scan" }}
{{- $pods := merge (dict) $component (include "tempo-admission.selectorLabels" . | fromYaml) }}
{{- $labels := merge (dict) $component (include "tempo-admission.labels" . | fromYaml) }}
{{- $metadata := dict "name" $name "namespace" $namespace "labels" $labels }}
{{- $ownPolicy := include "tempo-admission.ownPolicy" . }}
{{- $volumes := dict }}
{{- if .Values.policy.existingConfigMap }}
{{- $_ := set $volumes "policy" (dict "configMap" (dict "name" .Values.policy.existingConfigMap)) }}
{{- else if $ownPolicy }}
{{- $_ := set $volumes "config" (dict "configMap" (dict "name" (include "tempo-admission.fullname" .))) }}
{{- end }}
{{- with .Values.policy.valuesSecret }}
{{- $_ := set $volumes "values" (dict "secret" (dict "secretName" . "defaultMode" 0440)) }}
{{- end }}
{{- /* What the webhook is sent and how it judges. A flag in scan.extraArgs takes the place of the webhook's. */}}
{{- $asWebhook := dict "--webhook-mode" .Values.mode "--webhook-name" (include "tempo-admission.fullname" .) }}
{{- range $flag, $selector := dict "--namespace-selector" .Values.namespaceSelector "--object-selector" .Values.objectSelector }}
{{- if or ($selector).matchLabels ($selector).matchExpressions }}
{{- $_ := set $asWebhook $flag (toJson $selector) }}
{{- end }}
{{- end }}
{{- range .Values.extraArgs }}
{{- if hasPrefix "--tempo-version=" . }}
{{- $_ := set $asWebhook "--tempo-version" (trimPrefix "--tempo-version=" .) }}
{{- end }}
{{- end }}
{{- range .Values.scan.extraArgs }}
{{- $_ := unset $asWebhook (splitList "=" . | first) }}
{{- end }}
{{- /* With --reuse-values and scan.enabled=true, this default of values.yaml is missing too. */}}
{{- $resources := dig "resources" (fromYaml "{requests: {cpu: 10m, memory: 32Mi}, limits: {memory: 512Mi}}") .Values.scan }}
# The scanner has an account of its own, so that the webhook does not get its permissions.
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- toYaml $metadata | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  {{- omit $metadata "namespace" | toYaml | nindent 2 }}
rules:
  - {apiGroups: [""], resources: [configmaps, services], verbs: [list]}
  - {apiGroups: [apps], resources: [daemonsets, deployments, statefulsets], verbs: [list]}
  - {apiGroups: [monitoring.coreos.com], resources: [servicemonitors], verbs: [list]}
  - {apiGroups: [""], resources: [events], verbs: [create]}
  - apiGroups: [admissionregistration.k8s.io]
    resources: [mutatingwebhookconfigurations, validatingwebhookconfigurations]
    resourceNames: [{{ include "tempo-admission.fullname" . | quote }}]
    verbs: [get]
  {{- if .Values.scan.network }}
  - {apiGroups: [networking.k8s.io], resources: [ingresses, networkpolicies], verbs: [list]}
  {{- end }}
  {{- if .Values.scan.operator }}
  - {apiGroups: [tempo.grafana.com], resources: [tempomonolithics, tempostacks], verbs: [list]}
  {{- end }}
  {{- if .Values.scan.podMonitors }}
  - {apiGroups: [monitoring.coreos.com], resources: [podmonitors], verbs: [list]}
  {{- end }}
  {{- if .Values.scan.reports }}
  - {apiGroups: [wgpolicyk8s.io], resources: [policyreports], verbs: [list, create, update, delete]}
  - {apiGroups: [openreports.io], resources: [reports], verbs: [list, create, update, delete]}
  {{- end }}
  {{- if .Values.scan.annotate }}
  - {apiGroups: [""], resources: [services], verbs: [patch]}
  {{- end }}
  {{- if or (hasKey $asWebhook "--namespace-selector") (contains "--namespace-selector=" (toJson .Values.scan.extraArgs)) }}
  - {apiGroups: [""], resources: [namespaces], verbs: [list]}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  {{- omit $metadata "namespace" | toYaml | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $name | quote }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name | quote }}, namespace: {{ $namespace | quote }}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- toYaml $metadata | nindent 2 }}
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      {{- toYaml $pods | nindent 6 }}
  template:
    metadata:
      {{- include "tempo-admission.podMetadata" (list . "scan") | nindent 6 }}
    spec:
      serviceAccountName: {{ $name | quote }}
      enableServiceLinks: false
      {{- include "tempo-admission.podSettings" . | nindent 6 }}
      {{- with include "tempo-admission.nodeAffinity" . }}
      {{ . }}
      {{- end }}
      containers:
        - name: scan
          image: {{ include "tempo-admission.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          # Without --mode, the findings are those of the policy as it will be enforced.
          args:
            - scan
            - --every={{ .Values.scan.every | default "5m" }}
            - --policy={{ $ownPolicy | default (printf "preset:%s" .Values.policy.preset) }}
            {{- if .Values.policy.valuesSecret }}
            - --values-dir=/etc/tempo-admission/values
            {{- end }}
            - --own-namespace={{ $namespace }}
            - --health-listen=[::]:8080
            {{- range $flag, $value := $asWebhook }}
            - {{ printf "%s=%s" $flag $value | quote }}
            {{- end }}
            {{- range $switch := list "reports" "annotate" }}
            {{- if get $.Values.scan $switch }}
            - --{{ $switch }}
            {{- end }}
            {{- end }}
            {{- with .Values.scan.extraArgs }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          {{- range .Values.extraEnv }}
          {{- if eq .name "TEMPO_ADMISSION_TEMPO_VERSION" }}
          env: [{{ toJson . }}]
          {{- end }}
          {{- end }}
          ports:
            - {name: http-metrics, containerPort: 8080, protocol: TCP}
          readinessProbe:
            httpGet: {path: /readyz, port: http-metrics}
          livenessProbe:
            httpGet: {path: /livez, port: http-metrics}
            timeoutSeconds: 5
            failureThreshold: 6
          {{- with $resources }}
          resources:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          securityContext:
            {{- include "tempo-admission.securityContext" . | nindent 12 }}
      {{- with $volumes }}
          volumeMounts:
            {{- range $volume, $_ := . }}
            - {name: {{ $volume }}, mountPath: /etc/tempo-admission/{{ $volume }}, readOnly: true}
            {{- end }}
      volumes:
        {{- range $volume, $source := . }}
        - {{ set $source "name" $volume | toJson }}
        {{- end }}
      {{- end }}
---
apiVersion: v1
kind: Service
metadata:
  {{- toYaml $metadata | nindent 2 }}
  {{- if and .Values.scrapeAnnotations (not .Values.serviceMonitor.enabled) }}
  annotations: {prometheus.io/scrape: "true", prometheus.io/port: "8080", prometheus.io/path: /metrics}
  {{- end }}
spec:
  selector:
    {{- toYaml $pods | nindent 4 }}
  ports:
    - {name: http-metrics, port: 8080, targetPort: http-metrics, protocol: TCP}
{{- if .Values.networkPolicy.enabled }}
---
# Egress stays open, because a NetworkPolicy cannot name the API server.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- toYaml $metadata | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- toYaml $pods | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - {port: 8080, protocol: TCP}
      {{- with .Values.networkPolicy.metricsFrom }}
      from:
        {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end }}
{{- end }}
