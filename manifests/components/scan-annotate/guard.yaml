# The right to patch Services could redirect any traffic, and RBAC cannot narrow it to annotations.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: tempo-admission-scan
  labels:
    app.kubernetes.io/name: tempo-admission
    app.kubernetes.io/part-of: tempo-admission
spec:
  failurePolicy: Fail
  matchConstraints:
    # The API server's defaults are written out, so that GitOps tools see no drift.
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [services], operations: [UPDATE], scope: Namespaced}
  matchConditions:
    # kustomize cannot change an expression, so this holds in any namespace, and with a prefix or suffix.
    - name: is-the-scanner
      expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:.*tempo-admission-scan')
  validations:
    - message: the scanner may patch only Tempo's Services
      expression: >-
        oldObject.metadata.?labels[?'app.kubernetes.io/name'].orValue('') == 'tempo' ||
        oldObject.metadata.?labels[?'helm.sh/chart'].orValue('').matches('^(grafana-tempo|tempo|tempo-distributed)-v?[0-9]')
    - message: the scanner may not patch a LoadBalancer
      expression: oldObject.spec.type != 'LoadBalancer'
    - message: the scanner may change nothing but annotations
      expression: >-
        object.spec == oldObject.spec &&
        object.metadata.?labels == oldObject.metadata.?labels &&
        object.metadata.?finalizers == oldObject.metadata.?finalizers &&
        object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences &&
        object.metadata.?generateName == oldObject.metadata.?generateName
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: tempo-admission-scan
  labels:
    app.kubernetes.io/name: tempo-admission
    app.kubernetes.io/part-of: tempo-admission
spec:
  policyName: tempo-admission-scan
  validationActions: [Deny]
