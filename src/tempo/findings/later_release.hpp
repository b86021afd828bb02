// A release of Tempo that is newer than this program's records is judged by the last recorded one,
// except for names that it may have added. Rules mark their findings about such names, and
// for_release() alone changes a code or a severity.
//
// Only the records up to that last release count, so checking for "2.9 or later" shows what this
// program would have reported before it knew 2.10.
#pragma once

#include <span>
#include <string_view>

#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {

// Returns the finding as it applies to a release with this fit:
//
//   new_name   unknown patch        unknown minor or major version
//   value      unchanged            warning
//   field      newer-field, error   newer-field, warning
//   section    newer-field, error   newer-field, error
//
// A new section is never a warning, because it may take the place of all that a tenant sets.
// `new_name` stays set only if the finding has changed.
[[nodiscard]] FindingInfo for_release(FindingInfo finding, Fit fit);

// Returns the finding, marked as being about a name of this kind if `may_be_new` is true.
[[nodiscard]] constexpr FindingInfo about_name(FindingInfo finding, bool may_be_new,
                                               NewName kind = NewName::value) {
  if (may_be_new) finding.new_name = kind;
  return finding;
}

// Returns whether `name` has the form of a name, and is no misspelling of a known one. This doubts
// far fewer names than the "did you mean" hint, which takes one in nine of the fields added in
// Tempo 2.5 to 3.1 for a typo of an existing field.
[[nodiscard]] bool may_be_new_name(std::string_view name, std::span<const std::string_view> known);

// Returns true if Tempo once had the name, but removed it in `version` or earlier.
[[nodiscard]] bool is_gone(VersionSet versions_with_name, Version version);

}  // namespace tempo_admission::tempo
