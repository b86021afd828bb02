// Messages and hints are written as clauses in lower case with "; " between them, which suits a
// report that gives each its own line. An answer of the webhook runs them together, so it prints
// them as sentences.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tempo_admission::policy {

// Splits at each "; " outside quotes and brackets, so that a user's text stays whole.
[[nodiscard]] std::vector<std::string> clauses_of(std::string_view text);

// Returns whether the text has the name, and not merely as a part of a longer word.
[[nodiscard]] bool mentions(std::string_view text, std::string_view name);

// Drops all that is in quotes or brackets, where a message has the text of a user.
[[nodiscard]] std::string without_quoted_text(std::string_view text);

// A first word keeps its case if it is a name: if it has more than letters, or occurs in `path`.
// The last sentence gets no full stop if it may end in something to paste.
[[nodiscard]] std::string as_sentences(std::span<const std::string> clauses, std::string_view path);

}  // namespace tempo_admission::policy
