// Describes a Tempo release that is, or may be, newer than the versions that this program knows.
#pragma once

#include <optional>
#include <string>

#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {

// Returns a remark for the user if the Tempo release is newer than those that this program knows,
// and otherwise nullopt. An example is "newer than any known patch; checking as 3.0.3, so ...".
[[nodiscard]] std::optional<std::string> remark_if_later(const ParsedVersion& release);

}  // namespace tempo_admission::tempo
