# The webhooks that `tempo-admission policy webhooks --fail-closed` closes for the built-in policy.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: tempo-admission
webhooks:
- name: overrides.tempo-admission.io
  failurePolicy: Fail
- name: tenants.tempo-admission.io
  failurePolicy: Fail
- name: config.tempo-admission.io
  failurePolicy: Fail
- name: config-secrets.tempo-admission.io
  failurePolicy: Fail
- name: overrides-by-chart.tempo-admission.io
  failurePolicy: Fail
- name: config-by-chart.tempo-admission.io
  failurePolicy: Fail
- name: config-secrets-by-chart.tempo-admission.io
  failurePolicy: Fail
