apiVersion: tempo-admission.io/v1alpha1
kind: Policy
extends: default
mode: enforce
lossMode: 'off'
retention: [{min: 30d, tenants: ["pier*"]}]
