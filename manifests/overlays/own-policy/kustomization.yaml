# The base without its webhook configurations. Add your policy, and those that `tempo-admission policy webhooks` prints
# for it: docs/kustomize.md has the whole folder.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../audit-only
patches:
- target: {group: admissionregistration.k8s.io}
  patch: '{$patch: delete, apiVersion: any, kind: any, metadata: {name: any}}'
