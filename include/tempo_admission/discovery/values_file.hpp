// The files that values are read from. Knows nothing of their content.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::discovery {

// A file of values, or of objects that hold values for Argo CD, Flux, k3s, ... All positions are in
// the text that the caller's files form one after the other.
struct ValuesFile {
  std::string_view text;           // must outlive the call
  std::uint32_t lines_before = 0;  // of the files before this one
  std::string_view name = {};      // that releases refer to
};

// operator_objects: only those that tempo-operator makes files of; other values are left out.
enum class ReadFrom : std::uint8_t { values, operator_objects };

struct UnreadableFile {
  std::size_t file = 0;  // its index
  Diagnostic why;        // with a position in that file
};

}  // namespace tempo_admission::discovery
