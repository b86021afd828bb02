# Has Grafana's k8s-monitoring scrape Tempo, with annotationAutodiscovery.enabled. It asks a Service's address, and so reaches
# one pod at each scrape. For a component with several replicas, use the ServiceMonitors of Tempo's chart instead.
apiVersion: tempo-admission.io/v1alpha1
kind: Policy
extends: default
services:
# These two built-in rules leave out memcached, the gateway and the headless Services.
- name: component-metrics
  annotations:
    k8s.grafana.com/scrape: "true"
    k8s.grafana.com/metrics.portName: http-metrics
- name: single-binary-metrics
  annotations:
    k8s.grafana.com/scrape: "true"
    k8s.grafana.com/metrics.portName: tempo-prom-metrics
