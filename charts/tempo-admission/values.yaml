# `make docs` makes the table in README.md from the comments that start with two hyphens.

# -- The strictest mode that any rule may use. `audit` only records problems, `warn` also warns the user who writes the object, `enforce`
# patches Services and refuses invalid objects, and `"off"` turns all checks off
mode: audit
# -- What the API server does with writes of tenants and `tempo.yaml` [while the webhook is
# down](../../docs/enforcing.md#while-the-webhook-is-down): `Ignore` allows them, and `Fail` refuses them. `auto` means `Fail` if `mode` and
# the policy's mode are `enforce`, unless you set `policy.existingConfigMap` or `webhooks`, lower a mode with `namespaceModes`,
# or exempt a user or a pattern of namespaces. Services are always allowed
failurePolicy: auto
# -- Where `Fail` applies, also refuse new Tempo workloads, and changes of their `tempo.yaml` checksum, while the webhook is down.
# This [keeps an upgrade from being half applied](../../docs/enforcing.md#while-the-webhook-is-down). Scaling, restarts and deletions are
# still allowed. On [k3s and RKE2](../../docs/production.md#k3s-and-rke2), it also delays every upgrade of a HelmChart of Tempo
rolloutsFailClosed: true
# -- Seconds that the API server waits for the webhook. The chart caps this at 15 for validating webhooks that fail open, and at 3 for
# mutating webhooks. Together with the CPU request, it determines [how many simultaneous rollouts can be
# checked](../../docs/performance.md#a-burst-of-rollouts)
timeoutSeconds: 10
readConfigMaps:
  # -- (bool) [Let the webhook read](../../SECURITY.md#reading-configmaps) the ConfigMaps that a workload mounts, so that it can refuse an
  # update after which Tempo would not start. Grants `get` on ConfigMaps in all namespaces
  # @default -- `true`, unless the service account is `default`
  enabled: null
  # -- The NetworkPolicy's [egress rules for reaching the API server](../../docs/production.md#outgoing-connections). If empty, ports 443,
  # 6443 and 8443 of any address are allowed
  egress: []
events:
  # -- Record an Event for each write that is refused, or would be refused in enforce mode. Grants `create` on Events in all namespaces, and
  # allows the connections in `readConfigMaps.egress`
  enabled: false

policy:
  # -- The [built-in policy](../../docs/policy.md#extending-a-preset) that the other `policy` values extend: `default` or `scrape-gossip-ring`
  preset: default
  # -- [Let the owners of a namespace confirm a loss of traces in it](../../docs/keeping-traces.md#in-tempos-namespace). Needs
  # `readConfigMaps.enabled`. An `ownersConfirm` key in `policy.inline` takes precedence. With `policy.existingConfigMap`, set the key in
  # that file instead
  ownersConfirm: false
  # -- [Less strict modes for some namespaces](../../docs/audit-mode.md#enforce-in-some-namespaces-only), such as `[{namespaces: [staging],
  # mode: enforce}, {namespaces: ["*"], mode: audit}]`. The first matching entry applies
  namespaceModes: []
  # -- [Rules for Services](../../docs/policy.md). An entry with the `name` of one of the preset's rules changes that rule, and any
  # other entry adds a rule
  services: []
  # -- New or changed rules for tenants, such as `[{name: overrides, limits: [{path:
  # ingestion.rate_limit_bytes, max: 50000000}]}]`
  tenants: []
  # -- New or changed rules for `tempo.yaml`, such as `[{name: config, tempoVersion: "3.0"}]`
  configs: []
  # -- The mode of rules that do not set one. Defaults to `enforce`. No rule is ever stricter than the chart's top-level `mode`
  mode: ""
  # -- The mode for updates that lose traces. Defaults to the strictest mode among `policy.mode` and the rules for ConfigMaps
  lossMode: ""
  # -- The mode for Tempo's workloads. Defaults to `policy.mode`, but workloads are refused only with `readConfigMaps.enabled`
  workloadMode: ""
  # -- The mode for TempoStack and TempoMonolithic. Defaults to `policy.mode`
  operatorMode: ""
  # -- [Facts about your Tempo installation](../../docs/policy.md#the-whole-file) that the webhook cannot see in an object, such as
  # `{expandEnv: true}`
  tempo: {}
  # -- How to recognize [Tempo's objects that lack its name label](../../docs/policy.md)
  recognize: {}
  # -- Additional `namespaces` and `users` whose writes are not checked
  exempt: {}
  # -- [Maximum size and processing cost](../../docs/limits.md) of the YAML in one ConfigMap
  textLimits: {}
  # -- Changes to the severity of findings, by finding code
  severity: {}
  # -- [Findings to turn off](../../docs/ignoring.md)
  suppressions: []
  # -- Limits on each tenant's effective retention, such as `[{max: 30d}]`
  retention: []
  # -- Annotations that every rule for Services adds
  commonAnnotations: {}
  # -- The text of a complete policy file (`--set-file policy.inline=policy.yaml`). The other `policy` values add keys that the file does
  # not set
  inline: ""
  # -- Name of a ConfigMap with a complete policy file in the `policy.yaml` key. Needs the `webhooks` value
  existingConfigMap: ""
  # -- Name of a Secret with the values that your policy reads with `fromFile`
  valuesSecret: ""
policyCheck:
  # -- Validate a changed policy in a [Job](../../docs/operations.md#the-policy-check) before the pods load it, and fail the install or
  # upgrade if it is invalid. `false` turns off the chart's only hook
  enabled: true

# -- The webhooks to register, as `tempo-admission policy webhooks` prints them for Helm. Needed with `policy.existingConfigMap`, which the
# chart cannot read. If empty, the chart derives the webhooks from the policy
webhooks:
  mutating: []
  validating: []

# -- Restrict the webhook to namespaces that match this selector. It cannot add objects that the policy does not select
namespaceSelector: {}
# -- Restrict the webhook to objects whose labels match this selector. It cannot add objects that the policy does not select. Anyone who can
# write an object can also change its labels. With a selector, no [Helm release](../../docs/enforcing.md#helm-releases) is checked as a whole
objectSelector: {}
# -- Additional annotations for both webhook configurations. The chart already sets `admissions.enforcer/disabled: "true"`, which keeps AKS
# from rewriting them. Set an annotation to an empty string to remove it
webhookAnnotations: {}

certificates:
  # -- Who issues [the serving certificate](../../docs/certificates.md): `helm`, `cert-manager`, `secret` (you supply it) or `openshift`
  # (OpenShift's service CA). Argo CD and `helm template` cannot use `helm`
  source: helm
  helm:
    # -- For the `helm` source: how many days the certificate lasts, unless its CA expires earlier. Only `helm upgrade` renews
    # it, so lower this only if you upgrade on a schedule
    validityDays: 3650
  certManager:
    # -- An existing Issuer or ClusterIssuer, such as `{kind: ClusterIssuer, name: my-ca}`. If empty, the chart creates a CA
    issuerRef: {}
    # -- Common name of the serving certificate, at most 64 bytes, for [an issuer that requires
    # one](../../docs/certificates.md#custom-issuers)
    commonName: ""
    # -- How long the serving certificate lasts
    duration: 2160h
    # -- How long before its expiry the certificate is renewed. Defaults to a third of `duration`
    renewBefore: ""
    privateKey:
      # -- Algorithm of the private key: `ECDSA`, `RSA` or `Ed25519`
      algorithm: ECDSA
      # -- Size of the private key in bits. 0 means 256 for ECDSA, and 2048 for RSA
      size: 0
  secret:
    # -- For the `secret` source: name of a Secret with `tls.crt` and `tls.key`, which you create
    name: ""
    # -- For the `secret` source: the CA certificate that signed the serving certificate, as PEM (`--set-file
    # certificates.secret.caBundle=ca.crt`)
    caBundle: ""

# -- Number of webhook pods. The second pod provides availability, and is not needed for the load
replicaCount: 2

image:
  # -- Registry of the image, such as `ghcr.io`. A parent chart's `global.imageRegistry` does not change it
  registry: ""
  # -- Repository of the image
  repository: tempo-admission
  # -- Tag of the image. Defaults to the chart's `appVersion`
  tag: ""
  # -- Digest of the image, `sha256:...`; used instead of the tag
  digest: ""
  # -- When to pull the image
  pullPolicy: IfNotPresent
# -- Secrets for a private registry, such as `[{name: my-registry}]`
imagePullSecrets: []

# -- Replaces the chart's name in labels and in the names of objects
nameOverride: ""
# -- Replaces the names of objects altogether
fullnameOverride: ""
# -- Namespace of all objects. Defaults to the release's namespace
namespaceOverride: ""
# -- Labels for all objects
commonLabels: {}

# -- Port of the webhook in the pod. If the control plane can reach only a few ports, as in private GKE and EKS clusters, set `10250`. Do
# not use 10250 on Fargate or with `hostNetwork`, where the kubelet uses it
containerPort: 8443
# -- Port of `/metrics`, `/livez` and `/readyz` in the pod
metricsPort: 8080
# -- Listen on the node's network. Use this if the control plane cannot reach pods, as on EKS with a custom CNI. `containerPort` and
# `metricsPort` must be free on the nodes, so neither can be the kubelet's 10250
hostNetwork: false
service:
  # -- Port of the Service that the API server calls. It cannot be 8080, which the Service uses for metrics
  port: 443
  # -- Annotations for the Service
  annotations: {}

# -- Number of worker threads; one for each processor that the pod may use is enough. Each needs [its own memory](../../docs/limits.md#memory)
workers: 1
# -- Resources of the container. See [Sizing](../../docs/production.md#sizing)
resources:
  requests: {cpu: 100m, memory: 32Mi}
  limits: {cpu: "1", memory: 640Mi}
# -- Additional flags for `tempo-admission serve`, each as `--flag=value`, such as `[--log-level=warn]`. Do not repeat flags that the chart
# sets
extraArgs: []
# -- More environment variables for the container
extraEnv: []
# -- More volumes for the pods
extraVolumes: []
# -- More volume mounts for the container
extraVolumeMounts: []

# -- Annotations for the pods
podAnnotations: {}
# -- Labels for the pods. Use these or `podAnnotations` to [add the pods to a service mesh](../../docs/production.md#service-meshes)
podLabels: {}
# -- Overrides for the pods' security context, such as `{runAsUser: 1000}`. Set a field to `null` to remove it. The defaults are
# `runAsNonRoot`, the `RuntimeDefault` seccomp profile, and, except on OpenShift, 65532 as the user, group and `fsGroup`
podSecurityContext: {}
# -- Overrides for the containers' security context. Set a field to `null` to remove it. The defaults are a read-only root file system, no
# capabilities and no privilege escalation
securityContext: {}
# -- Priority class of the pods, such as `system-cluster-critical`
priorityClassName: ""
# -- Node selector of the pods
nodeSelector: {}
# -- Tolerations of the pods
tolerations: []
# -- Affinity of the webhook's pods. The scanner and the policy check Job use only its `nodeAffinity`
affinity: {}
# -- Topology spread constraints of the webhook's pods. A constraint without a `labelSelector` applies to the pods of this release
topologySpreadConstraints:
- {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway}
- {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway}
podDisruptionBudget:
  # -- Create a PodDisruptionBudget, which limits how many pods a node drain may evict at the same time
  enabled: true
  # -- Number or percentage of pods that may be unavailable
  maxUnavailable: 1
serviceAccount:
  # -- Create a ServiceAccount. It gets only the permissions of `readConfigMaps` and `events`. If both are off, its token is not mounted
  create: true
  # -- Name of the ServiceAccount. Defaults to the name of the release's other objects, or to `default` if `create` is false
  name: ""
  # -- Annotations for the ServiceAccount
  annotations: {}

networkPolicy:
  # -- Create a NetworkPolicy that allows incoming connections only to the pods' two ports, and outgoing connections only as in
  # `readConfigMaps.egress`. Has no effect with `hostNetwork`
  enabled: true
  # -- NetworkPolicy peers that may read the metrics, such as `[{namespaceSelector: {matchLabels: {team: monitoring}}}]`. If empty, any
  # client may
  metricsFrom: []

scan:
  # -- Run a [scanner](../../docs/scan.md) that checks existing objects. Grants `list` on ConfigMaps, Services, workloads and
  # ServiceMonitors in all namespaces, `create` on Events, and `get` on the release's webhook configurations. With `namespaceSelector`, also
  # grants `list` on Namespaces
  enabled: false
  # -- Also check that clients cannot [reach Tempo without a token](../../docs/provisioning.md#ways-around-the-tokens). Grants `list` on
  # Ingresses and NetworkPolicies
  network: false
  # -- Also read PodMonitors, so that `scan.annotate` skips Services whose pods are already scraped. Grants `list` on PodMonitors
  podMonitors: false
  # -- Also check the resources of tempo-operator. Grants `list` on TempoStacks and TempoMonolithics
  operator: false
  # -- Keep a [policy report](../../docs/scan.md#policy-reports) for each checked object. Grants permission to write those reports
  reports: false
  # -- [Annotate existing Services](../../docs/scan.md#annotating-existing-services) where the webhook enforces. Grants `patch` on Services,
  # which a ValidatingAdmissionPolicy restricts to the annotations of Tempo's Services
  annotate: false
  # -- Pause between two scans
  every: 5m
  # -- Resources of the scanner's container
  resources:
    requests: {cpu: 10m, memory: 32Mi}
    limits: {memory: 512Mi}
  # -- More flags for `tempo-admission scan`, such as `[--timeout=10m]`
  extraArgs: []

# -- Add the `prometheus.io/scrape`, `port` and `path` annotations to the webhook's Service. They are left out if `serviceMonitor.enabled`
# is set
scrapeAnnotations: true
serviceMonitor:
  # -- Create a ServiceMonitor for the Prometheus operator
  enabled: false
  # -- Labels by which Prometheus selects the ServiceMonitor, such as `{release: kube-prometheus-stack}`
  labels: {}
  # -- Time between two scrapes. Defaults to the scrape interval of Prometheus
  interval: ""
  # -- Relabelings for the ServiceMonitor's targets
  relabelings: []
prometheusRule:
  # -- Create a PrometheusRule with the alerts
  enabled: false
  # -- Labels by which Prometheus selects the PrometheusRule
  labels: {}
dashboard:
  # -- Create a ConfigMap with the Grafana dashboard
  enabled: false
  # -- Labels by which Grafana's sidecar finds the dashboard's ConfigMap
  labels: {grafana_dashboard: "1"}
  # -- Annotations for the dashboard's ConfigMap, such as `{grafana_folder: Tempo}`
  annotations: {}

# -- Additional objects to install with the release. Their strings are rendered as Helm templates
extraObjects: []
