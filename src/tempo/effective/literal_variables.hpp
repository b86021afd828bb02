// Expands the variables for which a container's `env` has a literal value.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "tempo_admission/base/tempo_container.hpp"

namespace tempo_admission::tempo {

// Both functions return nullopt if `text` has a variable without a literal value in `env`.

// Replaces $(NAME), as the kubelet does in an argument.
[[nodiscard]] std::optional<std::string> expand_argument_variables(std::string_view text,
                                                                   const TempoContainer& process);

// Replaces ${NAME} and ${NAME:-DEFAULT}, as Tempo does in its files with -config.expand-env.
[[nodiscard]] std::optional<std::string> expand_config_variables(std::string_view text,
                                                                 const TempoContainer& process);

}  // namespace tempo_admission::tempo
