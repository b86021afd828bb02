# tests/e2e/test_provision_short_form.py compares the short form with the lists, and with what `check` sees.
suite: The short form and rotations
release: {name: tenants, namespace: tempo}
set: {tenantsByName: {shop: {}}, networkPolicy.enabled: true}
tests:
- it: makes five entries of one name
  template: configmap.yaml
  asserts:
  - equal:
      path: data["tenants.yaml"]
      value: |
        access_policies:
        - name: write-shop
          realms:
          - tenant: shop
          scopes:
          - traces:write
        - name: read-shop
          realms:
          - tenant: shop
          scopes:
          - traces:read
        tenants:
        - name: shop
        tokens:
        - access_policy: write-shop
          name: write-shop
        - access_policy: read-shop
          name: read-shop

- it: names the Secrets in the roles
  template: rbac.yaml
  set: {tenantsByName: {Team_A: {secretNamespace: apps, read: {secretNamespace: tempo}}}}
  asserts:
  - equal: {path: "rules[0].resourceNames", value: [tempo-token-write-team-a]}
    documentIndex: 1
  - equal: {path: "rules[1].resourceNames", value: [tempo-gateway-htpasswd, tempo-token-read-team-a, tempo-token-write-shop, tempo-token-read-shop]}
    documentIndex: 3

- it: refuses a tenant that the list has too
  template: configmap.yaml
  set: {tenants: [{name: other}, {name: shop}]}
  asserts:
  - failedTemplate: {errorPattern: 'tenantsByName.shop and tenants\[1\] both declare the tenant shop'}

- it: refuses a token that the list has too
  template: configmap.yaml
  set: {tokens: [{name: read-shop, access_policy: read-shop}]}
  asserts:
  - failedTemplate: {errorPattern: 'tenantsByName.shop and tokens\[0\] both declare the token read-shop'}

- it: refuses two names with the same tokens
  template: configmap.yaml
  set: {tenantsByName: {Shop: {}}}
  asserts:
  - failedTemplate: {errorPattern: tenantsByName.shop and tenantsByName.Shop both declare the access policy write-shop}

- it: refuses a name that gives no valid token
  template: configmap.yaml
  set: {tenantsByName: {shop_: {}}}
  asserts:
  - failedTemplate: {errorPattern: '"shop_" is not a valid name'}

- it: refuses a rotation with the admin API
  template: configmap.yaml
  set: {backend: admin-api, adminApi.url: "https://admin", tenantsByName.shop.read.rotation: {generation: 2, oldValueUntil: "2099-01-01T00:00:00Z"}}
  asserts:
  - failedTemplate: {errorPattern: "token read-shop: rotation is not supported with the admin API"}

- it: refuses a rotation without a valid time
  template: configmap.yaml
  set: {tenantsByName.shop.read.rotation: {generation: 2, oldValueUntil: tomorrow}}
  asserts:
  - failedTemplate: {errorPattern: oldValueUntil is not an RFC 3339 timestamp}
