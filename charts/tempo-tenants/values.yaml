# `make docs` makes the table in README.md from the comments that start with two hyphens.

# -- Tenants by name. `NAME: {}` declares a tenant, together with access policies and tokens called `write-NAME` and `read-NAME`. Helm
# merges this map across values files
tenantsByName: {}
# -- Additional tenants, as a list. [The declaration](../../docs/provisioning.md#the-declaration) describes the fields of `tenantsByName`,
# `tenants`, `access_policies` and `tokens`
tenants: []
# -- Access policies in addition to those from `tenantsByName`
access_policies: []
# -- Tokens in addition to those from `tenantsByName`. Each token is stored in a Secret called `tempo-token-NAME`
tokens: []

limits:
  # -- Name of the ConfigMap to create with the [tenants' quotas](../../docs/team-limits.md), for Tempo to mount. If empty, the chart does
  # not create it
  configMap: ""
  # -- Settings that every tenant inherits unless `tenantsByName.NAME.limits` overrides them. The format is that of a tenant's entry in
  # Tempo's overrides
  common: {}
  # -- Settings, by name, for tenants that are not in `tenantsByName`, such as `"*"`. These tenants also inherit `limits.common`, but do not
  # get tokens
  otherTenants: {}
  # -- The Tempo version for which the webhook checks these settings, such as `"2.10"`. By default, the webhook's policy decides
  tempoVersion: ""
  # -- Name of the ConfigMap with Tempo's `tempo.yaml`. The webhook reads it to find the retention of a tenant that does not set one
  tempoConfigMap: tempo-config
  # -- Additional annotations for the ConfigMap in `limits.configMap`, such as the `removalAnnotation` that the webhook's policy requires
  # when you remove a tenant
  annotations: {}

# -- `gateway` for the nginx gateway of open-source Tempo, or `admin-api` for Grafana Enterprise Traces
backend: gateway
# -- Fail the upgrade for every problem, and do not write Events. If `false`, a problem that only keeps a tenant or token from getting
# access is logged and recorded as an Event, and the upgrade succeeds
strict: false

otherNamespaces:
  # -- If a token's `secretNamespace` does not exist, do not create the Role for it. To find this out, Helm needs `get` on each such
  # Namespace that has no Role yet
  skipMissing: true

gateway:
  # -- Name of the Secret for the password file. It must match `gateway.basicAuth.existingSecret` in Tempo's values
  passwordSecret: tempo-gateway-htpasswd
  # -- Schedule of the CronJob that revokes expired tokens, old passwords, and removed tokens that a restored backup has brought back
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
  # -- Name of a ConfigMap with the admin API's CA certificates in the `ca.crt` key. The image does not trust any CA by default
  caConfigMap: ""

# -- Name of a ConfigMap with a policy in the `policy.yaml` key. The Job checks the declared tenants and tokens against it. Defaults to the
# built-in policy
policyConfigMap: ""
# -- Time limit for one provisioning run, in seconds. Keep it below Helm's `--timeout`
timeoutSeconds: 240

networkPolicy:
  # -- (bool) Let only Tempo's own pods reach its components, so that all other clients must use the gateway. With the gateway, you must
  # set this. If `false`, any pod can read and write any tenant's traces without a token
  enabled: null
  # -- Labels of Tempo's pods, which must be in the namespace of this release
  tempoLabels:
    app.kubernetes.io/name: tempo
  # -- Additional NetworkPolicy peers that may reach Tempo's components, such as Prometheus. They bypass the gateway, so they can read and
  # write every tenant's traces
  alsoFrom: []

image:
  # -- Registry of the image, such as `ghcr.io`
  registry: ""
  # -- Repository of the image
  repository: tempo-admission
  # -- Tag of the image. Defaults to the chart's `appVersion`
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
# -- Topology spread constraints of the pods
topologySpreadConstraints: []
# -- Priority class of the pods. While a Job's pod waits to be scheduled, it cannot revoke tokens
priorityClassName: ""
# -- Overrides for the pods' security context, such as `{runAsUser: 1000}`. Set a field to `null` to remove it. The defaults are
# `runAsNonRoot`, the `RuntimeDefault` seccomp profile, and, except on OpenShift, 65532 as the user, group and `fsGroup`
podSecurityContext: {}
# -- Overrides for the containers' security context. Set a field to `null` to remove it. The defaults are a read-only root file system, no
# capabilities and no privilege escalation
securityContext: {}
