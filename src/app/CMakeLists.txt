configure_file(program_version.hpp.in ${CMAKE_CURRENT_BINARY_DIR}/generated/app/program_version.hpp @ONLY)
embed_texts(OUT ${CMAKE_CURRENT_BINARY_DIR}/embedded_text.cpp NAMESPACE tempo_admission::app FILES report/html/report.css)

add_room(app
  SOURCES
    ${CMAKE_CURRENT_BINARY_DIR}/embedded_text.cpp
    check_command.cpp
    child_process.cpp
    chosen_policy.cpp
    cluster_access.cpp
    command_line.cpp
    explain/explain_command.cpp
    files/base_tree.cpp
    files/checked_inputs.cpp
    files/file_fixer.cpp
    files/file_search.cpp
    files/git_ignore.cpp
    files/input_groups.cpp
    files/missing_bases.cpp
    files/progress.cpp
    files/read_state.cpp
    files/renderer.cpp
    files/replace_file.cpp
    files/repository_root.cpp
    files/unused_policies.cpp
    flag_values.cpp
    health_command.cpp
    input_file.cpp
    installed/ca_bundle.cpp
    installed/installed_webhook.cpp
    installed/unsent_rules.cpp
    installed/webhook_probe.cpp
    installed/webhook_state.cpp
    manual/completion.cpp
    manual/help.cpp
    manual/man_page.cpp
    manual/short_help.cpp
    output.cpp
    policy_command.cpp
    policy_flags.cpp
    policy_source.cpp
    provision/outcome_events.cpp
    provision/provision_command.cpp
    provision/provision_flags.cpp
    provision/provision_output.cpp
    report/code_quality_report.cpp
    report/endpoint_table.cpp
    report/fewer_findings.cpp
    report/html/html_report.cpp
    report/html/limit_bars.cpp
    report/html/violations.cpp
    report/json_report.cpp
    report/junit_report.cpp
    report/markdown_report.cpp
    report/old_findings.cpp
    report/pending_annotations.cpp
    report/policy_difference.cpp
    report/policy_tables.cpp
    report/readiness_report.cpp
    report/report.cpp
    report/sarif_report.cpp
    report/scan_json.cpp
    report/scan_report.cpp
    report/table.cpp
    report/tempo_verdict.cpp
    report/text_report.cpp
    report/unannotated_services.cpp
    report/upgrade_report.cpp
    report/verdict.cpp
    run.cpp
    scan/cluster_scan.cpp
    scan/cluster_writer.cpp
    scan/finding_events.cpp
    scan/policy_report.cpp
    scan/recent_writes.cpp
    scan/report_sync.cpp
    scan/scan_command.cpp
    scan/scan_gauges.cpp
    scan/scan_setup.cpp
    scan/service_annotator.cpp
    schema/json_schema.cpp
    serve/api_writes.cpp
    serve/config_map_client.cpp
    serve/config_map_reader.cpp
    serve/configuration.cpp
    serve/control_loop.cpp
    serve/heap.cpp
    serve/metric_family.cpp
    serve/metrics.cpp
    serve/read_counters.cpp
    serve/refusal_events.cpp
    serve/refusals.cpp
    serve/registration_check.cpp
    serve/reloader.cpp
    serve/repeated_warnings.cpp
    serve/serve_command.cpp
    serve/server_events.cpp
    serve_flags.cpp
    settings/apply_settings.cpp
    settings/settings.cpp
    settings/settings_file.cpp
    settings/settings_report.cpp
    signals.cpp
    stacked_values.cpp
    tenants/limit_changes.cpp
    tenants/limit_table.cpp
    tenants/tenants_command.cpp
    terminal_text.cpp
    testing/coverage.cpp
    testing/expectations.cpp
    testing/test_command.cpp
    testing/test_files.cpp
    usage.cpp
    webhooks/configuration_json.cpp
    webhooks/registered_webhooks.cpp
    webhooks/yaml_text.cpp
    webhooks_command.cpp
  HOT
    serve/admission_endpoint.cpp
    serve/decision_log.cpp
    serve/log.cpp
    serve/worker_metrics.cpp
  PUBLIC admission check crypto server client provision
  PRIVATE CLI11::CLI11 nlohmann_json::nlohmann_json spdlog::spdlog prometheus-cpp::core)
target_include_directories(app PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/generated)

# A library of its own, so that a new commit compiles nothing else.
set(commit_source ${CMAKE_CURRENT_BINARY_DIR}/generated/program_commit.cpp)
add_custom_target(write_commit BYPRODUCTS ${commit_source} VERBATIM COMMENT "Reading the commit"
  COMMAND ${CMAKE_COMMAND} -DSOURCES=${PROJECT_SOURCE_DIR} -DCOMMIT=${TEMPO_ADMISSION_COMMIT} -DOUT=${commit_source}
          -P ${PROJECT_SOURCE_DIR}/cmake/write_commit.cmake)
add_library(program_commit STATIC ${commit_source})
target_link_libraries(program_commit PRIVATE build_settings)
target_link_libraries(app PRIVATE program_commit)
