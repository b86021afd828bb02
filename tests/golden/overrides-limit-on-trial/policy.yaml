apiVersion: tempo-admission.io/v1alpha1
kind: Policy
extends: default
mode: enforce
lossMode: 'off'
tenants:
- name: overrides
  limits:
  - {path: ingestion.rate_limit_bytes, max: 8MB, mode: warn}
