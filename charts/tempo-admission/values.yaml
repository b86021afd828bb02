# `make docs` makes the table in README.md from the comments that start with two hyphens.

# -- The most severe mode that any rule may use. `audit`: nothing is changed or refused, only reported; `warn`: the same, and
# whoever writes the object is warned; `enforce`: Services are patched, and bad objects refused; `"off"`: nothing is checked
mode: audit
# -- What the API server does with tenant ConfigMaps [while no pod answers](../../docs/enforcing.md#while-the-webhook-is-down): `Ignore` lets them pass, `Fail` refuses them.
# With the `recommended` preset, the same holds for `tempo.yaml`. Services always pass
failurePolicy: Ignore
# -- With `failurePolicy: Fail`, also refuse a new workload of Tempo or a new checksum of its `tempo.yaml` while no pod answers, so that
# [an outage does not split a release](../../docs/enforcing.md#while-the-webhook-is-down). Scaling, restarts and deletions still pass
rolloutsFailClosed: false
# -- Seconds that the API server waits for a validation; at most 15 where it fails open, and 3 for a mutation. This and the CPU request [bound the burst of rollouts that a pod on a full node can check](../../docs/performance.md#a-burst-of-rollouts)
timeoutSeconds: 10
readConfigMaps:
  # -- [Let the webhook read](README.md#let-it-read-configmaps) the ConfigMaps that a workload mounts, so that it can
  # refuse a Tempo that would not start. Grants `get` on ConfigMaps in all namespaces
  enabled: false
  # -- The NetworkPolicy's [egress rules for reaching the API server](../../docs/production.md#outgoing-connections); empty: the ports 443, 6443 and 8443 of any address
  egress: []
events:
  # -- Record an Event for each write that is refused or would be. Grants `create` on Events in all namespaces, and opens
  # `readConfigMaps.egress`
  enabled: false

policy:
  # -- The [built-in policy](../../docs/policy.md#presets) that the values below change: `default`, `recommended` or `scrape-gossip-ring`
  preset: default
  # -- [Refuse an update that loses stored traces](#refusing-updates-that-lose-traces), also in `tempo.yaml`; needs `mode: enforce`
  refuseLosses: false
  # -- [Let the owners of a namespace confirm a loss there](../../docs/keeping-traces.md#in-tempos-namespace); needs `readConfigMaps.enabled`.
  # A policy file that has the `ownersConfirm` key wins, and one in `existingConfigMap` needs that key
  ownersConfirm: false
  # -- [A lower mode for some namespaces](../../docs/audit-mode.md#enforce-in-some-namespaces-only), such as
  # `[{namespaces: [staging], mode: enforce}, {namespaces: ["*"], mode: audit}]`. The first match decides
  namespaceModes: []
  # -- Changes to the preset's rules for Services, by `name`, and new rules. This value and those up to `commonAnnotations` are
  # [keys of the policy file](../../docs/policy.md)
  services: []
  # -- The same for tenants, such as `[{name: overrides, limits: [{path: ingestion.rate_limit_bytes, max: 50000000}]}]`
  tenants: []
  # -- The same for `tempo.yaml`, such as `[{name: config, tempoVersion: "3.0"}]`
  configs: []
  # -- The mode of the rules that name none, and the highest of the preset's rules; empty: `enforce`. The chart's `mode` caps every rule
  mode: ""
  # -- The mode for updates that lose traces; empty: the strictest of `policy.mode` and the rules for ConfigMaps
  lossMode: ""
  # -- Whether an update must be [shown to be harmless](../../docs/policy.md#presets); empty: only with the `recommended` preset
  strictUpdates: null
  # -- The mode for Tempo's workloads; empty: `enforce`, which refuses only with `readConfigMaps.enabled`
  workloadMode: ""
  # -- The mode for TempoStack and TempoMonolithic; empty: `enforce` with the `recommended` preset, else `warn`
  operatorMode: ""
  # -- What cannot be seen from an object, such as `{expandEnv: true}`
  tempo: {}
  # -- Which objects without Tempo's name label are checked
  recognize: {}
  # -- More `namespaces` and `users` that are not checked
  exempt: {}
  # -- What the YAML of one ConfigMap may cost
  textLimits: {}
  # -- Severities by finding code
  severity: {}
  # -- Findings that are turned off
  suppressions: []
  # -- Limits on the retention that takes effect, such as `[{max: 30d}]`
  retention: []
  # -- Annotations of every rule for Services
  commonAnnotations: {}
  # -- A whole policy file, to which the values above add the keys that it lacks (`--set-file policy.inline=policy.yaml`)
  inline: ""
  # -- Name of a ConfigMap with a whole policy file in the `policy.yaml` key; needs `webhooks`
  existingConfigMap: ""
  # -- Name of a Secret with the values that a policy of your own takes by `fromFile`
  valuesSecret: ""
policyCheck:
  # -- Load a changed policy in a [Job](#the-policy-check) before the pods get it, and fail the install or upgrade if
  # it is bad. `false` turns off the chart's only hook
  enabled: true

# -- For `policy.existingConfigMap`, which the chart cannot read: the block that `tempo-admission policy webhooks` prints for Helm. Empty: the chart derives the webhooks from the policy
webhooks:
  mutating: []
  validating: []

# -- Only objects in these namespaces are sent, out of those that the policy checks. It can only narrow
namespaceSelector: {}
# -- Only objects with these labels are sent, out of those that the policy checks. It can only narrow, and whoever writes an
# object writes its labels
objectSelector: {}
# -- Annotations for both webhook configurations, added to `admissions.enforcer/disabled: "true"`, which keeps AKS from
# rewriting them. An empty string removes an annotation
webhookAnnotations: {}

certificates:
  # -- Who issues [the serving certificate](../../docs/certificates.md): `helm`, `cert-manager`, `secret` (you) or `openshift` (its service CA). Argo CD and
  # `helm template` cannot use `helm`
  source: helm
  helm:
    # -- For the `helm` source: how many days the certificate lasts, unless its CA expires earlier. Only `helm upgrade` renews
    # it, so lower this only if you upgrade on a schedule
    validityDays: 3650
  certManager:
    # -- An Issuer or ClusterIssuer to use, such as `{kind: ClusterIssuer, name: my-ca}`, instead of a CA of its own
    issuerRef: {}
    # -- Common name of the serving certificate, for [an issuer that demands one](../../docs/certificates.md#custom-issuers); 64 bytes at most
    commonName: ""
    # -- How long the serving certificate lasts
    duration: 2160h
    # -- How long before its end it is renewed; empty: a third of `duration`
    renewBefore: ""
    privateKey:
      # -- Type of its key: `ECDSA`, `RSA` or `Ed25519`
      algorithm: ECDSA
      # -- Bits of its key; 0: 256 for ECDSA, and 2048 for RSA
      size: 0
  secret:
    # -- For the `secret` source: name of a Secret with `tls.crt` and `tls.key`, which you create
    name: ""
    # -- For the `secret` source: the CA that signed it, PEM (`--set-file certificates.secret.caBundle=ca.crt`)
    caBundle: ""

# -- Number of pods. Two are for availability, not for load
replicaCount: 2

image:
  # -- Registry of the image, such as `ghcr.io`. A parent chart's `global.imageRegistry` does not change it
  registry: ""
  # -- Repository of the image
  repository: tempo-admission
  # -- Tag of the image; empty: the chart's `appVersion`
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
# -- Namespace of all objects; empty: that of the release
namespaceOverride: ""
# -- Labels for all objects
commonLabels: {}

# -- Port of the webhook in the pod. Where the control plane reaches few ports, as in private GKE and EKS clusters, set `10250`;
# not on Fargate or with `hostNetwork`, where that is the kubelet's port
containerPort: 8443
# -- Port of `/metrics`, `/livez` and `/readyz` in the pod
metricsPort: 8080
# -- Listen on the node's network, where the control plane cannot reach pods, as on EKS with a custom CNI. Both ports must be
# free on the nodes, where the kubelet has 10250
hostNetwork: false
service:
  # -- Port of the Service, which the API server calls; not 8080, its port for metrics
  port: 443
  # -- Annotations for the Service
  annotations: {}

# -- Number of worker threads; one for each processor that the pod may use is enough
workers: 2
# -- Resources of the container. See [Sizing](../../docs/production.md#sizing)
resources:
  requests: {cpu: 100m, memory: 32Mi}
  limits: {cpu: "1", memory: 640Mi}
# -- More flags for `tempo-admission serve`, each as `--flag=value`, such as `[--log-level=warn]`; not those that the chart sets
extraArgs: []
# -- More environment variables for the container
extraEnv: []
# -- More volumes for the pods
extraVolumes: []
# -- More volume mounts for the container
extraVolumeMounts: []

# -- Annotations for the pods
podAnnotations: {}
# -- Labels for the pods. These and the annotations can [put them into a service mesh](../../docs/production.md#service-meshes)
podLabels: {}
# -- Fields that replace those of the pods' security context, such as `{runAsUser: 1000}`; `null` removes one. By default it has
# `runAsNonRoot`, the seccomp profile `RuntimeDefault`, and except on OpenShift 65532 as user, group and `fsGroup`
podSecurityContext: {}
# -- The same for the containers, which by default have a read-only root, no capabilities and no privilege escalation
securityContext: {}
# -- Priority class of the pods, such as `system-cluster-critical`
priorityClassName: ""
# -- Node selector of the pods
nodeSelector: {}
# -- Tolerations of the pods
tolerations: []
# -- Affinity of the webhook's pods. The scanner and the Job get its `nodeAffinity`
affinity: {}
# -- How the webhook's pods are spread; without a `labelSelector` a constraint is about the pods of this release
topologySpreadConstraints:
- {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway}
- {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway}
podDisruptionBudget:
  # -- Limit how many pods a node drain may take away at the same time
  enabled: true
  # -- Number or percentage of pods that may be away
  maxUnavailable: 1
serviceAccount:
  # -- Create a ServiceAccount. Without `readConfigMaps` and `events`, it has no permissions, and no token is mounted
  create: true
  # -- Its name; empty: that of the release's other objects, or `default` if none is created
  name: ""
  # -- Its annotations
  annotations: {}

networkPolicy:
  # -- Let nothing out of the pods but `readConfigMaps.egress`, and in only to their two ports. Has no effect with `hostNetwork`
  enabled: true
  # -- Who may read metrics, as peers of a NetworkPolicy, such as `[{namespaceSelector: {matchLabels: {team: monitoring}}}]`;
  # empty: everybody
  metricsFrom: []

scan:
  # -- Run a [scanner](../../docs/scan.md) of the objects that are stored already. It may list ConfigMaps, Services, workloads
  # and ServiceMonitors in all namespaces, create Events, and get the release's webhook configurations; with `namespaceSelector`, it may list Namespaces too
  enabled: false
  # -- Also check that nothing [bypasses declared tokens](../../docs/provisioning.md#ways-around-the-tokens). Grants `list` on Ingresses and NetworkPolicies
  network: false
  # -- Also see the pods that a PodMonitor scrapes, so that `scan.annotate` skips their Services. Grants `list` on PodMonitors
  podMonitors: false
  # -- Also check the resources of tempo-operator. Grants `list` on TempoStacks and TempoMonolithics
  operator: false
  # -- Keep a [policy report](../../docs/scan.md#policy-reports) for each checked object. Grants writing such reports
  reports: false
  # -- [Have existing Services annotated](../../docs/scan.md#annotating-existing-services) where the webhook enforces. Grants `patch`
  # on Services, which a ValidatingAdmissionPolicy limits to the annotations of Tempo's
  annotate: false
  # -- Pause between two scans
  every: 5m
  # -- Resources of its container
  resources:
    requests: {cpu: 10m, memory: 32Mi}
    limits: {memory: 512Mi}
  # -- More flags for `tempo-admission scan`, such as `[--timeout=10m]`
  extraArgs: []

# -- Give the Service the `prometheus.io/scrape`, `port` and `path` annotations; left out with a ServiceMonitor
scrapeAnnotations: true
serviceMonitor:
  # -- Create a ServiceMonitor for the Prometheus operator
  enabled: false
  # -- Its labels, by which a Prometheus selects it, such as `{release: kube-prometheus-stack}`
  labels: {}
  # -- Time between two scrapes; empty: that of Prometheus
  interval: ""
  # -- Relabelings of its targets
  relabelings: []
prometheusRule:
  # -- Create a PrometheusRule with the alerts
  enabled: false
  # -- Its labels, by which a Prometheus selects it
  labels: {}
dashboard:
  # -- Create a ConfigMap with the Grafana dashboard
  enabled: false
  # -- Its labels, by which Grafana's sidecar finds it
  labels: {grafana_dashboard: "1"}
  # -- Its annotations, such as `{grafana_folder: Tempo}`
  annotations: {}

# -- More objects to install with the release; their strings are templates
extraObjects: []
