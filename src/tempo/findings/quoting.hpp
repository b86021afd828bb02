// Quotes a user's string for a message.
#pragma once

#include <string>
#include <string_view>

namespace tempo_admission::tempo {

// Puts `text` in quotes, replaces control characters with spaces, and truncates a long string.
[[nodiscard]] std::string quoted_excerpt(std::string_view text);

// Returns whether quoted_excerpt() only puts the text in apostrophes.
[[nodiscard]] bool is_quoted_in_full(std::string_view text);

// Like quoted_excerpt(), but returns "<redacted>" if the string may be a credential.
[[nodiscard]] std::string quoted_or_redacted(std::string_view text);

}  // namespace tempo_admission::tempo
