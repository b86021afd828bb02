# The webhook reads the ConfigMaps that a workload mounts. SECURITY.md says what that allows.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- role.yaml
patches:
- target: {group: apps, kind: Deployment, name: tempo-admission}
  patch: |-
    - {op: replace, path: /spec/template/spec/automountServiceAccountToken, value: true}
    - {op: add, path: /spec/template/spec/containers/0/args/-, value: --read-configmaps}
# A NetworkPolicy cannot name the API server, and sees the port behind its Service. These are the usual ones.
- target: {group: networking.k8s.io, kind: NetworkPolicy, name: tempo-admission}
  patch: |-
    - op: add
      path: /spec/egress
      value: [{ports: [{port: 443}, {port: 6443}, {port: 8443}]}]
# The base sends no Helm release until the webhook can check it.
- target: {kind: ValidatingWebhookConfiguration, name: tempo-admission, labelSelector: tempo-admission.io/enforces}
  patch: |-
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata:
      name: tempo-admission
    webhooks:
    - name: releases.tempo-admission.io
      rules: [{apiGroups: [""], apiVersions: [v1], resources: [secrets], operations: [CREATE], scope: Namespaced}]
