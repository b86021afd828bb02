# What needs the program, an API server or nginx is in tests/e2e/test_provision*.py.
suite: With the gateway
release: {name: tenants, namespace: tempo}
values: [../ci/gateway-values.yaml]
tests:
- it: labels the declaration for the webhook
  template: configmap.yaml
  asserts:
  - equal: {path: 'metadata.labels["tempo-admission.io/tenants"]', value: "true"}
  - matchRegex: {path: 'data["tenants.yaml"]', pattern: "name: collector-a"}
  - notMatchRegex: {path: 'data["tenants.yaml"]', pattern: networkPolicy}

- it: says which back end the declaration is for
  template: configmap.yaml
  asserts:
  - equal: {path: 'metadata.annotations["tempo-admission.io/backend"]', value: gateway}

- it: needs no preflight where it cannot look at the cluster
  template: preflight.yaml
  asserts:
  - hasDocuments: {count: 0}

- it: has no Role for an inactive token
  template: rbac.yaml
  set: {tokens: [{name: collector-a, access_policy: write-a, status: inactive}]}
  asserts:
  - hasDocuments: {count: 3}

- it: fails for every problem if it is strict
  template: job.yaml
  set: {strict: true}
  asserts:
  - notContains: {path: "spec.template.spec.containers[0].args", content: --lenient}

- it: refuses an empty declaration
  template: configmap.yaml
  set: {tenants: []}
  asserts:
  - failedTemplate: {errorPattern: no tenant is declared}

- it: refuses an empty declaration with the admin API too
  template: configmap.yaml
  set: {backend: admin-api, adminApi.url: "https://admin", tenants: [], access_policies: [], tokens: []}
  asserts:
  - failedTemplate: {errorPattern: no tenant is declared}

- it: runs the Job as a hook of Helm and of Argo CD
  template: job.yaml
  asserts:
  - isSubset:
      path: metadata.annotations
      content: {helm.sh/hook: "post-install,post-upgrade,post-rollback", argocd.argoproj.io/hook: Sync}
  - contains: {path: &args "spec.template.spec.containers[0].args", content: --apply}
  - notExists: {path: spec.template.spec.volumes}

- it: keeps the name short enough for a CronJob
  template: cronjob.yaml
  release: {name: a-release-with-the-longest-name-that-helm-will-accept}
  asserts:
  - matchRegex: {path: metadata.name, pattern: "^.{52}$"}

- it: has a CronJob also if nothing expires
  template: cronjob.yaml
  set: {tenants: [{name: team-a}, {name: team-b}], tokens: [{name: grafana, access_policy: read-all}]}
  asserts:
  - hasDocuments: {count: 1}

- it: has no CronJob with the admin API
  template: cronjob.yaml
  set: {backend: admin-api, adminApi.url: "https://admin"}
  asserts:
  - hasDocuments: {count: 0}

- it: names a token's Secret in the namespace of its only tenant
  template: rbac.yaml
  documentIndex: 1
  asserts:
  - equal: {path: metadata.namespace, value: apps-a}
  - equal:
      path: rules
      value: [{apiGroups: [""], resources: [secrets], resourceNames: [tempo-token-collector-a], verbs: [get, create, patch]}]

- it: prefers the token's own namespace
  template: rbac.yaml
  documentIndex: 3
  asserts:
  - equal: {path: metadata.namespace, value: audit}
  - equal: {path: "rules[0].resourceNames", value: [tempo-token-auditor]}

- it: names the other Secrets in the namespace of the release
  template: rbac.yaml
  documentIndex: 5
  asserts:
  - equal: {path: "rules[1].resourceNames", value: [tempo-gateway-htpasswd, tempo-token-collector-b, tempo-token-grafana]}

- it: allows only the token record if no token is declared
  template: rbac.yaml
  documentIndex: 1
  set: {backend: admin-api, adminApi.url: "https://admin", tokens: [], strict: true}
  asserts:
  - lengthEqual: {path: rules, count: 2}
  - equal: {path: "rules[1].resourceNames", value: [tenants-tempo-tenants-issued]}

- it: lets only Tempo and the named peers reach the components
  template: networkpolicy.yaml
  documentIndex: 0
  asserts:
  - equal:
      path: spec.ingress
      value:
      - from:
        - podSelector: {matchLabels: {app.kubernetes.io/name: tempo}}
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}

- it: lets the rollout-operator reach only the HTTP port of live-stores
  template: networkpolicy.yaml
  documentSelector: {path: metadata.name, value: tenants-tempo-tenants-scale-down}
  set: {networkPolicy.tempoLabels: {app.kubernetes.io/name: traces}}
  asserts:
  - equal:
      path: spec
      value:
        podSelector:
          matchLabels: {app.kubernetes.io/name: traces}
          matchExpressions: [{key: app.kubernetes.io/component, operator: In, values: [live-store]}]
        policyTypes: [Ingress]
        ingress:
        - from: [{podSelector: {matchLabels: {app.kubernetes.io/name: rollout-operator}}}]
          ports: [{port: http-metrics, protocol: TCP}]

- it: needs a choice about the NetworkPolicy
  template: configmap.yaml
  set: {networkPolicy.enabled: null}
  asserts:
  - failedTemplate: {errorPattern: write false until they all use the gateway}

- it: lets the Job reach the admin API
  template: networkpolicy.yaml
  documentIndex: 0
  set: {backend: admin-api, adminApi.url: "https://admin"}
  asserts:
  - contains:
      path: spec.ingress[0].from
      content: {podSelector: {matchLabels: {app.kubernetes.io/name: tempo-tenants, app.kubernetes.io/instance: tenants}}}

- it: gives the admin token to the program as a file
  template: job.yaml
  set: {backend: admin-api, adminApi.url: "https://admin"}
  asserts:
  - contains: {path: *args, content: --admin-token-file=/etc/tempo-tenants/admin-token}
  - notContains: {path: *args, content: --allow-plain-http}

- it: refuses plain HTTP unless it is allowed
  template: job.yaml
  set: {backend: admin-api, adminApi.url: "http://admin"}
  asserts:
  - failedTemplate: {errorPattern: adminApi.allowPlainHttp}
