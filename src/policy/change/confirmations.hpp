// A change that loses stored traces is refused until the user confirms it with an entry such as
//   {code: change/loses-traces, tenants: ["shop"], oldValue: "30d", newValue: "14d"}
// The entry goes into the policy's suppressions. If the policy allows it, the owners of Tempo's
// namespace can instead put the entry into a ConfigMap there.
//
// These functions find and write such entries. A LossCause is one way in which the change loses
// traces, such as one tenant's shorter retention. The ChangeContext says where and when the change
// is made.
#pragma once

#include <cstddef>
#include <span>
#include <string_view>

#include "policy/change/loss_causes.hpp"
#include "policy/change/losses.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/suppression.hpp"

namespace tempo_admission::policy {

// Returns the `code` that a suppression needs in order to confirm the cause. A certain loss and a
// merely possible loss have different codes.
[[nodiscard]] inline std::string_view finding_code_of(const LossCause& cause) {
  return cause.is_certain() ? code::change_loses_traces.code : code::change_not_known.code;
}

// Returns whether the change edits the overrides of a tenant whose name must not be printed. That
// is the case if the webhook knows the name only from a ConfigMap that it fetched, because the
// sender of the request may have no right to read that ConfigMap.
[[nodiscard]] inline bool is_edited_tenant_name_hidden(const LossCause& cause) {
  return cause.hidden.tenant && cause.edited_tenant == cause.tenant;
}

// Returns the first unexpired suppression that confirms the cause, or null if none does.
[[nodiscard]] const Suppression* find_confirmation(const LossCause& cause, const Model& model,
                                                   const ChangeContext& context);

// Counts the expired confirmations that match the cause. Only the ConfigMap in which a namespace's
// owners confirm losses is searched, and not the policy.
[[nodiscard]] std::size_t count_expired_confirmations(const LossCause& cause, const Model& model,
                                                      const ChangeContext& context);

// How a confirmation identifies the change. `by_values` uses the old and new values, such as "30d"
// and "14d". `by_digest` uses a digest of the written contents, for values that cannot be printed.
enum class ConfirmationStyle : bool { by_values, by_digest };

// Suggests the narrowest suppression that would let these losses pass, for the user to copy. Stores
// it in the finding in two formats: as YAML for the policy, and as KEY=VALUE pairs for the
// ConfigMap in which a namespace's owners confirm losses.
void attach_suggested_confirmation(std::span<const LossCause> causes, ConfirmationStyle style,
                                   const ChangeContext& context, Finding& finding);

}  // namespace tempo_admission::policy
