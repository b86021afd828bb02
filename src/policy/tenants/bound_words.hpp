// A limit of the policy can give a field of Tempo a min and a max, which are called its "bounds".
// These functions write parts of the message for a team whose value breaks a bound.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/tempo/field.hpp"

namespace tempo_admission::policy {

// Rewrites `text`, which starts with `number`, in the unit of the bound, so that the two are easy
// to compare. For the bound "5MB", "12000000 (the default)" becomes "12MB (the default)". Returns
// `text` unchanged if the bound has no unit or several, as "5000" and "1h30m" do.
[[nodiscard]] std::string in_unit_of(const tempo::FieldValue& bound, long double number,
                                     const std::string& text);

// Returns a value of the policy as a user must write it in a tenant's entry in Tempo's overrides
// file. Sizes have no unit there, so "5MB" becomes "5000000".
[[nodiscard]] std::string format_for_overrides_file(const tempo::FieldValue& value);

// Extends the message of `diagnostic`, if it is about a min or max. Appends "in this namespace" if
// the limit is only for some namespaces. If the tenant had a temporary exception from the limit,
// also appends the day on which the exception ended.
void add_scope_of_bound(const Limit& limit, std::string_view tenant, Diagnostic& diagnostic);

// Returns the limit's `reason` for the findings of `tenant`. The reason of an exception, such as
// "winter sale", explains why a bound differs from the usual one, so the result says that it does.
[[nodiscard]] std::string reason_for_tenant(const Limit& limit, std::string_view tenant);

// Describes a broken limit without quoting the user's file. The result has three parts:
//  - `field`, the path in tempo.yaml of the setting that breaks the limit;
//  - a sentence that starts with `subject`, such as "the retention must be at least 10d" for the
//    subject "the retention";
//  - the reason that the policy gives for the limit.
[[nodiscard]] BrokenLimit broken_limit(const Limit& limit, std::string_view subject,
                                       std::string_view field);

// These return the end of a message, such as ", but the policy allows at most 5MB". The wording
// mentions the policy, so that a reader does not mistake the bound for one of Tempo's limits.
[[nodiscard]] std::string but_at_most(const tempo::FieldValue& max);
[[nodiscard]] std::string but_at_least(const tempo::FieldValue& min);

// Returns a hint such as "write 50000000 or less" if the broken bound is a size such as "50MB". A
// reader would otherwise copy "50MB" from the message, which Tempo refuses. Returns "" for any
// other diagnostic.
[[nodiscard]] std::string bound_to_write(const Limit& limit, const Diagnostic& diagnostic);

// Returns the values as the policy spells them.
[[nodiscard]] std::vector<std::string> value_spellings(
    const std::vector<tempo::FieldValue>& values);

}  // namespace tempo_admission::policy
