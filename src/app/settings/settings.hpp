// Parses the contents of .tempo-admission.yaml. It does not deal with directories or flags.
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

// The settings may come from an untrusted pull request, so no setting may run a program or write a
// file.
struct Settings {
  std::string policy;  // "preset:NAME" or a path, as written; empty: not set
  Position policy_position;
  std::vector<std::string> excluded;  // glob patterns, confined to the file's directory
  std::optional<FailOn> fail_on;
  std::optional<tempo::ParsedVersion> tempo_version;
  std::string tempo_version_text;
};

// A key with a null value counts as unset. On failure, returns every error with its position.
[[nodiscard]] Result<Settings, Diagnostics> parse_settings(std::string_view text);

// Returns the JSON Schema (draft 7) of the settings file, with a trailing newline.
[[nodiscard]] std::string settings_schema();

}  // namespace tempo_admission::app
