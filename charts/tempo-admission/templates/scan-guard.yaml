{{- if and (.Values.scan).enabled (.Values.scan).annotate }}
{{- $name := include "tempo-admission.scanName" . }}
{{- $labels := set (include "tempo-admission.labels" . | fromYaml) "app.kubernetes.io/component" "scan" }}
{{- $charts := (include "tempo-admission.policy" . | fromJson).recognize.charts | default list }}
# The right to patch Services could redirect any traffic, and RBAC cannot narrow it to annotations.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  {{- dict "name" $name "labels" $labels | toYaml | nindent 2 }}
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
    - name: is-the-scanner
      expression: request.userInfo.username == 'system:serviceaccount:{{ include "tempo-admission.namespace" . }}:{{ $name }}'
  validations:
    - message: the scanner may patch only Tempo's Services
      expression: >-
        oldObject.metadata.?labels[?'app.kubernetes.io/name'].orValue('') == 'tempo' ||
        oldObject.metadata.?labels[?'helm.sh/chart'].orValue('').matches('^({{ sortAlpha $charts | join "|" }})-v?[0-9]')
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
  {{- dict "name" $name "labels" $labels | toYaml | nindent 2 }}
spec:
  policyName: {{ $name | quote }}
  validationActions: [Deny]
{{- end }}
