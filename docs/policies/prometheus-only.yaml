# Annotations for Prometheus, and nothing else: no ConfigMap is checked, and no webhook sends one.
apiVersion: tempo-admission.io/v1alpha1
kind: Policy
extends: default
tenants:
- {name: overrides, mode: "off"}
- {name: declared-tenants, mode: "off"}
configs:
- {name: config, mode: "off"}
