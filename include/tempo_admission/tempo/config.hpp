// Judges a tempo.yaml: whether Tempo would load it. Knows nothing of Kubernetes objects, rules or
// modes. Pure: any thread may call this.
#pragma once

#include <string_view>
#include <vector>

#include "tempo_admission/tempo/findings.hpp"
#include "tempo_admission/tempo/settings.hpp"

namespace tempo_admission::tempo {

// Total: any bytes, bounded work, no exception but std::bad_alloc.
[[nodiscard]] FileResult judge_config(std::string_view text, const ConfigSettings& settings);

// For a Tempo that may be any of several versions: `settings.version`, the newest, or one of
// `others`, ascending. What some of them load is not an error: see judge_overrides_of_any().
[[nodiscard]] FileResult judge_config_of_any(std::string_view text, const ConfigSettings& settings,
                                             const std::vector<Version>& others);

// What judge_config() finds in the flags of `settings.containers`. Tempo reads those before any
// file, so this needs none, and the findings have no position.
[[nodiscard]] FileResult judge_flags(const ConfigSettings& settings);

}  // namespace tempo_admission::tempo
