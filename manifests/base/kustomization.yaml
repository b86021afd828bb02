# Everything but the certificate: add the component that certs/make-certs.sh writes, or the one under
# components/cert-manager. docs/kustomize.md shows both.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: tempo-admission
labels:
- pairs:
    app.kubernetes.io/name: tempo-admission
    app.kubernetes.io/part-of: tempo-admission
resources:
- namespace.yaml
- service-account.yaml
- deployment.yaml
- service.yaml
- pod-disruption-budget.yaml
- network-policy.yaml
- mutating-webhooks.yaml
- validating-webhooks.yaml
patches:
# Helm's releases contain credentials, and can be refused only if the webhook enforces and reads ConfigMaps. So none is sent until the
# read-configmaps component finds this label.
- patch: |-
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata:
      name: tempo-admission
      labels: {tempo-admission.io/enforces: "true"}
    webhooks:
    - {name: releases.tempo-admission.io, rules: null}
configMapGenerator:
- name: tempo-admission-policy
  files: [policy.yaml]
  options:
    # A fixed name: running pods reload the policy; a changed name would restart them.
    disableNameSuffixHash: true
images:
- name: tempo-admission
  newTag: 0.9.0
