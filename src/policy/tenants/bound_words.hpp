// The words that help a team to understand the bound that it has broken.
#pragma once

#include <string>
#include <string_view>

#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/tempo/field.hpp"

namespace tempo_admission::policy {

// "12MB" for 12000000 beside the bound "5MB". Returns `text` if the bound has no single unit. A
// remark after the value's own word stays.
[[nodiscard]] std::string in_unit_of(const tempo::FieldValue& bound, long double number,
                                     const std::string& text);

// Returns a value of the policy as Tempo reads it in its files, where a size has no unit.
[[nodiscard]] std::string as_in_entry(const tempo::FieldValue& value);

// For a finding about `min` or `max`: says if the bound is only for some namespaces, and if an
// exception for this tenant has ended.
void add_scope_of_bound(const Limit& limit, std::string_view tenant, Diagnostic& fault);

// Says what the limit's `min`, `max` and `allowed` demand of the `subject`, such as "the
// retention".
[[nodiscard]] BrokenLimit broken_limit(const Limit& limit, std::string_view subject,
                                       std::string_view field);

}  // namespace tempo_admission::policy
