# A room is a folder under src/ with a static library of the same name.
#   add_room(yaml SOURCES document.cpp PUBLIC base PRIVATE PkgConfig::libyaml)
#   add_room_test(yaml SOURCES document_test.cpp)

# More than half of a source's compile time is the standard library's headers. The objects are the same bytes without
# this. The presets ci and lint do without, so that a missing #include is an error.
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
    # GCC inlines less in what it takes for a large source. The command line is not what a review waits for.
    if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND NOT target MATCHES "^app|_test$")
      target_compile_options(${target} PRIVATE --param=large-unit-insns=1000000)
    endif()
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

# COLD sources run once for each command: optimized for size, they compile in half the time.
function(add_room name)
  cmake_parse_arguments(ROOM "" "" "SOURCES;COLD;PUBLIC;PRIVATE" ${ARGN})
  add_library(${name} STATIC ${ROOM_SOURCES})
  target_include_directories(${name} PUBLIC ${PROJECT_SOURCE_DIR}/include PRIVATE ${PROJECT_SOURCE_DIR}/src)
  target_link_libraries(${name} PUBLIC ${ROOM_PUBLIC} PRIVATE build_settings ${ROOM_PRIVATE})
  precompile(${name} base)
  compile_in_batches(${name} 40)
  list(FILTER ROOM_PUBLIC EXCLUDE REGEX "::")
  set_target_properties(${name} PROPERTIES ROOMS_BELOW "${ROOM_PUBLIC}")
  if(ROOM_COLD)
    add_library(${name}_cold STATIC ${ROOM_COLD})
    target_include_directories(${name}_cold PRIVATE ${PROJECT_SOURCE_DIR}/src)
    target_link_libraries(${name}_cold PRIVATE ${name} build_settings ${ROOM_PRIVATE})
    target_compile_options(${name}_cold PRIVATE $<$<CONFIG:Release>:-Os>)
    compile_in_batches(${name}_cold 40)
    target_link_libraries(${name} PRIVATE ${name}_cold)
  endif()
endfunction()

# Tests may look into their own room's private headers.
function(add_room_test name)
  cmake_parse_arguments(TEST "" "" "SOURCES;LINK" ${ARGN})
  add_executable(${name}_test ${TEST_SOURCES})
  target_include_directories(${name}_test PRIVATE ${PROJECT_SOURCE_DIR}/src ${PROJECT_SOURCE_DIR}/tests)
  target_link_libraries(${name}_test PRIVATE ${name} build_settings test_settings test_data GTest::gmock_main
                                             ${TEST_LINK})
  precompile(${name}_test base_test <fstream> <gmock/gmock.h> <gtest/gtest.h> <nlohmann/json.hpp> <random> <sstream>)
  set_target_properties(${name}_test PROPERTIES IS_TEST ON)
  compile_in_batches(${name}_test 40)
  link_first(${name}_test ${name} test_data)
  if(TEMPO_ADMISSION_ISOLATE_TESTS)
    # Without NO_PRETTY_VALUES a row of a table is called by its bytes in memory.
    gtest_discover_tests(${name}_test NO_PRETTY_VALUES DISCOVERY_TIMEOUT 60 PROPERTIES TIMEOUT 300 LABELS ${name})
  else()
    add_test(NAME unit.${name} COMMAND ${name}_test --gtest_brief=1 --gtest_output=xml:${name}-results.xml)
    set_tests_properties(unit.${name} PROPERTIES TIMEOUT 900 LABELS ${name})
  endif()
endfunction()
