# Records what recommended-enforce would change or refuse.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../../base
configMapGenerator:
- name: tempo-admission-policy
  namespace: tempo-admission
  behavior: merge
  files: [policy.yaml]
