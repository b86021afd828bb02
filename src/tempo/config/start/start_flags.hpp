// The settings of tempo.yaml that a flag replaces, so that the file says nothing about a start.
#pragma once

#include <string_view>

#include "tempo/config/rules/config_rule.hpp"

namespace tempo_admission::tempo {

// True if every known container that uses the field sets its flag, or may set it. A file that is
// judged alone has no containers, so nothing in it is left to a flag.
[[nodiscard]] bool is_left_to_flag(std::string_view field, const ConfigReading& reading);

}  // namespace tempo_admission::tempo
