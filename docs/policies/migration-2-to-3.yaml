# For the time before an upgrade from Tempo 2.10 to 3.0. Both files are checked for 3.0 only: whoever writes
# them is warned, and neither is refused, not even if 2.10 does not load it. Afterwards, remove this policy.
apiVersion: tempo-admission.io/v1alpha1
kind: Policy
extends: default
workloadMode: warn
operatorMode: warn
lossMode: warn
tempo:
  version: "3.0"
tenants:
- name: overrides
  reason: Tempo 3.0 refuses the legacy format and fields that are gone
  mode: warn
configs:
- name: config
  reason: Tempo 3.0 does not start with settings of compactors and ingesters
  mode: warn
