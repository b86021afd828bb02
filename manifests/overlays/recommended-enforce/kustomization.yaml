# Refuses all that stops Tempo or loses traces, and every write of Tempo's files while no replica answers.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../recommended-audit
configMapGenerator:
- name: tempo-admission-policy
  namespace: tempo-admission
  behavior: merge
  files: [policy.yaml]
patches:
- path: fail-closed.yaml
