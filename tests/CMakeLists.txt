# One executable a room; then what looks at the program from outside.
if(EXISTS ${PROJECT_SOURCE_DIR}/.venv/bin/python)
  set(Python3_EXECUTABLE ${PROJECT_SOURCE_DIR}/.venv/bin/python) # scripts/setup.sh test
endif()
find_package(Python3 REQUIRED COMPONENTS Interpreter)

# The one source that knows where the checkout lies: the others compile to the same bytes everywhere, which ccache needs.
# Beside it the readers of what was recorded: optimized, and with them the JSON parser of all tests.
add_library(test_data STATIC cases.cpp recorded_reviews.cpp recorded_text.cpp test_data.cpp)
target_link_libraries(test_data PRIVATE build_settings nlohmann_json::nlohmann_json PkgConfig::zlib)
compile_in_batches(test_data 40)
set_source_files_properties(test_data.cpp PROPERTIES COMPILE_DEFINITIONS
  "TEMPO_ADMISSION_TEST_DATA=\"${CMAKE_CURRENT_SOURCE_DIR}\"")

add_library(test_main STATIC main.cpp table.cpp)
target_link_libraries(test_main PUBLIC GTest::gmock PRIVATE build_settings test_settings)
set_target_properties(test_main PROPERTIES IS_TEST ON)
compile_in_batches(test_main 40)

foreach(room base catalog yaml kube helm discovery tempo policy check admission crypto server client provision app)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${room}/CMakeLists.txt)
    add_subdirectory(${room})
  endif()
endforeach()
add_subdirectory(functional)
add_subdirectory(architecture)
add_subdirectory(budgets)
if(TEMPO_ADMISSION_FUZZ)
  add_subdirectory(fuzz)
endif()
