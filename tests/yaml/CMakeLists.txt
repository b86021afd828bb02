add_room_test(yaml
  SOURCES reading/dialect_test.cpp document_test.cpp go/duplicate_keys_test.cpp alias_budget_test.cpp reading/tree_assembler_test.cpp effort_test.cpp go/go_document_test.cpp go/go_v2_document_test.cpp go/number_test.cpp go/time_test.cpp
          hostile_test.cpp libyaml_twin.cpp go/literal_text_test.cpp planted_fault_test.cpp go/scalar_test.cpp go/go_string_test.cpp go/string_rewriting_test.cpp
          added_entry_test.cpp scalar_edit_test.cpp source_text_test.cpp reading/plain_reader_test.cpp reading/second_mark_test.cpp
          go/key_order_test.cpp go/resolve_test.cpp text_origin_test.cpp go/value_test.cpp
    go/decoding_order_test.cpp go/written_value_test.cpp
          reading/event_reader_test.cpp reading/fault_test.cpp reading/read_stream_test.cpp
          reading/tree_builder_test.cpp block_lines_test.cpp mapping_editor_test.cpp moved_entry_test.cpp node_count_test.cpp nested_entries_test.cpp
  LINK PkgConfig::libyaml)

# Compared with go-yaml's answers.
add_answering_program(yaml_dump dump_main.cpp yaml)
add_test(NAME go_yaml COMMAND ${PROJECT_SOURCE_DIR}/tests/go_yaml/run.sh yaml $<TARGET_FILE:yaml_dump>)
set_tests_properties(go_yaml PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900)
