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
#include "tempo_admission/policy/disclosure.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {
namespace {

// Parses the files of an installation that may be running already. If its version refuses
// tempo.yaml, older versions are tried too, because old pods may still run with the file.
ParsedSetup parse_running_installation(const Model& model, const Setup& setup) {
  return {model, setup, ParsedSetup::Stage::running};
}

// Returns whether the traces go to an object store whose whole address is known. A setting is
// unknown if it comes from an unknown environment variable, for example.
bool has_known_bucket(const RetentionAndStorage& state) {
  if (!is_one_of(state.backend.text, {"s3", "gcs", "azure"}) || !state.backend.is_known() ||
      !state.endpoint.is_known() || has_unusable_endpoint(state))
    return false;
  // Only the prefix, which comes last, may be empty.
  return std::ranges::all_of(state.address, [&](const Setting& part) {
    const bool is_prefix = &part == &state.address.back();
    return part.is_known() && (!part.text.empty() || is_prefix);
  });
}

// Returns whether the setup runs a component that deletes old traces, such as the compactor.
// Returns true if no container is known.
bool runs_trace_deletion(const Model& model, Setup setup) {
  if (setup.containers.empty()) return true;
  std::erase_if(setup.containers,
                [](const TempoContainer& container) { return container.is_scaled_to_zero(); });
  // Only tempo.yaml matters here, so the other files need not be parsed.
  std::erase_if(setup.texts, [](const Text& text) { return text.format != TextFormat::config; });
  return !setup.containers.empty() && parse_running_installation(model, setup).deletes_traces();
}

// Returns all retentions as one string, so that callers can skip two installations with equal
// retentions. The first line is the default retention, followed by a line for each tenant that has
// overrides.
std::string serialize_retentions(const RetentionAndStorage& state) {
  const Setting& default_retention = state.retention_for_tenant_entry(nullptr);
  std::string text = std::to_string(default_retention.number);
  for (const TenantBlock& block : state.blocks)
    text.append("\n")
        .append(block.tenant)
        .append(" ")
        .append(std::to_string(state.retention_for_tenant_entry(&block).number));
  return text;
}

// Returns a loss wherever the checked installation (`pair.after`) certainly has a shorter retention
// than another on the same storage (`pair.before`). For the other installation's traces, that is
// like a change that shortens the retention, so the code for changes is reused.
std::vector<Loss> find_losses_from_shared_bucket(const Model& model, const Change& pair,
                                                 std::string_view other_name) {
  const ParsedSetup other = parse_running_installation(model, pair.before);
  const ParsedSetup checked = parse_running_installation(model, pair.after);
  const RetentionAndStorage other_state = other.retention_and_storage();
  const RetentionAndStorage checked_state = checked.retention_and_storage();
  std::vector<LossCause> causes = find_loss_causes(other_state, checked_state);
  std::erase_if(causes, [](const LossCause& cause) {
    if (cause.kind != LossCause::Kind::retention || !cause.is_certain()) return true;
    // Skip the case in which the other installation never deletes traces. It presumably leaves
    // deletion to the checked installation on purpose, as in a migration.
    return cause.before->number == infinite_retention;
  });
  const ChangeContext context{.namespace_name = pair.namespace_name,
                              .writer = pair.writer,
                              .now = pair.now,
                              .has_secret = pair.has_secret()};
  std::vector<Loss> losses = build_loss_findings(model, context, std::move(causes));
  for (Loss& loss : losses) {
    Diagnostic& description = loss.finding.what;
    // `loss.text` is the file that the finding's line number refers to. build_loss_findings() sets
    // it only for a value that is written in tempo.yaml, and otherwise sets just the kind of file.
    if (loss.text == nullptr) loss.text = pair.after.text(loss.file);
    description.message.insert(
        0, "this Tempo keeps less than " + std::string(other_name) + " on the same storage, so ");
    redact_credentials(loss.finding);
  }
  return losses;
}

}  // namespace

std::optional<TraceStore> find_trace_store(const Policy& policy, const Setup& setup,
                                           std::string_view namespace_name) {
  const ParsedSetup files = parse_running_installation(policy.model(), setup);
  if (files.is_unreadable()) return std::nullopt;
  const RetentionAndStorage state = files.retention_and_storage();
  if (!has_known_bucket(state) || !state.are_all_tenants_known()) return std::nullopt;
  const std::string host = normalized_endpoint(state, namespace_name);
  // The scope shows whether the host means the same server everywhere, or only within one cluster.
  const EndpointScope scope = scope_of_endpoint(host);
  if (scope == EndpointScope::unknown) return std::nullopt;
  std::string address = state.backend.text + '\n' + host;
  for (const Setting& part : state.address) address += '\n' + part.text;
  return TraceStore{.address = std::move(address),
                    .is_global = scope == EndpointScope::global,
                    .deletes_old_traces = runs_trace_deletion(policy.model(), setup),
                    .retentions = serialize_retentions(state)};
}

// The policy's `loss_mode` controls whether changes are checked for losses, and can differ between
// namespaces.
std::vector<Loss> find_shared_storage_losses(const Policy& policy, const Change& pair,
                                             std::string_view other_name) {
  const Model& model = in_namespace(policy, pair.namespace_name).model();
  return model.loss_mode == Mode::off ? std::vector<Loss>()
                                      : find_losses_from_shared_bucket(model, pair, other_name);
}

// Reports the first loss as an ordinary finding about the manifests. Neither installation is being
// changed, so `loss_mode` does not apply.
std::optional<Diagnostic> check_shared_storage(const Policy& policy, const Change& pair,
                                               std::string_view other_name) {
  const std::vector<Loss> losses = find_losses_from_shared_bucket(policy.model(), pair, other_name);
  if (losses.empty()) return std::nullopt;
  const Diagnostic& first = losses.front().finding.what;
  return diagnostic(code::manifest_shared_storage, Position(), first.message, first.hint);
}

}  // namespace tempo_admission::policy
