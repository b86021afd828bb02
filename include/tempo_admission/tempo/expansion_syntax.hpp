// A quick test for whether -config.expand-env can make a difference to one of Tempo's files.
#pragma once

#include <string_view>

namespace tempo_admission::tempo {

// Returns whether -config.expand-env may change the file with this content. If not, the file need
// not be checked a second time with its variables expanded. A lone dollar sign, as in the regular
// expression "/health$", changes nothing.
[[nodiscard]] bool may_change_when_expanded(std::string_view text);

}  // namespace tempo_admission::tempo
