cmake_minimum_required(VERSION 3.25)
project(tempo_admission VERSION 0.9.0 LANGUAGES CXX)

set(TEMPO_ADMISSION_DOCS_ADDRESS "" CACHE STRING "Where docs/ is on the web; reports then link to it")
set(TEMPO_ADMISSION_COMMIT "" CACHE STRING "The commit that `version` prints, for sources without their .git")
option(TEMPO_ADMISSION_TESTS "Build the tests" ON)
option(TEMPO_ADMISSION_BENCH "Build the benchmarks" OFF)
option(TEMPO_ADMISSION_FUZZ "Build the libFuzzer targets (clang only)" OFF)

# Without a build type the server would be neither optimized nor hardened. A packager can ask for None.
get_property(has_many_configurations GLOBAL PROPERTY GENERATOR_IS_MULTI_CONFIG)
if(NOT CMAKE_BUILD_TYPE AND NOT has_many_configurations)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Release, RelWithDebInfo, Debug or None" FORCE)
endif()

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
