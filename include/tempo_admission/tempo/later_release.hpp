// Describes a Tempo release that is, or may be, newer than the versions that this program knows.
#pragma once

#include <optional>
#include <string>

#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {

// Returns a remark such as "newer than any known version; checking as 3.1.2, so ...". Returns
// nullopt for a release of a known minor version, because even an unknown patch is judged as
// strictly.
[[nodiscard]] std::optional<std::string> remark_if_later(const ParsedVersion& release);

}  // namespace tempo_admission::tempo
