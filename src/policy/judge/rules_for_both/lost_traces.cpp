// Reports the updates of a ConfigMap that lose stored traces, such as a shorter retention or
// another bucket. It first compares the stored and the new object alone. Where that leaves doubt,
// it adds the neighbour, which is the ConfigMap with the other one of tempo.yaml and the overrides
// file. A block is here a tenant's entry in the overrides, an effort is a budget of work, and
// evidence is the set of facts that decide how severe a finding is.
#include "policy/judge/rules_for_both/lost_traces.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "policy/change/loss_causes.hpp"
#include "policy/change/losses.hpp"
#include "policy/change/retention_and_storage.hpp"
#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/change_record.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/files/object_files.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/review.hpp"
#include "policy/judge/tenant_rules/own_tenants.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/tenant_fields.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/setting.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::policy {
namespace {

ConfigMapUnderRule* first_comparable_for(TextFormat format,
                                         std::span<ConfigMapUnderRule* const> evaluations) {
  const auto match =
      std::ranges::find_if(evaluations, [format](const ConfigMapUnderRule* evaluation) {
        return evaluation->rule.format == format &&
               (evaluation->was_selected || evaluation->is_unlabelled);
      });
  return match == evaluations.end() ? nullptr : *match;
}

// Returns the name of the chart from a label such as "tempo-distributed-3.3.0".
std::string_view chart_name_of(const kube::Object& object) {
  const std::string_view label = object.labels().find(helm_chart_label).value_or("");
  return label.substr(0, std::max<std::size_t>(label.find_first_of("0123456789"), 1) - 1);
}

// Holds how long and where traces are kept before and after the update. Each LossCause points into
// it, so it must not move.
struct ComparedStates {
  ComparedStates(const ObjectFiles& stored, const ObjectFiles& updated)
      : before(stored.state()), after(updated.state()) {}

  RetentionAndStorage before;
  RetentionAndStorage after;
};

std::uint64_t steps_to_compare_sides(const ObjectFiles& before, const ObjectFiles& after,
                                     const Model& model) {
  return steps_of(before.instructions(model) + after.instructions(model));
}

LossCause removed_config() {
  static const Setting gone{.missing = "the next tempo.yaml cannot be compared with this one"};
  LossCause cause = unknown_cause(LossCause::Kind::config_file, gone);
  cause.evidence = {Evidence::unverifiable, Evidence::incomplete};
  return cause;
}

// Finds the ways in which an update loses traces. It must outlive the causes, which point into it.
class UpdateComparison {
 public:
  UpdateComparison(const ConfigMapUnderRule& config_map, const ObjectFiles& before,
                   const ObjectFiles& after)
      : review_(config_map.review),
        readings_(config_map.readings),
        before_(before),
        after_(after) {}

  [[nodiscard]] std::vector<LossCause> causes() {
    if (before_.has_config() && !after_.has_config()) return {removed_config()};
    const auto steps = steps_to_compare_sides(before_, after_, review_.model);
    if (!readings_.before.effort().spend(steps, "looking for lost traces"))
      return {too_large_to_compare()};
    std::vector<LossCause> causes = loss_causes_between(object_alone_.before, object_alone_.after,
                                                        review_.request.namespace_name);
    const bool changes_path = add_changed_path(causes);
    if (review_.history != nullptr && std::ranges::none_of(causes, &LossCause::is_about_retention))
      review_.history->note_that_nothing_is_shortened();
    if (!changes_path && may_neighbour_decide(causes))
      causes = refined_by_neighbour(std::move(causes));
    for (LossCause& cause : causes) {
      cause.hidden = fetched_parts_of(cause);
      if (replaces_known_retention(cause)) cause.evidence.add(Evidence::unread_neighbour);
      if (is_harmless_undo(cause)) cause.evidence.add(Evidence::undo);
    }
    add_losses_until_restart(causes);
    add_loss_if_still_tempo_2(causes);
    return causes;
  }

 private:
  // Running pods reload the overrides at once, but read tempo.yaml only at their start. If an
  // update changes both files, they run with the old tempo.yaml and the new overrides for a while.
  // This adds the losses of that mixture.
  void add_losses_until_restart(std::vector<LossCause>& causes) {
    const ObjectFiles running = before_.with_tenants_of(after_);
    if (!before_.has_config() || running.is_same(before_) || running.is_same(after_) ||
        running.is_refused())
      return;
    std::map<LossCause::Subject, std::int64_t> values_after_restart;
    for (const LossCause& cause : causes)
      values_after_restart[cause.subject()] = cause.after->number;
    for (LossCause& cause :
         loss_causes_between(object_alone_.before, until_restart_.emplace(running.state()))) {
      const auto after_restart = values_after_restart.find(cause.subject());
      const bool is_already_covered =
          after_restart != values_after_restart.end() &&
          (!cause.is_certain() || after_restart->second <= cause.after->number);
      if (is_already_covered) continue;
      cause.lasts_until_restart = true;
      cause.evidence.add(Evidence::incomplete);
      if (review_.is_of_copy) cause.hidden = {.before = true, .after = true, .tenant = true};
      causes.push_back(cause);
    }
  }

  // Tempo 3 moved the retention out of the section `compactor`. Without a version label, the new
  // file may still be read by Tempo 2, whose compactor ignores the new place. This adds that loss.
  void add_loss_if_still_tempo_2(std::vector<LossCause>& causes) {
    const bool moves_retention = object_alone_.before.of_process.field.starts_with("compactor.") &&
                                 !object_alone_.after.of_process.field.starts_with("compactor.");
    if (!causes.empty() || !moves_retention || !after_.may_be_read_by(tempo::Version::v2_10))
      return;
    causes = loss_causes_between(object_alone_.before,
                                 for_tempo_2_.emplace(after_.state(tempo::Version::v2_10)),
                                 review_.request.namespace_name);
    for (LossCause& cause : causes) {
      cause.missing = "without a version label, Tempo 2 may still read this file";
      cause.hidden = fetched_parts_of(cause);
    }
  }

  // Adds a cause if tempo.yaml names another overrides file, and returns whether it did. The file
  // at the new path is unknown, because only the workloads have the mounts.
  bool add_changed_path(std::vector<LossCause>& causes) const {
    const Setting& before = object_alone_.before.overrides_path;
    const Setting& after = object_alone_.after.overrides_path;
    const bool is_stored_path_known = before.is_known() || before.has_variable;
    if (!after_.has_config() || !is_stored_path_known || before.is_same(after)) return false;
    const auto is_unseen = [](const LossCause& cause) {
      return cause.kind == LossCause::Kind::unseen_blocks;
    };
    // The changed path replaces the vaguer cause that unreadable entries come or go.
    const bool has_unseen_blocks = std::erase_if(causes, is_unseen) > 0;
    // If the update only turns a known overrides file on or off, its losses are already listed.
    const bool only_switches_own_file =
        !has_unseen_blocks && (before.text.empty() || after.text.empty());
    if (only_switches_own_file) return false;
    causes.push_back({.kind = LossCause::Kind::overrides_path,
                      .before = &before,
                      .after = &after,
                      .missing = "the tenants may get shorter retentions",
                      .evidence = {Evidence::unverifiable}});
    if (!has_unseen_blocks) causes.back().evidence.add(Evidence::incomplete);
    return true;
  }

  // Returns whether the neighbour is worth reading. It can settle an uncertain loss. Its entries
  // can also show that no tenant gets a shortened default, but that counts only if it is guarded,
  // which means that a later harmful change of it would be refused.
  [[nodiscard]] bool may_neighbour_decide(const std::vector<LossCause>& causes) const {
    if (review_.neighbour == nullptr) return false;
    const bool may_refute = review_.neighbour->is_guarded && after_.has_config();
    return std::ranges::any_of(causes, [&](const LossCause& cause) {
      return cause.is_about_retention() && (may_refute || !cause.is_certain());
    });
  }

  // Returns whether a known retention is replaced, and the webhook may fetch ConfigMaps to learn
  // the new one. If such a loss is still uncertain, the reason is a neighbour that was not read.
  [[nodiscard]] bool replaces_known_retention(const LossCause& cause) const {
    return review_.fetched.is_allowed && cause.kind == LossCause::Kind::retention &&
           cause.before->is_known();
  }

  // Returns whether the loss only takes back what the ConfigMap's last change gave. If the
  // retention also depends on the neighbour, the neighbour must have shortened nothing since.
  [[nodiscard]] bool is_harmless_undo(const LossCause& cause) const {
    if (review_.history == nullptr || !review_.history->is_undo()) return false;
    // `more_blocks` is known if all entries of the overrides could be read.
    const bool has_all_files = after_.has_config() && object_alone_.after.more_blocks.is_known();
    const bool is_in_own_block =
        !after_.has_config() && cause.after->origin == Setting::Origin::tenant;
    if (!cause.is_about_retention() || has_all_files || is_in_own_block) return true;
    const Setting& path = (with_neighbour_ ? *with_neighbour_ : object_alone_).after.overrides_path;
    return review_.history->is_neighbour_as_before() && review_.neighbour->is_paired_for(path);
  }

  std::vector<LossCause> refined_by_neighbour(std::vector<LossCause> causes_alone) {
    Neighbour& neighbour = *review_.neighbour;
    if (after_.has_config() && !neighbour.is_paired_for(object_alone_.after.overrides_path))
      return causes_alone;
    // All rules have run, so the stored object no longer needs its budget.
    neighbour.effort.take_rest_of(readings_.before.effort());
    NeighbourFile& file = neighbour_file(review_, readings_.after);
    const ObjectFile fetched_file{.rule = &neighbour.rule,
                                  .readings = &file.readings,
                                  .version = &file.version,
                                  .text = file.text};
    const ObjectFiles before = before_.beside(fetched_file);
    const ObjectFiles after = after_.beside(fetched_file);
    if (file.text == nullptr || after.is_unreadable() ||
        !neighbour.effort.spend(steps_to_compare_sides(before, after, review_.model),
                                "looking for lost traces")) {
      neighbour.is_missed = true;
      return causes_alone;
    }
    const ComparedStates& states = with_neighbour_.emplace(before, after);
    if (!neighbour.is_paired_for(states.after.overrides_path)) return causes_alone;
    return joined_with_neighbour(
        std::move(causes_alone),
        loss_causes_between(states.before, states.after, review_.request.namespace_name),
        neighbour.is_guarded ? NeighbourIs::guarded : NeighbourIs::unguarded);
  }

  // Returns which parts of the cause come from a fetched ConfigMap, and so must not be shown. For a
  // preflight copy, which is checked in the place of its original, the stored object is fetched
  // too.
  [[nodiscard]] LossCause::Hidden fetched_parts_of(const LossCause& cause) const {
    if (!review_.is_of_copy && !cause.rests_on_neighbour()) return LossCause::Hidden();
    const bool is_in_request =
        object_alone_.after.block_of(cause.tenant) != nullptr ||
        (!review_.is_of_copy && object_alone_.before.block_of(cause.tenant) != nullptr);
    const auto is_in_reviewed_file = [&](const Setting* setting) {
      const bool is_of_config = !setting->field.empty();  // A tenant's setting has no field.
      return is_of_config == after_.has_config();
    };
    return {.before = review_.is_of_copy || !is_in_reviewed_file(cause.before),
            .after = cause.rests_on_neighbour() && !is_in_reviewed_file(cause.after),
            .tenant = !cause.tenant.empty() && !is_in_request};
  }

  const Review& review_;
  ReviewReadings& readings_;
  const ObjectFiles& before_;
  const ObjectFiles& after_;
  const ComparedStates object_alone_{before_, after_};
  std::optional<ComparedStates> with_neighbour_;
  std::optional<RetentionAndStorage> until_restart_;
  std::optional<RetentionAndStorage> for_tempo_2_;
};

// Returns whether the files are worth comparing. An unreadable new file loses nothing, because
// running pods keep the old one and new pods do not start. A first tempo.yaml has nothing to be
// compared with.
bool may_lose(const ObjectFiles& before, const ObjectFiles& after) {
  return !before.is_same(after) && !after.is_unreadable() &&
         (before.has_config() || !after.has_config());
}

bool is_about_store(std::string_view path) {
  return std::ranges::any_of(std::array{"backend", "local", "s3", "gcs", "azure"}, [&](auto name) {
    return is_at_or_below(path, std::string("storage.trace.") + name);
  });
}

// Returns the errors for which the write is refused even if its losses are confirmed.
std::vector<const Diagnostic*> other_errors_in(std::span<ConfigMapUnderRule* const> evaluations) {
  std::vector<const Diagnostic*> errors;
  for (const ConfigMapUnderRule* evaluation : evaluations)
    for (const Finding& finding : evaluation->decision.findings)
      if (denies(finding)) errors.push_back(&finding.what);
  return errors;
}

// Drops the losses that come from an invalid value. The write is refused for that value anyway, so
// the user should correct it before being asked to confirm a loss.
void drop_refused_values(const std::vector<const Diagnostic*>& errors,
                         std::vector<LossCause>& causes) {
  const bool has_invalid_store = std::ranges::any_of(
      errors, [](const Diagnostic* error) { return is_about_store(error->path); });
  std::erase_if(causes, [&](const LossCause& cause) {
    const bool is_move =
        cause.kind == LossCause::Kind::storage || cause.kind == LossCause::Kind::endpoint;
    return (has_invalid_store && is_move) ||
           (!errors.empty() && cause.after->missing == tempo::unreadable_value);
  });
}

// A rule can forbid a namespace to have entries for other teams' tenants. Removing such an entry
// obeys the policy, so its uncertain losses are dropped. The rule's mode must be at least as strict
// as the mode for losses.
void drop_doubts_about_foreign_entries(std::span<ConfigMapUnderRule* const> evaluations,
                                       std::vector<LossCause>& causes) {
  for (const ConfigMapUnderRule* evaluation : evaluations) {
    if (evaluation->rule.mode < evaluation->model.loss_mode) continue;
    std::erase_if(causes, [&](const LossCause& cause) {
      return cause.loses_block && !cause.is_certain() &&
             is_foreign_entry(*evaluation, cause.changed_block);
    });
  }
}

// Collects what the messages about losses need. A user can confirm a loss by the digest of the
// files. A write with other errors gets no digest, because correcting them would change it.
ChangeContext context_of(const Review& review, const std::vector<const Diagnostic*>& errors) {
  const kube::AdmissionRequest& request = review.request;
  return {.namespace_name = request.namespace_name,
          .writer = chart_name_of(request.object),
          .now = review.now,
          .digest_of_write = errors.empty() ? digest_of_files(request.object) : "",
          .neighbour = review.neighbour != nullptr ? std::string_view(review.neighbour->name) : "",
          .write = review.write(),
          .config_map = request.is_core("ConfigMap") ? request.name : "",
          .release = release_of(request)};
}

bool sees_all_entries(const ObjectFiles& files, const ConfigMapUnderRule& config_map) {
  const Neighbour* neighbour = config_map.review.neighbour;
  return files.has_tenants() ||
         (neighbour != nullptr && neighbour->stored.object().present() && !neighbour->is_missed);
}

void add_loss(Loss loss, std::string_view key, ConfigMapUnderRule& config_map) {
  Finding& finding = loss.finding;
  finding.rule = config_map.rule.name;
  finding.key = key;
  finding.evidence.add(evidence_if(config_map.is_unlabelled, Evidence::unlabelled));
  config_map.findings.collector().add(std::move(finding), config_map.decision, loss.handling);
}

}  // namespace

void note_lost_traces(std::span<ConfigMapUnderRule* const> evaluations) {
  ConfigMapUnderRule* under_config_rule = first_comparable_for(TextFormat::config, evaluations);
  ConfigMapUnderRule* under_tenant_rule = first_comparable_for(TextFormat::overrides, evaluations);
  ConfigMapUnderRule* primary =
      under_config_rule != nullptr ? under_config_rule : under_tenant_rule;
  if (primary == nullptr || primary->request.operation != kube::Operation::update ||
      primary->model.loss_mode == Mode::off)
    return;
  const auto [before, after] =
      files_of_write(under_config_rule, under_tenant_rule, primary->readings);
  if (!may_lose(before, after)) return;
  UpdateComparison comparison(*primary, before, after);
  std::vector<LossCause> causes = comparison.causes();
  const auto errors = other_errors_in(evaluations);
  drop_refused_values(errors, causes);
  drop_doubts_about_foreign_entries(evaluations, causes);
  if (causes.empty()) return;
  if (after.is_refused()) downgrade_if_losses_only_warn(causes, primary->model);
  ChangeContext context = context_of(primary->review, errors);
  context.sees_all_entries = sees_all_entries(after, *primary);
  for (Loss& loss : losses_of(primary->model, context, std::move(causes))) {
    ConfigMapUnderRule* with_file =
        loss.file == TextFormat::config ? under_config_rule : under_tenant_rule;
    // A position in the neighbour's file would mean nothing in this object.
    if (with_file == nullptr) loss.finding.what.position = Position();
    ConfigMapUnderRule& reporting = with_file != nullptr ? *with_file : *primary;
    add_loss(std::move(loss), after.key_of(reporting.rule.format), reporting);
  }
}

void warn_of_half_upgrade(const Review& review, Decision& decision) {
  const kube::AdmissionRequest& request = review.request;
  const auto refusal = std::ranges::find_if(decision.findings, denies);
  if (refusal == decision.findings.end() || !has_config_elsewhere(review) || review.is_of_copy ||
      request.dry_run)
    return;
  const auto version_of = [](const kube::Object& object) {
    return tempo::parse_version(object.labels().find(kube::version_label).value_or(""));
  };
  const auto old_label = version_of(request.old_object);
  const auto new_label = version_of(request.object);
  const bool upgrades_to_tempo_3 = old_label && new_label &&
                                   old_label->version < tempo::Version::v3_0 &&
                                   new_label->version >= tempo::Version::v3_0;
  if (!upgrades_to_tempo_3) return;
  Diagnostic warning = diagnostic(
      code::change_not_known, Position(),
      "a 2.x compactor keeps 14 days on the tempo.yaml of this upgrade, once it restarts",
      "roll back or finish the upgrade, or scale that workload to 0");
  review.collector().add({.rule = refusal->rule,
                          .mode = review.model.loss_mode,
                          .key = refusal->key,
                          .what = std::move(warning),
                          .evidence = {Evidence::advice}},
                         decision);
}

}  // namespace tempo_admission::policy
