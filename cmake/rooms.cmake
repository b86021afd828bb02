# A room is a folder under src/ with a static library of the same name.
#   add_room(yaml SOURCES edits.cpp HOT document.cpp PUBLIC base PRIVATE PkgConfig::libyaml)
#   add_room_test(yaml SOURCES document_test.cpp)

# Without optimization, more than half of a source's compile time is the standard library's headers. The objects are the
# same bytes without this. A precompiled header hides a missing #include, and so does a batch. The presets lint and
# dev-strict use neither.
if(TEMPO_ADMISSION_PCH AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  set(standard_headers <algorithm> <array> <charconv> <chrono> <cmath> <cstdint> <cstring> <functional> <map> <memory>
                       <optional> <set> <span> <string> <string_view> <tl/expected.hpp> <unordered_map> <unordered_set>
                       <utility> <variant> <vector>)
endif()
# precompile(TARGET OWNER HEADER...): the owner makes the file, the others use it.
function(precompile target owner)
  if(NOT standard_headers)
    return()
  elseif(target STREQUAL owner)
    target_precompile_headers(${target} PRIVATE ${standard_headers} ${ARGN})
  else()
    target_precompile_headers(${target} REUSE_FROM ${owner})
  endif()
endfunction()

# Headers are read and templates instantiated once for each batch, not for each source, which takes a quarter of the time.
function(compile_in_batches target size)
  if(TEMPO_ADMISSION_UNITY)
    set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE ${size})
  endif()
endfunction()

# link_first(TARGET LIBRARY...): of a template, the linker keeps the first copy that it sees. This makes it an optimized
# one, by putting the libraries and the rooms below them ahead of the target's own objects, the lowest room first.
function(link_first target)
  foreach(library ${ARGN})
    get_target_property(below ${library} ROOMS_BELOW)
    if(below)
      link_first(${target} ${below})
    endif()
    target_link_options(${target} PRIVATE "-Wl,--whole-archive,$<TARGET_FILE:${library}>,--no-whole-archive")
  endforeach()
endfunction()

# Most of the compile time at -O2 goes into inlining the standard library, which pays only where a review spends its
# instructions. So only HOT sources get that; tests/budgets fails if one is missing from those lists. The others
# get -O1, which compiles in a third of the time. Link-time optimization is off, because it makes a review execute more instructions.
function(optimize target)
  cmake_parse_arguments(CODE "HOT" "" "" ${ARGN})
  if(NOT CMAKE_BUILD_TYPE STREQUAL "Release")
    precompile(${target} base) # GCC 14 refuses to share one between levels of optimization.
  elseif(CODE_HOT) # GCC inlines less in what it takes for a large source.
    target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:--param=large-unit-insns=1000000>)
  else()
    target_compile_options(${target} PRIVATE -O1 $<$<CXX_COMPILER_ID:GNU>:-fno-inline-functions-called-once>)
  endif()
endfunction()

# Reads the arguments of the add_room() that calls it.
function(set_up_room_target target)
  target_include_directories(${target} PUBLIC ${PROJECT_SOURCE_DIR}/include PRIVATE ${PROJECT_SOURCE_DIR}/src)
  target_link_libraries(${target} PUBLIC ${ROOM_PUBLIC} PRIVATE build_settings ${ROOM_PRIVATE})
  compile_in_batches(${target} 45)
  optimize(${target} ${ARGN})
endfunction()

function(add_room name)
  cmake_parse_arguments(ROOM "" "" "SOURCES;HOT;PUBLIC;PRIVATE" ${ARGN})
  if(NOT ROOM_SOURCES)
    add_library(${name} STATIC ${ROOM_HOT})
    set_up_room_target(${name} HOT)
  else()
    add_library(${name} STATIC ${ROOM_SOURCES})
    set_up_room_target(${name})
  endif()
  if(ROOM_SOURCES AND ROOM_HOT)
    add_library(${name}_hot OBJECT ${ROOM_HOT})
    set_up_room_target(${name}_hot HOT)
    target_sources(${name} PRIVATE $<TARGET_OBJECTS:${name}_hot>)
  endif()
  list(FILTER ROOM_PUBLIC EXCLUDE REGEX "::")
  set_target_properties(${name} PROPERTIES ROOMS_BELOW "${ROOM_PUBLIC}")
endfunction()

# Tests may look into their own room's private headers.
function(add_room_test name)
  cmake_parse_arguments(TEST "" "" "SOURCES;LINK" ${ARGN})
  add_executable(${name}_test ${TEST_SOURCES})
  target_include_directories(${name}_test PRIVATE ${PROJECT_SOURCE_DIR}/src ${PROJECT_SOURCE_DIR}/tests)
  target_link_libraries(${name}_test PRIVATE ${name} build_settings test_settings test_data test_main ${TEST_LINK})
  precompile(${name}_test base_test <fstream> <gmock/gmock.h> <gtest/gtest.h> <nlohmann/json.hpp> <random> <sstream>)
  set_target_properties(${name}_test PROPERTIES IS_TEST ON)
  if(TEMPO_ADMISSION_SANITIZE) # Instrumented code is slow to optimize, and the time of a test is spent in its library.
    target_compile_options(${name}_test PRIVATE -O0)
  endif()
  # Without this, GCC emits a function for each type that a test passes to std::move or std::forward. The preset lint
  # has no batches, and must not get a flag that clang-tidy refuses.
  if(TEMPO_ADMISSION_UNITY AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    target_compile_options(${name}_test PRIVATE -ffold-simple-inlines)
  endif()
  # A room is one batch. The largest, policy, takes 1.8 of the 2 GiB that scripts/jobs.sh leaves each compiler.
  compile_in_batches(${name}_test 120)
  link_first(${name}_test ${name} test_data)
  if(TEMPO_ADMISSION_ISOLATE_TESTS)
    # Without NO_PRETTY_VALUES a row of a table is called by its bytes in memory.
    gtest_discover_tests(${name}_test NO_PRETTY_VALUES DISCOVERY_TIMEOUT 60 PROPERTIES TIMEOUT 300 LABELS ${name})
  else()
    add_test(NAME unit.${name} COMMAND ${name}_test --gtest_brief=1 --gtest_output=xml:${name}-results.xml)
    set_tests_properties(unit.${name} PROPERTIES TIMEOUT 900 LABELS ${name})
  endif()
endfunction()

# add_answering_program(NAME SOURCE ROOM [LIBRARY...]): a program that gives a room's answers to tests/go_yaml.
function(add_answering_program name source room)
  add_executable(${name} ${source})
  target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR}/src ${PROJECT_SOURCE_DIR}/tests)
  target_link_libraries(${name} PRIVATE ${room} build_settings test_settings ${ARGN})
  set_target_properties(${name} PROPERTIES IS_TEST ON)
  link_first(${name} ${room})
endfunction()
