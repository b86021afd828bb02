add_room_test(helm SOURCES chart_config_test.cpp chart_data_test.cpp charts_test.cpp finding_examples_test.cpp operator_files_test.cpp passage_test.cpp running_tempo_test.cpp search_test.cpp tenant_files_test.cpp texts_test.cpp LINK discovery)

# Compared with what Helm's own module renders.
add_answering_program(helm_render render_main.cpp discovery)
add_test(NAME go_values COMMAND ${PROJECT_SOURCE_DIR}/tests/go_yaml/run.sh values $<TARGET_FILE:helm_render> 20000)
set_tests_properties(go_values PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900)
