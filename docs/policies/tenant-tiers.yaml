# Three tiers of tenants, by name: free-*, team-* and vip-*. Limits can be chosen freely within a tier, but no
# update may change a tenant's rate limit by more than half. Nor can a tenant be removed by accident, or the whole
# ConfigMap: what is created again can have any rate.
apiVersion: tempo-admission.io/v1alpha1
kind: Policy
extends: recommended
# These hold for an inherited retention too, so that of tempo.yaml must fit the lowest tier.
# Where tempo.yaml cannot be seen, each tenant needs a retention of its own.
retention:
- {max: 72h, except: ["team-*", "vip-*"]}
- {max: 30d, tenants: ["team-*", "vip-*"]}
tenants:
- name: overrides
  reason: one tenant must not be able to take what all of them share
  tenantIds:
    allow: ["free-*", "team-*", "vip-*"]
  limits:
  # A tenant without a block of its own gets that of "*", so it belongs to the lowest tier.
  - {path: ingestion.rate_limit_bytes, min: 1, max: 1MB, except: ["team-*", "vip-*"]}
  - {path: ingestion.rate_limit_bytes, min: 1, max: 15MB, tenants: ["team-*"]}
  - {path: ingestion.rate_limit_bytes, min: 1, max: 100MB, tenants: ["vip-*"]}
  deleteProtection: true
  changes:
    removalAnnotation: example.com/remove-tenants
    maxChange:
    - {path: ingestion.rate_limit_bytes, percent: 50}
