// Decides which errors remain errors for a Tempo release that is newer than this program's built-in
// data, and so may accept more. The decisions rely only on the last known version before that
// release. Data about later versions is used only to see whether a removed field came back. So
// checking for "2.9 or later" shows what this program would have reported before it knew 2.10.
#pragma once

#include <cstdint>
#include <string_view>

#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {

// Returns true if the finding stops Tempo, but an unknown future release may accept the value.
[[nodiscard]] bool may_be_relaxed(const FindingInfo& finding);

// Returns true for a warning about an unknown name, such as that of a processor, which a future
// Tempo release may add.
[[nodiscard]] bool is_about_new_name(std::string_view code);

// Returns true if `name` is certainly a misspelling of `known_name`. This is far stricter than the
// "did you mean" hint. That hint would treat one in nine of the fields added in Tempo 2.5 to 3.1 as
// a typo of an existing field.
[[nodiscard]] bool is_near_miss(std::string_view name, std::string_view known_name);

// Returns true if Tempo once had the field, but removed it in `version` or earlier.
[[nodiscard]] bool is_gone(VersionSet versions_with_field, Version version);

// Returns true if the process may run a release with fields that this program does not know.
[[nodiscard]] inline bool may_have_more_fields(const TempoProcess& process) {
  return process.is_newer || process.later != Later::no;
}

// Evidence that an unknown key is a mistake, and not a field of a newer release.
enum class Objection : std::uint8_t {
  none,               // No evidence. New fields often reuse a name from another section.
  near_miss,          // The key is a misspelling of a known field.
  misplaced_limit,    // The key is a tenant limit outside its section.
  misplaced_section,  // Like `misplaced_limit`, but a mapping, so it may be a new section.
  gone                // An earlier release removed this path.
};

// Returns whether an unknown key may be a field of a future Tempo release, and so gets only a
// warning. Call this only if may_have_more_fields() is true. If the minor version is unknown to
// this program, even a `near_miss` or a `misplaced_section` may be new, because wrongly refusing
// the file would block the users of that version.
[[nodiscard]] bool may_be_new_field(Objection objection, const TempoProcess& process);

}  // namespace tempo_admission::tempo
