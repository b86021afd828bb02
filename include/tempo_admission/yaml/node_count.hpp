// Refuses a text that is far too large to be parsed quickly, by counting its indicators. Pure: any
// thread may call this.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::yaml {

// An error if the text has more than `max_nodes`, or one of its documents so many that to_value()
// would refuse it. It may count fewer nodes than a parser, which therefore still needs its limits.
[[nodiscard]] std::optional<Diagnostic> refusal_by_count(std::string_view text,
                                                         std::size_t max_nodes,
                                                         const ConversionLimits& limits = {});

}  // namespace tempo_admission::yaml
