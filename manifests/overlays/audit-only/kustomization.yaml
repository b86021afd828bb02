# Nothing is changed or refused: what would have been done is in the log, the metrics and the audit log.
# policy.yaml is the base's with `mode: audit`; changing that line switches modes, without a restart.
# Helm's releases are checked as a whole only with an overlay that enforces.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../../base
patches:
- target: {kind: ValidatingWebhookConfiguration}
  patch: |-
    - {op: remove, path: /metadata/labels/tempo-admission.io~1enforces}
configMapGenerator:
- name: tempo-admission-policy
  namespace: tempo-admission
  behavior: merge
  files: [policy.yaml]
