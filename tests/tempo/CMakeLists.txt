add_room_test(tempo
  SOURCES
    agreement_test.cpp
    cases_test.cpp
    config/any_config_version_test.cpp
    config/config_contents_test.cpp
    config/config_findings_test.cpp
    config/config_test.cpp
    config/config_text_test.cpp
    config/config_values_test.cpp
    config/decoded_config_test.cpp
    config/gone_fields_test.cpp
    config/rules/changed_defaults_test.cpp
    config/rules/column_rules_test.cpp
    config/rules/component_rules_test.cpp
    config/rules/config_rule_test.cpp
    config/rules/default_limit_rules_test.cpp
    config/rules/fatal_defaults_test.cpp
    config/rules/storage_rules_test.cpp
    config/start/start_caches_test.cpp
    config/start/start_endpoints_test.cpp
    config/start/start_lists_test.cpp
    config/start/start_names_test.cpp
    config/start/start_numbers_test.cpp
    config/start/start_overrides_test.cpp
    config/start/start_pairs_test.cpp
    config/start/start_rule_test.cpp
    config/start/start_scene_test.cpp
    config/unknown_key_test.cpp
    config_agreement_test.cpp
    config_examples_test.cpp
    config_running_test.cpp
    config_starts_test.cpp
    config_warnings_test.cpp
    declared/declared_tenants_test.cpp
    declared/gateway_test.cpp
    declared/label_matchers_test.cpp
    declared/name_test.cpp
    declared/reader_test.cpp
    declared/report_test.cpp
    declared/rules_test.cpp
    declared/secrets_test.cpp
    declared_examples_test.cpp
    edits_test.cpp
    effective/effective_config_test.cpp
    env/env_findings_test.cpp
    env/env_output_test.cpp
    env/env_template_test.cpp
    env/letters_test.cpp
    field_tree_test.cpp
    findings/any_version_test.cpp
    findings/foreign_fields_test.cpp
    findings/meant_field_test.cpp
    findings/name_contrast_test.cpp
    findings/path_test.cpp
    findings/report_test.cpp
    findings/retired_fields_test.cpp
    findings/scoped_edit_test.cpp
    findings/version_search_test.cpp
    findings/wrong_type_test.cpp
    findings_test.cpp
    overrides/decoded_file_test.cpp
    overrides/decoded_tenant_test.cpp
    overrides/env_expansion_test.cpp
    overrides/field_text_test.cpp
    overrides/format_edits_test.cpp
    overrides/overrides_test.cpp
    overrides/scoped_form_test.cpp
    overrides/second_document_test.cpp
    overrides/tenant_values_test.cpp
    overrides_examples_test.cpp
    planted_test.cpp
    positions_test.cpp
    recognition_test.cpp
    recorded.cpp
    rules/fatal_values_test.cpp
    rules/rule_test.cpp
    schema/field_table_test.cpp
    schema/field_value_test.cpp
    schema/merged_entries_test.cpp
    schema/schema_test.cpp
    schema/tempo_fields_test.cpp
    schema/version_test.cpp
    strict/any_value_test.cpp
    strict/decoding_test.cpp
    strict/destination_test.cpp
    strict/strict_reader_test.cpp
    strict/types/auth_types_test.cpp
    strict/types/block_fields_test.cpp
    strict/types/byte_size_test.cpp
    strict/types/go_case_test.cpp
    strict/types/go_url_test.cpp
    strict/types/list_types_test.cpp
    strict/types/remote_write_test.cpp
    strict/types/text_types_test.cpp
    strict/types/type_reader_test.cpp
    values/duration_test.cpp
    values/go_number_test.cpp
    values/names_test.cpp
    values/quantity_test.cpp
    values/secret_test.cpp
    values/tenant_id_test.cpp
    values/tenant_regexes_test.cpp
    values/uuid_test.cpp
  LINK nlohmann_json::nlohmann_json PkgConfig::zlib)

# A new pair is a new test: ctest lists the tests of the program when it is linked.
file(GLOB_RECURSE cases CONFIGURE_DEPENDS *.yaml *.out)
set_property(TARGET tempo_test APPEND PROPERTY LINK_DEPENDS ${cases})

# A second opinion on the verdicts: go-yaml decoding into Tempo's own structs, rebuilt from the recorded fields.
add_answering_program(tempo_judge judge_main.cpp tempo)
add_test(NAME go_tempo COMMAND ${PROJECT_SOURCE_DIR}/tests/go_yaml/run.sh overrides $<TARGET_FILE:tempo_judge> 4000)
set_tests_properties(go_tempo PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900)

# And on references to environment variables: drone/envsubst itself.
add_answering_program(env_dump env/dump_main.cpp tempo)
add_test(NAME go_env COMMAND ${PROJECT_SOURCE_DIR}/tests/go_yaml/run.sh env $<TARGET_FILE:env_dump> 20000)
set_tests_properties(go_env PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900)

# The same for tempo.yaml: go-yaml v2 decoding into structs that are made from the recorded fields.
add_test(NAME go_config COMMAND ${PROJECT_SOURCE_DIR}/tests/go_yaml/run.sh config $<TARGET_FILE:tempo_judge> 4000)
set_tests_properties(go_config PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900)
add_test(NAME go_types COMMAND ${PROJECT_SOURCE_DIR}/tests/go_yaml/run.sh types $<TARGET_FILE:tempo_judge> 10000)
set_tests_properties(go_types PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900)
