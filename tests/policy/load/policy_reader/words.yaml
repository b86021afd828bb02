apiVersion: tempo-admission.io/v1alpha1
kind: Policy
mode: off
services:
- name: nordic
  mode: off
  namespaces: [se, no, "dk"]
  selector: {matchLabels: {tracing: On, y: "yes", "n": none}}
  annotations: {example.com/traced: yes}
