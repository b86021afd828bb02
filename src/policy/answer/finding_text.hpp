// Formats a finding for a terminal: one line, no control characters.
#pragma once

#include <string>
#include <string_view>

#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

// "overrides.yaml:4:7 team-a.ingestion.rate_limit_byte: unknown field [overrides/unknown-field]",
// at most max_bytes.
[[nodiscard]] std::string describe(const Finding& finding, std::size_t max_bytes);

// The same for a reader who already sees `field`: without the path, and without a place that only
// repeats that field.
[[nodiscard]] std::string describe_after_field(std::string_view field, const Finding& finding,
                                               std::size_t max_bytes);

// "overrides.yaml:4:7 team-a.ingestion.rate_limit_byte: "; for a Service the name of its rule.
[[nodiscard]] std::string location(const Finding& finding);

// "line 4 team-a", to leave room for the message. The path keeps its start, which is the tenant,
// and loses the fields at its end that the message names.
[[nodiscard]] std::string short_location(const Finding& finding);

// A hint of several lines ends in YAML to paste, for which this refers to `check`.
[[nodiscard]] std::string hint_in_one_line(std::string_view hint);

// Cuts to at most max_characters; a cut string ends in "...".
[[nodiscard]] std::string shortened(std::string_view text, std::size_t max_characters);

// Replaces line breaks with spaces, so that tenant input cannot imitate a line of our output.
[[nodiscard]] std::string one_line(std::string_view text, std::size_t max_bytes);

}  // namespace tempo_admission::policy
