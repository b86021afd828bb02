# In docs/policies: tempo-admission policy test --policy datadog.yaml tests/datadog.yaml
tests:
- name: a component gets an endpoint check
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: tempo-querier
      labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/component: querier}
    spec: {ports: [{name: http-metrics, port: 3200}]}
  annotations:
    ad.datadoghq.com/endpoints.checks: >-
      {"openmetrics": {"instances": [{"openmetrics_endpoint": "http://%%host%%:3200/metrics",
      "namespace": "tempo", "metrics": ["tempo.*"]}]}}

- name: so does the single binary
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: tempo
      labels: {app.kubernetes.io/name: tempo}
    spec: {ports: [{name: tempo-prom-metrics, port: 3200}]}
  annotations:
    ad.datadoghq.com/endpoints.checks: >-
      {"openmetrics": {"instances": [{"openmetrics_endpoint": "http://%%host%%:3200/metrics",
      "namespace": "tempo", "metrics": ["tempo.*"]}]}}
