// A file of a Tempo installation, and which of its parts come from the user and which from a chart.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/text_origin.hpp"

namespace tempo_admission::tempo {

enum class TextFormat : std::uint8_t { overrides, declared_tenants, config };

// The names that logs and metrics use, indexed by TextFormat.
inline constexpr std::array<std::string_view, 3> text_format_names{"overrides", "tenants",
                                                                   "config"};
[[nodiscard]] constexpr std::string_view to_string(TextFormat format) {
  return text_format_names[static_cast<std::size_t>(format)];
}

// A file that Tempo reads.
struct Text {
  TextFormat format = TextFormat::config;
  std::string bytes = {};
  bool is_secret = false;  // If true, the contents must never be quoted or copied.
  bool is_whole = true;    // false if the real file may have more settings than `bytes`
  // Maps positions in `bytes` to the user's file. Text that a chart generated has no mapping.
  std::optional<yaml::TextOrigin> origin = yaml::TextOrigin();
  bool is_written = false;  // The user wrote the whole file, even text that `origin` cannot map.
  // If a chart rendered this file, the version of Tempo that this release of the chart installs.
  std::optional<Version> chart_tempo_version = {};

  // Maps a position in `bytes` to the user's file. Returns an unknown position if it is not mapped.
  [[nodiscard]] Position position_in_users_file(Position position) const {
    if (!origin || !position.known()) return {};
    return origin->in_file(position).value_or(Position());
  }

  friend bool operator==(const Text& a, const Text& b) {
    return a.format == b.format && a.is_secret == b.is_secret && a.is_whole == b.is_whole &&
           a.bytes == b.bytes;
  }
};

}  // namespace tempo_admission::tempo
