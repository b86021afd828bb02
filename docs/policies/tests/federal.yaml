# In docs/policies: tempo-admission policy test --policy federal.yaml tests/federal.yaml
tests:
- name: the provisioner may add tenants
  user: &provisioner system:serviceaccount:tempo-provisioning:provisioner
  object: &tenants
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo-runtime, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 2.10.8}}
    data:
      overrides.yaml: |
        overrides:
          shop: {ingestion: {rate_limit_bytes: 1000000, burst_size_bytes: 20000000}}
          search: {ingestion: {rate_limit_bytes: 1000000, burst_size_bytes: 20000000}}

- name: nobody else may
  object: *tenants
  denied: [tenants/changer-not-allowed]

- name: their ConfigMap cannot be deleted
  user: *provisioner
  oldObject: *tenants
  denied: [tenants/delete-protected]

- name: a tenant cannot be removed by accident
  user: *provisioner
  oldObject: *tenants
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo-runtime, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 2.10.8}}
    data:
      overrides.yaml: |
        overrides:
          shop: {ingestion: {rate_limit_bytes: 1000000, burst_size_bytes: 20000000}}
  denied: [tenants/removed]

- name: the provisioner may declare tenants
  user: *provisioner
  object: &declared
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo-tenants, labels: {tempo-admission.io/tenants: "true"}}
    data:
      tenants.yaml: |
        tenants: [{name: shop}, {name: search}]

- name: nobody else may declare them
  object: *declared
  denied: [tenants/changer-not-allowed]

- name: the declaration cannot be deleted
  user: *provisioner
  oldObject: *declared
  denied: [tenants/delete-protected]

- name: a declared tenant cannot be removed by accident
  user: *provisioner
  oldObject: *declared
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo-tenants, labels: {tempo-admission.io/tenants: "true"}}
    data:
      tenants.yaml: |
        tenants: [{name: shop}]
  denied: [tenants/removed]

- name: no access policy opens everything
  user: *provisioner
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo-tenants, labels: {tempo-admission.io/tenants: "true"}}
    data:
      tenants.yaml: |
        tenants: [{name: shop}]
        access_policies: [{name: all, realms: [{tenant: "*"}], scopes: [admin]}]
  denied: [declared/admin-scope, declared/wildcard-realm]

- name: every token expires within 90 days
  user: *provisioner
  date: 2027-01-01
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo-tenants, labels: {tempo-admission.io/tenants: "true"}}
    data:
      tenants.yaml: |
        tenants: [{name: shop}]
        access_policies: [{name: read, realms: [{tenant: shop}], scopes: [traces:read]}]
        tokens:
        - {name: in-time, access_policy: read, expiration: "2027-03-31T00:00:00Z"}
        - {name: late, access_policy: read, expiration: "2027-04-03T00:00:00Z"}
        - {name: never, access_policy: read}
  denied: [declared/expiration-too-far, declared/missing-expiration]

- name: tempo.yaml passes with multitenancy and without usage reports
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo-config, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 2.10.8}}
    data:
      tempo.yaml: |
        storage: {trace: {backend: gcs, gcs: {bucket_name: traces}}}
        multitenancy_enabled: true
        usage_report: {reporting_enabled: false}

- name: Tempo's defaults for both are refused
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo-config, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 2.10.8}}
    data:
      tempo.yaml: |
        storage: {trace: {backend: gcs, gcs: {bucket_name: traces}}}
  denied: [tenants/value-not-allowed, tenants/value-not-allowed]

- name: also in a Secret
  object:
    apiVersion: v1
    kind: Secret
    metadata: {name: tempo-config, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 2.10.8}}
    data: {tempo.yaml: c3RvcmFnZToge3RyYWNlOiB7YmFja2VuZDogZ2NzLCBnY3M6IHtidWNrZXRfbmFtZTogdHJhY2VzfX19Cg==}
  denied: [tenants/value-not-allowed, tenants/value-not-allowed]
