// Writes the words that help a team to understand the bound (a limit's min or max) that it has
// broken.
#pragma once

#include <string>
#include <string_view>

#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/tempo/field.hpp"

namespace tempo_admission::policy {

// Returns `number` in the unit of the bound, such as "12MB" for 12000000 and the bound "5MB".
// `text` is the number's usual wording, and whatever follows its first word is kept. Returns `text`
// itself if the bound has no single unit.
[[nodiscard]] std::string in_unit_of(const tempo::FieldValue& bound, long double number,
                                     const std::string& text);

// Returns a value of the policy as Tempo reads it in its files, where a size has no unit.
[[nodiscard]] std::string as_in_entry(const tempo::FieldValue& value);

// Extends the message of a finding about `min` or `max`. The addition says if the bound is only for
// some namespaces, and if an exception for this tenant has ended.
void add_scope_of_bound(const Limit& limit, std::string_view tenant, Diagnostic& fault);

// Says what the limit's `min`, `max` and `allowed` demand of the `subject`, such as "the
// retention".
[[nodiscard]] BrokenLimit broken_limit(const Limit& limit, std::string_view subject,
                                       std::string_view field);

}  // namespace tempo_admission::policy
