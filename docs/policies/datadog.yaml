# Has Datadog's Agents scrape each of Tempo's pods once, by endpoint checks. Do not also turn on datadog.prometheusScrape.
apiVersion: tempo-admission.io/v1alpha1
kind: Policy
extends: default
services:
# These two built-in rules leave out memcached, the gateway and the headless Services.
- name: component-metrics
  annotations:
    ad.datadoghq.com/endpoints.checks: >-
      {"openmetrics": {"instances": [{"openmetrics_endpoint": "http://%%host%%:{{ port "http-metrics" }}/metrics",
      "namespace": "tempo", "metrics": ["tempo.*"]}]}}
- name: single-binary-metrics
  annotations:
    ad.datadoghq.com/endpoints.checks: >-
      {"openmetrics": {"instances": [{"openmetrics_endpoint": "http://%%host%%:{{ port "tempo-prom-metrics" }}/metrics",
      "namespace": "tempo", "metrics": ["tempo.*"]}]}}
