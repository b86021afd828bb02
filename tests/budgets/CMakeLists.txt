# How many instructions the pure path may take. Counted by valgrind: deterministic where a clock is not, so that CI
# sees a regression. Only the build that ships has a budget: optimized, GCC, no sanitizer.
find_program(TEMPO_ADMISSION_VALGRIND valgrind)
if(NOT CMAKE_BUILD_TYPE STREQUAL "Release" OR NOT CMAKE_CXX_COMPILER_ID STREQUAL "GNU" OR TEMPO_ADMISSION_SANITIZE
   OR NOT TEMPO_ADMISSION_VALGRIND)
  return()
endif()

foreach(review gossip-ring distributor configmap-1000-tenants update-1000-tenants edit-1000-tenants
               edit-with-dollar-sign edit-with-variable edit-with-variable-in-each-tenant)
  add_test(NAME budgets.${review}
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/with_counted_compiler.sh $<TARGET_FILE:pure_path>
                   ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/instruction_budget.py
                   $<TARGET_FILE:pure_path> ${review})
  set_tests_properties(budgets.${review} PROPERTIES LABELS budgets TIMEOUT 300 SKIP_REGULAR_EXPRESSION "^skipped:")
endforeach()

add_test(NAME budgets.rollout
         COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/rollout_ratio.py $<TARGET_FILE:pure_path>)
set_tests_properties(budgets.rollout PROPERTIES LABELS budgets TIMEOUT 300)

# The shape with the most findings; `make cost` runs all of them.
add_test(NAME budgets.fix
         COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/fix_ratio.py $<TARGET_FILE:tempo-admission>
                 units)
set_tests_properties(budgets.fix PROPERTIES LABELS budgets TIMEOUT 300)
