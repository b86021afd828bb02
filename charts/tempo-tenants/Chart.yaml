apiVersion: v2
name: tempo-tenants
description: Provisions declared tenants, access policies and tokens of Grafana Tempo from inside the cluster
type: application
version: 0.9.0
appVersion: 0.9.0
kubeVersion: ">=1.30.0-0"
keywords: [tempo, grafana, tracing, tenants, provisioning]
annotations:
  artifacthub.io/category: monitoring-logging
  artifacthub.io/license: Apache-2.0
  artifacthub.io/images: |
    - name: tempo-admission
      image: tempo-admission:0.9.0
