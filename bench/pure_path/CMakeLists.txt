# What valgrind looks at: instructions (tests/budgets) and peak memory (bench/run.py).
function(add_pure_path name source)
  add_executable(${name} ${source} ../input.cpp)
  target_include_directories(${name} PRIVATE ..)
  target_link_libraries(${name} PRIVATE build_settings admission PkgConfig::libyaml)
  compile_in_batches(${name} 2)
endfunction()

add_pure_path(pure_path pure_path.cpp)
add_pure_path(counted_reviews counted_reviews.cpp)
# The twin that proves that tests/budgets/cost_fuzzer.py finds work that nobody is charged for.
add_pure_path(counted_reviews_planted counted_reviews.cpp)
target_compile_definitions(counted_reviews_planted PRIVATE TEMPO_ADMISSION_PLANTED_BUG)
set_target_properties(counted_reviews counted_reviews_planted PROPERTIES EXCLUDE_FROM_ALL ON) # make cost
