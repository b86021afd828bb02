apiVersion: tempo-admission.io/v1alpha1
kind: Policy
extends: default
mode: enforce
lossMode: 'off'
tenants:
- name: overrides
  deleteProtection: true
