// Whether two names that look alike mean different things. Knows nothing of which fields exist.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tempo_admission::tempo {

// In lower case: "max_bytes", "max-bytes" and "maxBytes" have the same words. A name that is too
// long for any field has none.
[[nodiscard]] std::vector<std::string> words_of(std::string_view name);

// One is the other with a letter more at its end.
[[nodiscard]] bool differs_by_last_letter(std::string_view a, std::string_view b);

// The hint for a key that differs from the nearest field in unit or meaning ("max_mbytes",
// "min_bytes"); such a key must not be renamed. nullopt if it may be a misspelling.
[[nodiscard]] std::optional<std::string> contrast_hint(std::string_view written,
                                                       std::string_view field);

}  // namespace tempo_admission::tempo
