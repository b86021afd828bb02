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
# The preset also checks a restart of a workload, its first replicas, and fewer replicas whose claims are deleted.
patches:
- target: {kind: ValidatingWebhookConfiguration}
  patch: |
    - {op: test, path: /webhooks/8/matchConditions/1/name, value: changes-pods}
    - op: replace
      path: /webhooks/8/matchConditions/1/expression
      value: |-
        oldObject == null || object.spec.template != oldObject.spec.template ||
        (oldObject.spec.?replicas.orValue(1) == 0 && object.spec.?replicas.orValue(1) > 0) ||
        (object.spec.?replicas.orValue(1) < oldObject.spec.?replicas.orValue(1) &&
          object.spec.?persistentVolumeClaimRetentionPolicy.?whenScaled.orValue('') == 'Delete')
    - {op: test, path: /webhooks/9/matchConditions/2/name, value: changes-pods}
    - op: replace
      path: /webhooks/9/matchConditions/2/expression
      value: |-
        oldObject == null || object.spec.template != oldObject.spec.template ||
        (oldObject.spec.?replicas.orValue(1) == 0 && object.spec.?replicas.orValue(1) > 0) ||
        (object.spec.?replicas.orValue(1) < oldObject.spec.?replicas.orValue(1) &&
          object.spec.?persistentVolumeClaimRetentionPolicy.?whenScaled.orValue('') == 'Delete')
