#include "policy/judge/rules_for_both/lost_traces.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "policy/change/loss_causes.hpp"
#include "policy/change/losses.hpp"
#include "policy/change/removal_digests.hpp"
#include "policy/change/retention_and_storage.hpp"
#include "policy/judge/checked_files.hpp"
#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/bundled_minio.hpp"
#include "policy/judge/files/change_record.hpp"
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/files/tempo_file.hpp"
#include "policy/judge/review.hpp"
#include "policy/judge/tenant_rules/own_tenants.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/crypto/digest.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/setting.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::policy {
namespace {

// Holds how long and where traces are kept before and after the update. Each LossCause points into
// these states, so they must not move.
struct ComparedStates {
  ComparedStates(const Review& review, const FilePair& stored, const FilePair& updated)
      : before(stored.retention_and_storage()), after(updated.retention_and_storage()) {
    if (before.backend.text == "s3" && drops_bundled_minio(review, before.endpoint))
      before.bundled_store = "MinIO";
  }

  RetentionAndStorage before;
  RetentionAndStorage after;
};

// Returns whether the cause is about one tenant, and `state` has no entry for that tenant.
bool is_tenant_absent_from(const RetentionAndStorage& state, const LossCause& cause) {
  return !cause.tenant.empty() && state.find_tenant_block(cause.tenant) == nullptr;
}

// Charges the estimated cost of comparing the files, and returns false if the budget does not
// suffice.
bool charge_budget_for_trace_loss_check(const FilePair& before, const FilePair& after,
                                        const Model& model, Effort& budget) {
  const std::uint64_t cpu_instructions =
      before.estimate_cpu_instructions(model) + after.estimate_cpu_instructions(model);
  return budget.spend(steps_of(cpu_instructions), "looking for lost traces");
}

// Removing tempo.yaml is a possible loss, because a later update could add the file again with any
// retention.
LossCause cause_for_removed_config() {
  static const Setting unknown{.missing = "the next tempo.yaml cannot be compared with this one"};
  LossCause cause = cause_for_unknown_setting(LossCause::Kind::config_file, unknown);
  cause.evidence.add(Evidence::unverifiable);
  return cause;
}

// Returns the name of the chart from a label such as "tempo-distributed-3.3.0".
std::string_view chart_name_of(const kube::Object& object) {
  const std::string_view label = object.labels().find(helm_chart_label).value_or("");
  return label.substr(0, std::max<std::size_t>(label.find_first_of("0123456789"), 1) - 1);
}

// These releases of the chart give `tempo.retention` only to the scheduler. Flux extends the label.
bool has_no_shared_retention_key(const kube::Object& object) {
  const std::string_view label = object.labels().find(helm_chart_label).value_or("");
  return label.starts_with("tempo-3.0.0") || label.starts_with("tempo-3.1.0");
}

// Finds the ways in which an update loses traces. It must outlive the causes, which point into it.
class UpdateComparison {
 public:
  UpdateComparison(const ConfigMapUnderRule& config_map, const FilePair& before,
                   const FilePair& after, Effort& stored_budget)
      : review_(config_map.review),
        files_(config_map.files),
        budget_for_stored_files_(stored_budget),
        before_(before),
        after_(after),
        is_unlabelled_(config_map.is_unlabelled) {}

  // Compares the stored ConfigMap with the new one. Also reads the ConfigMap with Tempo's other
  // file (the neighbour) if that can confirm or rule out a loss.
  [[nodiscard]] std::vector<LossCause> find_causes() {
    if (before_.has_config() && !after_.has_config()) return {cause_for_removed_config()};
    if (!charge_budget_for_trace_loss_check(before_, after_, review_.model,
                                            budget_for_stored_files_))
      return {cause_for_oversized_files()};
    std::vector<LossCause> causes =
        find_loss_causes(object_alone_.before, object_alone_.after, review_.request.namespace_name);
    const bool changes_path = add_cause_if_overrides_path_changed(causes);
    record_if_no_retention_is_shortened(causes);
    if (!changes_path && can_neighbour_change_result(causes))
      causes = recompute_causes_with_neighbour(std::move(causes));
    // The stored label counts, so that a write cannot claim the exception by changing its own.
    const std::string_view chart = chart_name_of(review_.request.old_object);
    for (LossCause& cause : causes) {
      if (is_move_off_unshared_disks(chart, cause))
        cause.lower_to_warning(LossCause::Kind::unshared_disks);
      cause.hidden = loss_details_to_redact(cause);
      cause.needs_worker_key |= has_no_shared_retention_key(review_.request.object);
      if (needs_unread_neighbour(cause)) cause.evidence.add(Evidence::unread_neighbour);
      if (is_harmless_undo(cause)) cause.evidence.add(Evidence::undo);
    }
    add_losses_that_last_until_pods_restart(causes);
    add_loss_if_tempo_2_may_still_run(causes);
    return causes;
  }

 private:
  // Adds a cause if tempo.yaml gets another path for the overrides file, and returns whether it
  // added one. The review cannot verify what the pods mount at the new path.
  bool add_cause_if_overrides_path_changed(std::vector<LossCause>& causes) const {
    const Setting& old_path = object_alone_.before.overrides_path;
    const Setting& new_path = object_alone_.after.overrides_path;
    const bool is_old_path_comparable = old_path.is_known() || old_path.has_variable;
    if (!after_.has_config() || !is_old_path_comparable || old_path.is_same(new_path)) return false;

    // The path is presumed to mean this ConfigMap's overrides file if it ends in that file's name.
    // Otherwise find_loss_causes() has added an `unseen_overrides` cause, which is how the two
    // cases are told apart here.
    const auto is_about_unseen_entries = [](const LossCause& cause) {
      return cause.kind == LossCause::Kind::unseen_overrides;
    };
    const bool means_own_file = std::ranges::none_of(causes, is_about_unseen_entries);
    const bool turns_overrides_on_or_off = old_path.text.empty() || new_path.text.empty();
    // If this ConfigMap's own overrides are only switched on or off, `causes` already has the exact
    // losses.
    if (means_own_file && turns_overrides_on_or_off) return false;

    LossCause changed_path{.kind = LossCause::Kind::overrides_path,
                           .before = &old_path,
                           .after = &new_path,
                           .missing = "the tenants may get shorter retentions"};
    changed_path.evidence.add(Evidence::unverifiable);
    // The changed path is more informative than the `unseen_overrides` cause, and replaces it.
    std::erase_if(causes, is_about_unseen_entries);
    causes.push_back(std::move(changed_path));
    return true;
  }

  // If this update shortens no retention, saves that fact in the ConfigMap's annotation. A later
  // rollback of Tempo's other ConfigMap needs the fact in order to pass as harmless.
  void record_if_no_retention_is_shortened(const std::vector<LossCause>& causes) const {
    if (review_.history != nullptr && std::ranges::none_of(causes, &LossCause::is_about_retention))
      review_.history->record_no_retention_shortened();
  }

  // Returns whether the ConfigMap with Tempo's other file can change the result, in one of two
  // ways:
  // - It can settle an uncertain loss of retention.
  // - Its overrides can show that no tenant uses a shortened default.
  [[nodiscard]] bool can_neighbour_change_result(const std::vector<LossCause>& causes) const {
    if (review_.neighbour == nullptr) return false;
    const bool may_refute = after_.has_config();
    return std::ranges::any_of(causes, [&](const LossCause& cause) {
      return cause.is_about_retention() && (may_refute || !cause.is_certain());
    });
  }

  // Repeats the comparison with both of Tempo's files, one of them from the fetched ConfigMap, and
  // merges the results. Returns `causes_alone` unchanged if that ConfigMap cannot be used.
  std::vector<LossCause> recompute_causes_with_neighbour(std::vector<LossCause> causes_alone) {
    Neighbour& neighbour = *review_.neighbour;
    if (after_.has_config() && !files_.is_same_installation(object_alone_.after.overrides_path))
      return causes_alone;
    const auto both_files = complete_from_neighbour({.before = before_, .after = after_}, files_,
                                                    neighbour, budget_for_stored_files_);
    if (!both_files) return causes_alone;
    if (!charge_budget_for_trace_loss_check(both_files->before, both_files->after, review_.model,
                                            neighbour.effort)) {
      // This flag makes the response mention that the fetched ConfigMap was not read.
      neighbour.should_report_unread = true;
      return causes_alone;
    }
    const ComparedStates& states =
        with_neighbour_.emplace(review_, both_files->before, both_files->after);
    // Check again that the two ConfigMaps belong together. That depends on tempo.yaml, which may
    // have been read only now.
    if (!files_.is_same_installation(states.after.overrides_path)) return causes_alone;
    return merge_single_and_both_file_causes(
        std::move(causes_alone),
        find_loss_causes(states.before, states.after, review_.request.namespace_name));
  }

  // Returns which details of the loss (old value, new value, tenant name) are known only from the
  // fetched ConfigMap.
  [[nodiscard]] LossCause::HiddenDetails details_known_only_from_neighbour(
      const LossCause& cause) const {
    if (!cause.is_found_via_fetched_config_map()) return LossCause::HiddenDetails();
    const TextFormat neighbours_file =
        after_.has_config() ? TextFormat::overrides : TextFormat::config;
    const auto file_that_sets = [](const Setting& setting) {
      const std::string_view path_in_config = setting.field;
      return path_in_config.empty() ? TextFormat::overrides : TextFormat::config;
    };
    return {.before = file_that_sets(*cause.before) == neighbours_file,
            .after = file_that_sets(*cause.after) == neighbours_file,
            .tenant = is_tenant_absent_from(object_alone_.after, cause) &&
                      is_tenant_absent_from(object_alone_.before, cause)};
  }

  // Returns which details of the loss must be kept out of messages. They come from a fetched
  // ConfigMap, which the user may have no right to read, or from a Secret.
  [[nodiscard]] LossCause::HiddenDetails loss_details_to_redact(const LossCause& cause) const {
    if (review_.request.is_core("Secret")) return {.before = true, .after = true, .tenant = true};
    const LossCause::HiddenDetails from_neighbour = details_known_only_from_neighbour(cause);
    if (!review_.is_of_copy) return from_neighbour;
    // A preflight copy is compared with the real ConfigMap, which was fetched too. So the old
    // values are hidden as well.
    return {.before = true,
            .after = from_neighbour.after,
            .tenant = is_tenant_absent_from(object_alone_.after, cause)};
  }

  // Returns whether the cause is refused like a certain loss although one of its two retentions is
  // unknown, usually because that one is in a file that was not read.
  [[nodiscard]] bool needs_unread_neighbour(const LossCause& cause) const {
    // A webhook that reads no ConfigMaps could never look up the other retention.
    if (!review_.fetched.may_read_config_maps || cause.kind != LossCause::Kind::retention)
      return false;
    if (cause.before->is_known()) return true;
    // A first entry, or an entry's first retention, may cut the retention that a tenant has had
    // from tempo.yaml. A removal only warns, because a refusal could block a revocation.
    return !cause.edited_tenant.empty() && !cause.removes_overrides &&
           has_config_elsewhere(review_) && review_.neighbour->should_report_unread;
  }

  // Returns whether the loss only reverts the ConfigMap's last change, as a rollback does. Such a
  // loss only warns.
  [[nodiscard]] bool is_harmless_undo(const LossCause& cause) const {
    if (review_.history == nullptr || !review_.history->is_undo()) return false;
    const bool has_all_files = after_.has_config() && object_alone_.after.are_all_tenants_known();
    const bool is_set_in_reviewed_entry =
        !after_.has_config() && cause.after->origin == Setting::Origin::tenant;
    const bool depends_on_neighbour =
        cause.is_about_retention() && !has_all_files && !is_set_in_reviewed_entry;
    if (!depends_on_neighbour) return true;
    // If the other ConfigMap is never read, no loss that needs both files is refused. To refuse the
    // undo would protect nothing, and would break every rollback.
    if (!review_.fetched.may_read_config_maps || is_unlabelled_ || review_.neighbour == nullptr)
      return true;
    return may_undo_beside_neighbour();
  }

  // An undo restores the old retention only if Tempo's other ConfigMap has not shortened it since.
  // If the path shows that Tempo reads other overrides than the neighbour's, those are never read.
  [[nodiscard]] bool may_undo_beside_neighbour() const {
    const Setting& path = (with_neighbour_ ? *with_neighbour_ : object_alone_).after.overrides_path;
    if (files_.is_same_installation(path)) return review_.history->is_retention_kept_by_neighbour();
    return path.is_known() || path.has_variable;
  }

  // Running pods reload the overrides at once, but read tempo.yaml only at startup. If an update
  // changes both files, they run with the old tempo.yaml and the new overrides for a while. This
  // adds the losses of that interim state to the lasting losses in `causes`.
  void add_losses_that_last_until_pods_restart(std::vector<LossCause>& causes) {
    const FilePair interim_files = before_.with_file(after_.overrides);
    if (!before_.has_config() || interim_files.is_same(before_) || interim_files.is_same(after_) ||
        interim_files.is_refused())
      return;
    const auto new_retention_of = [](const LossCause& cause) { return cause.after->number; };
    // Two causes have the same subject if they are about the same setting of the same tenants.
    std::map<LossCause::Subject, std::int64_t> lasting_retentions;
    for (const LossCause& cause : causes)
      lasting_retentions[cause.subject()] = new_retention_of(cause);
    const auto is_worse_than_lasting_loss = [&](const LossCause& interim) {
      const auto lasting = lasting_retentions.find(interim.subject());
      if (lasting == lasting_retentions.end()) return true;
      return interim.is_certain() && new_retention_of(interim) < lasting->second;
    };
    for (LossCause& interim :
         find_loss_causes(object_alone_.before,
                          state_until_restart_.emplace(interim_files.retention_and_storage()))) {
      if (!is_worse_than_lasting_loss(interim)) continue;
      interim.lasts_until_restart = true;
      if (review_.is_of_copy) interim.hidden = {.before = true, .after = true, .tenant = true};
      causes.push_back(interim);
    }
  }

  // Adds a possible loss if the update moves the retention to Tempo 3's field, but Tempo 2 may
  // still be running because there is no version label. Tempo 2 ignores that field, and reads only
  // the section `compactor`. Does nothing if the update has other losses.
  void add_loss_if_tempo_2_may_still_run(std::vector<LossCause>& causes) {
    const auto is_in_compactor_section = [](const RetentionAndStorage& state) {
      const Setting& global_retention = state.of_process;
      return global_retention.field.starts_with("compactor.");
    };
    const bool moves_retention = is_in_compactor_section(object_alone_.before) &&
                                 !is_in_compactor_section(object_alone_.after);
    if (!causes.empty() || !moves_retention ||
        !after_.may_be_loaded_by_tempo_version(tempo::Version::v2_10))
      return;
    causes = find_loss_causes(
        object_alone_.before,
        tempo_2_state_.emplace(after_.retention_and_storage(unknown_setup, tempo::Version::v2_10)),
        review_.request.namespace_name);
    for (LossCause& cause : causes) {
      cause.missing = "without a version label, Tempo 2 may still read this file";
      cause.is_only_in_tempo_2 = true;
      cause.hidden = loss_details_to_redact(cause);
    }
  }

  const Review& review_;
  const FilesOfWrite& files_;
  Effort& budget_for_stored_files_;
  const FilePair& before_;
  const FilePair& after_;
  bool is_unlabelled_;
  // The causes point into these states.
  const ComparedStates object_alone_{review_, before_, after_};
  std::optional<ComparedStates> with_neighbour_;
  std::optional<RetentionAndStorage> state_until_restart_;
  std::optional<RetentionAndStorage> tempo_2_state_;
};

// Returns `evaluation` if the stored ConfigMap is known to be Tempo's, and null otherwise. It is
// known to be Tempo's if the rule selected it, or if it was recognized by its files although it
// lacks Tempo's label.
const ConfigMapUnderRule* keep_if_stored_object_belongs_to_tempo(
    const ConfigMapUnderRule* evaluation) {
  return evaluation != nullptr && (evaluation->was_selected || evaluation->is_unlabelled)
             ? evaluation
             : nullptr;
}

bool needs_loss_check(const ConfigMapUnderRule& config_map) {
  return config_map.request.operation == kube::Operation::update &&
         config_map.model.loss_mode != Mode::off;
}

FileChange select_files_to_compare(const CheckedFiles& checked) {
  FileChange change = checked.get_from_reviewed_object();
  for (const TextFormat format : {TextFormat::config, TextFormat::overrides})
    if (keep_if_stored_object_belongs_to_tempo(checked.find_rule_evaluation(format)) == nullptr)
      change = change.with_unchanged_file({.format = format});
  // Treat a file as unchanged if it cannot be compared, so that the losses from the other file are
  // still found. That applies to an unreadable file, and to a newly added tempo.yaml.
  auto& [before, after] = change;
  if (before.is_same(after)) return change;
  if (after.has_config() && (!before.has_config() || after.config.is_unreadable()))
    after.config = before.config;
  if (after.overrides.is_unreadable()) after.overrides = before.overrides;
  return change;
}

bool is_storage_backend_path(std::string_view path) {
  return std::ranges::any_of(std::array{"backend", "local", "s3", "gcs", "azure"}, [&](auto name) {
    return is_at_or_below(path, std::string("storage.trace.") + name);
  });
}

// Returns the errors for which the write is refused even if its losses are confirmed.
std::vector<const Diagnostic*> collect_errors_unrelated_to_losses(
    std::span<const ConfigMapUnderRule* const> evaluations, const FilePair& new_files) {
  std::vector<const Diagnostic*> errors;
  for (const ConfigMapUnderRule* evaluation : evaluations)
    std::ranges::copy(evaluation->findings.refusals(), std::back_inserter(errors));
  // Ignore the errors from expanding ${VARIABLES} if Tempo can run with this file unexpanded. Those
  // errors are later lowered to warnings.
  if (const ReadConfig* config = new_files.config.config();
      config != nullptr && config->runs_only_unexpanded)
    std::erase_if(errors, [](const Diagnostic* error) { return error->code.starts_with("env/"); });
  return errors;
}

// Drops the losses that come from an invalid value. The write is refused for that value anyway, so
// the user should correct it before being asked to confirm a loss.
void drop_losses_from_invalid_values(const std::vector<const Diagnostic*>& errors,
                                     std::vector<LossCause>& causes) {
  const bool has_invalid_store = std::ranges::any_of(
      errors, [](const Diagnostic* error) { return is_storage_backend_path(error->path); });
  std::erase_if(causes, [&](const LossCause& cause) {
    const bool moves_store =
        cause.kind == LossCause::Kind::storage || cause.kind == LossCause::Kind::endpoint;
    return (has_invalid_store && moves_store) ||
           (!errors.empty() && cause.after->missing == tempo::unreadable_value);
  });
}

// Drops the uncertain losses from removing the entries of other teams' tenants. A rule can forbid a
// namespace to have such entries, so removing one obeys the policy. This applies only to rules
// whose mode is at least as strict as the policy's `lossMode`.
void drop_uncertain_losses_of_other_teams_tenants(
    std::span<const ConfigMapUnderRule* const> evaluations, std::vector<LossCause>& causes) {
  for (const ConfigMapUnderRule* evaluation : evaluations) {
    if (evaluation->rule.mode < evaluation->model.loss_mode) continue;
    std::erase_if(causes, [&](const LossCause& cause) {
      return cause.removes_overrides && !cause.is_certain() &&
             is_foreign_entry(*evaluation, cause.edited_tenant);
    });
  }
}

// Returns a digest of the stored and the new files. It includes the stored object's random UID, so
// that a user who cannot read that object cannot test guesses at its files.
std::string digest_of_update(const kube::Object& stored, const std::string& digest_of_write) {
  return crypto::sha256_hex(digest_of_files(stored) + digest_of_write +
                            std::string(stored.metadata()["uid"].string_or_empty()));
}

UnreadFile explain_unread_neighbour(const Review& review) {
  if (review.neighbour == nullptr || review.neighbour->stored.object().present())
    return UnreadFile::none;
  if (!review.neighbour->stored.is_absent()) return UnreadFile::read_failed;
  return has_config_elsewhere(review) ? UnreadFile::in_secret : UnreadFile::none;
}

// Builds the context for the findings about losses. A user can confirm a loss by the digest of the
// files. A write with other errors gets no digest, because fixing those errors would change it.
ChangeContext build_change_context(const Review& review,
                                   const std::vector<const Diagnostic*>& errors) {
  const kube::AdmissionRequest& request = review.request;
  const std::string digest = errors.empty() ? digest_of_files(request.object) : "";
  return {.namespace_name = request.namespace_name,
          .writer = chart_name_of(request.object),  // The chart that generates the files.
          .now = review.now,
          .digest_of_write = digest,
          .digest_of_update = digest.empty() ? "" : digest_of_update(request.old_object, digest),
          .neighbour = review.neighbour != nullptr ? std::string_view(review.neighbour->name) : "",
          .neighbour_setting = review.neighbour != nullptr ? review.neighbour->setting : "",
          .write = review.write(),
          .config_map = request.is_core("ConfigMap") ? request.name : "",
          .release = release_name_of(request),
          .has_fetched_entries = review.is_of_copy,
          .unread_file = explain_unread_neighbour(review)};
}

// Returns whether the overrides file was read, from the reviewed or the fetched ConfigMap.
bool was_overrides_file_read(const FilePair& files, const ConfigMapUnderRule& config_map) {
  const Neighbour* neighbour = config_map.review.neighbour;
  return files.overrides.is_present() ||
         (neighbour != nullptr && neighbour->stored.object().present() &&
          !neighbour->should_report_unread);
}

}  // namespace

std::vector<AssignedFinding> find_lost_traces(const CheckedFiles& checked, Effort& stored_budget) {
  const ConfigMapUnderRule* config_evaluation =
      keep_if_stored_object_belongs_to_tempo(checked.find_rule_evaluation(TextFormat::config));
  const ConfigMapUnderRule* overrides_evaluation =
      keep_if_stored_object_belongs_to_tempo(checked.find_rule_evaluation(TextFormat::overrides));
  const ConfigMapUnderRule* primary =
      config_evaluation != nullptr ? config_evaluation : overrides_evaluation;
  if (primary == nullptr || !needs_loss_check(*primary)) return {};
  const auto [before, after] = select_files_to_compare(checked);
  if (before.is_same(after)) return {};
  UpdateComparison comparison(*primary, before, after, stored_budget);
  std::vector<LossCause> causes = comparison.find_causes();
  const auto errors = collect_errors_unrelated_to_losses(checked.evaluations(), after);
  drop_losses_from_invalid_values(errors, causes);
  drop_uncertain_losses_of_other_teams_tenants(checked.evaluations(), causes);
  if (causes.empty()) return {};
  // Tempo can refuse a readable file, for example for one unknown field. No traces are lost until
  // the file is fixed, so a warning describes the losses only as possible.
  if (after.is_refused()) mark_uncertain_unless_policy_refuses_losses(causes, primary->model);
  ChangeContext context = build_change_context(primary->review, errors);
  context.was_overrides_file_read = was_overrides_file_read(after, *primary);
  RemovalDigests removals(before.overrides.tenants(), after.overrides.tenants());
  if (!after.has_config()) context.removals = &removals;
  std::vector<AssignedFinding> findings;
  for (Loss& loss : build_loss_findings(primary->model, context, std::move(causes))) {
    const ConfigMapUnderRule* file_evaluation =
        loss.file == TextFormat::config ? config_evaluation : overrides_evaluation;
    // The loss is located in the fetched ConfigMap, so its position would mean nothing here.
    if (file_evaluation == nullptr) loss.finding.what.position = Position();
    const ConfigMapUnderRule& reporting = file_evaluation != nullptr ? *file_evaluation : *primary;
    const bool is_certain = loss.finding.what.code == code::change_loses_traces.code;
    loss.finding.evidence.add(evidence_if(is_certain, Evidence::certain_harm));
    loss.finding.key = after.file(reporting.rule.format).key;
    findings.push_back({reporting.rule_index(), std::move(loss.finding), loss.handling});
  }
  return findings;
}

}  // namespace tempo_admission::policy
