suite: the scanner
templates: [scan.yaml]
release: {name: guard, namespace: guards}
tests:
- it: is off by default
  asserts:
  - hasDocuments: {count: 0}
- it: has pods that the webhook's Service does not select, and judges as if the policy were enforced
  set: {scan.enabled: true, scan.every: 10m, mode: audit}
  documentSelector: {path: kind, value: Deployment}
  asserts:
  - equal: {path: 'spec.template.metadata.labels["app.kubernetes.io/component"]', value: scan}
  - equal:
      path: spec.template.spec.containers[0].args
      value: [scan, --every=10m, "--policy=preset:default", --own-namespace=guards, "--health-listen=[::]:8080", --webhook-mode=audit,
              --webhook-name=guard-tempo-admission]
- it: mounts the webhook's policy and values, and not its key
  set: {scan.enabled: true, policy.existingConfigMap: ours, policy.valuesSecret: injected}
  documentSelector: {path: kind, value: Deployment}
  asserts:
  - equal:
      path: spec.template.spec.volumes
      value:
      - {name: policy, configMap: {name: ours}}
      - {name: values, secret: {secretName: injected, defaultMode: 288}}
- it: gets the webhook's selectors, version, mode and priority class
  set:
    scan.enabled: true
    mode: enforce
    namespaceSelector: {matchLabels: {team: a}}
    objectSelector: {matchExpressions: [{key: unguarded, operator: DoesNotExist}]}
    extraArgs: [--log-level=warn, --tempo-version=2.10]
    priorityClassName: high
  documentSelector: {path: kind, value: Deployment}
  asserts:
  - equal: {path: spec.template.spec.priorityClassName, value: high}
  - equal:
      path: spec.template.spec.containers[0].args
      value:
      - scan
      - --every=5m
      - --policy=preset:default
      - --own-namespace=guards
      - --health-listen=[::]:8080
      - --namespace-selector={"matchLabels":{"team":"a"}}
      - --object-selector={"matchExpressions":[{"key":"unguarded","operator":"DoesNotExist"}]}
      - --tempo-version=2.10
      - --webhook-mode=enforce
      - --webhook-name=guard-tempo-admission
- it: keeps a version of its own, and is told that the webhook is off
  set: {scan.enabled: true, mode: "off", extraArgs: [--tempo-version=2.10], scan.extraArgs: [--tempo-version=3.0]}
  documentSelector: {path: kind, value: Deployment}
  asserts:
  - contains: {path: "spec.template.spec.containers[0].args", content: --tempo-version=3.0}
  - notContains: {path: "spec.template.spec.containers[0].args", content: --tempo-version=2.10}
  - contains: {path: "spec.template.spec.containers[0].args", content: --webhook-mode=off}
- it: gets the version from the webhook's environment, and nothing else of it
  set:
    scan.enabled: true
    extraEnv: [{name: TEMPO_ADMISSION_MODE, value: audit}, {name: TEMPO_ADMISSION_TEMPO_VERSION, value: "2.10"}]
  documentSelector: {path: kind, value: Deployment}
  asserts:
  - equal: {path: "spec.template.spec.containers[0].env", value: [{name: TEMPO_ADMISSION_TEMPO_VERSION, value: "2.10"}]}
- it: may read the labels of namespaces if a selector needs them
  set: {scan.enabled: true, namespaceSelector: {matchLabels: {team: a}}}
  documentSelector: {path: kind, value: ClusterRole}
  asserts:
  - contains: {path: rules, content: {apiGroups: [""], resources: [namespaces], verbs: [list]}}
- it: may not read them otherwise
  set: {scan.enabled: true}
  documentSelector: {path: kind, value: ClusterRole}
  asserts:
  - notContains: {path: rules, content: {apiGroups: [""], resources: [namespaces], verbs: [list]}}
- it: may get the release's own webhook configurations, and no others
  set: {scan.enabled: true}
  documentSelector: {path: kind, value: ClusterRole}
  asserts:
  - contains:
      path: rules
      content:
        apiGroups: [admissionregistration.k8s.io]
        resources: [mutatingwebhookconfigurations, validatingwebhookconfigurations]
        resourceNames: [guard-tempo-admission]
        verbs: [get]
