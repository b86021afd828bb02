# Hooks for pre-commit; tempo-admission must be on the PATH. How to use them: docs/ci.md
- id: tempo-manifests
  name: Tempo's manifests
  description: Checks Tempo's settings anywhere in the repository; `args` limits it to other files or directories
  language: system
  entry: tempo-admission check
  args: [.]
  always_run: true # `check` follows files of many types, and deleting one can break another.
  pass_filenames: false
- id: tempo-overrides
  name: Tempo's per-tenant overrides
  description: Checks per-tenant overrides files by name; `files` sets another pattern
  language: system
  entry: tempo-admission check --overrides
  files: (^|/)overrides\.ya?ml$
  require_serial: true
- id: tempo-config
  name: Tempo's configuration
  description: Checks files named tempo.yaml; `files` sets another pattern
  language: system
  entry: tempo-admission check --config
  files: (^|/)tempo\.ya?ml$
  require_serial: true
