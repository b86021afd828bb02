// Every kind of finding, in the order of the pages in docs/findings, which explain them:
//   FINDING(constant, code, effect, meaning[, other members of FindingInfo])
// A code is never renamed, and its meaning never changes.

FINDING(yaml_syntax, "yaml/syntax", refused, "the file is not valid YAML")
FINDING(yaml_encoding, "yaml/encoding", refused, "bytes that are not valid UTF-8 or UTF-16")
FINDING(yaml_control_character, "yaml/control-character", refused,
        "a control character that YAML does not allow")
FINDING(yaml_not_a_mapping, "yaml/not-a-mapping", refused, "the file is not a mapping")
FINDING(yaml_unknown_anchor, "yaml/unknown-anchor", refused, "an alias to an unknown anchor")
FINDING(yaml_alias_cycle, "yaml/alias-cycle", refused,
        "an alias inside the value that it refers to")
FINDING(yaml_alias_expansion, "yaml/alias-expansion", refused,
        "aliases that expand to far more than was written")
FINDING(yaml_too_large, "yaml/too-large", error,
        "too many bytes for this program: the file is not read")
FINDING(yaml_too_many_nodes, "yaml/too-many-nodes", error,
        "too many values for this program: the file is not read to the end")
FINDING(yaml_too_deep, "yaml/too-deep", error, "nested too deeply for this program",
        .otherwise = "Tempo refuses the file too, if go-yaml does")
FINDING(yaml_too_costly, "yaml/too-costly", error,
        "too much work for this program: the file is not read to the end")
FINDING(yaml_merge, "yaml/merge", refused, "a merge key (`<<`) with something other than a mapping")
FINDING(yaml_tag, "yaml/tag", refused, "a tag that does not fit the value")
FINDING(yaml_complex_key, "yaml/complex-key", refused, "a mapping or a list as a key")
FINDING(yaml_indented_text, "yaml/indented-text", refused,
        "a string of several lines, the first indented, which go-yaml cannot read back")
FINDING(yaml_duplicate_key, "yaml/duplicate-key", refused, "a duplicate key in a mapping",
        .cause = Cause::duplicate)

FINDING(env_bad_reference, "env/bad-reference", refused,
        "a malformed `${...}`: Tempo cannot expand the file, whatever the environment")
FINDING(env_negative_length, "env/negative-length", fatal_load,
        "`${NAME:0:-1}`: Tempo crashes when it expands the file")
FINDING(env_open_reference, "env/open-reference", error,
        "an unclosed `${...}`: Tempo reads what follows as part of it")
FINDING(env_yaml_syntax, "env/yaml-syntax", error,
        "after expansion, a value may contain YAML syntax that changes the rest of the file")
FINDING(env_whole_tenant, "env/whole-tenant", error,
        "a reference in place of a whole tenant: if it expands to nothing, running pods crash")

FINDING(overrides_unknown_field, "overrides/unknown-field", refused, "an unknown field")
FINDING(overrides_field_of_other_version, "overrides/field-of-other-version", refused,
        "a field that only another version of Tempo has")
FINDING(overrides_misplaced_field, "overrides/misplaced-field", refused,
        "a field in the wrong section")
FINDING(overrides_foreign_field, "overrides/foreign-field", refused, "a limit of Loki or Mimir")
FINDING(overrides_wrong_type, "overrides/wrong-type", refused, "a value of the wrong type")
FINDING(overrides_duplicate_key, "overrides/duplicate-key", refused, "a duplicate key in a mapping",
        .cause = Cause::duplicate)
FINDING(overrides_null_tenant, "overrides/null-tenant", fatal_load,
        "an empty tenant: running pods crash when they reload the file")
FINDING(overrides_legacy_format, "overrides/legacy-format", refused,
        "the flat format, in a version of Tempo that refuses it")
FINDING(overrides_mixed_formats, "overrides/mixed-formats", refused,
        "the flat and the scoped format in one file")
FINDING(overrides_histogram_mode, "overrides/histogram-mode", refused, "an unknown histogram mode")
FINDING(overrides_span_name_sanitization, "overrides/span-name-sanitization", refused,
        "an unknown span name sanitization mode")
FINDING(overrides_bucket_factor, "overrides/bucket-factor", refused,
        "a native histogram bucket factor that is not greater than 1")
FINDING(overrides_histogram_buckets, "overrides/histogram-buckets", refused,
        "histogram buckets that are not in ascending order")
FINDING(overrides_cost_attribution_label, "overrides/cost-attribution-label", refused,
        "a cost attribution dimension whose label is reserved or already used")
FINDING(overrides_tenant_shard_size, "overrides/tenant-shard-size", refused,
        "a shard size below the replication factor")
FINDING(overrides_dedicated_column, "overrides/dedicated-column", refused,
        "a dedicated column with an unknown name, type or scope, or a duplicate")
FINDING(overrides_fatal_value, "overrides/fatal-value", fatal_later,
        "a value that crashes Tempo when it is used")
FINDING(overrides_newer_field, "overrides/newer-field", warning,
        "a field that the version checked does not have, and this Tempo may be newer",
        .otherwise = "error for an unknown patch, directly below a tenant, or beside `overrides`")
FINDING(overrides_older_field, "overrides/older-field", warning,
        "a field that no version known here has, and this Tempo is older than those")
FINDING(overrides_no_rate_limit, "overrides/no-rate-limit", warning,
        "a tenant without a rate limit: every span of the tenant is refused",
        .impact = Impact::outage)
FINDING(overrides_legacy_deprecated, "overrides/legacy-deprecated", warning,
        "the flat format, which Tempo 3.0 refuses by default")
FINDING(overrides_small_tenant_shard_size, "overrides/small-tenant-shard-size", warning,
        "a shard size of 1 or 2, which the charts' replication factor of 3 refuses")
FINDING(overrides_unchecked_value, "overrides/unchecked-value", warning,
        "a value that this version accepts unchecked and a later one refuses")
FINDING(overrides_too_many_dedicated_columns, "overrides/too-many-dedicated-columns", warning,
        "more dedicated columns than Tempo stores")
FINDING(overrides_tenant_named_defaults, "overrides/tenant-named-defaults", warning,
        "a tenant named `defaults`, which does not set the defaults")
FINDING(overrides_tenant_named_field, "overrides/tenant-named-field", warning,
        "a tenant with the name of a field: a level is probably missing")
FINDING(overrides_glob_tenant, "overrides/glob-tenant", warning,
        "a tenant name that looks like a glob; Tempo has no globs")
FINDING(overrides_rewritten_tenant, "overrides/rewritten-tenant", warning,
        "an unquoted tenant name that YAML reads as something else")
FINDING(overrides_tenant_id, "overrides/tenant-id", warning, "a tenant ID that no request can have")
FINDING(overrides_reserved_tenant_id, "overrides/reserved-tenant-id", warning,
        "the name of an object that Tempo keeps in its bucket")
FINDING(overrides_bare_duration, "overrides/bare-duration", warning,
        "a duration without a unit, which means nanoseconds")
FINDING(overrides_cut_float, "overrides/cut-float", warning,
        "a fraction that Tempo truncates to a whole number")
FINDING(overrides_negative_number, "overrides/negative-number", warning,
        "a negative limit, which is undefined")
FINDING(overrides_tiny_size, "overrides/tiny-size", warning,
        "a rate, burst or trace size below 1,000 bytes, which hardly a span fits")
FINDING(overrides_ignored_field, "overrides/ignored-field", warning,
        "a field that has no effect here")
FINDING(overrides_dangerous_switch, "overrides/dangerous-switch", warning,
        "a switch that should not stay on")
FINDING(overrides_unknown_forwarder, "overrides/unknown-forwarder", warning,
        "a forwarder that is not among those of Tempo")
FINDING(overrides_unknown_processor, "overrides/unknown-processor", warning, "an unknown processor")
FINDING(overrides_collection_interval, "overrides/collection-interval", warning,
        "a collection interval outside 15 seconds to 5 minutes")
FINDING(overrides_ingestion_slack, "overrides/ingestion-slack", warning,
        "an ingestion slack of more than 12 hours")
FINDING(overrides_label_name, "overrides/label-name", warning,
        "not a valid Prometheus label or metric name")
FINDING(overrides_intrinsic_dimension, "overrides/intrinsic-dimension", warning,
        "an unknown intrinsic dimension")
FINDING(overrides_dimension_mapping, "overrides/dimension-mapping", warning,
        "a dimension mapping without a name or source labels")
FINDING(overrides_filter_policy, "overrides/filter-policy", warning,
        "a filter policy that Tempo cannot use: the tenant has no metrics")
FINDING(overrides_filter_regex, "overrides/filter-regex", warning,
        "a filter's regular expression that does not compile")
FINDING(overrides_filter_intrinsic, "overrides/filter-intrinsic", warning,
        "a filter on an attribute that has the name of a span's intrinsic field")
FINDING(overrides_literal_credential, "overrides/literal-credential", warning,
        "a plaintext credential in remote-write headers")
FINDING(overrides_unexpanded_env, "overrides/unexpanded-env", warning,
        "`${...}`, in a Tempo that does not expand it")
FINDING(overrides_foreign_org_id, "overrides/foreign-org-id", warning,
        "remote-write headers with another tenant's `X-Scope-OrgID`")
FINDING(overrides_second_document, "overrides/second-document", warning,
        "a second YAML document, which Tempo does not read", .may_have_tenant = false)
FINDING(overrides_apply_limit, "overrides/apply-limit", warning,
        "close to the 256 KiB that client-side `kubectl apply` can store", .may_have_tenant = false)
FINDING(overrides_configmap_limit, "overrides/configmap-limit", warning,
        "close to the 1 MiB that a ConfigMap can hold", .may_have_tenant = false)

FINDING(config_unknown_field, "config/unknown-field", refused, "an unknown field in tempo.yaml")
FINDING(config_wrong_type, "config/wrong-type", refused, "a value of the wrong type in tempo.yaml")
FINDING(config_duplicate_key, "config/duplicate-key", refused, "a duplicate key in tempo.yaml",
        .cause = Cause::duplicate)
FINDING(config_invalid_block, "config/invalid-block", refused, "fields of tempo.yaml that conflict")
FINDING(config_dies_on_null, "config/dies-on-null", fatal_load,
        "a null that crashes Tempo while it loads tempo.yaml",
        .is_about_absence = true)
FINDING(config_dedicated_column, "config/dedicated-column", fatal_start,
        "a dedicated column in storage.trace with an unknown name, type or scope")
FINDING(config_interval, "config/interval", fatal_start,
        "an interval of 0 or less, which makes Tempo panic at startup")
FINDING(config_out_of_range, "config/out-of-range", fatal_start,
        "a number or duration that keeps a module of Tempo from starting")
FINDING(config_unknown_value, "config/unknown-value", fatal_start,
        "an unknown name in tempo.yaml: of a backend, codec, store, network, target and so on",
        .cause = Cause::not_allowed)
FINDING(config_contradiction, "config/contradiction", fatal_start,
        "contradictory values that keep Tempo from starting")
FINDING(config_empty_value, "config/empty-value", fatal_start,
        "an empty value that a module of Tempo needs to start", .cause = Cause::missing,
        .is_about_absence = true)
FINDING(config_legacy_overrides_disabled, "config/legacy-overrides-disabled", fatal_start,
        "overrides in the flat format, with which Tempo 3.0 does not start",
        .cause = Cause::forbidden)
FINDING(config_endpoint, "config/endpoint", fatal_start,
        "an S3 endpoint or a listen address in a form that Tempo cannot use")
FINDING(config_newer_field, "config/newer-field", warning,
        "a field that the version checked does not have, and this Tempo may be newer",
        .otherwise = "error for an unknown patch")
FINDING(config_older_field, "config/older-field", warning,
        "a field that no version known here has, and this Tempo is older than those")
FINDING(config_not_open_source, "config/not-open-source", warning,
        "the configuration of a commercial build of Tempo")
FINDING(config_open_structure, "config/open-structure", warning,
        "a variable in place of a whole block: the file is not judged")
FINDING(config_block_timeout, "config/block-timeout", warning,
        "completed blocks are dropped before queriers can find them")
FINDING(config_block_retention, "config/block-retention", warning,
        "a retention of 0, or one that ends before the next poll of the blocklist")
FINDING(config_zero_concurrency, "config/zero-concurrency", warning,
        "a concurrency of 0: Tempo uses its default instead")
FINDING(config_local_backend, "config/local-backend", warning,
        "the storage is a local disk, which Tempo's components cannot share")
FINDING(config_unused_bucket, "config/unused-bucket", warning,
        "a bucket that gets no traces, because the backend is local",
        .is_about_absence = true, .needs_all_values = true)
FINDING(config_s3_flush_size, "config/s3-flush-size", warning,
        "a compaction buffer below the 5 MB that S3 needs")
FINDING(config_v2_setting, "config/v2-setting", warning,
        "a setting of the old block format, which is not used")
FINDING(config_shared_storage, "config/shared-storage", warning,
        "traces and user-configurable overrides in the same place")
FINDING(config_native_aws_auth, "config/native-aws-auth", warning,
        "`native_aws_auth_enabled`, which Tempo ignores")
FINDING(config_legacy_cache, "config/legacy-cache", warning, "the deprecated `storage.trace.cache`")
FINDING(config_metrics_window, "config/metrics-window", warning,
        "metrics queries ask live-stores or generators for more than they keep",
        .may_disrupt = true, .impact = Impact::outage)
FINDING(config_span_logging, "config/span-logging", warning, "received or discarded spans are logged",
        .impact = Impact::minor)
FINDING(config_mcp_server, "config/mcp-server", warning,
        "the MCP server is enabled: traces may reach a language model", .impact = Impact::minor)
FINDING(config_concurrent_shards, "config/concurrent-shards", warning,
        "`concurrent_shards` above `query_shards`")
FINDING(config_query_shards, "config/query-shards", warning,
        "`query_shards` without effect, because `blocks_per_shard` is not 0")
FINDING(config_prune_age, "config/prune-age", warning,
        "finished jobs are dropped before all pods have polled the blocklist")
FINDING(config_block_versions, "config/block-versions", warning,
        "a block builder whose blocks and WAL have different versions")
FINDING(config_partition_assignment, "config/partition-assignment", warning,
        "a block builder whose partitions are assigned in two ways")
FINDING(config_ast_transformation, "config/ast-transformation", warning,
        "an unknown name in `query_frontend.skip_ast_transformations`")
FINDING(config_legacy_overrides, "config/legacy-overrides", warning,
        "overrides in the deprecated legacy format")
FINDING(config_too_many_dedicated_columns, "config/too-many-dedicated-columns", warning,
        "more dedicated columns in storage.trace than Tempo stores")
FINDING(config_changed_default, "config/changed-default", warning,
        "`check --upgrade`: the new version has another default, and the file sets nothing")
FINDING(config_fatal_default, "config/fatal-default", warning,
        "a default that crashes Tempo when a tenant uses it")
FINDING(config_bare_duration, "config/bare-duration", warning,
        "a duration without a unit in tempo.yaml, which means nanoseconds")
FINDING(config_invalid_receiver, "config/invalid-receiver", fatal_start,
        "a receiver with which the distributor does not start")
FINDING(config_unreachable_receiver, "config/unreachable-receiver", warning,
        "a receiver that other pods cannot reach", .may_disrupt = true)
FINDING(config_closed_port, "config/closed-port", warning,
        "a Service, a probe or a published port targets a port where Tempo does not answer it",
        .otherwise = "error if an update makes the probes of ready pods fail",
        .is_only_advice = true, .is_about_pod = true, .may_disrupt = true)
FINDING(config_idle_generator, "config/idle-generator", warning,
        "a metrics-generator that is partly configured, and makes no metrics")
FINDING(config_incomplete_storage, "config/incomplete-storage", warning,
        "storage without a backend, directory, bucket or endpoint: Tempo needs a flag to start",
        .cause = Cause::missing)
FINDING(config_broken_ring, "config/broken-ring", warning,
        "pods that do not find each other, or too few ingesters: traces are refused",
        .may_disrupt = true, .impact = Impact::outage)
FINDING(config_unexpanded_env, "config/unexpanded-env", warning,
        "`${NAME}` in a tempo.yaml that a container reads without `-config.expand-env`",
        .is_only_advice = true, .may_disrupt = true)
FINDING(config_scheduler_retention, "config/scheduler-retention", warning,
        "a retention that is set for the scheduler, although the workers delete the blocks")
FINDING(config_bucket_in_endpoint, "config/bucket-in-endpoint", warning,
        "an S3 endpoint that is the host of the bucket itself")
FINDING(config_message_size, "config/message-size", warning,
        "a limit for traces above the size of a gRPC message: such a trace cannot be read")
FINDING(config_udp_without_tenant, "config/udp-without-tenant", warning,
        "a UDP receiver with multitenancy: its spans name no tenant and are dropped")
FINDING(config_redis_mode, "config/redis-mode", warning,
        "a Redis whose addresses do not fit `single_node`: the cache may fail")
FINDING(config_kafka_partitions, "config/kafka-partitions", warning,
        "live-stores, block-builders and Kafka's partitions whose numbers do not fit together",
        .is_only_advice = true, .may_disrupt = true)
FINDING(config_unkept_path, "config/unkept-path", warning,
        "a directory with traces that is not on the container's volume", .is_only_advice = true,
        .is_about_pod = true)
FINDING(config_unwritable_path, "config/unwritable-path", warning,
        "a directory that Tempo's user may be unable to write", .is_only_advice = true,
        .is_about_pod = true)

FINDING(declared_wrong_type, "declared/wrong-type", error, "a value of the wrong type")
FINDING(declared_unknown_field, "declared/unknown-field", error, "an unknown field")
FINDING(declared_missing_field, "declared/missing-field", error, "a required field is missing")
FINDING(declared_unrendered_template, "declared/unrendered-template", error,
        "an unrendered `{{ ... }}` template")
FINDING(declared_more_documents, "declared/more-documents", warning,
        "a second YAML document, which nothing reads", .may_have_tenant = false)
FINDING(declared_bad_name, "declared/bad-name", error,
        "a name that Tempo, the admin API or Kubernetes refuses")
FINDING(declared_shell_metacharacter, "declared/shell-metacharacter", error,
        "a name with a character that a shell would interpret")
FINDING(declared_reserved_name, "declared/reserved-name", error,
        "a name that Tempo uses for its own objects")
FINDING(declared_long_name, "declared/long-name", warning,
        "a name so long that names derived from it are refused")
FINDING(declared_duplicate_name, "declared/duplicate-name", error,
        "two declarations with the same name")
FINDING(declared_bad_status, "declared/bad-status", error, "an unknown status")
FINDING(declared_unknown_tenant, "declared/unknown-tenant", error,
        "an access policy refers to a tenant that is not declared",
        .is_about_absence = true,
        .needs_all_values = true)
FINDING(declared_unknown_policy, "declared/unknown-policy", error,
        "a token refers to an access policy that is not declared",
        .is_about_absence = true,
        .needs_all_values = true)
FINDING(declared_wildcard_realm, "declared/wildcard-realm", error,
        "an access policy covers all tenants, and the webhook's policy does not allow that")
FINDING(declared_bad_label_policy, "declared/bad-label-policy", error,
        "a label policy is not a valid selector")
FINDING(declared_unknown_scope, "declared/unknown-scope", error, "an unknown scope")
FINDING(declared_admin_scope, "declared/admin-scope", error,
        "an access policy has the scope `admin`, and the webhook's policy does not allow that")
FINDING(declared_duplicate_scope, "declared/duplicate-scope", warning, "a scope is listed twice")
FINDING(declared_unenforceable, "declared/unenforceable", error,
        "a declaration that is empty, or that the gateway cannot enforce",
        .needs_all_values = true)
FINDING(declared_unknown_backend, "declared/unknown-backend", error,
        "a backend other than `gateway` and `admin-api`")
FINDING(declared_missing_expiration, "declared/missing-expiration", warning,
        "a token that never expires", .otherwise = "error if the policy has `requireExpiration`")
FINDING(declared_bad_timestamp, "declared/bad-timestamp", error,
        "an expiration that is not an RFC 3339 timestamp")
FINDING(declared_expired, "declared/expired", warning, "an expiration in the past")
FINDING(declared_expires_soon, "declared/expires-soon", warning,
        "a token that expires within 14 days")
FINDING(declared_expiration_too_far, "declared/expiration-too-far", error,
        "an expiration later than the policy allows")
FINDING(declared_secret_namespace, "declared/secret-namespace", error,
        "a Secret in a namespace that the policy does not allow")
FINDING(declared_system_namespace, "declared/system-namespace", warning,
        "a Secret in one of Kubernetes' own namespaces")
FINDING(declared_secret_in_clear, "declared/secret-in-clear", error,
        "a plaintext credential, in the declaration or in another key of its ConfigMap")

FINDING(values_ignored_key, "values/ignored-key", warning,
        "Helm values: a key that this version of the chart does not read",
        .otherwise = "error if it is meant to hold tenants", .may_have_tenant = false)
FINDING(values_one_string, "values/one-string", warning,
        "Helm values: tenants as one string, which only old charts render as a file",
        .may_have_tenant = false)
FINDING(values_second_document, "values/second-document", warning,
        "Helm values: values in several documents, of which Helm 3 reads only the first",
        .may_have_tenant = false)
FINDING(values_changed_key, "values/changed-key", warning,
        "Helm values: a key that Helm changes because YAML does not read it as a string")
FINDING(values_changed_value, "values/changed-value", warning,
        "Helm values: a value that Helm changes")
FINDING(values_lost_value, "values/lost-value", warning,
        "Helm values: a value that Helm drops because of a duplicate key")
FINDING(values_not_rendered, "values/not-rendered", error,
        "Helm values: a value that Helm cannot render")

FINDING(annotation_bad_value, "annotation/bad-value", warning,
        "a value that is ignored or rejected by whatever reads the annotation")
FINDING(annotation_wrong_object, "annotation/wrong-object", warning,
        "an annotation that is read on other objects, not on Services")
FINDING(annotation_headless_service, "annotation/headless-service", warning,
        "a load balancer or DNS annotation on a headless Service")
FINDING(annotation_fixed_at_creation, "annotation/fixed-at-creation", warning,
        "a change of an annotation that is read only when a Service is created")
FINDING(annotation_deprecated, "annotation/deprecated", warning,
        "a deprecated or removed annotation or value")

FINDING(service_would_patch, "service/would-patch", warning,
        "modes `warn` and `audit`: an annotation that `enforce` would add or update",
        .is_only_advice = true)
FINDING(service_missing_annotation, "service/missing-annotation", warning,
        "`/validate`: an annotation of the rule is missing", .cause = Cause::missing,
        .otherwise = "error if the rule has `required: true`")
FINDING(service_different_value, "service/different-value", warning,
        "an annotation has another value than the rule's; it is kept")
FINDING(service_unresolved_template, "service/unresolved-template", warning,
        "a value template that the Service cannot fill in; the annotation is left out")
FINDING(service_annotations_too_large, "service/annotations-too-large", warning,
        "the annotations would exceed 256 KiB, so none are added")
FINDING(service_scrapes_memberlist, "service/scrapes-memberlist", warning,
        "Prometheus would scrape port 7946, which does not speak HTTP")
FINDING(service_not_scraped, "service/not-scraped", warning,
        "a Service with Tempo's HTTP port that gets no annotations for Prometheus",
        .is_only_advice = true)
FINDING(service_malformed_metadata, "service/malformed-metadata", warning,
        "labels or annotations that are not a map of strings; the Service is left alone",
        .is_only_advice = true)

FINDING(configmap_not_base64, "configmap/not-base64", error,
        "a key of `binaryData` is not valid base64", .may_have_tenant = false)
FINDING(configmap_not_gzip, "configmap/not-gzip", refused,
        "the key ends in `.gz`, but its content is not gzip", .may_have_tenant = false)
FINDING(configmap_gzip_unsupported, "configmap/gzip-unsupported", refused,
        "a gzip file for a Tempo older than 2.7, which does not unpack it")
FINDING(configmap_empty_gzip, "configmap/empty-gzip", refused,
        "the gzip file is empty or contains only comments")
FINDING(configmap_unpacks_too_large, "configmap/unpacks-too-large", error,
        "the gzip file unpacks to more than the limit, so it was not read to the end")
FINDING(configmap_single_tenant, "configmap/single-tenant", warning,
        "tenants in a Tempo whose `multitenancy_enabled` is off")
FINDING(configmap_overrides_not_read, "configmap/overrides-not-read", warning,
        "`per_tenant_override_config` in tempo.yaml does not name the file with the tenants",
        .may_have_tenant = false)
FINDING(configmap_missing_forwarder, "configmap/missing-forwarder", warning,
        "a tenant's forwarder that `distributor.forwarders` in tempo.yaml does not have")
FINDING(configmap_defaults_lost, "configmap/defaults-lost", warning,
        "a tenant that lacks limits which the defaults set: tenants do not inherit defaults")
FINDING(configmap_cap_lifted, "configmap/cap-lifted", warning,
        "an update that lifts Tempo's cap on a tenant's trace size or live traces by omitting it",
        .is_about_update = true)
FINDING(configmap_defaults_above_limit, "configmap/defaults-above-limit", error,
        "a default for tenants, or a flag, that breaks a limit of the policy")
FINDING(configmap_plaintext_credential, "configmap/plaintext-credential", warning,
        "a plaintext credential in tempo.yaml, readable by anyone who can read ConfigMaps")
FINDING(configmap_leaves_rule, "configmap/leaves-rule", error,
        "an update after which the policy no longer checks a file or tenants that it keeps",
        .cause = Cause::caller,
        .is_about_update = true, .may_have_tenant = false)
FINDING(configmap_bad_copy, "configmap/bad-copy", error,
        "a ConfigMap that is wrongly annotated as a preflight copy, or a change of that annotation",
        .cause = Cause::caller, .may_have_tenant = false)
FINDING(configmap_bad_record, "configmap/bad-record", error,
        "a record of the last change that the webhook has not written", .cause = Cause::caller,
        .may_have_tenant = false)
FINDING(configmap_other_key, "configmap/other-key", warning,
        "a file of Tempo under a key that no rule checks", .is_only_advice = true,
        .may_have_tenant = false)
FINDING(configmap_not_read, "configmap/not-read", warning,
        "a stored ConfigMap that the review needs could not be read", .may_have_tenant = false)

FINDING(tempo_version_older, "tempo/version-older", warning,
        "the version label is older than any known version; the oldest known is used")
FINDING(tempo_version_newer, "tempo/version-newer", warning,
        "this Tempo is, or may be, of a newer version than the known ones; the last one is used")
FINDING(tempo_version_unreadable, "tempo/version-unreadable", warning,
        "the version label is not a version, and is ignored; or the image is not pinned")
FINDING(tempo_version_not_allowed, "tempo/version-not-allowed", error,
        "the label `app.kubernetes.io/version` is not in `tempo.versions` of the policy")
FINDING(tempo_version_lowered, "tempo/version-lowered", warning,
        "an update changes the file and lowers or removes the label `app.kubernetes.io/version`")

FINDING(tenants_below_minimum, "tenants/below-minimum", error, "`limits`, `retention`: a value below `min`",
        .breaks_a_limit = true)
FINDING(tenants_above_maximum, "tenants/above-maximum", error, "`limits`, `retention`: a value above `max`",
        .breaks_a_limit = true)
FINDING(tenants_unlimited, "tenants/unlimited", error,
        "`limits`, `retention`: a value that Tempo reads as unlimited, where the policy has a `max`",
        .breaks_a_limit = true)
FINDING(tenants_value_not_allowed, "tenants/value-not-allowed", error,
        "`limits`: a value that is not in `allowed`, or is in `forbidden`", .cause = Cause::not_allowed,
        .breaks_a_limit = true)
FINDING(tenants_placeholder, "tenants/placeholder", error,
        "a limited value depends on the environment of Tempo, so the limit cannot be checked",
        .breaks_a_limit = true)
FINDING(tenants_required_field, "tenants/required-field", error,
        "`limits`: a required field is not set", .cause = Cause::missing, .breaks_a_limit = true)
FINDING(tenants_forbidden_field, "tenants/forbidden-field", error,
        "`limits`, `allowedFields`: a field that must not be set", .cause = Cause::forbidden,
        .breaks_a_limit = true)
FINDING(tenants_pattern_mismatch, "tenants/pattern-mismatch", error,
        "`limits`: a value that does not match `pattern`", .breaks_a_limit = true)
FINDING(tenants_name_charset, "tenants/name-charset", error,
        "`tenantIds.charset`: a character that the policy does not allow", .breaks_a_limit = true)
FINDING(tenants_name_length, "tenants/name-length", error,
        "`tenantIds`: a name that is too short or too long", .breaks_a_limit = true)
FINDING(tenants_name_pattern, "tenants/name-pattern", error,
        "`tenantIds.pattern`: a name that does not match the pattern", .breaks_a_limit = true)
FINDING(tenants_name_reserved, "tenants/name-reserved", error,
        "`tenantIds.reserved`: a reserved name", .breaks_a_limit = true)
FINDING(tenants_name_not_allowed, "tenants/name-not-allowed", error,
        "`tenantIds.allow`: a tenant that matches no allowed tenant", .breaks_a_limit = true)
FINDING(tenants_name_denied, "tenants/name-denied", error,
        "`tenantIds.deny`: a tenant that matches the list of denied tenants",
        .breaks_a_limit = true)
FINDING(tenants_wildcard_forbidden, "tenants/wildcard-forbidden", error,
        "`tenantIds.wildcard`: the tenant `*` is forbidden", .breaks_a_limit = true)
FINDING(tenants_wildcard_required, "tenants/wildcard-required", error,
        "`tenantIds.wildcard`: the tenant `*` is missing", .breaks_a_limit = true)
FINDING(tenants_too_many, "tenants/too-many", error,
        "`maxTenants`: more tenants than the policy allows", .breaks_a_limit = true,
        .may_have_tenant = false)
FINDING(tenants_immutable_field, "tenants/immutable-field", error,
        "`changes.immutable`: a field that must not change",
        .is_about_update = true)
FINDING(tenants_change_too_large, "tenants/change-too-large", error,
        "`changes.maxChange`: a value changes by more than the policy allows at once",
        .is_about_update = true, .breaks_a_limit = true)
FINDING(tenants_removed, "tenants/removed", error,
        "`changes.removalAnnotation`: a tenant is removed without the annotation that announces it",
        .is_about_update = true)
FINDING(tenants_changer_not_allowed, "tenants/changer-not-allowed", error,
        "`allowedChangers`: this user may not change these tenants", .cause = Cause::caller,
        .may_have_tenant = false)
FINDING(tenants_delete_protected, "tenants/delete-protected", error,
        "`deleteProtection`: deleting a ConfigMap that contains tenants", .cause = Cause::caller,
        .is_about_update = true, .may_have_tenant = false)
FINDING(tenants_not_compared, "tenants/not-compared", warning,
        "`changes`: the stored file could not be read, so nothing could be compared with it",
        .otherwise = "error for anyone who is not in `allowedChangers`, where set",
        .is_about_update = true)
FINDING(tenants_more_findings, "tenants/more-findings", warning, "more findings than are reported",
        .is_only_advice = true)

FINDING(manifest_unreadable, "manifest/unreadable", error,
        "`check`: a file or document that cannot be read as a manifest")
FINDING(manifest_not_json, "manifest/not-json", error,
        "`check`: a manifest that cannot be converted to JSON")
FINDING(manifest_not_a_string, "manifest/not-a-string", error,
        "`check`: a value of `data`, a label or an annotation that is not a string")
FINDING(manifest_quoted_port, "manifest/quoted-port", error,
        "`check`: a port of a Service whose number is in quotes")
FINDING(manifest_unknown_kind, "manifest/unknown-kind", error,
        "`check`: a misspelled `kind`, or the wrong `apiVersion` for it")
FINDING(manifest_unknown_field, "manifest/unknown-field", error,
        "`check`: a misspelled top-level field, such as `Data`")
FINDING(manifest_too_large, "manifest/too-large", error,
        "`check`: a ConfigMap or Secret with more than 1 MiB of data")
FINDING(manifest_scraped_twice, "manifest/scraped-twice", warning,
        "pods that Prometheus scrapes twice, by annotations or by monitors")
FINDING(manifest_scrape_fails, "manifest/scrape-fails", warning,
        "`check`: a target of Prometheus whose port or scheme Tempo does not serve")
FINDING(manifest_tenant_twice, "manifest/tenant-twice", warning,
        "`check`: a tenant in two ConfigMaps of one release", .may_have_tenant = true)
FINDING(manifest_shared_storage, "manifest/shared-storage", warning,
        "`check`: a Tempo that keeps traces for less time than another one on the same bucket")
FINDING(manifest_open_gateway, "manifest/open-gateway", error,
        "`check`: a gateway that accepts the declared tokens without enforcing tenant and scope",
        .otherwise = "warning if values that were not read may hold the rules, or Tempo is not known",
        .needs_all_values = true)
FINDING(manifest_version_differs, "manifest/version-differs", warning,
        "the image of Tempo is of another version than the label of its ConfigMap or workload")
FINDING(manifest_webhook_refuses, "manifest/webhook-refuses", error,
        "`check`: a file that its Tempo loads, and that the webhook refuses",
        .may_have_tenant = true)
FINDING(manifest_unfinished_fix, "manifest/unfinished-fix", warning,
        "`check`: a setting that `--fix` commented out and left to you")
FINDING(manifest_unknown_flag, "manifest/unknown-flag", fatal_start,
        "a flag that the container's Tempo lacks, or whose value it cannot read",
        .is_about_container = true)
FINDING(manifest_swallowed_flag, "manifest/swallowed-flag", warning,
        "a flag that Tempo ignores, because an argument before it lacks its `=`",
        .is_about_pod = true, .is_about_container = true)
FINDING(manifest_flag_as_command, "manifest/flag-as-command", warning,
        "a container whose `command` starts with a flag: Tempo is not started",
        .is_about_pod = true, .is_about_container = true)
FINDING(manifest_memory_ballast, "manifest/memory-ballast", warning,
        "`-mem-ballast-size-mbs` is at least the memory limit: the container is killed under load",
        .is_about_pod = true, .is_about_container = true)
FINDING(manifest_read_only_path, "manifest/read-only-path", fatal_start,
        "a path that Tempo writes, and that no writable volume covers",
        .otherwise = "warning if Tempo may start without writing there")
FINDING(manifest_no_volume, "manifest/no-volume", warning,
        "a retention of more than 24 hours for traces that are on no volume",
        .is_about_absence = true, .needs_all_values = true, .is_only_advice = true)
FINDING(manifest_client_port, "manifest/client-port", warning,
        "`check`: a client that names a port on which this Tempo is not reached")
FINDING(manifest_client_without_tenant, "manifest/client-without-tenant", warning,
        "`check`: a client that sends no tenant to a Tempo with multitenancy")
FINDING(manifest_unlabelled_ring, "manifest/unlabelled-ring", warning,
        "`check`: two gossip rings without a cluster label, which can merge")
FINDING(manifest_not_headless, "manifest/not-headless", warning,
        "`check`: a Service with a cluster IP where Tempo must find each pod")
FINDING(manifest_health_check, "manifest/health-check", warning,
        "a health check that needs a tool, a shell or a flag which the image lacks",
        .is_about_pod = true, .is_about_container = true)
FINDING(manifest_remote_write, "manifest/remote-write", warning,
        "`check`: the metrics-generator writes to a Prometheus that does not take it")
FINDING(manifest_client_tls, "manifest/client-tls", warning,
        "`check`: a client and Tempo's receiver, of which only one uses TLS")
FINDING(manifest_tenant_name, "manifest/tenant-name", warning,
        "limits of a TempoStack under a tenant's name, where Tempo sees its ID",
        .may_have_tenant = true)
FINDING(manifest_unmounted_overrides, "manifest/unmounted-overrides", fatal_start,
        "a file of overrides that no volume provides", .cause = Cause::missing)
FINDING(manifest_tokens_not_checked, "manifest/tokens-not-checked", warning,
        "declared tokens that no gateway asks for")
FINDING(manifest_no_network_policy, "manifest/no-network-policy", warning,
        "declared tokens, and pods of Tempo that any pod can reach without one")
FINDING(manifest_gateway_bypassed, "manifest/gateway-bypassed", warning,
        "declared tokens, and an Ingress or a Service that leads past the gateway")
FINDING(manifest_user_configurable_limit, "manifest/user-configurable-limit", warning,
        "a field that the policy limits, and that Tempo's API can replace")
FINDING(manifest_team_without_rate, "manifest/team-without-rate", warning,
        "a declared tenant under the entry that stops undeclared ones", .may_have_tenant = true)
FINDING(manifest_no_retry_hint, "manifest/no-retry-hint", warning,
        "a declared tenant whose entry turns Tempo's retry hint off by omitting it",
        .may_have_tenant = true)
FINDING(manifest_reinstalled_on_failure, "manifest/reinstalled-on-failure", warning,
        "`check`: a HelmChart that k3s or RKE2 uninstalls after a failed upgrade")
FINDING(manifest_config_not_stored, "manifest/config-not-stored", error,
        "a workload whose checksum is that of a `tempo.yaml` which is not stored")
FINDING(manifest_leaves_policy, "manifest/leaves-policy", warning,
        "a workload that mounts a file which no rule selects, in place of a selected one")
FINDING(manifest_would_not_start, "manifest/would-not-start", error,
        "a workload whose Tempo would not start with the ConfigMaps that it mounts")

FINDING(change_loses_traces, "change/loses-traces", error,
        "a change after which stored traces are deleted, or cannot be read")
FINDING(change_not_known, "change/not-known", warning,
        "a change to retention, storage or multitenancy that may lose traces")

FINDING(scan_missing_file, "scan/missing-file", error,
        "a file that Tempo needs is not in the ConfigMap that it mounts")
FINDING(scan_not_restarted, "scan/not-restarted", warning,
        "a workload that has not rolled since its `tempo.yaml` was written")
FINDING(scan_unread_retention, "scan/unread-retention", error,
        "a process that deletes traces does not read the longer retention in its `tempo.yaml`")
FINDING(scan_leftover_annotation, "scan/leftover-annotation", warning,
        "an annotation that the webhook added, and that no rule gives the Service any more")
FINDING(scan_not_annotated, "scan/not-annotated", warning,
        "a Service that scan --annotate skips, because new annotations could do harm")
FINDING(scan_not_restorable, "scan/not-restorable", warning,
        "a ConfigMap that passes only by the ratchet: the webhook would refuse to create it again")
FINDING(scan_unguarded, "scan/unguarded", warning,
        "a file or a workload of Tempo whose errors the webhook would accept")

FINDING(policy_unknown_key, "policy/unknown-key", error, "an unknown key")
FINDING(policy_duplicate_key, "policy/duplicate-key", error, "a duplicate key")
FINDING(policy_missing_key, "policy/missing-key", error, "a required key is missing")
FINDING(policy_missing_value, "policy/missing-value", error, "a key without a value")
FINDING(policy_wrong_type, "policy/wrong-type", error, "a value of the wrong type")
FINDING(policy_bad_value, "policy/bad-value", error, "a value that this key cannot have",
        .otherwise = "warning if it is a `severity` that changes nothing")
FINDING(policy_bad_selector, "policy/bad-selector", error, "not a valid label selector")
FINDING(policy_bad_annotation_key, "policy/bad-annotation-key", error, "not a valid annotation key")
FINDING(policy_bad_template, "policy/bad-template", error,
        "a value template with an unknown function or broken braces")
FINDING(policy_bad_pattern, "policy/bad-pattern", error,
        "a regular expression that does not compile")
FINDING(policy_unknown_field, "policy/unknown-field", error,
        "a limit for a field that no version of Tempo has")
FINDING(policy_duplicate_rule, "policy/duplicate-rule", error, "two rules with the same name")
FINDING(policy_not_suppressible, "policy/not-suppressible", error,
        "a finding that cannot be turned off")
FINDING(policy_unknown_version, "policy/unknown-version", warning,
        "an unknown version of Tempo; the nearest known one is used")
FINDING(policy_deletion_not_protected, "policy/deletion-not-protected", warning,
        "`changes` without `deleteProtection`: a new ConfigMap can have any values")
FINDING(policy_conflict, "policy/conflict", warning,
        "two rules that can both match set one annotation to different values; the first wins")
FINDING(policy_no_effect, "policy/no-effect", warning,
        "a part of the policy that cannot do what it seems to say")
FINDING(policy_weakens_preset, "policy/weakens-preset", warning,
        "a setting that takes away protection of the preset")
FINDING(policy_limit_lapses, "policy/limit-lapses", warning,
        "a limit on a setting that some versions of Tempo do not have")
