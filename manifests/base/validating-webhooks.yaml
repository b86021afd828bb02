# The final decision on the final object, after all mutating webhooks.
# Fails open here; the overlay "enforce" lets those for Tempo's files fail closed.
# `tempo-admission policy webhooks` prints this for policy.yaml, and a test compares them. For a policy of your own
# print it anew: a webhook that is registered for less never sees the rest.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: tempo-admission
webhooks:
- name: services.tempo-admission.io
  clientConfig:
    service:
      name: tempo-admission
      namespace: tempo-admission
      port: 443
      path: /validate
  admissionReviewVersions: [v1]
  failurePolicy: Ignore
  matchPolicy: Equivalent
  sideEffects: None
  timeoutSeconds: 10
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
      path: /validate
  admissionReviewVersions: [v1]
  failurePolicy: Ignore
  matchPolicy: Equivalent
  sideEffects: None
  timeoutSeconds: 10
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
  - name: changes-the-object
    expression: |-
      object == null || oldObject == null ||
      object.?data != oldObject.?data || object.?binaryData != oldObject.?binaryData ||
      object.?immutable != oldObject.?immutable ||
      object.metadata.?labels != oldObject.metadata.?labels ||
      object.metadata.?annotations != oldObject.metadata.?annotations ||
      object.metadata.?ownerReferences.orValue([]).exists(r,
        !(r in oldObject.metadata.?ownerReferences.orValue([])))
- name: tenants.tempo-admission.io
  clientConfig:
    service:
      name: tempo-admission
      namespace: tempo-admission
      port: 443
      path: /validate
  admissionReviewVersions: [v1]
  failurePolicy: Ignore
  matchPolicy: Equivalent
  sideEffects: None
  timeoutSeconds: 10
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
  - name: changes-the-object
    expression: |-
      object == null || oldObject == null ||
      object.?data != oldObject.?data || object.?binaryData != oldObject.?binaryData ||
      object.?immutable != oldObject.?immutable ||
      object.metadata.?labels != oldObject.metadata.?labels ||
      object.metadata.?annotations != oldObject.metadata.?annotations ||
      object.metadata.?ownerReferences.orValue([]).exists(r,
        !(r in oldObject.metadata.?ownerReferences.orValue([])))
- name: config.tempo-admission.io
  clientConfig:
    service:
      name: tempo-admission
      namespace: tempo-admission
      port: 443
      path: /validate
  admissionReviewVersions: [v1]
  failurePolicy: Ignore
  matchPolicy: Equivalent
  sideEffects: None
  timeoutSeconds: 10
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
  - name: changes-the-object
    expression: |-
      object == null || oldObject == null ||
      object.?data != oldObject.?data || object.?binaryData != oldObject.?binaryData ||
      object.?immutable != oldObject.?immutable ||
      object.metadata.?labels != oldObject.metadata.?labels ||
      object.metadata.?annotations != oldObject.metadata.?annotations ||
      object.metadata.?ownerReferences.orValue([]).exists(r,
        !(r in oldObject.metadata.?ownerReferences.orValue([])))
- name: config-secrets.tempo-admission.io
  clientConfig:
    service:
      name: tempo-admission
      namespace: tempo-admission
      port: 443
      path: /validate
  admissionReviewVersions: [v1]
  failurePolicy: Ignore
  matchPolicy: Equivalent
  sideEffects: None
  timeoutSeconds: 10
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [secrets]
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
  - name: changes-the-object
    expression: |-
      object == null || oldObject == null ||
      object.?data != oldObject.?data || object.?binaryData != oldObject.?binaryData ||
      object.?immutable != oldObject.?immutable ||
      object.metadata.?labels != oldObject.metadata.?labels ||
      object.metadata.?annotations != oldObject.metadata.?annotations ||
      object.metadata.?ownerReferences.orValue([]).exists(r,
        !(r in oldObject.metadata.?ownerReferences.orValue([])))
- name: services-by-chart.tempo-admission.io
  clientConfig:
    service:
      name: tempo-admission
      namespace: tempo-admission
      port: 443
      path: /validate
  admissionReviewVersions: [v1]
  failurePolicy: Ignore
  matchPolicy: Equivalent
  sideEffects: None
  timeoutSeconds: 10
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
      path: /validate
  admissionReviewVersions: [v1]
  failurePolicy: Ignore
  matchPolicy: Equivalent
  sideEffects: None
  timeoutSeconds: 10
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
  - name: changes-the-object
    expression: |-
      object == null || oldObject == null ||
      object.?data != oldObject.?data || object.?binaryData != oldObject.?binaryData ||
      object.?immutable != oldObject.?immutable ||
      object.metadata.?labels != oldObject.metadata.?labels ||
      object.metadata.?annotations != oldObject.metadata.?annotations ||
      object.metadata.?ownerReferences.orValue([]).exists(r,
        !(r in oldObject.metadata.?ownerReferences.orValue([])))
- name: config-by-chart.tempo-admission.io
  clientConfig:
    service:
      name: tempo-admission
      namespace: tempo-admission
      port: 443
      path: /validate
  admissionReviewVersions: [v1]
  failurePolicy: Ignore
  matchPolicy: Equivalent
  sideEffects: None
  timeoutSeconds: 10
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
  - name: changes-the-object
    expression: |-
      object == null || oldObject == null ||
      object.?data != oldObject.?data || object.?binaryData != oldObject.?binaryData ||
      object.?immutable != oldObject.?immutable ||
      object.metadata.?labels != oldObject.metadata.?labels ||
      object.metadata.?annotations != oldObject.metadata.?annotations ||
      object.metadata.?ownerReferences.orValue([]).exists(r,
        !(r in oldObject.metadata.?ownerReferences.orValue([])))
- name: config-secrets-by-chart.tempo-admission.io
  clientConfig:
    service:
      name: tempo-admission
      namespace: tempo-admission
      port: 443
      path: /validate
  admissionReviewVersions: [v1]
  failurePolicy: Ignore
  matchPolicy: Equivalent
  sideEffects: None
  timeoutSeconds: 10
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [secrets]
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
  - name: changes-the-object
    expression: |-
      object == null || oldObject == null ||
      object.?data != oldObject.?data || object.?binaryData != oldObject.?binaryData ||
      object.?immutable != oldObject.?immutable ||
      object.metadata.?labels != oldObject.metadata.?labels ||
      object.metadata.?annotations != oldObject.metadata.?annotations ||
      object.metadata.?ownerReferences.orValue([]).exists(r,
        !(r in oldObject.metadata.?ownerReferences.orValue([])))
- name: unlabelled.tempo-admission.io
  clientConfig:
    service:
      name: tempo-admission
      namespace: tempo-admission
      port: 443
      path: /validate
  admissionReviewVersions: [v1]
  failurePolicy: Ignore
  matchPolicy: Equivalent
  sideEffects: None
  timeoutSeconds: 10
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
- name: workloads.tempo-admission.io
  clientConfig:
    service:
      name: tempo-admission
      namespace: tempo-admission
      port: 443
      path: /validate
  admissionReviewVersions: [v1]
  failurePolicy: Ignore
  matchPolicy: Equivalent
  sideEffects: None
  timeoutSeconds: 10
  rules:
  - apiGroups: [apps]
    apiVersions: [v1]
    resources: [deployments, statefulsets, daemonsets]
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
  - name: runs-tempo
    expression: |-
      object.spec.template.spec.containers.exists(c,
        (c.?command.orValue([]) + c.?args.orValue([])).exists(a, a.contains('config.file')))
  - name: changes-pods
    expression: |-
      oldObject == null || object.spec.template != oldObject.spec.template ||
      (oldObject.spec.?replicas.orValue(1) == 0 && object.spec.?replicas.orValue(1) > 0) ||
      (object.spec.?replicas.orValue(1) < oldObject.spec.?replicas.orValue(1) &&
        object.spec.?persistentVolumeClaimRetentionPolicy.?whenScaled.orValue('') == 'Delete')
- name: workloads-by-chart.tempo-admission.io
  clientConfig:
    service:
      name: tempo-admission
      namespace: tempo-admission
      port: 443
      path: /validate
  admissionReviewVersions: [v1]
  failurePolicy: Ignore
  matchPolicy: Equivalent
  sideEffects: None
  timeoutSeconds: 10
  rules:
  - apiGroups: [apps]
    apiVersions: [v1]
    resources: [deployments, statefulsets, daemonsets]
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
  - name: runs-tempo
    expression: |-
      object.spec.template.spec.containers.exists(c,
        (c.?command.orValue([]) + c.?args.orValue([])).exists(a, a.contains('config.file')))
  - name: changes-pods
    expression: |-
      oldObject == null || object.spec.template != oldObject.spec.template ||
      (oldObject.spec.?replicas.orValue(1) == 0 && object.spec.?replicas.orValue(1) > 0) ||
      (object.spec.?replicas.orValue(1) < oldObject.spec.?replicas.orValue(1) &&
        object.spec.?persistentVolumeClaimRetentionPolicy.?whenScaled.orValue('') == 'Delete')
- name: operator.tempo-admission.io
  clientConfig:
    service:
      name: tempo-admission
      namespace: tempo-admission
      port: 443
      path: /validate
  admissionReviewVersions: [v1]
  failurePolicy: Ignore
  matchPolicy: Equivalent
  sideEffects: None
  timeoutSeconds: 10
  rules:
  - apiGroups: [tempo.grafana.com]
    apiVersions: [v1alpha1]
    resources: [tempostacks, tempomonolithics]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  namespaceSelector:
    matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: NotIn
      values: [kube-node-lease, kube-system, tempo-admission]
  objectSelector: {}
- name: releases.tempo-admission.io
  clientConfig:
    service:
      name: tempo-admission
      namespace: tempo-admission
      port: 443
      path: /validate
  admissionReviewVersions: [v1]
  failurePolicy: Ignore
  matchPolicy: Equivalent
  sideEffects: None
  timeoutSeconds: 10
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [secrets]
    operations: [CREATE]
    scope: Namespaced
  namespaceSelector:
    matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: NotIn
      values: [kube-node-lease, kube-system, tempo-admission]
  objectSelector:
    matchLabels:
      owner: helm
    matchExpressions:
    - key: status
      operator: In
      values: [pending-install, pending-upgrade]
  matchConditions:
  - name: is-a-listed-release
    expression: |-
      object.metadata.?labels[?'name'].orValue('').matches('^(tempo|tempo-.*|.*-tempo|.*-tempo-.*)$') &&
      authorizer.group('').resource('configmaps').namespace(request.namespace).check('get').allowed()
