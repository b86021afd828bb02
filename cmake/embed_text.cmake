# Text files that go into the program as they are:
#   embed_texts(OUT generated.cpp NAMESPACE a::b FILES presets/default.yaml ...)
# defines `std::string_view embedded_text(std::string_view name)` in that namespace; a name has no folder.
function(embed_texts)
  cmake_parse_arguments(EMBED "" "OUT;NAMESPACE" "FILES" ${ARGN})
  set(cases "")
  foreach(file ${EMBED_FILES})
    cmake_path(ABSOLUTE_PATH file)
    cmake_path(GET file FILENAME name)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${file})
    file(READ ${file} text)
    string(APPEND cases "  if (name == \"${name}\")\n    return R\"embedded(${text})embedded\";\n")
  endforeach()
  file(CONFIGURE OUTPUT ${EMBED_OUT} @ONLY CONTENT
"#include <string_view>

namespace @EMBED_NAMESPACE@ {

std::string_view embedded_text(std::string_view name) {
@cases@  return {};
}

}  // namespace @EMBED_NAMESPACE@
")
endfunction()
