// Makes the finding for a loss of traces that no comparison of two files shows.
#include <optional>
#include <string_view>
#include <utility>

#include "policy/change/confirmations.hpp"
#include "policy/change/loss_causes.hpp"
#include "policy/change/losses.hpp"
#include "policy/model/model.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/crypto/digest.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/planned_write.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/tempo/setting.hpp"

namespace tempo_admission::policy {

std::optional<Loss> make_release_loss(const Policy& policy, const Question& question,
                                      Diagnostic problem, std::string_view subject) {
  const Model& model = policy.model();
  if (model.loss_mode == Mode::off) return std::nullopt;
  const ChangeContext context{.namespace_name = question.request.namespace_name,
                              .writer = {},
                              .now = question.now,
                              .digest_of_write = crypto::sha256_hex(subject),
                              .release = release_name_of(question.request)};
  // No confirmation of a real setting has this value, not even one with `newValue: unknown`.
  const tempo::Setting value{.text = context.digest_of_write};
  const bool is_certain = problem.code == code::change_loses_traces.code;
  const LossCause cause{.kind = LossCause::Kind::storage,
                        .before = &value,
                        .after = &value,
                        .missing = is_certain ? "" : "nothing was compared"};
  Loss loss{.finding = {.mode = model.loss_mode,
                        .what = std::move(problem),
                        .evidence = {Evidence::unverifiable}},
            .handling = {.confirmation = find_confirmation(cause, model, context)}};
  loss.finding.loss.expired_confirmations = count_expired_confirmations(cause, model, context);
  attach_suggested_confirmation({&cause, 1}, ConfirmationStyle::by_digest, context, loss.finding);
  return loss;
}

}  // namespace tempo_admission::policy
