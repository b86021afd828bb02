cmake_minimum_required(VERSION 3.25)
project(tempo_admission VERSION 0.5.0 LANGUAGES CXX)

set(TEMPO_ADMISSION_DOCS_ADDRESS "" CACHE STRING "Where docs/ is on the web; reports then link to it")
set(TEMPO_ADMISSION_COMMIT "" CACHE STRING "The commit that `version` prints, for sources without their .git")
option(TEMPO_ADMISSION_TESTS "Build the tests" ON)
option(TEMPO_ADMISSION_BENCH "Build the benchmarks" OFF)
option(TEMPO_ADMISSION_FUZZ "Build the libFuzzer targets (clang only)" OFF)

include(cmake/build_settings.cmake)
include(cmake/dependencies.cmake)
include(cmake/embed_text.cmake)
include(cmake/rooms.cmake)

add_subdirectory(src)
include(cmake/install.cmake)

if(TEMPO_ADMISSION_TESTS OR TEMPO_ADMISSION_BENCH)
  add_subdirectory(bench/pure_path) # its instructions have a budget in tests/budgets
endif()
if(TEMPO_ADMISSION_TESTS)
  enable_testing()
  include(GoogleTest)
  add_subdirectory(tests)
endif()
if(TEMPO_ADMISSION_BENCH)
  add_subdirectory(bench)
endif()
