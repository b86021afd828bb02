# `tempo-admission policy preset recommended` prints the preset. Add only what differs: see docs/policy.md.
apiVersion: tempo-admission.io/v1alpha1
kind: Policy
extends: recommended
mode: audit
