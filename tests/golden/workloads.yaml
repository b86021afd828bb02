Tempo 3 on the files of Tempo 2:
  default:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  spec.template: Tempo 3.0.3 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 1) because of config/unknown-field; store a file that it loads first; for the cause, run: tempo-admission scan -n tempo --tempo-version 3.0.3 [manifest/would-not-start]'
    warnings:
    - 'pier-compactor spec.template: the image is Tempo 3.0.3, but the version label is 2.10.8; check its files with: tempo-admission scan -n tempo --tempo-version 3.0.3 [manifest/version-differs]'
  default, dry run:
    warnings:
    - 'pier-compactor spec.template: Tempo 3.0.3 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 1) because of config/unknown-field [manifest/would-not-start]'
    - 'pier-compactor spec.template: the image is Tempo 3.0.3, but the version label is 2.10.8; check its files with: tempo-admission scan -n tempo --tempo-version 3.0.3 [manifest/version-differs]'
  recommended:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  spec.template: Tempo 3.0.3 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 1) because of config/unknown-field; store a file that it loads first; for the cause, run: tempo-admission scan -n tempo --tempo-version 3.0.3 [manifest/would-not-start]'
    warnings:
    - 'pier-compactor spec.template: refused: Tempo 3.0.3 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 1) because of config/unknown-field [manifest/would-not-start]'
    - 'pier-compactor spec.template: the image is Tempo 3.0.3, but the version label is 2.10.8; check its files with: tempo-admission scan -n tempo --tempo-version 3.0.3 [manifest/version-differs]'
  recommended, dry run:
    warnings:
    - 'pier-compactor spec.template: Tempo 3.0.3 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 1) because of config/unknown-field [manifest/would-not-start]'
a creation:
  default: {}
  default, dry run: {}
  recommended: {}
  recommended, dry run: {}
a creation before its files:
  default:
    warnings:
    - 'pier-compactor spec.template: ConfigMap ''pier-config'' was not checked, because it does not exist [configmap/not-read]'
  default, dry run:
    warnings:
    - 'pier-compactor spec.template: ConfigMap ''pier-config'' was not checked, because it does not exist [configmap/not-read]'
  recommended:
    warnings:
    - 'pier-compactor spec.template: ConfigMap ''pier-config'' was not checked, because it does not exist [configmap/not-read]'
  recommended, dry run:
    warnings:
    - 'pier-compactor spec.template: ConfigMap ''pier-config'' was not checked, because it does not exist [configmap/not-read]'
a creation on a typo:
  default:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  spec.template: Tempo 2.10.8 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field; the update of ConfigMap ''pier-config'' was probably refused; an earlier warning or the Event Refused says why [manifest/would-not-start]'
  default, dry run:
    warnings:
    - 'pier-compactor spec.template: Tempo 2.10.8 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
  recommended:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  spec.template: Tempo 2.10.8 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field; the update of ConfigMap ''pier-config'' was probably refused; an earlier warning or the Event Refused says why [manifest/would-not-start]'
  recommended, dry run:
    warnings:
    - 'pier-compactor spec.template: Tempo 2.10.8 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
a file in a Secret:
  default:
    warnings:
    - 'pier-compactor spec.template: the policy would no longer check the tempo.yaml, now in the Secret ''pier''; set secrets: true in the policy''s rule ''config'' [manifest/leaves-policy]'
    - 'pier-compactor spec.template: some tenants: retention changes; traces may be lost; to keep them, set compaction.block_retention in the tenant''s overrides to its current retention (tempo-admission tenants --cluster -n tempo shows it) [change/not-known]'
    - 'pier-compactor spec.template: tenants without overrides: retention changes; traces may be lost; keep the current retention (tempo-admission tenants --cluster -n tempo shows it) [change/not-known]'
    - 'pier-compactor spec.template: the tenants'' overrides may change; traces may be lost; check that no tenant gets a shorter retention [change/not-known]'
  default, dry run:
    warnings:
    - 'pier-compactor spec.template: the policy would no longer check the tempo.yaml, now in the Secret ''pier''; set secrets: true in the policy''s rule ''config'' [manifest/leaves-policy]'
    - 'pier-compactor spec.template: some tenants: retention changes; traces may be lost; to keep them, set compaction.block_retention in the tenant''s overrides to its current retention (tempo-admission tenants --cluster -n tempo shows it) [change/not-known]'
    - 'pier-compactor spec.template: tenants without overrides: retention changes; traces may be lost; keep the current retention (tempo-admission tenants --cluster -n tempo shows it) [change/not-known]'
    - 'pier-compactor spec.template: the tenants'' overrides may change; traces may be lost; check that no tenant gets a shorter retention [change/not-known]'
  recommended:
    warnings:
    - 'pier-compactor spec.template: the policy would no longer check the tempo.yaml, now in the Secret ''pier''; set secrets: true in the policy''s rule ''config'' [manifest/leaves-policy]'
    - 'pier-compactor spec.template: some tenants: retention changes; traces may be lost; to keep them, set compaction.block_retention in the tenant''s overrides to its current retention (tempo-admission tenants --cluster -n tempo shows it) [change/not-known]'
    - 'pier-compactor spec.template: tenants without overrides: retention changes; traces may be lost; keep the current retention (tempo-admission tenants --cluster -n tempo shows it) [change/not-known]'
    - 'pier-compactor spec.template: the tenants'' overrides may change; traces may be lost; check that no tenant gets a shorter retention [change/not-known]'
  recommended, dry run:
    warnings:
    - 'pier-compactor spec.template: the policy would no longer check the tempo.yaml, now in the Secret ''pier''; set secrets: true in the policy''s rule ''config'' [manifest/leaves-policy]'
a longer retention in a variable:
  default: {}
  default, dry run: {}
  recommended: {}
  recommended, dry run: {}
a missing ConfigMap:
  default:
    warnings:
    - 'pier-compactor spec.template: ConfigMap ''absent'' was not checked, because it does not exist [configmap/not-read]'
    - 'pier-compactor spec.template: some tenants: retention changes; traces may be lost; to keep them, set compaction.block_retention in the tenant''s overrides to its current retention (tempo-admission tenants --cluster -n tempo shows it) [change/not-known]'
    - 'pier-compactor spec.template: tenants without overrides: retention changes; traces may be lost; keep the current retention (tempo-admission tenants --cluster -n tempo shows it) [change/not-known]'
    - 'pier-compactor spec.template: the tenants'' overrides may change; traces may be lost; check that no tenant gets a shorter retention [change/not-known]'
  default, dry run:
    warnings:
    - 'pier-compactor spec.template: ConfigMap ''absent'' was not checked, because it does not exist [configmap/not-read]'
    - 'pier-compactor spec.template: some tenants: retention changes; traces may be lost; to keep them, set compaction.block_retention in the tenant''s overrides to its current retention (tempo-admission tenants --cluster -n tempo shows it) [change/not-known]'
    - 'pier-compactor spec.template: tenants without overrides: retention changes; traces may be lost; keep the current retention (tempo-admission tenants --cluster -n tempo shows it) [change/not-known]'
    - 'pier-compactor spec.template: the tenants'' overrides may change; traces may be lost; check that no tenant gets a shorter retention [change/not-known]'
  recommended:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  spec.template: Tempo would not start, because ConfigMap ''absent'' does not exist; store the ConfigMap first; if it was refused, that refusal has the cause [manifest/would-not-start]'
    warnings:
    - 'pier-compactor spec.template: refused: Tempo would not start, because ConfigMap ''absent'' does not exist; store the ConfigMap first; if it was refused, that refusal has the cause [manifest/would-not-start]'
  recommended, dry run:
    warnings:
    - 'pier-compactor spec.template: ConfigMap ''absent'' was not checked, because it does not exist [configmap/not-read]'
a missing key:
  default:
    warnings:
    - 'pier-compactor spec.template: Tempo 2.10.7 would not start with ConfigMap ''pier-runtime'' because of scan/missing-file [manifest/would-not-start]'
  default, dry run:
    warnings:
    - 'pier-compactor spec.template: Tempo 2.10.7 would not start with ConfigMap ''pier-runtime'' because of scan/missing-file [manifest/would-not-start]'
  recommended:
    warnings:
    - 'pier-compactor spec.template: Tempo 2.10.7 would not start with ConfigMap ''pier-runtime'' because of scan/missing-file [manifest/would-not-start]'
  recommended, dry run:
    warnings:
    - 'pier-compactor spec.template: Tempo 2.10.7 would not start with ConfigMap ''pier-runtime'' because of scan/missing-file [manifest/would-not-start]'
a patch release:
  default: {}
  default, dry run: {}
  recommended: {}
  recommended, dry run: {}
a patch release on a typo:
  default:
    warnings:
    - 'pier-compactor spec.template: Tempo 2.10.7 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
    - 'pier-compactor spec.template: Tempo 2.10.7 would not start with ConfigMap ''pier-runtime'' (overrides, line 8) because of overrides/unknown-field [manifest/would-not-start]'
  default, dry run:
    warnings:
    - 'pier-compactor spec.template: Tempo 2.10.7 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
    - 'pier-compactor spec.template: Tempo 2.10.7 would not start with ConfigMap ''pier-runtime'' (overrides, line 8) because of overrides/unknown-field [manifest/would-not-start]'
  recommended:
    warnings:
    - 'pier-compactor spec.template: Tempo 2.10.7 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
    - 'pier-compactor spec.template: Tempo 2.10.7 would not start with ConfigMap ''pier-runtime'' (overrides, line 8) because of overrides/unknown-field [manifest/would-not-start]'
  recommended, dry run:
    warnings:
    - 'pier-compactor spec.template: Tempo 2.10.7 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
a restart:
  default: {}
  default, dry run: {}
  recommended: {}
  recommended, dry run: {}
a restart on a typo:
  default: {}
  default, dry run: {}
  recommended:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  spec.template: Tempo 2.10.8 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field; store a file that it loads first; for the cause, run: kubectl -n tempo get configmap pier-config pier-runtime -o yaml | tempo-admission check - WORKLOAD.yaml [manifest/would-not-start]'
    warnings:
    - 'pier-compactor spec.template: refused: Tempo 2.10.8 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
  recommended, dry run:
    warnings:
    - 'pier-compactor spec.template: Tempo 2.10.8 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
a restart on the file of Tempo 3:
  default: {}
  default, dry run: {}
  recommended:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  spec.template: a 2.x compactor keeps 14 days on this tempo.yaml, which sets only the retention of backend_worker; older traces are deleted; store the tempo.yaml for this version of Tempo first; or confirm the change in the policy''s suppressions [change/loses-traces]'
    - '    - {code: change/loses-traces, namespaces: ["tempo"], release: "pier", path: compactor.compaction.block_retention, newValue: "14d", until: "DAY", reason: intended}'
    - '  with the webhook''s Helm chart, add such an entry to the value policy.suppressions'
    warnings:
    - 'pier-compactor spec.template: refused: a 2.x compactor keeps 14 days on this tempo.yaml, which sets only the retention of backend_worker; older traces are deleted [change/loses-traces]'
    - 'to confirm it, add to the policy''s suppressions: - {code: change/loses-traces, namespaces: [''tempo''], release: ''pier'', path: compactor.compaction.block_retention, newValue: ''14d'', until: ''DAY'', reason: intended}'
  recommended, dry run:
    warnings:
    - 'pier-compactor spec.template: a 2.x compactor keeps 14 days on this tempo.yaml, which sets only the retention of backend_worker; older traces are deleted; store the tempo.yaml for this version of Tempo first [change/loses-traces]'
a shorter retention in a flag:
  default:
    warnings:
    - 'pier-compactor spec.template: tenants without overrides: retention gets shorter; traces older than 1d are deleted [change/loses-traces]'
  default, dry run:
    warnings:
    - 'pier-compactor spec.template: tenants without overrides: retention gets shorter; traces older than 1d are deleted [change/loses-traces]'
  recommended:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  spec.template: tenants without overrides: retention gets shorter; traces older than 1d are deleted; to keep them, set the flag -compactor.compaction.compaction.block-retention to the current retention (tempo-admission tenants --cluster -n tempo shows it); or confirm the change in the policy''s suppressions [change/loses-traces]'
    - '    - {code: change/loses-traces, namespaces: ["tempo"], release: "pier", path: compactor.compaction.block_retention, newValue: "1d", until: "DAY", reason: intended}'
    - '  with the webhook''s Helm chart, add such an entry to the value policy.suppressions'
    warnings:
    - 'pier-compactor spec.template: refused: tenants without overrides: retention gets shorter; traces older than 1d are deleted [change/loses-traces]'
    - 'to confirm it, add to the policy''s suppressions: - {code: change/loses-traces, namespaces: [''tempo''], release: ''pier'', path: compactor.compaction.block_retention, newValue: ''1d'', until: ''DAY'', reason: intended}'
  recommended, dry run:
    warnings:
    - 'pier-compactor spec.template: tenants without overrides: retention gets shorter; traces older than 1d are deleted [change/loses-traces]'
a shorter retention in a variable:
  default:
    warnings:
    - 'pier-compactor spec.template: tenants without overrides: retention gets shorter; older traces are deleted; keep the current retention (tempo-admission tenants --cluster -n tempo shows it) [change/loses-traces]'
  default, dry run:
    warnings:
    - 'pier-compactor spec.template: tenants without overrides: retention gets shorter; older traces are deleted; keep the current retention (tempo-admission tenants --cluster -n tempo shows it) [change/loses-traces]'
  recommended:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  spec.template: tenants without overrides: retention gets shorter; older traces are deleted; keep the current retention (tempo-admission tenants --cluster -n tempo shows it); or confirm the change in the policy''s suppressions [change/loses-traces]'
    - '    - {code: change/loses-traces, namespaces: ["tempo"], release: "pier", newValue: "rollout-65f7aec8691d", until: "DAY", reason: intended}'
    - '  with the webhook''s Helm chart, add such an entry to the value policy.suppressions'
    warnings:
    - 'pier-compactor spec.template: refused: tenants without overrides: retention gets shorter; older traces are deleted [change/loses-traces]'
    - 'to confirm it, add to the policy''s suppressions: - {code: change/loses-traces, namespaces: [''tempo''], release: ''pier'', newValue: ''rollout-65f7aec8691d'', until: ''DAY'', reason: intended}'
  recommended, dry run:
    warnings:
    - 'pier-compactor spec.template: tenants without overrides: retention gets shorter; older traces are deleted; keep the current retention (tempo-admission tenants --cluster -n tempo shows it) [change/loses-traces]'
a shorter retention in hashed tenants:
  default:
    warnings:
    - 'pier-compactor spec.template: some tenants: retention gets shorter; older traces are deleted [change/loses-traces]'
  default, dry run:
    warnings:
    - 'pier-compactor spec.template: some tenants: retention gets shorter; older traces are deleted [change/loses-traces]'
  recommended:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  spec.template: some tenants: retention gets shorter; older traces are deleted; to keep them, set compaction.block_retention in the tenant''s overrides to its current retention (tempo-admission tenants --cluster -n tempo shows it); or confirm the change in the policy''s suppressions [change/loses-traces]'
    - '    - {code: change/loses-traces, namespaces: ["tempo"], release: "pier", newValue: "rollout-301a6b57ab08", until: "DAY", reason: intended}'
    - '  with the webhook''s Helm chart, add such an entry to the value policy.suppressions'
    warnings:
    - 'pier-compactor spec.template: refused: some tenants: retention gets shorter; older traces are deleted [change/loses-traces]'
    - 'to confirm it, add to the policy''s suppressions: - {code: change/loses-traces, namespaces: [''tempo''], release: ''pier'', newValue: ''rollout-301a6b57ab08'', until: ''DAY'', reason: intended}'
  recommended, dry run:
    warnings:
    - 'pier-compactor spec.template: some tenants: retention gets shorter; older traces are deleted [change/loses-traces]'
a typo beside missing tenants:
  default:
    warnings:
    - 'pier-compactor spec.template: ConfigMap ''pier-runtime'' was not checked, because it does not exist [configmap/not-read]'
    - 'pier-compactor spec.template: Tempo 2.10.7 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
  default, dry run:
    warnings:
    - 'pier-compactor spec.template: ConfigMap ''pier-runtime'' was not checked, because it does not exist [configmap/not-read]'
    - 'pier-compactor spec.template: Tempo 2.10.7 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
  recommended:
    warnings:
    - 'pier-compactor spec.template: ConfigMap ''pier-runtime'' was not checked, because it does not exist [configmap/not-read]'
    - 'pier-compactor spec.template: Tempo 2.10.7 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
  recommended, dry run:
    warnings:
    - 'pier-compactor spec.template: Tempo 2.10.7 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
a variable from a Secret:
  default:
    warnings:
    - 'pier-compactor spec.template: tenants without overrides: retention changes; traces may be lost; keep the current retention (tempo-admission tenants --cluster -n tempo shows it) [change/not-known]'
  default, dry run:
    warnings:
    - 'pier-compactor spec.template: tenants without overrides: retention changes; traces may be lost; keep the current retention (tempo-admission tenants --cluster -n tempo shows it) [change/not-known]'
  recommended:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  spec.template: tenants without overrides: retention changes; traces may be lost; keep the current retention (tempo-admission tenants --cluster -n tempo shows it); or confirm the change in the policy''s suppressions [change/not-known]'
    - '    - {code: change/not-known, namespaces: ["tempo"], release: "pier", newValue: "rollout-1ce65caae9c5", until: "DAY", reason: intended}'
    - '  with the webhook''s Helm chart, add such an entry to the value policy.suppressions'
    warnings:
    - 'pier-compactor spec.template: refused: tenants without overrides: retention changes; traces may be lost [change/not-known]'
    - 'to confirm it, add to the policy''s suppressions: - {code: change/not-known, namespaces: [''tempo''], release: ''pier'', newValue: ''rollout-1ce65caae9c5'', until: ''DAY'', reason: intended}'
  recommended, dry run:
    warnings:
    - 'pier-compactor spec.template: tenants without overrides: retention changes; traces may be lost; keep the current retention (tempo-admission tenants --cluster -n tempo shows it) [change/not-known]'
a variable that may be any flag:
  default: {}
  default, dry run: {}
  recommended: {}
  recommended, dry run: {}
an image of another name:
  default:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  spec.template: Tempo would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field; store a file that it loads first; for the cause, run: kubectl -n tempo get configmap pier-config pier-runtime -o yaml | tempo-admission check - WORKLOAD.yaml [manifest/would-not-start]'
  default, dry run:
    warnings:
    - 'pier-compactor spec.template: Tempo would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
  recommended:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  spec.template: Tempo would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field; store a file that it loads first; for the cause, run: kubectl -n tempo get configmap pier-config pier-runtime -o yaml | tempo-admission check - WORKLOAD.yaml [manifest/would-not-start]'
    warnings:
    - 'pier-compactor spec.template: refused: Tempo would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
  recommended, dry run:
    warnings:
    - 'pier-compactor spec.template: Tempo would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
an image without a version:
  default:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  spec.template: Tempo would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field; store a file that it loads first; for the cause, run: kubectl -n tempo get configmap pier-config pier-runtime -o yaml | tempo-admission check - WORKLOAD.yaml [manifest/would-not-start]'
  default, dry run:
    warnings:
    - 'pier-compactor spec.template: Tempo would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
  recommended:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  spec.template: Tempo would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field; store a file that it loads first; for the cause, run: kubectl -n tempo get configmap pier-config pier-runtime -o yaml | tempo-admission check - WORKLOAD.yaml [manifest/would-not-start]'
    warnings:
    - 'pier-compactor spec.template: refused: Tempo would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
  recommended, dry run:
    warnings:
    - 'pier-compactor spec.template: Tempo would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
an init container that verifies:
  default: {}
  default, dry run: {}
  recommended: {}
  recommended, dry run: {}
an unknown flag:
  default:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  spec.template: Tempo 2.10.8 would not start because of manifest/unknown-flag: unknown flag ''-typo'' in Deployment ''pier-compactor'': Tempo does not start; remove it; most settings exist only in tempo.yaml [manifest/would-not-start]'
    warnings:
    - 'pier-compactor spec.template: unknown flag ''-typo'' in Deployment ''pier-compactor'': Tempo does not start; remove it; most settings exist only in tempo.yaml [manifest/unknown-flag]'
  default, dry run:
    warnings:
    - 'pier-compactor spec.template: Tempo 2.10.8 would not start because of manifest/unknown-flag: unknown flag ''-typo'' in Deployment ''pier-compactor'': Tempo does not start; remove it; most settings exist only in tempo.yaml [manifest/would-not-start]'
    - 'pier-compactor spec.template: unknown flag ''-typo'' in Deployment ''pier-compactor'': Tempo does not start; remove it; most settings exist only in tempo.yaml [manifest/unknown-flag]'
  recommended:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  spec.template: Tempo 2.10.8 would not start because of manifest/unknown-flag: unknown flag ''-typo'' in Deployment ''pier-compactor'': Tempo does not start; remove it; most settings exist only in tempo.yaml [manifest/would-not-start]'
    warnings:
    - 'pier-compactor spec.template: refused: Tempo 2.10.8 would not start because of manifest/unknown-flag: unknown flag ''-typo'' in Deployment ''pier-compactor'': Tempo does not start; remove it; most settings exist only in tempo.yaml [manifest/would-not-start]'
    - 'pier-compactor spec.template: unknown flag ''-typo'' in Deployment ''pier-compactor'': Tempo does not start; remove it; most settings exist only in tempo.yaml [manifest/unknown-flag]'
  recommended, dry run:
    warnings:
    - 'pier-compactor spec.template: Tempo 2.10.8 would not start because of manifest/unknown-flag: unknown flag ''-typo'' in Deployment ''pier-compactor'': Tempo does not start; remove it; most settings exist only in tempo.yaml [manifest/would-not-start]'
    - 'pier-compactor spec.template: unknown flag ''-typo'' in Deployment ''pier-compactor'': Tempo does not start; remove it; most settings exist only in tempo.yaml [manifest/unknown-flag]'
another bucket in a hashed tempo.yaml:
  default:
    warnings:
    - 'pier-compactor spec.template: the storage moves: storage.trace.gcs.bucket_name changes; stored traces cannot be read; keep the old place, or copy the blocks to the new one first [change/loses-traces]'
  default, dry run:
    warnings:
    - 'pier-compactor spec.template: the storage moves: storage.trace.gcs.bucket_name changes; stored traces cannot be read; keep the old place, or copy the blocks to the new one first [change/loses-traces]'
  recommended:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  spec.template: the storage moves: storage.trace.gcs.bucket_name changes; stored traces cannot be read; keep the old place, or copy the blocks to the new one first; or confirm the change in the policy''s suppressions [change/loses-traces]'
    - '    - {code: change/loses-traces, namespaces: ["tempo"], release: "pier", newValue: "rollout-f96cd612ec45", until: "DAY", reason: intended}'
    - '  with the webhook''s Helm chart, add such an entry to the value policy.suppressions'
    warnings:
    - 'pier-compactor spec.template: refused: the storage moves: storage.trace.gcs.bucket_name changes; stored traces cannot be read [change/loses-traces]'
    - 'to confirm it, add to the policy''s suppressions: - {code: change/loses-traces, namespaces: [''tempo''], release: ''pier'', newValue: ''rollout-f96cd612ec45'', until: ''DAY'', reason: intended}'
  recommended, dry run:
    warnings:
    - 'pier-compactor spec.template: the storage moves: storage.trace.gcs.bucket_name changes; stored traces cannot be read; keep the old place, or copy the blocks to the new one first [change/loses-traces]'
the repair of a failing workload:
  default:
    warnings:
    - 'pier-compactor spec.template: Tempo 2.10.7 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
  default, dry run:
    warnings:
    - 'pier-compactor spec.template: Tempo 2.10.7 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
  recommended:
    warnings:
    - 'pier-compactor spec.template: Tempo 2.10.7 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
  recommended, dry run:
    warnings:
    - 'pier-compactor spec.template: Tempo 2.10.7 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
