// What is not known of an installation, and where that shows. Knows nothing of who finds gaps, or
// of what follows from them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace tempo_admission {

struct Place {
  std::string file;
  std::uint32_t line = 1;
  std::string namespace_name = {};  // of the object there; empty: not said

  [[nodiscard]] std::string text() const { return file + ':' + std::to_string(line); }
  friend bool operator==(const Place&, const Place&) = default;
};

// What is missing decides which findings still hold.
enum class GapKind : std::uint8_t {
  file,      // a file that Tempo reads; it changes nothing in the others
  values,    // more settings, flags or the version: what seems absent may be there
  variable,  // the same, and the values that hold the variable are not known
  patch      // anything, also what is written, may be changed or removed
};

// The programs that render an installation.
enum class Renderer : std::uint8_t { helm, kustomize, compose };

// One reason why an installation is partial.
struct Gap {
  Place place;
  std::string reason;  // never quotes a value
  GapKind kind = GapKind::values;
  std::string variable = {};  // as it is written: "${NAME}"
  // Of a file that is not there: its path in the container, and "ConfigMap/NAME/KEY" or a path.
  std::string path = {};
  std::string source = {};
  std::optional<Renderer> resolvable_by = {};  // the real program knows what is missing here
  bool is_of_unknown_chart = false;  // the file is for a chart whose templates are not known
  std::string only_value = {};       // the path in the values, if only that one value is not known
  bool has_unread_settings = false;  // the file at `place` has settings that were not read at all
  bool is_from_newer_chart = false;  // only this release of a known chart is not known
  bool is_unused_values_file =
      false;  // a release reads other values in its directory, and none reads these
  bool matches_local_chart = false;  // the file sets only keys of a chart of the repository's own

  friend bool operator==(const Gap&, const Gap&) = default;
};

}  // namespace tempo_admission
