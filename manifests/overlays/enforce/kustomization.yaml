# The base, except that the API server refuses every write of Tempo's files while no replica answers.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../../base
patches:
- path: fail-closed.yaml
