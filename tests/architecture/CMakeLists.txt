# What the compiler does not check: include directions, sizes, documented finding codes.
foreach(check folder_direction built ci include_direction size_gate finding_codes config_schema records docs_links conformance_count dashboard hashed_names chart python_imports
              environment setup_packages setup_services setup_systems)
  add_test(NAME architecture.${check}
           COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/${check}_test.py)
  set_tests_properties(architecture.${check} PROPERTIES LABELS architecture TIMEOUT 120)
endforeach()

# The pages about findings are what the program prints of their declarations.
add_test(NAME architecture.generated_pages
         COMMAND ${Python3_EXECUTABLE} ${PROJECT_SOURCE_DIR}/scripts/docs.py --check $<TARGET_FILE:tempo-admission>)
set_tests_properties(architecture.generated_pages PROPERTIES LABELS architecture TIMEOUT 120)
