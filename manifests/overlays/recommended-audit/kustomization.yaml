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
# The preset also checks a restart of a workload.
patches:
- target: {kind: ValidatingWebhookConfiguration}
  patch: |
    - {op: test, path: /webhooks/8/matchConditions/1/name, value: changes-pods}
    - op: replace
      path: /webhooks/8/matchConditions/1/expression
      value: oldObject == null || object.spec.template != oldObject.spec.template
    - {op: test, path: /webhooks/9/matchConditions/2/name, value: changes-pods}
    - op: replace
      path: /webhooks/9/matchConditions/2/expression
      value: oldObject == null || object.spec.template != oldObject.spec.template
