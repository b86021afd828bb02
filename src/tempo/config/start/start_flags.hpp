// Finds the tempo.yaml fields that a flag overrides. Their values in the file do not show whether
// Tempo starts.
#pragma once

#include <string_view>

#include "tempo/config/rules/config_rule.hpp"

namespace tempo_admission::tempo {

// Returns true if every known container that uses the field sets its flag, or may set it. Returns
// false if there is no such container, as when a file is checked on its own.
[[nodiscard]] bool is_left_to_flag(std::string_view field, const ConfigReading& reading);

}  // namespace tempo_admission::tempo
