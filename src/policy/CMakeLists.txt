include(embed_text.cmake)
embed_texts(
  OUT ${CMAKE_CURRENT_BINARY_DIR}/embedded_text.cpp
  NAMESPACE tempo_admission::policy
  NAMES default scrape-gossip-ring schema
  FILES presets/default.yaml presets/scrape-gossip-ring.yaml policy.schema.json)

add_room(policy
  SOURCES
    ${CMAKE_CURRENT_BINARY_DIR}/embedded_text.cpp
    admit.cpp
    answer/audit_annotations.cpp
    answer/caller_warnings.cpp
    tenants/announced_removals.cpp
    tenants/change_control.cpp
    judge/config_map_text.cpp
    decide.cpp
    answer/denial.cpp
    example_object.cpp
    finding_list.cpp
    tenants/field_limits.cpp
    load/finding_codes.cpp
    load/findings.cpp
    lint/annotation_lint.cpp
    lint/known_annotations.cpp
    lint/value_grammar.cpp
    answer/finding_text.cpp
    judge/gzip.cpp
    judge/kept_elsewhere.cpp
    judge/both_files.cpp
    judge/config.cpp
    judge/config_beside.cpp
    judge/config_map.cpp
    judge/config_versions.cpp
    judge/declared_tenants.cpp
    judge/either_reading.cpp
    judge/new_owner.cpp
    judge/not_judged.cpp
    judge/overrides.cpp
    judge/readings.cpp
    judge/secret.cpp
    judge/service.cpp
    model/limit_value.cpp
    load/filter.cpp
    load/limits.cpp
    load/config_rule.cpp
    load/load_policy.cpp
    load/service_rule.cpp
    load/tenant_rule.cpp
    model/object_filter.cpp
    tenants/tenant_fields.cpp
    model/policy.cpp
    model/suppression.cpp
    load/policy_reader.cpp
    load/presets.cpp
    tenants/ratchet.cpp
    load/rule_conflicts.cpp
    judge/tempo_version.cpp
    judge/versions_under_rule.cpp
    judge/wanted_annotations.cpp
    tenants/suppressor.cpp
    tenants/tenant_changes.cpp
    tenants/tenant_findings.cpp
    tenants/tenant_names.cpp
    model/value_template.cpp
    webhooks/key_condition.cpp
    webhooks/label_domain.cpp
    webhooks/rule_needs.cpp
    webhooks/unsent_requests.cpp
    webhooks/webhooks_for.cpp
    tenants/limits_cost.cpp
  PUBLIC kube tempo
  PRIVATE yaml PkgConfig::re2 PkgConfig::zlib)
