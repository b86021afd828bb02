apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: tempo-admission
webhooks:
- name: config.tempo-admission.io
  failurePolicy: Fail
- name: config-by-chart.tempo-admission.io
  failurePolicy: Fail
