# For clusters under audit. Only the provisioner changes tenants, a tenant is never removed by accident,
# no access policy has the scope admin, and every token expires within 90 days unless it is extended.
# An extended token keeps its password, so rotate the tokens to limit the age of their passwords.
apiVersion: tempo-admission.io/v1alpha1
kind: Policy
extends: default
tenants:
- name: overrides
  reason: changes of tenants are made by the provisioner, after a review
  allowedChangers: ["system:serviceaccount:tempo-provisioning:provisioner"]
  deleteProtection: true
  changes:
    removalAnnotation: example.com/remove-tenants
- name: declared-tenants
  reason: a token that leaks must not open everything, nor for long
  allowedChangers: ["system:serviceaccount:tempo-provisioning:provisioner"]
  deleteProtection: true
  changes:
    removalAnnotation: example.com/remove-tenants
  declared:
    adminPolicies: []
    wildcardPolicies: []
    requireExpiration: true
    maxLifetimeDays: 90
configs:
- name: config
  reason: what leaves the cluster, and who may read, is decided here
  limits:
  - {path: multitenancy_enabled, allowed: [true]}
  - {path: usage_report.reporting_enabled, allowed: [false]}
