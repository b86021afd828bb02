# Run by every build. It rewrites OUT only if the commit has changed, so that nothing is compiled otherwise.
#   cmake -DSOURCES=FOLDER -DCOMMIT=[ID] -DOUT=program_commit.cpp -P write_commit.cmake
cmake_minimum_required(VERSION 3.25)

set(archived "$Format:%H$") # `git archive` puts the commit here

if(NOT COMMIT STREQUAL "")
  if(NOT COMMIT MATCHES "^[0-9a-f]+$")
    message(FATAL_ERROR "TEMPO_ADMISSION_COMMIT must be the hexadecimal ID of a commit, found '${COMMIT}'")
  endif()
elseif(archived MATCHES "^[0-9a-f]+$")
  set(COMMIT ${archived})
elseif(EXISTS ${SOURCES}/.git) # Otherwise Git might answer for a repository that the sources were copied into.
  execute_process(COMMAND git -C ${SOURCES} rev-parse --verify --quiet HEAD
                  OUTPUT_VARIABLE COMMIT OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
endif()
string(SUBSTRING "${COMMIT}" 0 8 COMMIT)

file(CONFIGURE OUTPUT ${OUT} @ONLY CONTENT
"namespace tempo_admission::app {

const char* program_commit() { return \"@COMMIT@\"; }

}  // namespace tempo_admission::app
")
