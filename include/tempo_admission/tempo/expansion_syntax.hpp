// A quick test for whether -config.expand-env can make a difference to one of Tempo's files.
#pragma once

#include <string_view>

namespace tempo_admission::tempo {

// Takes the bytes of a file. If this returns false, the file need not be read a second time with
// its variables expanded. A lone dollar sign, as in the regular expression "/health$", is harmless.
[[nodiscard]] bool may_change_when_expanded(std::string_view text);

}  // namespace tempo_admission::tempo
