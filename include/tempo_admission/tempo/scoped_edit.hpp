// Rewrites limits of the flat format in the scoped one where they are written, with their comments.
// Knows nothing of codes.
#pragma once

#include <optional>
#include <string_view>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/yaml/block_lines.hpp"

namespace tempo_admission::tempo {

enum class LimitsOf : bool { tenant, defaults };  // in the per-tenant file, or in tempo.yaml

// The edit of the mapping below `key`: a tenant, or `overrides` in tempo.yaml, whose limits then
// belong in `defaults`. nullopt if it is not in block form, has other keys, anchors or aliases.
[[nodiscard]] std::optional<Edit> scoped_edit(const LineIndex& lines,
                                              const yaml::BlockLines& blocks, Position key,
                                              LimitsOf whose);

}  // namespace tempo_admission::tempo
