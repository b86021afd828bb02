{{/* The spec of the hooks' Jobs and of the CronJob's. It takes the root context, with IsRollback set for a rollback's. */}}
{{- define "tempo-tenants.job" -}}
{{- $admin := ternary .Values.adminApi dict (eq .Values.backend "admin-api") }}
{{- $image := list .Values.image.registry .Values.image.repository | compact | join "/" -}}
# The program tries again by itself. Only a pod that is killed is replaced.
backoffLimit: 2
podFailurePolicy:
  rules:
    - action: FailJob
      onExitCodes: {operator: In, values: [1, 2]}
# A pod that never starts must not block the CronJob.
activeDeadlineSeconds: {{ add .Values.timeoutSeconds 300 }}
template:
  metadata:
    labels:
      {{- merge (include "tempo-tenants.labels" . | fromYaml) .Values.podLabels | toYaml | nindent 6 }}
    {{- with .Values.podAnnotations }}
    annotations:
      {{- toYaml . | nindent 6 }}
    {{- end }}
  spec:
    restartPolicy: Never
    serviceAccountName: {{ include "tempo-tenants.fullname" . | quote }}
    automountServiceAccountToken: true
    enableServiceLinks: false
    securityContext:
      {{- include "tempo-tenants.podSecurityContext" . | nindent 6 }}
    {{- range $field := list "imagePullSecrets" "priorityClassName" "nodeSelector" "tolerations" "affinity" "topologySpreadConstraints" }}
    {{- with get $.Values $field }}
    {{- dict $field . | toYaml | nindent 4 }}
    {{- end }}
    {{- end }}
    containers:
      - name: provision
        {{- if .Values.image.digest }}
        image: {{ printf "%s@%s" $image .Values.image.digest | quote }}
        {{- else }}
        image: {{ printf "%s:%s" $image (.Values.image.tag | default .Chart.AppVersion) | quote }}
        {{- end }}
        imagePullPolicy: {{ .Values.image.pullPolicy }}
        args:
          - provision
          - --apply
          - --backend={{ .Values.backend }}
          - --namespace={{ .Release.Namespace }}
          - --config-map={{ include "tempo-tenants.fullname" . }}
          - --timeout={{ int .Values.timeoutSeconds }}s
          {{- if or .IsRollback (not .Values.strict) }}
          - --lenient
          {{- end }}
          {{- if .IsRollback }}
          - --rollback
          {{- end }}
          {{- if .Values.policyConfigMap }}
          - --policy=/etc/tempo-tenants/policy.yaml
          {{- end }}
          {{- if $admin }}
          {{- if and (hasPrefix "http://" $admin.url) (not $admin.allowPlainHttp) }}
          {{- fail "adminApi.url is plain HTTP, so tokens would not be encrypted; use https:// or set adminApi.allowPlainHttp" }}
          {{- end }}
          - {{ printf "--admin-url=%s" (required "the backend admin-api needs adminApi.url" $admin.url) | quote }}
          - --admin-token-file=/etc/tempo-tenants/admin-token
          {{- if $admin.caConfigMap }}
          - --admin-ca-file=/etc/tempo-tenants/ca.crt
          {{- end }}
          {{- if $admin.allowPlainHttp }}
          - --allow-plain-http
          {{- end }}
          {{- else }}
          - --password-secret={{ .Values.gateway.passwordSecret }}
          {{- end }}
        terminationMessagePolicy: FallbackToLogsOnError
        {{- with .Values.resources }}
        resources:
          {{- toYaml . | nindent 10 }}
        {{- end }}
        securityContext:
          {{- include "tempo-tenants.securityContext" . | nindent 10 }}
    {{- if or $admin .Values.policyConfigMap }}
        volumeMounts:
          - {name: files, mountPath: /etc/tempo-tenants, readOnly: true}
    volumes:
      - name: files
        projected:
          defaultMode: 0440
          sources:
            {{- with .Values.policyConfigMap }}
            # Without its policy the Job fails, but it still revokes.
            - configMap: {name: {{ . | quote }}, optional: true, items: [{key: policy.yaml, path: policy.yaml}]}
            {{- end }}
            {{- with $admin }}
            - secret: {name: {{ .tokenSecret | quote }}, items: [{key: {{ .tokenKey | quote }}, path: admin-token}]}
            {{- end }}
            {{- with $admin.caConfigMap }}
            - configMap: {name: {{ . | quote }}, items: [{key: ca.crt, path: ca.crt}]}
            {{- end }}
    {{- end }}
{{- end }}
