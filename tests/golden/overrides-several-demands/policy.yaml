apiVersion: tempo-admission.io/v1alpha1
kind: Policy
extends: default
mode: enforce
lossMode: 'off'
retention: [{max: 20d}]
tenants:
- name: overrides
  deleteProtection: true
  limits:
  - {path: ingestion.rate_limit_bytes, max: 8MB, mode: warn}
  - {path: ingestion.rate_limit_bytes, min: 2MB}
