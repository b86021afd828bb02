apiVersion: apps/v1
kind: Deployment
metadata:
  name: tempo-admission
spec:
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels: &pods
      app.kubernetes.io/name: tempo-admission
      app.kubernetes.io/component: webhook
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  template:
    metadata:
      # The API server is in no service mesh, so the pods opt out.
      labels:
        app.kubernetes.io/name: tempo-admission
        app.kubernetes.io/component: webhook
        apiserver-proxy.networking.gardener.cloud/inject: disable
        istio.io/dataplane-mode: none
        sidecar.istio.io/inject: "false"
      annotations: {linkerd.io/inject: disabled}
    spec:
      serviceAccountName: tempo-admission
      automountServiceAccountToken: false
      enableServiceLinks: false
      # 10 s of drain delay, at most 20 s for running requests, the rest is margin.
      terminationGracePeriodSeconds: 45
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: {matchLabels: *pods}
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: {matchLabels: *pods}
      containers:
      - name: tempo-admission
        image: tempo-admission
        args:
        - serve
        - --tls-cert=/etc/tempo-admission/tls/tls.crt
        - --tls-key=/etc/tempo-admission/tls/tls.key
        - --policy=/etc/tempo-admission/policy/policy.yaml
        - --workers=1
        env:
        - name: TEMPO_ADMISSION_OWN_NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        ports:
        - {name: https, containerPort: 8443, protocol: TCP}
        - {name: http-metrics, containerPort: 8080, protocol: TCP}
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
        resources:
          requests: {cpu: 100m, memory: 32Mi}
          # docs/limits.md has the worst case, docs/performance.md the usual one.
          limits: {cpu: "1", memory: 640Mi}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: tls, mountPath: /etc/tempo-admission/tls, readOnly: true}
        - {name: policy, mountPath: /etc/tempo-admission/policy, readOnly: true}
      volumes:
      - name: tls
        secret: {secretName: tempo-admission-tls, defaultMode: 0440}
      - name: policy
        configMap: {name: tempo-admission-policy}
