// Messages and hints are written as lower-case clauses separated by "; ". That suits reports, which
// print each message and hint on a separate line. The webhook's answer joins them into one
// paragraph, so these functions turn the clauses into sentences.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tempo_admission::policy {

// Splits the text at each "; ", and after each question. Quotes and brackets are skipped, so that
// quoted user input stays whole.
[[nodiscard]] std::vector<std::string> clauses_of(std::string_view text);

// Returns whether the text contains `name` as a whole word, and not only inside a longer word.
[[nodiscard]] bool mentions(std::string_view text, std::string_view name);

// Joins the clauses into capitalized sentences. A first word is not capitalized if it looks like an
// identifier: it contains more than letters, or occurs in the field's `path`. The last sentence
// gets no full stop if it may end in something that the user will paste.
[[nodiscard]] std::string as_sentences(std::span<const std::string> clauses, std::string_view path);

}  // namespace tempo_admission::policy
