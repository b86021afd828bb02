Tempo 3 on the files of Tempo 2:
  dry run:
    warnings:
    - '[dry run] the real write may be refused: pier-compactor: Tempo 3.0.3 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 1) because of config/unknown-field [manifest/would-not-start]'
  write:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  Tempo 3.0.3 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 1) because of config/unknown-field. Store a file that it loads first. For the cause, run: tempo-admission scan -n tempo --tempo-version 3.0.3 [manifest/would-not-start]'
    warnings:
    - 'pier-compactor: The image is Tempo 3.0.3, but the version label is 2.10.8. Check its files with: tempo-admission scan -n tempo --tempo-version 3.0.3 [manifest/version-differs]'
a creation:
  dry run: {}
  write: {}
a creation before its files:
  dry run:
    warnings:
    - 'pier-compactor: The pods cannot start until ConfigMap ''pier-config'' exists. [configmap/not-read]'
  write:
    warnings:
    - 'pier-compactor: The pods cannot start until ConfigMap ''pier-config'' exists. [configmap/not-read]'
a creation on a typo:
  dry run:
    warnings:
    - '[dry run] the real write may be refused: pier-compactor: Tempo 2.10.8 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
  write:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  Tempo 2.10.8 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field. The update of ConfigMap ''pier-config'' was probably refused. An earlier warning or the Event Refused says why. [manifest/would-not-start]'
a file in a Secret:
  dry run:
    warnings:
    - 'pier-compactor: tempo.yaml moves into a Secret, so the workload cannot be compared. Unless its Helm release was checked as a whole, compare the retention and storage. [change/not-known]'
  write:
    warnings:
    - 'pier-compactor: tempo.yaml moves into a Secret, so the workload cannot be compared. Unless its Helm release was checked as a whole, compare the retention and storage. [change/not-known]'
a longer retention in a variable:
  dry run: {}
  write: {}
a missing ConfigMap:
  dry run:
    warnings:
    - 'pier-compactor: The pods cannot start until ConfigMap ''absent'' exists. The real write may be refused, unless the ConfigMap is stored first. [configmap/not-read]'
  write:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  Tempo would not start, because ConfigMap ''absent'' does not exist. Store the ConfigMap first. If it was refused, that refusal has the cause. [manifest/would-not-start]'
a missing key:
  dry run:
    warnings:
    - 'pier-compactor: Tempo 2.10.7 would not start with ConfigMap ''pier-runtime'' because of scan/missing-file [manifest/would-not-start]'
  write:
    warnings:
    - 'pier-compactor: Tempo 2.10.7 would not start with ConfigMap ''pier-runtime'' because of scan/missing-file [manifest/would-not-start]'
a patch release:
  dry run: {}
  write: {}
a patch release on a typo:
  dry run:
    warnings:
    - 'pier-compactor: Tempo 2.10.7 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
  write:
    warnings:
    - 'pier-compactor: Tempo 2.10.7 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
    - 'pier-compactor: Tempo 2.10.7 would not start with ConfigMap ''pier-runtime'' (overrides, line 8) because of overrides/unknown-field [manifest/would-not-start]'
a restart:
  dry run: {}
  write: {}
a restart on a typo:
  dry run:
    warnings:
    - '[dry run] the real write may be refused: pier-compactor: Tempo 2.10.8 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
  write:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  Tempo 2.10.8 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field. Store a file that it loads first. For the cause, run: kubectl -n tempo get configmap pier-config pier-runtime -o yaml | tempo-admission check - WORKLOAD.yaml [manifest/would-not-start]'
a restart on the file of Tempo 3:
  dry run:
    warnings:
    - '[dry run] the real write may be refused: pier-compactor: A 2.x compactor keeps 14 days on this tempo.yaml, which sets only the retention of backend_worker. Older traces would be deleted. [change/loses-traces]'
  write:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  A 2.x compactor keeps 14 days on this tempo.yaml, which sets only the retention of backend_worker. Older traces would be deleted. Store the tempo.yaml for this version of Tempo first. Or confirm the change in the policy''s suppressions. [change/loses-traces]'
    - '    - {code: change/loses-traces, namespaces: ["tempo"], release: "pier", path: compactor.compaction.block_retention, newValue: "14d", until: "DAY", reason: intended}'
    - '  To confirm, have the webhook''s administrators add that entry to policy.suppressions in its Helm values, and try again.'
a shorter retention in a flag:
  dry run:
    warnings:
    - '[dry run] the real write may be refused: pier-compactor: The default retention would fall to 1d. Traces older than 1d would be deleted. [change/loses-traces]'
  write:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  The default retention would fall to 1d. Traces older than 1d would be deleted. To keep them, set the flag -compactor.compaction.compaction.block-retention to the current retention (tempo-admission tenants --cluster -n tempo shows it). Or confirm the change in the policy''s suppressions. [change/loses-traces]'
    - '    - {code: change/loses-traces, namespaces: ["tempo"], release: "pier", path: compactor.compaction.block_retention, newValue: "1d", until: "DAY", reason: intended}'
    - '  To confirm, have the webhook''s administrators add that entry to policy.suppressions in its Helm values, and try again.'
a shorter retention in a variable:
  dry run:
    warnings:
    - '[dry run] the real write may be refused: pier-compactor: The default retention would fall. Older traces would be deleted. Keep the current retention (tempo-admission tenants --cluster -n tempo shows it). [change/loses-traces]'
  write:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  The default retention would fall. Older traces would be deleted. Keep the current retention (tempo-admission tenants --cluster -n tempo shows it). Or confirm the change in the policy''s suppressions. [change/loses-traces]'
    - '    - {code: change/loses-traces, namespaces: ["tempo"], release: "pier", newValue: "rollout-65f7aec8691d", until: "DAY", reason: intended}'
    - '  To confirm, have the webhook''s administrators add that entry to policy.suppressions in its Helm values, and try again.'
a shorter retention in hashed tenants:
  dry run:
    warnings:
    - '[dry run] the real write may be refused: pier-compactor: The retention of some tenants would fall. Older traces would be deleted. [change/loses-traces]'
  write:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  The retention of some tenants would fall. Older traces would be deleted. To keep them, set compaction.block_retention in the tenant''s overrides to its current retention (tempo-admission tenants --cluster -n tempo shows it). Or confirm the change in the policy''s suppressions. [change/loses-traces]'
    - '    - {code: change/loses-traces, namespaces: ["tempo"], release: "pier", newValue: "rollout-301a6b57ab08", until: "DAY", reason: intended}'
    - '  To confirm, have the webhook''s administrators add that entry to policy.suppressions in its Helm values, and try again.'
a typo beside missing tenants:
  dry run:
    warnings:
    - 'pier-compactor: Tempo 2.10.7 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
  write:
    warnings:
    - 'pier-compactor: The pods cannot start until ConfigMap ''pier-runtime'' exists. [configmap/not-read]'
    - 'pier-compactor: Tempo 2.10.7 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
a variable from a Secret:
  dry run:
    warnings:
    - '[dry run] the real write may be refused: pier-compactor: The default retention would change. Traces may be lost. Keep the current retention (tempo-admission tenants --cluster -n tempo shows it). [change/not-known]'
  write:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  The default retention would change. Traces may be lost. Keep the current retention (tempo-admission tenants --cluster -n tempo shows it). Or confirm the change in the policy''s suppressions. [change/not-known]'
    - '    - {code: change/not-known, namespaces: ["tempo"], release: "pier", newValue: "rollout-1ce65caae9c5", until: "DAY", reason: intended}'
    - '  To confirm, have the webhook''s administrators add that entry to policy.suppressions in its Helm values, and try again.'
a variable that may be any flag:
  dry run: {}
  write: {}
an image of another name:
  dry run:
    warnings:
    - '[dry run] the real write may be refused: pier-compactor: Tempo would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
  write:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  Tempo would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field. Store a file that it loads first. For the cause, run: kubectl -n tempo get configmap pier-config pier-runtime -o yaml | tempo-admission check - WORKLOAD.yaml [manifest/would-not-start]'
an image without a version:
  dry run:
    warnings:
    - '[dry run] the real write may be refused: pier-compactor: Tempo would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
  write:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  Tempo would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field. Store a file that it loads first. For the cause, run: kubectl -n tempo get configmap pier-config pier-runtime -o yaml | tempo-admission check - WORKLOAD.yaml [manifest/would-not-start]'
an init container that verifies:
  dry run: {}
  write: {}
an unknown flag:
  dry run:
    warnings:
    - '[dry run] the real write may be refused: pier-compactor: For Tempo 2.10.8, unknown flag ''-typo'' in Deployment ''pier-compactor'': Tempo would not start (manifest/unknown-flag). Remove it. Most settings exist only in tempo.yaml. [manifest/would-not-start]'
    - 'pier-compactor: Unknown flag ''-typo'' in Deployment ''pier-compactor'': Tempo would not start. Remove it. Most settings exist only in tempo.yaml. [manifest/unknown-flag]'
  write:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  For Tempo 2.10.8, unknown flag ''-typo'' in Deployment ''pier-compactor'': Tempo would not start (manifest/unknown-flag). Remove it. Most settings exist only in tempo.yaml. [manifest/would-not-start]'
    warnings:
    - 'pier-compactor: Unknown flag ''-typo'' in Deployment ''pier-compactor'': Tempo would not start. Remove it. Most settings exist only in tempo.yaml. [manifest/unknown-flag]'
another bucket in a hashed tempo.yaml:
  dry run:
    warnings:
    - '[dry run] the real write may be refused: pier-compactor: The storage would move, because storage.trace.gcs.bucket_name changes. Stored traces would become unreadable. Keep the old place, or copy the blocks to the new one first. [change/loses-traces]'
  write:
    refusal:
    - '1 error in Deployment tempo/pier-compactor:'
    - '  The storage would move, because storage.trace.gcs.bucket_name changes. Stored traces would become unreadable. Keep the old place, or copy the blocks to the new one first. Or confirm the change in the policy''s suppressions. [change/loses-traces]'
    - '    - {code: change/loses-traces, namespaces: ["tempo"], release: "pier", newValue: "rollout-f96cd612ec45", until: "DAY", reason: intended}'
    - '  To confirm, have the webhook''s administrators add that entry to policy.suppressions in its Helm values, and try again.'
the repair of a failing workload:
  dry run:
    warnings:
    - 'pier-compactor: Tempo 2.10.7 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
  write:
    warnings:
    - 'pier-compactor: Tempo 2.10.7 would not start with ConfigMap ''pier-config'' (tempo.yaml, line 13) because of config/unknown-field [manifest/would-not-start]'
