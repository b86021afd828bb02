// A `Gap` records a part of a Tempo installation that could not be determined, and the location in
// the user's files that causes this.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace tempo_admission {

struct Place {
  std::string file;
  std::uint32_t line = 1;
  std::string namespace_name = {};  // of the object at this location; empty if unspecified

  [[nodiscard]] std::string text() const { return file + ':' + std::to_string(line); }
  friend bool operator==(const Place&, const Place&) = default;
};

// The kind of missing information, which determines the findings that remain reliable.
enum class GapKind : std::uint8_t {
  assumed,   // Something is assumed to change nothing, so every finding stands.
  file,      // One of Tempo's files is missing. The other files are unaffected.
  values,    // Some settings, flags or the version are unknown, so an absent field may be set.
  variable,  // Like `values`, and the values that contain the variable are unknown too.
  patch      // An unknown patch may change or remove anything, even explicit settings.
};

// The programs that render an installation.
enum class Renderer : std::uint8_t { helm, kustomize, compose };

// One reason why an installation is only partly known.
struct Gap {
  Place place;
  std::string reason;  // never quotes a value
  GapKind kind = GapKind::values;
  std::string variable = {};  // as spelled in the file: "${NAME}"
  // For a missing file, `path` is its path in the container, and `source` is where it should come
  // from: "ConfigMap/NAME/KEY" or a path.
  std::string path = {};
  std::string source = {};
  std::optional<Renderer> resolvable_by = {};  // Running this tool would supply the missing input.
  // The file belongs to a Helm chart whose templates this program does not know.
  bool is_of_unknown_chart = false;
  std::string only_value = {};       // If just one Helm value is unknown, this is its path.
  bool has_unread_settings = false;  // The file at `place` has settings that were not read.
  // The chart is one of Tempo's, but its tempo.yaml is not in this program's built-in chart data.
  bool is_from_unrecorded_chart = false;
  // No Helm release reads this values file, but one reads another file in the same directory.
  bool is_unused_values_file = false;
  bool matches_local_chart = false;  // The file sets only keys of a chart in this repository.

  friend bool operator==(const Gap&, const Gap&) = default;
};

}  // namespace tempo_admission
