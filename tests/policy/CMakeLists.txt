add_room_test(policy
  SOURCES
    acceptance_test.cpp
    answer/audit_annotations_test.cpp
    answer/caller_warnings_test.cpp
    tenants/announced_removals_test.cpp
    tenants/change_control_test.cpp
    judge/files/config_map_text_test.cpp
    answer/denial_test.cpp
    env_references_test.cpp
    tenants/field_limits_test.cpp
    finding_examples_test.cpp
    judge/files/gzip_test.cpp
    judge/tenant_rules/kept_elsewhere_test.cpp
    judge/rules_for_both/both_files_test.cpp
    judge/config_rules/config_test.cpp
    judge/rules_for_both/config_beside_test.cpp
    judge/config_map_test.cpp
    judge/tenant_rules/declared_tenants_test.cpp
    judge/files/not_judged_test.cpp
    judge/tenant_rules/overrides_test.cpp
    leaving_a_rule_test.cpp
    moved_tenants_test.cpp
    ordinary_updates_test.cpp
    padded_files_test.cpp
    services/service_test.cpp
    services/added_annotations_test.cpp
    services/annotation_plan_test.cpp
    verdict/finding_collector_test.cpp
    model/limit_value_test.cpp
    load/load_policy_test.cpp
    model/policy_test.cpp
    model/object_filter_test.cpp
    tenants/tenant_fields_test.cpp
    policy_files_test.cpp
    load/presets_test.cpp
    tenants/ratchet_test.cpp
    recorded_reviews_test.cpp
    load/rule_conflicts_test.cpp
    judge/files/tempo_version_test.cpp
    lint/annotation_lint_test.cpp
    lint/known_annotations_test.cpp
    lint/value_grammar_test.cpp
    load/findings_test.cpp
    model/suppression_test.cpp
    tenants/tenant_changes_test.cpp
    verdict/tenant_findings_test.cpp
    tenants/tenant_names_test.cpp
    model/text_effort_test.cpp
    model/value_template_test.cpp
    load/cases_test.cpp
    answer/finding_text_test.cpp
    answer/warning_examples_test.cpp
    verdict/evidence_test.cpp
    change/loss_causes_test.cpp
    webhooks/key_condition_test.cpp
    webhooks/label_domain_test.cpp
    webhooks/unsent_requests_test.cpp
    webhooks/webhooks_for_test.cpp
    tenants/limits_cost_test.cpp
    decide_test.cpp
    decision_test.cpp
    judge/config_map_under_rule_test.cpp
    judge/tenant_rules/new_owner_test.cpp
    judge/files/readings_test.cpp
    judge/secret_test.cpp
    model/text_rule_test.cpp
    webhooks/rule_needs_test.cpp
    webhooks/merged_condition_test.cpp
    webhooks/shared_webhooks_test.cpp
  LINK admission nlohmann_json::nlohmann_json PkgConfig::zlib PkgConfig::re2 yaml)

file(GLOB_RECURSE cases CONFIGURE_DEPENDS load/*.yaml load/*.out)
set_property(TARGET policy_test APPEND PROPERTY LINK_DEPENDS ${cases})


find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_test(NAME policy_schema
  COMMAND ${Python3_EXECUTABLE} -m pytest -q -p no:cacheprovider
          ${CMAKE_CURRENT_SOURCE_DIR}/test_schema.py)
set_tests_properties(policy_schema PROPERTIES TIMEOUT 60)

# A second opinion on references to environment variables: what a rule allows, it allows whatever they become.
add_answering_program(env_judge env_judge_main.cpp admission nlohmann_json::nlohmann_json)
add_test(NAME go_env_rules COMMAND ${PROJECT_SOURCE_DIR}/tests/go_yaml/run.sh rules $<TARGET_FILE:env_judge> 4000)
set_tests_properties(go_env_rules PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900)
