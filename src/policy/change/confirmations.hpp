// A confirmation is an entry of the suppressions that lets an intended loss of traces pass. These
// functions find the entry that covers a cause, and write the narrowest one for a refusal.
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

[[nodiscard]] inline std::string_view code_of(const LossCause& cause) {
  return cause.is_certain() ? code::change_loses_traces.code : code::change_not_known.code;
}

// Returns whether the name of the tenant whose overrides change must not be shown.
[[nodiscard]] inline bool hides_block(const LossCause& cause) {
  return cause.hidden.tenant && cause.changed_block == cause.tenant;
}

// Returns the first of the policy's suppressions that covers the cause, or null if none does.
[[nodiscard]] const Suppression* confirmation_of(const LossCause& cause, const Model& model,
                                                 const ChangeContext& context);

// Returns how many entries of the namespace's owners would cover the cause, but have expired.
[[nodiscard]] std::size_t expired_confirmations_of(const LossCause& cause, const Model& model,
                                                   const ChangeContext& context);

// An entry names the change by its values, or by a digest of the write if those cannot be shown.
enum class Naming : bool { by_values, by_write };

// Gives the finding the entry that confirms these causes, as the policy and as owners write it.
void offer_confirmation(std::span<const LossCause> causes, Naming naming,
                        const ChangeContext& context, Finding& finding);

}  // namespace tempo_admission::policy
