# The real program from outside: pytest against the binary, one ctest test for each folder. Starting pytest takes
# longer than many a file's tests.
file(GLOB_RECURSE functional_tests CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/test_*.py)
list(TRANSFORM functional_tests REPLACE "/[^/]*$" "" OUTPUT_VARIABLE folders)
list(REMOVE_DUPLICATES folders)
foreach(folder ${folders})
  get_filename_component(name ${folder} NAME)
  add_test(NAME functional.${name}
           COMMAND ${Python3_EXECUTABLE} -m pytest -q -p no:cacheprovider
                   --junitxml=${CMAKE_CURRENT_BINARY_DIR}/${name}-results.xml ${folder})
  # The cost lets these start first, and the timeout leaves room for the sanitizers.
  set_tests_properties(functional.${name} PROPERTIES LABELS functional TIMEOUT 7200 COST 100
    ENVIRONMENT "TEMPO_ADMISSION_BINARY=$<TARGET_FILE:tempo-admission>")
endforeach()

# The schemas that the program prints take what Tempo loads.
add_test(NAME go_schema COMMAND ${PROJECT_SOURCE_DIR}/tests/go_yaml/run.sh schema $<TARGET_FILE:tempo-admission>)
# Tempo holds the same values after --fix has changed the format.
add_test(NAME go_fixes COMMAND ${PROJECT_SOURCE_DIR}/tests/go_yaml/run.sh fixes $<TARGET_FILE:tempo-admission>)
set_tests_properties(go_schema go_fixes PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900)
