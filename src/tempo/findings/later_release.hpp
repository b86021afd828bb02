// Which errors stay errors for a release that may accept more than its records say. Knows nothing
// of files. Records of later versions decide nothing but whether a field came back, so judging for
// "2.9 or later" shows what this program would have said before it knew 2.10.
#pragma once

#include <cstdint>
#include <string_view>

#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {

// True for a finding that stops Tempo by a rule which a later release may have relaxed.
[[nodiscard]] bool may_be_relaxed(const FindingInfo& finding);

// True for a warning about a name that a later release may have.
[[nodiscard]] bool is_about_new_name(std::string_view code);

// True if `written` is surely a misspelling of `known`. This is far stricter than a hint's "did you
// mean", which takes one in nine of the fields that Tempo 2.5 to 3.1 added for an older one.
[[nodiscard]] bool is_near_miss(std::string_view written, std::string_view known);

// True if only earlier releases have a field. `having` are all that have it.
[[nodiscard]] bool is_gone(VersionSet having, Version version);

// True if the records of its version may lack fields of this Tempo.
[[nodiscard]] inline bool may_have_more_fields(const TempoProcess& process) {
  return process.is_newer || process.later != Later::no;
}

// What speaks against an unknown key being a new field.
enum class Objection : std::uint8_t {
  none,               // new fields often take a name that another block has
  near_miss,          // of a known field
  misplaced_limit,    // a limit of tenants stands outside its section
  misplaced_section,  // the same with a mapping, which may be a new section of that name
  gone                // a release has removed this path
};

// For such a Tempo: true if the key may be a field of it, and so is only a warning. For a newer
// minor that holds for a near miss and a misplaced section too, because a false refusal would lock
// its users out.
[[nodiscard]] bool may_be_new_field(Objection objection, const TempoProcess& process);

}  // namespace tempo_admission::tempo
