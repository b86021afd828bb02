// Updating one of Tempo's workloads can lose traces although no ConfigMap is edited: a new flag may
// shorten the retention, or the pods may mount a tempo.yaml with another bucket. This file finds
// such losses by comparing the old and the new "setup", which is the pod's flags and volumes
// together with the stored files that it mounts. A new workload has no old setup, and is checked
// only for a retention that its pods would not read.
//
// A LossCause is one setting whose change may lose traces. A Loss is the finding that the user
// sees. This file only records facts about each cause, as "evidence"; the policy decides whether to
// refuse. A setup is "too large" if parsing it exceeds the request's work budget.
#include "tempo_admission/policy/workload_change.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>
#include "policy/change/loss_causes.hpp"
#include "policy/change/losses.hpp"
#include "policy/change/retention_and_storage.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/model/model.hpp"
#include "policy/parsed_setup.hpp"
#include "policy/tenants/lost_rates.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/crypto/digest.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/modules.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/tenant.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::policy {
namespace {

// Returns the state with the retention that the author of tempo.yaml intended. Either the compactor
// or the backend worker deletes old traces, and each reads a different retention field. If the file
// sets only the field of the module that does not run, the running module uses Tempo's built-in
// default. This function replaces that default with the value from the file.
RetentionAndStorage with_intended_retention(RetentionAndStorage state) {
  if (state.idle_module_retention && state.of_process.origin == Setting::Origin::builtin)
    state.of_process = *state.idle_module_retention;
  return state;
}

// Detects that Tempo ignores the retention in tempo.yaml, because the file sets the field of a
// module that does not run. Compares the retention that the author intended with the one that Tempo
// applies. Borrows the files.
class IgnoredRetentionDetector {
 public:
  explicit IgnoredRetentionDetector(const ParsedSetup& files) : files_(files) {
    if (files.is_too_large() || !files.deletes_traces()) return;
    applied_ = files.retention_and_storage();
    intended_ = with_intended_retention(applied_);
  }

  // Returns the loss that the ignored retention causes, or nullopt if no tenant loses traces. The
  // result points into this object.
  [[nodiscard]] std::optional<LossCause> cause() const {
    if (intended_.of_process.is_same(applied_.of_process)) return std::nullopt;
    // Tempo does not start if it cannot load its files, and so deletes nothing.
    if (files_.is_broken()) return std::nullopt;
    const std::vector<LossCause> causes = find_loss_causes(intended_, applied_);
    if (causes.empty()) return std::nullopt;
    const std::string_view uncertainty_reason =
        causes.front().missing;  // Empty for a certain loss.
    // The intended retention is hidden from the user, who may have no right to read tempo.yaml.
    return LossCause{.before = &intended_.of_process,
                     .after = &applied_.of_process,
                     .missing = uncertainty_reason,
                     .evidence = {Evidence::unverifiable},
                     .hidden = {.before = true}};
  }

  [[nodiscard]] std::string message() const {
    const bool is_compactor = applied_.of_process.field.starts_with("compactor.");
    const auto days =
        std::chrono::floor<std::chrono::days>(std::chrono::nanoseconds(applied_.of_process.number));
    return std::string("a 2.x ") + (is_compactor ? "compactor" : "backend worker") + " keeps " +
           std::to_string(days.count()) +
           " days on this tempo.yaml, which sets only the retention of " +
           (is_compactor ? "backend_worker" : "compactor");
  }

 private:
  const ParsedSetup& files_;
  RetentionAndStorage applied_;
  RetentionAndStorage intended_;
};

// Drops the causes about settings that none of the workload's modules uses. Multitenancy affects
// every workload.
void drop_loss_causes_unrelated_to_workload(const ParsedSetup& workload,
                                            std::vector<LossCause>& causes) {
  const bool deletes_traces = workload.deletes_traces();
  const bool uses_storage = workload.runs_any_module_of(tempo::module::store);
  std::erase_if(causes, [&](const LossCause& cause) {
    if (cause.kind == LossCause::Kind::multitenancy) return false;
    return cause.is_about_retention() ? !deletes_traces : !uses_storage;
  });
}

bool is_set_by_pod_flag(const Setting& setting) {
  return setting.origin == Setting::Origin::flag;
}

// Keeps values and tenants' names from stored files out of the finding, because the user may have
// no right to read those files. Only flags and volumes are in the request itself.
void hide_contents_of_stored_files(LossCause& cause) {
  if (cause.is_about_volume()) return;
  cause.hidden = {.before = !is_set_by_pod_flag(*cause.before),
                  .after = !is_set_by_pod_flag(*cause.after),
                  .tenant = !cause.tenant.empty()};
}

// Returns whether the cause is a pod flag whose value the request changes.
bool is_edit_of_pod_flag(const LossCause& cause) {
  return !cause.is_about_volume() && is_set_by_pod_flag(*cause.before) &&
         is_set_by_pod_flag(*cause.after);
}

// Turns the causes into findings. Each finding records that it is about a workload.
std::vector<Loss> build_workload_loss_findings(const Model& model, const ChangeContext& context,
                                               std::vector<LossCause> causes) {
  for (LossCause& cause : causes) cause.evidence.add(Evidence::workload);
  return build_loss_findings(model, context, std::move(causes));
}

// Returns the losses from changed settings, or none if a new file cannot be parsed. This assumes
// that Tempo applies the retention written in tempo.yaml. If Tempo ignores that retention,
// `IgnoredRetentionDetector` reports it separately.
std::vector<Loss> find_losses_from_update(const Model& model, const ChangeContext& context,
                                          const ParsedSetup& before, const ParsedSetup& after) {
  if (after.is_unreadable()) return {};
  const RetentionAndStorage old_state = with_intended_retention(before.retention_and_storage());
  const RetentionAndStorage new_state = with_intended_retention(after.retention_and_storage());
  std::vector<LossCause> causes = find_loss_causes(old_state, new_state, context.namespace_name);
  drop_loss_causes_unrelated_to_workload(after, causes);
  for (LossCause& cause : causes) {
    hide_contents_of_stored_files(cause);
    // Refuse an edited flag, or a new one that replaces the retention in an unread file, even if
    // the loss is uncertain. This is the only chance, because ConfigMaps' reviews never see flags.
    if (is_edit_of_pod_flag(cause)) cause.evidence.add(Evidence::unverifiable);
    if (context.unread_file != UnreadFile::none && cause.kind == LossCause::Kind::retention &&
        is_set_by_pod_flag(*cause.after) && !cause.before->is_known())
      cause.evidence.add(Evidence::unread_neighbour);
  }
  return build_workload_loss_findings(model, context, std::move(causes));
}

// Returns the parsed overrides, which are empty if Tempo has no overrides file. Returns null if
// Tempo may read an overrides file that the webhook has not seen.
const tempo::OverridesJudgement* find_known_overrides(const ParsedSetup& setup) {
  if (setup.overrides() != nullptr) return setup.overrides();
  const Setting path = setup.retention_and_storage().overrides_path;
  return path.is_known() && path.text.empty() ? &tenants_without_a_file() : nullptr;
}

// Adds a finding if a tenant loses its rate limit, which makes Tempo reject all its spans. The
// review of the ConfigMap usually finds that. But kustomize creates a new ConfigMap for each edit,
// and then only the workload's update shows both the old and the new overrides.
void report_lost_rate_limit(const Model& model, const ChangeContext& context,
                            const ParsedSetup& before, const ParsedSetup& after,
                            std::vector<Loss>& losses) {
  const FindingCollector collector(model, context.now, context.namespace_name, context.write);
  if (after.overrides() == nullptr) return;
  const tempo::OverridesJudgement* old_overrides = find_known_overrides(before);
  if (old_overrides == nullptr) return;
  // Only the distributor applies rate limits.
  if (!after.runs_any_module_of(tempo::module::distributor)) return;
  // Report this only if it refuses the write. The user already got a warning when the new ConfigMap
  // was created.
  if (collector.enforcement_of({Evidence::outage, Evidence::workload}) !=
      Enforcement::refused_until_confirmed)
    return;
  for (const tempo::Tenant* tenant :
       tenants_that_lose_their_rate(*old_overrides, *after.overrides())) {
    Diagnostic problem = lost_rate(*tenant);
    if (collector.suppresses(problem)) continue;
    // Report only the first tenant, and give its line instead of its name. The name is from a
    // stored file, which the user may have no right to read.
    problem.message.insert(
        0, "line " + std::to_string(problem.position.line) + " of the new overrides has ");
    problem.path = problem.tenant_name = std::string();
    losses.push_back({.finding = {.mode = model.loss_mode, .what = std::move(problem)}});
    return;
  }
}

// Adds a finding if the new pods would not read the retention in their tempo.yaml.
void report_ignored_retention_setting(const Model& model, const ChangeContext& context,
                                      const ParsedSetup& after, std::vector<Loss>& losses) {
  const IgnoredRetentionDetector unread(after);
  const auto cause = unread.cause();
  if (!cause) return;
  losses.push_back(build_workload_loss_findings(model, context, {*cause}).front());
  Diagnostic& problem = losses.back().finding.what;
  problem.message = unread.message() + "; older traces would be deleted";
  problem.detail = Detail::unread_retention;
  problem.hint = "store the tempo.yaml for this version of Tempo first";
}

// Parses the stored files that a workload mounts, and falls back to older versions of Tempo if
// necessary. During an upgrade, even the new workload may mount a tempo.yaml for the old version.
ParsedSetup parse_mounted_setup(const Model& model, const Setup& setup, SharedWork work) {
  return ParsedSetup(model, setup, ParsedSetup::Stage::running, work);
}

// If tempo.yaml moves into or out of a Secret, returns the setup with the Secret as it would be
// with the other setup's files. A comparison then shows only what flags, variables and volumes do.
std::optional<Setup> with_files_of(const Setup& other, const Setup& setup, UnreadFile unread) {
  if (unread != UnreadFile::in_secret || other.text(TextFormat::config) == nullptr)
    return std::nullopt;
  Setup assumed = other;
  assumed.targets = setup.targets;
  assumed.containers = setup.containers;
  return assumed;
}

// Returns the losses, or nullopt if the files are too large.
std::optional<std::vector<Loss>> compare_workloads(const Model& model, const ChangeContext& context,
                                                   const WorkloadChange& change, SharedWork work) {
  const auto assumed_after = change.before != nullptr
                                 ? with_files_of(*change.before, change.after, change.new_config)
                                 : std::nullopt;
  const ParsedSetup after =
      parse_mounted_setup(model, assumed_after ? *assumed_after : change.after, work);
  if (after.is_too_large()) return std::nullopt;
  std::vector<Loss> losses;
  if (change.before != nullptr) {
    const auto assumed_before = with_files_of(change.after, *change.before, change.old_config);
    const ParsedSetup before =
        parse_mounted_setup(model, assumed_before ? *assumed_before : *change.before, work);
    if (before.is_too_large()) return std::nullopt;
    losses = find_losses_from_update(model, context, before, after);
    report_lost_rate_limit(model, context, before, after, losses);
  }
  // Only Tempo 2 has both a compactor and a backend worker, whose retentions can be mixed up.
  if (change.after.version->version < tempo::Version::v3_0 && !assumed_after)
    report_ignored_retention_setting(model, context, after, losses);
  return losses;
}

// Removes the overrides files from the setup, and returns their bytes.
std::string remove_and_return_overrides_files(Setup& setup) {
  std::string bytes;
  std::erase_if(setup.texts, [&](const Text& text) {
    if (text.format == TextFormat::overrides) bytes += text.bytes;
    return text.format == TextFormat::overrides;
  });
  return bytes;
}

// Retries a comparison whose files were too large. If the overrides are unchanged, only tempo.yaml
// and the flags can cause a loss, so only those are compared, with a fresh work budget. Returns
// nullopt if the overrides differ, or if the rest is still too large.
std::optional<std::vector<Loss>> compare_without_overrides(const Model& model,
                                                           const ChangeContext& context,
                                                           const WorkloadChange& change) {
  constexpr std::uint64_t steps_for_config = 200'000;
  // A new workload is compared with itself. The only possible finding is then that Tempo would
  // ignore the retention in tempo.yaml.
  Setup before = change.before != nullptr ? *change.before : change.after;
  Setup after = change.after;
  if (remove_and_return_overrides_files(before) != remove_and_return_overrides_files(after))
    return std::nullopt;
  Effort effort(steps_for_config);
  return compare_workloads(model, context, {.before = &before, .after = after},
                           {.effort = &effort});
}

// Returns whether the setups agree in everything that can cause a loss. This parses no file, and
// so works for files of any size.
bool have_same_settings(const Setup& before, const Setup& after) {
  const auto settings = [](const TempoContainer& container) {
    return std::tie(container.arguments, container.environment, container.file_systems);
  };
  return before.texts == after.texts &&
         minor_of(before.version->version) == minor_of(after.version->version) &&
         std::ranges::equal(before.containers, after.containers, {}, settings, settings);
}

// Appends the keys and values of the JSON to `text`, as input for a digest. The recursion is safe,
// because the parser of the request limits the depth.
void append_json_for_digest(kube::JsonValue value, std::string& text) {
  text += value.string_or_empty();
  if (const auto number = value.integer()) text += std::to_string(*number);
  if (value.boolean() == true) text += "true";
  for (const auto& [key, member] : value)
    append_json_for_digest(member, text.append(key).append(1, '\1'));
  text += '\0';
}

ChangeContext make_change_context(const Question& question) {
  return {.namespace_name = question.request.namespace_name,
          .writer = {},
          .now = question.now,
          .write = question.write(),
          .release = release_name_of(question.request)};
}

}  // namespace

std::vector<Loss> find_workload_losses(const Policy& policy, const Question& question,
                                       const WorkloadChange& change, SharedWork work) {
  const Model& model = policy.model();
  if (model.loss_mode == Mode::off) return {};
  ChangeContext context = make_change_context(question);
  // A user normally confirms an intended loss by writing the new value into the policy. If the
  // finding must not show that value, the user writes this digest of the pod's settings instead.
  context.digest_of_write = crypto::sha256_hex(change.pod_settings);
  context.unread_file = change.old_config;
  auto losses = compare_workloads(model, context, change, work);
  if (!losses) losses = compare_without_overrides(model, context, change);
  if (losses) return *std::move(losses);

  // The files are too large to compare. That is reported only for an update that changes a setting.
  const bool is_new_workload = change.before == nullptr;
  if (is_new_workload || have_same_settings(*change.before, change.after)) return {};
  return make_too_large_to_compare_findings(policy, question);
}

// A user can confirm this finding with the digest of the workload's whole spec.
std::vector<Loss> make_too_large_to_compare_findings(const Policy& policy,
                                                     const Question& question) {
  if (policy.model().loss_mode == Mode::off) return {};
  ChangeContext context = make_change_context(question);
  std::string spec;
  append_json_for_digest(question.request.object.json()["spec"], spec);
  context.digest_of_write = crypto::sha256_hex(spec);
  return build_workload_loss_findings(policy.model(), context, {cause_for_oversized_files()});
}

std::optional<Diagnostic> check_for_ignored_retention_setting(const Policy& policy,
                                                              const Setup& setup,
                                                              const FindingInfo& info,
                                                              SharedWork work) {
  // Only this exact version's handling of tempo.yaml matters, so Stage::planned tries no older one.
  const ParsedSetup files(policy.model(), setup, ParsedSetup::Stage::planned, work);
  const IgnoredRetentionDetector unread(files);
  if (!unread.cause()) return std::nullopt;
  return diagnostic(info, Position(), unread.message(),
                    "roll back or finish the upgrade, or scale that workload to 0");
}

}  // namespace tempo_admission::policy
