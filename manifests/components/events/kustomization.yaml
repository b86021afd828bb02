# The webhook records an Event for each write that it refuses or would refuse. SECURITY.md says what that allows.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- role.yaml
patches:
- target: {group: apps, kind: Deployment, name: tempo-admission}
  patch: |-
    - {op: replace, path: /spec/template/spec/automountServiceAccountToken, value: true}
    - {op: add, path: /spec/template/spec/containers/0/args/-, value: --events}
# A NetworkPolicy cannot name the API server, and sees the port behind its Service. These are the usual ones.
- target: {group: networking.k8s.io, kind: NetworkPolicy, name: tempo-admission}
  patch: |-
    - op: add
      path: /spec/egress
      value: [{ports: [{port: 443}, {port: 6443}, {port: 8443}]}]
# Only a replacement reaches every webhook of a list, and it takes its value from an object.
replacements:
- source: {kind: ClusterRole, name: tempo-admission-events, fieldPath: "metadata.annotations.[tempo-admission.io/side-effects]"}
  targets:
  - {select: {kind: MutatingWebhookConfiguration, name: tempo-admission}, fieldPaths: [webhooks.*.sideEffects]}
  - {select: {kind: ValidatingWebhookConfiguration, name: tempo-admission}, fieldPaths: [webhooks.*.sideEffects]}
