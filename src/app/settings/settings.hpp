// What .tempo-admission.yaml says. Knows nothing of directories or flags.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/fail_on.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::app {

inline constexpr std::string_view settings_file_name = ".tempo-admission.yaml";
inline constexpr std::size_t settings_limit_bytes = 64U << 10;

// A pull request may have written these, so none may run a program or write a file.
struct Settings {
  std::string policy;  // "preset:NAME" or a path, as written; empty: not set
  Position policy_position;
  std::vector<std::string> excluded;  // patterns that stay below the file's directory
  std::optional<FailOn> fail_on;
  std::optional<tempo::ParsedVersion> tempo_version;
  std::string tempo_version_text;
};

// A key without a value is not set. Error: every mistake, with its position.
[[nodiscard]] Result<Settings, Diagnostics> parse_settings(std::string_view text);

// The JSON Schema of the file, in draft 7; ends with a line break.
[[nodiscard]] std::string settings_schema();

}  // namespace tempo_admission::app
