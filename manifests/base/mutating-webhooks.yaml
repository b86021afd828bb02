# Services get their annotations here; tenant ConfigMaps are only checked, so that a bad one is refused
# early. Never fails closed: what passes while this webhook is down is checked by the validating one.
# `tempo-admission policy webhooks` prints this for policy.yaml, and a test compares them. For a policy of your own
# print it anew: a webhook that is registered for less never sees the rest.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: tempo-admission
webhooks:
- name: services.tempo-admission.io
  clientConfig:
    service:
      name: tempo-admission
      namespace: tempo-admission
      port: 443
      path: /mutate
  admissionReviewVersions: [v1]
  failurePolicy: Ignore
  matchPolicy: Equivalent
  reinvocationPolicy: IfNeeded
  sideEffects: None
  timeoutSeconds: 3
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [services]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  namespaceSelector:
    matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: NotIn
      values: [kube-node-lease, kube-system, tempo-admission]
  objectSelector:
    matchLabels:
      app.kubernetes.io/name: tempo
- name: overrides.tempo-admission.io
  clientConfig:
    service:
      name: tempo-admission
      namespace: tempo-admission
      port: 443
      path: /mutate
  admissionReviewVersions: [v1]
  failurePolicy: Ignore
  matchPolicy: Equivalent
  reinvocationPolicy: IfNeeded
  sideEffects: None
  timeoutSeconds: 3
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [configmaps]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  namespaceSelector:
    matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: NotIn
      values: [kube-node-lease, kube-system, tempo-admission]
  objectSelector:
    matchLabels:
      app.kubernetes.io/name: tempo
  matchConditions:
  - name: has-overrides
    expression: |-
      ['overrides.yaml', 'overrides.yaml.gz'].exists(k, [object, oldObject].exists(o, o != null &&
        (k in o.?data.orValue({}) || k in o.?binaryData.orValue({}))))
- name: tenants.tempo-admission.io
  clientConfig:
    service:
      name: tempo-admission
      namespace: tempo-admission
      port: 443
      path: /mutate
  admissionReviewVersions: [v1]
  failurePolicy: Ignore
  matchPolicy: Equivalent
  reinvocationPolicy: IfNeeded
  sideEffects: None
  timeoutSeconds: 3
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [configmaps]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  namespaceSelector:
    matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: NotIn
      values: [kube-node-lease, kube-system, tempo-admission]
  objectSelector:
    matchLabels:
      tempo-admission.io/tenants: "true"
  matchConditions:
  - name: has-tenants
    expression: |-
      ['tenants.yaml', 'tenants.yaml.gz'].exists(k, [object, oldObject].exists(o, o != null &&
        (k in o.?data.orValue({}) || k in o.?binaryData.orValue({}))))
- name: config.tempo-admission.io
  clientConfig:
    service:
      name: tempo-admission
      namespace: tempo-admission
      port: 443
      path: /mutate
  admissionReviewVersions: [v1]
  failurePolicy: Ignore
  matchPolicy: Equivalent
  reinvocationPolicy: IfNeeded
  sideEffects: None
  timeoutSeconds: 3
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [configmaps]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  namespaceSelector:
    matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: NotIn
      values: [kube-node-lease, kube-system, tempo-admission]
  objectSelector:
    matchLabels:
      app.kubernetes.io/name: tempo
  matchConditions:
  - name: has-config
    expression: |-
      ['tempo.yaml', 'tempo.yaml.gz'].exists(k, [object, oldObject].exists(o, o != null &&
        (k in o.?data.orValue({}) || k in o.?binaryData.orValue({}))))
- name: services-by-chart.tempo-admission.io
  clientConfig:
    service:
      name: tempo-admission
      namespace: tempo-admission
      port: 443
      path: /mutate
  admissionReviewVersions: [v1]
  failurePolicy: Ignore
  matchPolicy: Equivalent
  reinvocationPolicy: IfNeeded
  sideEffects: None
  timeoutSeconds: 3
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [services]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  namespaceSelector:
    matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: NotIn
      values: [kube-node-lease, kube-system, tempo-admission]
  objectSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: NotIn
      values: [tempo]
    - key: helm.sh/chart
      operator: Exists
  matchConditions:
  - name: is-of-a-tempo-chart
    expression: |-
      (object != null && object.metadata.?labels[?'helm.sh/chart'].orValue('')
        .matches('^(grafana-tempo|tempo|tempo-distributed)-v?[0-9]+([._]|$)')) ||
      (oldObject != null && oldObject.metadata.?labels[?'helm.sh/chart'].orValue('')
        .matches('^(grafana-tempo|tempo|tempo-distributed)-v?[0-9]+([._]|$)'))
- name: overrides-by-chart.tempo-admission.io
  clientConfig:
    service:
      name: tempo-admission
      namespace: tempo-admission
      port: 443
      path: /mutate
  admissionReviewVersions: [v1]
  failurePolicy: Ignore
  matchPolicy: Equivalent
  reinvocationPolicy: IfNeeded
  sideEffects: None
  timeoutSeconds: 3
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [configmaps]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  namespaceSelector:
    matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: NotIn
      values: [kube-node-lease, kube-system, tempo-admission]
  objectSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: NotIn
      values: [tempo]
    - key: helm.sh/chart
      operator: Exists
  matchConditions:
  - name: is-of-a-tempo-chart
    expression: |-
      (object != null && object.metadata.?labels[?'helm.sh/chart'].orValue('')
        .matches('^(grafana-tempo|tempo|tempo-distributed)-v?[0-9]+([._]|$)')) ||
      (oldObject != null && oldObject.metadata.?labels[?'helm.sh/chart'].orValue('')
        .matches('^(grafana-tempo|tempo|tempo-distributed)-v?[0-9]+([._]|$)'))
  - name: has-overrides
    expression: |-
      ['overrides.yaml', 'overrides.yaml.gz'].exists(k, [object, oldObject].exists(o, o != null &&
        (k in o.?data.orValue({}) || k in o.?binaryData.orValue({}))))
- name: config-by-chart.tempo-admission.io
  clientConfig:
    service:
      name: tempo-admission
      namespace: tempo-admission
      port: 443
      path: /mutate
  admissionReviewVersions: [v1]
  failurePolicy: Ignore
  matchPolicy: Equivalent
  reinvocationPolicy: IfNeeded
  sideEffects: None
  timeoutSeconds: 3
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [configmaps]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  namespaceSelector:
    matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: NotIn
      values: [kube-node-lease, kube-system, tempo-admission]
  objectSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: NotIn
      values: [tempo]
    - key: helm.sh/chart
      operator: Exists
  matchConditions:
  - name: is-of-a-tempo-chart
    expression: |-
      (object != null && object.metadata.?labels[?'helm.sh/chart'].orValue('')
        .matches('^(grafana-tempo|tempo|tempo-distributed)-v?[0-9]+([._]|$)')) ||
      (oldObject != null && oldObject.metadata.?labels[?'helm.sh/chart'].orValue('')
        .matches('^(grafana-tempo|tempo|tempo-distributed)-v?[0-9]+([._]|$)'))
  - name: has-config
    expression: |-
      ['tempo.yaml', 'tempo.yaml.gz'].exists(k, [object, oldObject].exists(o, o != null &&
        (k in o.?data.orValue({}) || k in o.?binaryData.orValue({}))))
- name: unlabelled.tempo-admission.io
  clientConfig:
    service:
      name: tempo-admission
      namespace: tempo-admission
      port: 443
      path: /mutate
  admissionReviewVersions: [v1]
  failurePolicy: Ignore
  matchPolicy: Equivalent
  reinvocationPolicy: IfNeeded
  sideEffects: None
  timeoutSeconds: 3
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [configmaps]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  namespaceSelector:
    matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: NotIn
      values: [kube-node-lease, kube-system, tempo-admission]
  objectSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: NotIn
      values: [tempo]
  matchConditions:
  - name: may-be-tempos
    expression: |-
      (object != null && object.metadata.?name.orValue('').contains('tempo')) ||
      (object != null && (
        'tempo.yaml' in object.?data.orValue({}) ||
        'tempo.yaml.gz' in object.?data.orValue({}) ||
        'tempo.yaml' in object.?binaryData.orValue({}) ||
        'tempo.yaml.gz' in object.?binaryData.orValue({})))
  - name: is-of-no-tempo-chart
    expression: |-
      !(object != null && object.metadata.?labels[?'helm.sh/chart'].orValue('')
        .matches('^(grafana-tempo|tempo|tempo-distributed)-v?[0-9]+([._]|$)'))
  - name: has-files
    expression: |-
      ['overrides.yaml', 'overrides.yaml.gz', 'tempo.yaml', 'tempo.yaml.gz'].exists(k, [object, oldObject].exists(o, o != null &&
        (k in o.?data.orValue({}) || k in o.?binaryData.orValue({}))))
