# In docs/policies: tempo-admission policy test --policy k8s-monitoring.yaml tests/k8s-monitoring.yaml
tests:
- name: a component is scraped
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: tempo-querier
      labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/component: querier}
    spec: {ports: [{name: http-metrics, port: 3200}]}
  annotations: {k8s.grafana.com/scrape: "true", k8s.grafana.com/metrics.portName: http-metrics}

- name: so is the single binary
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: tempo
      labels: {app.kubernetes.io/name: tempo}
    spec: {ports: [{name: tempo-prom-metrics, port: 3200}]}
  annotations: {k8s.grafana.com/scrape: "true", k8s.grafana.com/metrics.portName: tempo-prom-metrics}
