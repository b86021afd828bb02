# The installation that the manual assumes. Your own values follow in a second file: see docs/install.md.

policy:
  # Refuses all that stops Tempo or loses traces.
  preset: recommended
  # Whoever may write ConfigMaps in Tempo's namespace may confirm a loss of traces there.
  ownersConfirm: true

# Grants the webhook `get` on ConfigMaps in all namespaces, so that it can check a workload together with the files that it mounts.
readConfigMaps:
  enabled: true

# Grants the webhook `create` on Events in all namespaces, so that it can record each write that it refuses or would refuse.
events:
  enabled: true

# With failurePolicy=Fail, an outage of the webhook holds back Tempo's new workloads together with its ConfigMaps. It grants no RBAC permission.
rolloutsFailClosed: true
