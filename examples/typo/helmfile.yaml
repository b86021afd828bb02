repositories:
  - name: grafana-community
    url: https://grafana-community.github.io/helm-charts
releases:
  - name: tempo
    namespace: tracing
    chart: grafana-community/tempo-distributed
    version: 4.7.0
    values: [values.yaml]
