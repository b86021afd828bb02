// The entries that confirm a loss: which causes one covers, and the narrowest one for some causes.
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

[[nodiscard]] inline bool hides_block(const LossCause& cause) {
  return cause.hidden.tenant && cause.changed_block == cause.tenant;
}

// The first of the policy's suppressions that covers the cause; null if none does.
[[nodiscard]] const Suppression* confirmation_of(const LossCause& cause, const Model& model,
                                                 const ChangeContext& context);

// How many of the owners' entries would cover the cause, but for their date.
[[nodiscard]] std::size_t expired_confirmations_of(const LossCause& cause, const Model& model,
                                                   const ChangeContext& context);

// An entry names the change by its values, or by a digest of the write if those cannot be shown.
enum class Naming : bool { by_values, by_write };

// Gives the finding the entry that confirms these causes, in both of its forms.
void offer_confirmation(std::span<const LossCause> causes, Naming naming,
                        const ChangeContext& context, Finding& finding);

}  // namespace tempo_admission::policy
