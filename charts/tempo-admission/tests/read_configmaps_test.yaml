suite: reading ConfigMaps
release: {name: guard, namespace: platform}
set: {certificates.source: openshift}
tests:
- it: grants nothing if it is turned off
  set: {readConfigMaps.enabled: false}
  asserts: &nothing
  - {template: role.yaml, hasDocuments: {count: 0}}
  - {template: networkpolicy.yaml, notExists: {path: spec.egress}}
  - {template: deployment.yaml, equal: {path: spec.template.spec.automountServiceAccountToken, value: false}}
  - {template: deployment.yaml, notContains: {path: "spec.template.spec.containers[0].args", content: --read-configmaps}}

- it: grants nothing with the values of an earlier release
  set: {readConfigMaps: null}
  asserts: *nothing

- it: grants nothing to a service account that is brought without a name
  set: {serviceAccount.create: false}
  asserts: *nothing

- it: grants nothing to a service account that is named default
  set: {serviceAccount: {create: false, name: default}}
  asserts: *nothing

- it: gives the pods the flag and a token
  template: deployment.yaml
  asserts:
  - equal: {path: spec.template.spec.automountServiceAccountToken, value: true}
  - contains: {path: "spec.template.spec.containers[0].args", content: --read-configmaps}

- it: grants get on ConfigMaps alone, to the account of the pods
  template: role.yaml
  set: {serviceAccount: {create: false, name: mine}}
  asserts:
  - documentIndex: 0
    equal: {path: rules, value: [{apiGroups: [""], resources: [configmaps], verbs: [get]}]}
  - documentIndex: 1
    equal: {path: subjects, value: [{kind: ServiceAccount, name: mine, namespace: platform}]}

- it: refuses to turn it on for the default account
  template: role.yaml
  set: {readConfigMaps.enabled: true, serviceAccount.create: false}
  asserts:
  - failedTemplate: {errorPattern: set serviceAccount.name}

- it: opens the usual ports of an API server
  template: networkpolicy.yaml
  asserts: &usual
  - equal: {path: spec.egress, value: [{ports: [{port: 443}, {port: 6443}, {port: 8443}]}]}

- it: opens them with the values of an earlier release too
  template: networkpolicy.yaml
  set: {readConfigMaps: {enabled: true, egress: null}}
  asserts: *usual

- it: opens only what is named
  template: networkpolicy.yaml
  set:
    readConfigMaps:
      egress: &rules [{to: [{ipBlock: {cidr: 192.0.2.0/28}}], ports: [{port: 16443}]}]
  asserts:
  - equal: {path: spec.egress, value: *rules}
