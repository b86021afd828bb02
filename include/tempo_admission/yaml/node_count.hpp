// Rejects YAML that is far too large to parse quickly, by estimating its node count from indicators
// such as ':' and '-'. Pure, so any thread may call it.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::yaml {

// Returns an error if `text` has more than `max_nodes` nodes, or if one of its documents has so
// many that to_value() would reject it. The estimate may be too low, so the parser still needs its
// own limits.
[[nodiscard]] std::optional<Diagnostic> refusal_by_count(std::string_view text,
                                                         std::size_t max_nodes,
                                                         const ConversionLimits& limits = {});

}  // namespace tempo_admission::yaml
