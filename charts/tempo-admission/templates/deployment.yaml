{{- if eq (int .Values.containerPort) (int .Values.metricsPort) }}
{{- fail (printf "containerPort and metricsPort are both %d; change one of them" (int .Values.metricsPort)) }}
{{- end }}
{{- $ownPolicy := include "tempo-admission.ownPolicy" . }}
{{- $readsConfigMaps := include "tempo-admission.readsConfigMaps" . }}
{{- $hasConfig := or $ownPolicy (eq .Values.certificates.source "secret") }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "tempo-admission.fullname" . | quote }}
  namespace: {{ include "tempo-admission.namespace" . | quote }}
  labels:
    {{- include "tempo-admission.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicaCount }}
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      {{- include "tempo-admission.selectorLabels" . | nindent 6 }}
  strategy:
    type: RollingUpdate
    # On the node's network a new pod needs the ports of an old one.
    rollingUpdate: {{ ternary "{maxSurge: 0, maxUnavailable: 1}" "{maxSurge: 1, maxUnavailable: 0}" .Values.hostNetwork }}
  template:
    metadata:
      {{- include "tempo-admission.podMetadata" (list . "webhook") | nindent 6 }}
    spec:
      serviceAccountName: {{ include "tempo-admission.serviceAccount" . | quote }}
      automountServiceAccountToken: {{ include "tempo-admission.callsApiServer" . | default false }}
      enableServiceLinks: false
      {{- if .Values.hostNetwork }}
      hostNetwork: true
      {{- end }}
      # 10 s of drain delay, at most 20 s for running requests, the rest is margin.
      terminationGracePeriodSeconds: 45
      {{- include "tempo-admission.podSettings" . | nindent 6 }}
      {{- with .Values.affinity }}
      affinity:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- $spread := list }}
      {{- $pods := dict "matchLabels" (include "tempo-admission.selectorLabels" . | fromYaml) }}
      {{- range .Values.topologySpreadConstraints }}
      {{- $spread = append $spread (set (deepCopy .) "labelSelector" (.labelSelector | default $pods)) }}
      {{- end }}
      {{- with $spread }}
      topologySpreadConstraints:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: tempo-admission
          image: {{ include "tempo-admission.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args:
            - serve
            - --tls-cert=/etc/tempo-admission/tls/tls.crt
            - --tls-key=/etc/tempo-admission/tls/tls.key
            {{- with include "tempo-admission.caFile" . }}
            - --ca-cert={{ . }}
            {{- end }}
            - --policy={{ $ownPolicy | default (printf "preset:%s" .Values.policy.preset) }}
            {{- if $ownPolicy }}
            - --webhooks=/etc/tempo-admission/config/webhooks.yaml
            {{- end }}
            {{- if .Values.policy.valuesSecret }}
            - --values-dir=/etc/tempo-admission/values
            {{- end }}
            {{- if $readsConfigMaps }}
            - --read-configmaps
            {{- end }}
            {{- if (.Values.events).enabled }}
            - --events
            {{- end }}
            - --mode={{ .Values.mode }}
            - --workers={{ .Values.workers }}
            - --listen=[::]:{{ .Values.containerPort }}
            - --health-listen=[::]:{{ .Values.metricsPort }}
            {{- with .Values.extraArgs }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          env:
            - name: TEMPO_ADMISSION_OWN_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - {name: https, containerPort: {{ .Values.containerPort }}, protocol: TCP}
            - {name: http-metrics, containerPort: {{ .Values.metricsPort }}, protocol: TCP}
          readinessProbe:
            httpGet: {path: /readyz, port: http-metrics}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          livenessProbe:
            httpGet: {path: /livez, port: http-metrics}
            initialDelaySeconds: 5
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          {{- with .Values.resources }}
          resources:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          securityContext:
            {{- include "tempo-admission.securityContext" . | nindent 12 }}
          volumeMounts:
            - {name: tls, mountPath: /etc/tempo-admission/tls, readOnly: true}
            {{- if $hasConfig }}
            - {name: config, mountPath: /etc/tempo-admission/config, readOnly: true}
            {{- end }}
            {{- if .Values.policy.existingConfigMap }}
            - {name: policy, mountPath: /etc/tempo-admission/policy, readOnly: true}
            {{- end }}
            {{- if .Values.policy.valuesSecret }}
            - {name: values, mountPath: /etc/tempo-admission/values, readOnly: true}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      # Changes of these are loaded by the running pods, so nothing here restarts them.
      volumes:
        - name: tls
          secret: {secretName: {{ include "tempo-admission.tlsSecret" . | quote }}, defaultMode: 0440}
        {{- if $hasConfig }}
        - name: config
          configMap: {name: {{ include "tempo-admission.fullname" . | quote }}}
        {{- end }}
        {{- with .Values.policy.existingConfigMap }}
        - name: policy
          configMap: {name: {{ . | quote }}}
        {{- end }}
        {{- with .Values.policy.valuesSecret }}
        - name: values
          secret: {secretName: {{ . | quote }}, defaultMode: 0440}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
