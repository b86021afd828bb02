# `make docs` makes the table in README.md from the comments that start with two hyphens.

# -- The short form, which adds up over several files: `NAME: {}` declares the tenant, and the access policies and tokens `write-NAME` and `read-NAME`
tenantsByName: {}
# -- More tenants; [docs/provisioning.md](../../docs/provisioning.md#the-declaration) has the fields of the short form and of all three lists
tenants: []
# -- More access policies
access_policies: []
# -- More tokens. Every token ends in the `tempo-token-NAME` Secret
tokens: []

limits:
  # -- Name of the ConfigMap that gets the [tenants' limits](../../docs/team-limits.md), for Tempo to mount. Empty: the chart renders no limits
  configMap: ""
  # -- What every tenant inherits unless `tenantsByName.NAME.limits` sets it, in the form of a tenant's block in Tempo's overrides
  common: {}
  # -- Limits by name for tenants without an entry in `tenantsByName`, such as `"*"`. They inherit `common` too, and get no tokens
  otherTenants: {}
  # -- The version of Tempo for which the webhook checks the limits, such as `"2.10"`; default: what its policy says
  tempoVersion: ""
  # -- The ConfigMap with the `tempo.yaml` that reads the limits. The webhook looks up there which retention a team falls back to
  tempoConfigMap: tempo-config
  # -- More annotations for the ConfigMap with the limits, such as the `removalAnnotation` that the webhook's policy asks for when a team leaves
  annotations: {}

# -- `gateway` for the nginx gateway of open-source Tempo, or `admin-api` for Grafana Enterprise Traces
backend: gateway
# -- Fail the upgrade for every problem, and write no Events. Otherwise one that only keeps a tenant or token from getting access is logged and becomes an Event
strict: false

otherNamespaces:
  # -- Leave out the Role for a `secretNamespace` that does not exist. Helm needs `get` on a namespace that has no Role yet
  skipMissing: true
  # -- Needed only with a webhook of 0.2.0 or earlier whose rule has `deleteProtection`: that rule's `removalAnnotation`, with which Helm may delete its preflight declaration
  removalAnnotation: ""

gateway:
  # -- Name of the Secret for the password file: `gateway.basicAuth.existingSecret` in Tempo's values
  passwordSecret: tempo-gateway-htpasswd
  # -- When the CronJob revokes expired tokens, old values, and removed tokens that a restored backup brought back
  schedule: "*/10 * * * *"

adminApi:
  # -- URL of the admin API, without `/admin/api/v3`
  url: ""
  # -- Allow an `http://` URL, over which all tokens travel unencrypted
  allowPlainHttp: false
  # -- Name of the Secret with the admin token
  tokenSecret: admin-token
  # -- Key of the admin token in that Secret
  tokenKey: token
  # -- Name of a ConfigMap with the admin API's CA certificates in the `ca.crt` key. The image trusts no CA by itself
  caConfigMap: ""

# -- Name of a ConfigMap with a policy in the `policy.yaml` key, by which the Job checks the declaration; default: the built-in policy
policyConfigMap: ""
# -- The deadline of one run, in seconds. Keep it below Helm's `--timeout`
timeoutSeconds: 240

networkPolicy:
  # -- Let only Tempo's own pods reach its components, so that all other clients must use the gateway
  enabled: false
  # -- Labels of Tempo's pods, which must be in the namespace of this release
  tempoLabels:
    app.kubernetes.io/name: tempo
  # -- More peers that may reach the components, such as Prometheus. They can read and write every tenant
  alsoFrom: []

image:
  # -- Registry of the image, such as `ghcr.io`
  registry: ""
  # -- Repository of the image
  repository: tempo-admission
  # -- Tag of the image; default: the chart's `appVersion`
  tag: ""
  # -- Digest of the image, which takes precedence over the tag
  digest: ""
  # -- When the kubelet pulls the image
  pullPolicy: IfNotPresent
# -- Secrets for pulling the image
imagePullSecrets: []

# -- Resources of the container. Under [a quota on `limits.cpu`](../../docs/provisioning.md#under-a-resource-quota), add a CPU limit
resources:
  requests: {cpu: 50m, memory: 64Mi}
  limits: {memory: 256Mi}
# -- More labels for the pods
podLabels: {}
# -- Annotations for the pods, for example to keep a service mesh's sidecar out of them
podAnnotations: {}
# -- Node selector of the pods
nodeSelector: {}
# -- Tolerations of the pods
tolerations: []
# -- Affinity of the pods
affinity: {}
# -- How the pods are spread
topologySpreadConstraints: []
# -- Priority class of the pods. A Job that waits for a node revokes nothing
priorityClassName: ""
# -- Fields that replace those of the pods' security context, such as `{runAsUser: 1000}`; `null` removes one. By default it has
# `runAsNonRoot`, the seccomp profile `RuntimeDefault`, and except on OpenShift 65532 as user, group and `fsGroup`
podSecurityContext: {}
# -- The same for the containers, which by default have a read-only root, no capabilities and no privilege escalation
securityContext: {}
