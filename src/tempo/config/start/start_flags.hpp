// Finds the tempo.yaml fields that a flag overrides. A bad value in such a field does not prevent
// Tempo from starting, because Tempo uses the flag's value.
#pragma once

#include <string_view>

#include "tempo/config/rules/config_rule.hpp"

namespace tempo_admission::tempo {

// Returns whether a flag may override the field in every container that uses the field. Returns
// false if no such container is known, as when a file is checked on its own.
[[nodiscard]] bool is_left_to_flag(std::string_view field, const ConfigReading& reading);

}  // namespace tempo_admission::tempo
