# The installation that the manual assumes. Your own values follow in a second file: see docs/install.md.
# Both settings are off by default, because they widen who can do what.

policy:
  # Whoever may write ConfigMaps in Tempo's namespace may confirm a loss of traces there.
  ownersConfirm: true

# Grants the webhook `create` on Events in all namespaces, so that it can record each write that it refuses or would refuse.
events:
  enabled: true
