apiVersion: v1
kind: ServiceAccount
metadata:
  name: tempo-admission-scan
  namespace: tempo-admission
  labels:
    app.kubernetes.io/name: tempo-admission
    app.kubernetes.io/part-of: tempo-admission
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tempo-admission-scan
  namespace: tempo-admission
  labels:
    app.kubernetes.io/name: tempo-admission
    app.kubernetes.io/part-of: tempo-admission
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels: {app.kubernetes.io/name: tempo-admission, app.kubernetes.io/component: scan}
  template:
    metadata:
      # The API server is in no service mesh, so the pods opt out.
      labels:
        app.kubernetes.io/name: tempo-admission
        app.kubernetes.io/component: scan
        apiserver-proxy.networking.gardener.cloud/inject: disable
        istio.io/dataplane-mode: none
        sidecar.istio.io/inject: "false"
      annotations: {linkerd.io/inject: disabled}
    spec:
      serviceAccountName: tempo-admission-scan
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      containers:
      - name: scan
        image: tempo-admission:0.9.0
        # In these manifests the policy has the mode, and no flag lowers it.
        args: [scan, --every=5m, --policy=/etc/tempo-admission/policy/policy.yaml, --webhook-mode=enforce, --webhook-name=tempo-admission]
        env:
        - name: TEMPO_ADMISSION_OWN_NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        ports:
        - {name: http-metrics, containerPort: 8080, protocol: TCP}
        readinessProbe:
          httpGet: {path: /readyz, port: http-metrics}
        livenessProbe:
          httpGet: {path: /livez, port: http-metrics}
          timeoutSeconds: 5
          failureThreshold: 6
        resources:
          requests: {cpu: 10m, memory: 32Mi}
          limits: {memory: 512Mi}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: policy, mountPath: /etc/tempo-admission/policy, readOnly: true}
      volumes:
      - name: policy
        configMap: {name: tempo-admission-policy}
---
apiVersion: v1
kind: Service
metadata:
  name: tempo-admission-scan
  namespace: tempo-admission
  labels:
    app.kubernetes.io/name: tempo-admission
    app.kubernetes.io/part-of: tempo-admission
  annotations: {prometheus.io/scrape: "true", prometheus.io/port: "8080", prometheus.io/path: /metrics}
spec:
  selector: {app.kubernetes.io/name: tempo-admission, app.kubernetes.io/component: scan}
  ports:
  - {name: http-metrics, port: 8080, targetPort: http-metrics, protocol: TCP}
---
# Egress stays open, because a NetworkPolicy cannot name the API server.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: tempo-admission-scan
  namespace: tempo-admission
  labels:
    app.kubernetes.io/name: tempo-admission
    app.kubernetes.io/part-of: tempo-admission
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: tempo-admission, app.kubernetes.io/component: scan}
  policyTypes: [Ingress]
  ingress:
  - from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]
    ports: [{port: 8080, protocol: TCP}]
