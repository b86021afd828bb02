// Formats a finding for a terminal: one line, no control characters.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

inline constexpr std::size_t max_warning_bytes = 256;
// A longer name in a warning is shortened, to leave room for the message.
inline constexpr std::size_t max_name_characters = 48;

// The form of the audit annotations, at most max_bytes:
// "overrides.yaml:4:7 team-a.ingestion.rate_limit_byte: unknown field [overrides/unknown-field]".
[[nodiscard]] std::string describe(const Finding& finding, std::size_t max_bytes);

// What the writer of an object is told of a finding. Any part but the message may be empty.
struct Statement {
  std::string tenant;
  std::string message;
  std::string place;   // "overrides.yaml:4:7"; for a Service its rule
  std::string path;    // as far as the message leaves it unsaid
  std::string advice;  // the hint, without the reasons of the policy's author
};

[[nodiscard]] Statement statement_of(const Finding& finding);

// "Tenant 'a': unknown field 'rat' (overrides.yaml:4:7, in ingestion). Did you mean 'rate'?" The
// result still needs one_line().
[[nodiscard]] std::string in_sentences(const Statement& statement, const Finding& finding);

// A reason follows this as it was written, because it may be an address or a name.
inline constexpr const char* before_reason = "The policy says: ";
// All that the policy's author says about the finding: the limit's reason, and then the rule's.
[[nodiscard]] std::vector<std::string_view> reasons_of(const Finding& finding);

// A hint of several lines ends in YAML to paste, for which this refers to `check`.
[[nodiscard]] std::string hint_in_one_line(std::string_view hint);

// A hint about a tenant may end in an "attachment": a second and last line with an entry to paste,
// or with a list of settings. It is useless if it is cut, so it is shown as a whole or not at all.
// Returns "" if the hint has none.
[[nodiscard]] std::string_view attachment_of(const Diagnostic& problem);
// Returns the first line of a hint that has an attachment, without its colon.
[[nodiscard]] std::string lead_of_attachment(const Diagnostic& problem);

// Cuts to at most max_characters; a cut string ends in "...".
[[nodiscard]] std::string shortened(std::string_view text, std::size_t max_characters);

// Replaces line breaks with spaces, so that tenant input cannot imitate a line of our output.
[[nodiscard]] std::string one_line(std::string_view text, std::size_t max_bytes);

// Like one_line(), but the finding's code follows in brackets, and only the text is cut.
[[nodiscard]] std::string line_with_code(std::string_view text, const Diagnostic& what,
                                         std::size_t max_bytes);

}  // namespace tempo_admission::policy
