# OpenShift gives each namespace its own users and groups, and its constraint restricted-v2 refuses a pod that names others.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- target: {group: apps, kind: Deployment, name: "tempo-admission(-scan)?"}
  patch: |-
    - {op: remove, path: /spec/template/spec/securityContext/runAsUser}
    - {op: remove, path: /spec/template/spec/securityContext/runAsGroup}
    - {op: remove, path: /spec/template/spec/securityContext/fsGroup}
