// This file checks two Tempos that share a bucket, where the one with the shorter retention deletes
// the other's traces. In a `pair`, `before` is the other Tempo and `after` the one being checked.
#include "tempo_admission/policy/shared_storage.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/change/endpoints.hpp"
#include "policy/change/loss_causes.hpp"
#include "policy/change/losses.hpp"
#include "policy/change/retention_and_storage.hpp"
#include "policy/model/model.hpp"
#include "policy/parsed_setup.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::policy {
namespace {

bool names_known_bucket(const RetentionAndStorage& state) {
  if (!is_one_of(state.backend.text, {"s3", "gcs", "azure"}) || !state.backend.is_known() ||
      !state.endpoint.is_known() || has_unusable_endpoint(state))
    return false;
  // Only the prefix, which comes last, may be empty.
  return std::ranges::all_of(state.address, [&](const Setting& part) {
    const bool is_prefix = &part == &state.address.back();
    return part.is_known() && (!part.text.empty() || is_prefix);
  });
}

// Returns whether a container that is not scaled to 0 deletes old traces. If no container is known,
// one is assumed to do so. The overrides do not matter here, so they are not parsed.
bool has_pod_that_deletes(const Model& model, Setup setup) {
  if (setup.containers.empty()) return true;
  std::erase_if(setup.containers,
                [](const TempoContainer& container) { return container.replicas == 0; });
  std::erase_if(setup.texts, [](const Text& text) { return text.format != TextFormat::config; });
  return !setup.containers.empty() &&
         ParsedSetup(model, setup, ParsedSetup::Is::running).deletes_traces();
}

// Lists the retention of tenants without overrides, and then that of each tenant with overrides.
std::string retentions_as_text(const RetentionAndStorage& state) {
  std::string text = std::to_string(state.retention_with(nullptr).number);
  for (const TenantBlock& block : state.blocks)
    text.append("\n")
        .append(block.tenant)
        .append(" ")
        .append(std::to_string(state.retention_with(&block).number));
  return text;
}

// Returns a loss wherever the checked Tempo certainly has a shorter retention than the other one.
// If the other one never deletes, that is no loss: it leaves the deleting to the checked Tempo, as
// in a migration.
std::vector<Loss> losses_to_other(const Model& model, const Change& pair,
                                  std::string_view other_name) {
  const ParsedSetup keeping(model, pair.before, ParsedSetup::Is::running);
  const ParsedSetup deleting(model, pair.after, ParsedSetup::Is::running);
  const RetentionAndStorage longer = keeping.state();
  const RetentionAndStorage shorter = deleting.state();
  std::vector<LossCause> causes = loss_causes_between(longer, shorter);
  std::erase_if(causes, [](const LossCause& cause) {
    return cause.kind != LossCause::Kind::retention || !cause.is_certain() ||
           cause.before->number == for_ever;
  });
  const ChangeContext context{.namespace_name = pair.namespace_name,
                              .writer = pair.writer,
                              .now = pair.now,
                              .has_secret = pair.has_secret()};
  std::vector<Loss> losses = losses_of(model, context, std::move(causes));
  for (Loss& loss : losses) {
    Diagnostic& description = loss.finding.what;
    if (loss.text == nullptr) loss.text = pair.after.text(loss.file);
    description.message.insert(
        0, "this Tempo keeps less than " + std::string(other_name) + " on the same storage: ");
    tempo::redact(description.message);
    tempo::redact(description.hint);
    tempo::redact(loss.finding.confirmation);
  }
  return losses;
}

}  // namespace

std::optional<Store> store_of(const Policy& policy, const Setup& setup,
                              std::string_view namespace_name) {
  const ParsedSetup files(policy.model(), setup, ParsedSetup::Is::running);
  if (files.is_unreadable()) return std::nullopt;
  const RetentionAndStorage state = files.state();
  // `more_blocks` is unknown if some tenants' overrides could not be read.
  if (!names_known_bucket(state) || !state.more_blocks.is_known()) return std::nullopt;
  const std::string host = host_of_store(state, namespace_name);
  const HostScope scope = scope_of_host(host);
  if (scope == HostScope::unknown) return std::nullopt;
  std::string address = state.backend.text + '\n' + host;
  for (const Setting& part : state.address) address += '\n' + part.text;
  return Store{.address = std::move(address),
               .is_global = scope == HostScope::global,
               .is_deleted_from = has_pod_that_deletes(policy.model(), setup),
               .retentions = retentions_as_text(state)};
}

std::vector<Loss> losses_by_sharing(const Policy& policy, const Change& pair,
                                    std::string_view other_name) {
  const Model& model = in_namespace(policy, pair.namespace_name).model();
  return model.loss_mode == Mode::off ? std::vector<Loss>()
                                      : losses_to_other(model, pair, other_name);
}

std::optional<Diagnostic> check_sharing(const Policy& policy, const Change& pair,
                                        std::string_view other_name) {
  const std::vector<Loss> losses = losses_to_other(policy.model(), pair, other_name);
  if (losses.empty()) return std::nullopt;
  const Diagnostic& first = losses.front().finding.what;
  return diagnostic(code::manifest_shared_storage, Position(), first.message, first.hint);
}

}  // namespace tempo_admission::policy
