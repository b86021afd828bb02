apiVersion: v1
kind: Service
metadata:
  name: tempo-admission
  namespace: tempo-admission  # Only with this line do the webhooks follow the Service into another namespace.
  annotations:
    prometheus.io/scrape: "true"
    prometheus.io/port: "8080"
    prometheus.io/path: /metrics
spec:
  selector:
    app.kubernetes.io/name: tempo-admission
    app.kubernetes.io/component: webhook
  ports:
  - {name: https, port: 443, targetPort: https, protocol: TCP}
  - {name: http-metrics, port: 8080, targetPort: http-metrics, protocol: TCP}
