apiVersion: v2
name: tempo-admission
description: >-
  Admission webhook for Grafana Tempo: adds missing annotations to Services and refuses tenant ConfigMaps that Tempo
  would not load
type: application
version: 0.9.0
appVersion: 0.9.0
kubeVersion: ">=1.30.0-0"
keywords: [tempo, grafana, tracing, admission, webhook, validation]
annotations:
  artifacthub.io/category: monitoring-logging
  artifacthub.io/license: Apache-2.0
  artifacthub.io/operator: "false"
  artifacthub.io/images: |
    - name: tempo-admission
      image: tempo-admission:0.9.0
  artifacthub.io/changes: |
    - kind: added
      description: The first version of the chart
