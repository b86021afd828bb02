// A file of a Tempo installation, and who has written which part of it.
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

// By TextFormat, in logs and metrics.
inline constexpr std::array<std::string_view, 3> text_format_names{"overrides", "tenants",
                                                                   "config"};
[[nodiscard]] constexpr std::string_view to_string(TextFormat format) {
  return text_format_names[static_cast<std::size_t>(format)];
}

// A file that Tempo reads.
struct Text {
  TextFormat format = TextFormat::config;
  std::string bytes = {};
  bool is_secret = false;  // nothing may be copied from it
  bool is_whole = true;    // false: the file may have more settings than these
  // Where the user has written its parts; a chart has written what this does not map.
  std::optional<yaml::TextOrigin> origin = yaml::TextOrigin();
  bool is_written = false;  // the user has written all of it, wherever that is
  // The Tempo that is installed by the release of the chart which writes this text.
  std::optional<Version> chart_tempo_version = {};

  // Where the user has written what stands at this position; unknown if the user has not.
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
