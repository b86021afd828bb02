suite: webhook configurations
templates: [webhooks.yaml]
release: {name: guard, namespace: platform}
set: {certificates.source: openshift}
tests:
- it: keeps AKS from rewriting them, and adds annotations to those of the certificate's source
  set:
    webhookAnnotations: {example.com/owner: platform}
  asserts:
  - equal:
      path: metadata.annotations
      value:
        admissions.enforcer/disabled: "true"
        example.com/owner: platform
        service.beta.openshift.io/inject-cabundle: "true"

- it: removes an annotation whose value is empty
  set:
    webhookAnnotations: {admissions.enforcer/disabled: ""}
  asserts:
  - equal: {path: metadata.annotations, value: {service.beta.openshift.io/inject-cabundle: "true"}}

- it: never delays an upgrade of its own release by k3s, which may be stored outside the webhook's namespace
  set: {mode: enforce, namespaceOverride: elsewhere}
  documentSelector: {path: kind, value: ValidatingWebhookConfiguration}
  asserts:
  - matchRegex:
      path: webhooks[?(@.name == "k3s-upgrades.tempo-admission.io")].matchConditions[1].expression
      pattern: '!\(release == .guard. && request\.namespace == .platform.\)'
