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

// Parses the files of a Tempo that may be running already. If its version refuses tempo.yaml, older
// versions are tried too, because old pods may still run with the file.
ParsedSetup parse_as_running(const Model& model, const Setup& setup) {
  return {model, setup, ParsedSetup::Is::running};
}

// Returns whether the traces go to an object store whose whole address is known. A setting is
// unknown if it comes from an unknown environment variable, for example.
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

// Returns whether this Tempo runs a component that deletes old traces, such as the compactor. If no
// container is known, the answer is assumed to be yes.
bool has_pod_that_deletes(const Model& model, Setup setup) {
  if (setup.containers.empty()) return true;
  std::erase_if(setup.containers,
                [](const TempoContainer& container) { return container.is_scaled_to_zero(); });
  // Only tempo.yaml matters here, so the other files need not be parsed.
  std::erase_if(setup.texts, [](const Text& text) { return text.format != TextFormat::config; });
  return !setup.containers.empty() && parse_as_running(model, setup).deletes_traces();
}

// Returns all retentions as one text, so that callers can skip two Tempos whose texts are equal.
// The default retention comes first. Each tenant with a block of overrides then adds a line.
std::string retentions_as_text(const RetentionAndStorage& state) {
  const Setting& default_retention = state.retention_for_block(nullptr);
  std::string text = std::to_string(default_retention.number);
  for (const TenantBlock& block : state.blocks)
    text.append("\n")
        .append(block.tenant)
        .append(" ")
        .append(std::to_string(state.retention_for_block(&block).number));
  return text;
}

// Returns a loss wherever the checked Tempo certainly has a shorter retention than the other Tempo.
// The effect is that of shortening one Tempo's retention, so the code for changes is reused:
// `pair.before` is the other Tempo, and `pair.after` is the checked Tempo.
std::vector<Loss> losses_to_other(const Model& model, const Change& pair,
                                  std::string_view other_name) {
  const ParsedSetup other = parse_as_running(model, pair.before);
  const ParsedSetup checked = parse_as_running(model, pair.after);
  const RetentionAndStorage other_state = other.state();
  const RetentionAndStorage checked_state = checked.state();
  std::vector<LossCause> causes = find_loss_causes(other_state, checked_state);
  std::erase_if(causes, [](const LossCause& cause) {
    if (cause.kind != LossCause::Kind::retention || !cause.is_certain()) return true;
    // If the other Tempo never deletes, it leaves that job to the checked Tempo, as in a migration.
    return cause.before->number == infinite_retention;
  });
  const ChangeContext context{.namespace_name = pair.namespace_name,
                              .writer = pair.writer,
                              .now = pair.now,
                              .has_secret = pair.has_secret()};
  std::vector<Loss> losses = build_loss_findings(model, context, std::move(causes));
  for (Loss& loss : losses) {
    Diagnostic& description = loss.finding.what;
    // `loss.text` is the source text to which the finding's line number refers.
    // build_loss_findings() sets it only for a value that is written in tempo.yaml, and otherwise
    // names just the kind of file.
    if (loss.text == nullptr) loss.text = pair.after.text(loss.file);
    description.message.insert(
        0, "this Tempo keeps less than " + std::string(other_name) + " on the same storage, so ");
    // No credential from Tempo's files may reach the output.
    tempo::redact(description.message);
    tempo::redact(description.hint);
    tempo::redact(loss.finding.confirmation);
  }
  return losses;
}

}  // namespace

// Returns where a Tempo keeps its traces, so that callers can pair the Tempos with equal addresses.
// Returns nullopt if too little is known for a comparison.
std::optional<Store> find_trace_store(const Policy& policy, const Setup& setup,
                                      std::string_view namespace_name) {
  const ParsedSetup files = parse_as_running(policy.model(), setup);
  if (files.is_unreadable()) return std::nullopt;
  const RetentionAndStorage state = files.state();
  if (!names_known_bucket(state) || !state.has_all_entries()) return std::nullopt;
  const std::string host = normalized_endpoint(state, namespace_name);
  // The scope says whether the host means the same server everywhere, or only within one cluster.
  const EndpointScope scope = scope_of_endpoint(host);
  if (scope == EndpointScope::unknown) return std::nullopt;
  std::string address = state.backend.text + '\n' + host;
  for (const Setting& part : state.address) address += '\n' + part.text;
  return Store{.address = std::move(address),
               .is_global = scope == EndpointScope::global,
               .deletes_old_traces = has_pod_that_deletes(policy.model(), setup),
               .retentions = retentions_as_text(state)};
}

// Checks a change after which a Tempo starts to delete from a shared bucket. The policy's
// `loss_mode` says whether changes are checked for losses, and can differ between namespaces.
std::vector<Loss> find_shared_storage_losses(const Policy& policy, const Change& pair,
                                             std::string_view other_name) {
  const Model& model = in_namespace(policy, pair.namespace_name).model();
  return model.loss_mode == Mode::off ? std::vector<Loss>()
                                      : losses_to_other(model, pair, other_name);
}

// Checks two Tempos as they are, and reports the first loss as an ordinary finding about their
// manifests. No change is involved, so `loss_mode` does not apply.
std::optional<Diagnostic> check_shared_storage(const Policy& policy, const Change& pair,
                                               std::string_view other_name) {
  const std::vector<Loss> losses = losses_to_other(policy.model(), pair, other_name);
  if (losses.empty()) return std::nullopt;
  const Diagnostic& first = losses.front().finding.what;
  return diagnostic(code::manifest_shared_storage, Position(), first.message, first.hint);
}

}  // namespace tempo_admission::policy
