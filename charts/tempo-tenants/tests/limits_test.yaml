# tests/e2e/test_team_limits.py has the rules of inheritance, and compares the rendering with what `check` sees.
suite: The tenants' limits
release: {name: tenants, namespace: tempo}
templates: [limits.yaml]
set: {tenantsByName: {shop: {}}, networkPolicy.enabled: true}
tests:
- it: renders nothing unless asked
  asserts:
  - hasDocuments: {count: 0}

- it: renders the ConfigMap also without limits, because Tempo mounts it
  set: {limits.configMap: tenant-limits}
  asserts:
  - equal: {path: metadata.name, value: tenant-limits}
  - equal: {path: 'metadata.annotations["helm.sh/resource-policy"]', value: keep}
  - equal: {path: 'data["overrides.yaml"]', value: "overrides: {}\n"}
  - notExists: {path: 'metadata.labels["app.kubernetes.io/version"]'}

- it: has the labels by which the webhook knows Tempo's files and version
  values: [../ci/limits-values.yaml]
  asserts:
  - isSubset: {path: metadata.labels, content: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: "2.10"}}

- it: refuses limits that nothing would get
  set: {limits.otherTenants.old.global.max_bytes_per_trace: 1}
  asserts:
  - failedTemplate: {errorPattern: set limits.configMap}
