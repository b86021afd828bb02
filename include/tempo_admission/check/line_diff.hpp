// Formats the difference between two versions of a file.
#pragma once

#include <string>
#include <string_view>

namespace tempo_admission::check {

// Returns a unified diff with three lines of context, which patch(1) accepts, or "" if the contents
// are equal. If there are very many changes far apart, they are shown as one large change. A line
// that may contain a credential or a CI runner command is omitted, or masked if it changed.
[[nodiscard]] std::string line_diff(std::string_view file, std::string_view before,
                                    std::string_view after);

}  // namespace tempo_admission::check
