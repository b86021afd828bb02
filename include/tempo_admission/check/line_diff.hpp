// Shows the changes of a text. Knows nothing of findings.
#pragma once

#include <string>
#include <string_view>

namespace tempo_admission::check {

// What changed between two texts, for people and for patch(1): a unified diff with three lines of
// context; empty if the texts are equal. Changes that are far apart and very many are shown as one.
// Lines that may hold a credential or a command of a CI runner are left out, or hidden where they
// changed.
[[nodiscard]] std::string line_diff(std::string_view file, std::string_view before,
                                    std::string_view after);

}  // namespace tempo_admission::check
