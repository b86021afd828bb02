// Protects the webhook from a YAML bomb: a small input whose aliases expand to a huge document.
//
// The webhook passes untrusted manifests to the code of the offline command `check`. That code has
// no limit on its work, and may parse any string in a manifest as YAML too. So the webhook first
// does a trial parse under a budget of work, and calls `check` only if the budget suffices.
#pragma once

#include <cstddef>
#include <string_view>

#include "tempo_admission/base/effort.hpp"

namespace tempo_admission::admission {

// Strings of at least this size are parsed as YAML to measure their cost. A shorter string cannot
// hold enough YAML aliases to be costly.
inline constexpr std::size_t long_string_bytes = 48;

// Parses the manifest and its long strings as a trial, with aliases expanded, and charges the work
// to `effort`. Returns false if the budget runs out.
[[nodiscard]] bool try_parse_within_budget(std::string_view manifest, Effort& effort);

}  // namespace tempo_admission::admission
