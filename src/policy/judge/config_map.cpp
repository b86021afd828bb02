#include "policy/judge/review.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "policy/answer/conclusion.hpp"
#include "policy/answer/hidden_values.hpp"
#include "policy/judge/files/change_record.hpp"
#include "policy/judge/files/copies.hpp"
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/files/other_keys.hpp"
#include "policy/judge/files/selecting_rules.hpp"
#include "policy/judge/files/unlabelled.hpp"
#include "policy/judge/rules_for_both/default_limits.hpp"
#include "policy/judge/rules_for_both/half_upgrade.hpp"
#include "policy/judge/rules_for_both/inherited_retention.hpp"
#include "policy/judge/rules_for_both/lifted_caps.hpp"
#include "policy/judge/rules_for_both/lost_traces.hpp"
#include "policy/judge/rules_for_both/neighbour_warnings.hpp"
#include "policy/judge/rules_for_both/retention.hpp"
#include "policy/judge/tenant_rules/own_tenants.hpp"
#include "policy/judge/tenant_rules/owners_and_immutability.hpp"
#include "policy/judge/text_kinds.hpp"
#include "policy/verdict/either_reading.hpp"
#include "tempo_admission/policy/fetched_object.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::policy {
namespace {

// By the index of the rule, and so in policy order.
using JudgedByRule = std::map<std::size_t, ConfigMapUnderRule>;

bool keeps_its_files(const ConfigMapUnderRule& config_map) {
  return config_map.was_selected && std::ranges::all_of(config_map.rule.keys, [&](const auto& key) {
           return std::ranges::equal(
               config_map.readings.after.texts(key), config_map.readings.before.texts(key),
               [](const auto& now, const auto& old) { return old.is_same(now); });
         });
}

// Work stops silently where the budget ends. Whatever spent it, the rule has not seen all of the
// new object, and must say so.
void note_spent_effort(ConfigMapUnderRule& config_map) {
  TenantFindings& findings = config_map.findings;
  const Effort& effort = config_map.readings.after.effort();
  if (!effort.is_spent() || findings.covers_spent_effort()) return;
  const bool is_old = config_map.has_ratchet() && keeps_its_files(config_map);
  findings.note(config_map.rule.keys.front(), yaml::too_costly(effort, {}),
                evidence_if(is_old, Evidence::old));
}

void add_verdicts(const JudgedByRule& by_rule, Decision& decision) {
  std::map<TextFormat, TempoVerdict> by_kind;
  for (const auto& [i, judged] : by_rule)
    if (judged.verdict.has_files) by_kind[judged.rule.format].add(judged.verdict);
  if (by_kind.empty()) return;
  TempoVerdict all;
  for (const auto& [kind, verdict] : by_kind) {
    decision.files.push_back({kind, verdict.accepts, verdict.runs});
    all.add(verdict);
  }
  decision.tempo_accepts = all.accepts;
  decision.tempo_runs = all.runs;
  decision.loaded_by = all.loaded_by;
  decision.depends_on_version = all.has_disputed_stop;
}

// Returns the rule's part of the decision.
Decision& apply_rule(ConfigMapUnderRule unjudged, JudgedByRule& by_rule) {
  const auto place = static_cast<std::size_t>(&unjudged.rule - unjudged.review.rules.data());
  ConfigMapUnderRule& config_map = by_rule.emplace(place, std::move(unjudged)).first->second;
  const TextRule& rule = config_map.rule;
  Decision& part = config_map.decision;
  part.rules.push_back({.rule = config_map.model.services.size() + place, .mode = rule.mode});
  config_map.findings.mark_broken_limits(config_map.evidence_of_undo(rule));
  kind_of(rule.format).check(config_map);
  warn_of_unknown_owner(config_map);
  note_spent_effort(config_map);
  if (!config_map.checks_only_changes()) note_retention(config_map);
  check_owners_and_immutability(config_map);
  return part;
}

// Rules that deny come first: no other rule can use up what they need.
void apply_selecting_rules(const Review& review, FilesOfWrite& files, JudgedByRule& by_rule) {
  for (const bool is_enforced : {true, false})
    for (const TextRule& rule : review.rules) {
      if ((rule.mode == Mode::enforce) != is_enforced || !is_for_request(rule, review)) continue;
      if (auto selected = under_rule(review, rule, files))
        apply_rule(*std::move(selected), by_rule);
    }
}

// These rules only guess that the object is theirs, so they get the budget that is left.
void apply_rules_to_unlabelled(const Review& review, FilesOfWrite& files, JudgedByRule& by_rule) {
  const kube::AdmissionRequest& request = review.request;
  if (request.operation == kube::Operation::remove) return;
  std::set<TextFormat> judged_kinds;
  for (const auto& [i, judged] : by_rule) judged_kinds.insert(judged.rule.format);
  for (const auto& rule : review.rules) {
    if (judged_kinds.contains(rule.format) || !is_for_request(rule, review) ||
        !is_unlabelled_under(review.model, rule, request, files.readings().after))
      continue;
    Decision& part = apply_rule({.review = review,
                                 .rule = rule,
                                 .request = request,
                                 .readings = files.readings(),
                                 .files = files,
                                 .is_selected = true,
                                 .is_unlabelled = true},
                                by_rule);
    part.changes.clear();  // nothing was compared with the stored object
    part.rules.front().is_unlabelled = true;
    part.rules.front().mode = review.collector().mode_of(rule.mode, {Evidence::unlabelled});
  }
}

// Losses are looked for once, in the last reading: a variable hides nothing there that it shows in
// the other.
bool is_last_reading(const Review& review, const ReviewReadings& readings) {
  const bool may_differ =
      readings.after.depends_on_variables() || readings.before.depends_on_variables();
  return !may_differ || readings.after.expands_variables() ||
         expands_env(review.model, review.setup, review.terms).has_value();
}

std::vector<ConfigMapUnderRule*> with_judged_files(JudgedByRule& by_rule) {
  std::vector<ConfigMapUnderRule*> judged;
  for (auto& [i, one] : by_rule)
    if (!one.checks_only_changes()) judged.push_back(&one);
  return judged;
}

void apply_rules_for_both_files(const Review& review, FilesOfWrite& files) {
  if (review.request.old_object.present()) note_lost_traces(files);
  note_inherited_retention(files);
  warn_of_lifted_caps(files);
  if (review.neighbour != nullptr) warn_beside_neighbour(*review.neighbour, files);
}

// The review of a ConfigMap, for a Tempo that expands variables or for one that does not. Each rule
// states its findings to the collector, which weighs them. Returns whether the other Tempo has to
// follow.
bool check_reading(const Review& review, TextEffort& effort, Variables variables,
                   Decision& decision) {
  ReviewReadings readings(review, effort, variables);
  FilesOfWrite files(review, readings);
  JudgedByRule by_rule;
  apply_selecting_rules(review, files, by_rule);
  apply_rules_to_unlabelled(review, files, by_rule);
  files.set_evaluations(with_judged_files(by_rule));
  const bool is_last = is_last_reading(review, readings);
  if (is_last) apply_rules_for_both_files(review, files);
  std::vector<Decision> of_defaults = check_default_limits(files);
  for (auto& [i, judged] : by_rule) {
    std::move(judged.findings).close_into(judged.decision);
    append_part(judged.decision, decision);
  }
  for (Decision& part : of_defaults) append_part(part, decision);
  warn_of_stranded_tenants(review, files, decision);
  add_verdicts(by_rule, decision);
  return !is_last;
}

// With `auto`, both readings share one budget. The literal one is cheaper and comes first, so that
// whatever `false` allows is allowed.
void check_files(const Review& review, TextEffort& effort, Decision& decision) {
  const auto expands = expands_env(review.model, review.setup, review.terms);
  const auto first = expands.value_or(false) ? Variables::expanded : Variables::literal;
  if (!check_reading(review, effort, first, decision)) return;
  Decision expanded;
  check_reading(review, effort, Variables::expanded, expanded);
  const bool is_cut_short = effort.for_new.is_spent() || effort.for_stored.is_spent();
  decision =
      for_either_reading(std::move(decision), std::move(expanded),
                         is_cut_short ? Search::cut_short : Search::complete, review.collector());
}

// A finding about the whole object joins the strictest rule that has judged it, if any has.
void note_for_object(const Review& review, std::optional<Diagnostic> what, Decision& decision) {
  if (!what || decision.rules.empty()) return;
  const RuleHit& hit = *std::ranges::max_element(decision.rules, {}, &RuleHit::mode);
  const TextRule& rule = review.rules[hit.rule - review.model.services.size()];
  review.collector().add(
      {.rule = rule.name, .mode = hit.mode, .key = rule.keys.front(), .what = *std::move(what)},
      decision);
}

// A manifest that `check` reads may be a copy of a stored object with its record.
bool records_changes(const Review& review) {
  const kube::AdmissionRequest& request = review.request;
  const bool is_manifest = !review.has_writer() && !request.old_object.present();
  if (!review.model.has_strict_updates || review.model.loss_mode == Mode::off || !review.now ||
      is_manifest || !request.is_core("ConfigMap"))
    return false;
  return has_selected_file(review, TextFormat::overrides) ||
         has_selected_file(review, TextFormat::config);
}

void keep_record(const Review& review, Decision& decision) {
  if (review.is_of_copy || decision.rules.empty()) return;
  const bool is_enforced = review.model.loss_mode == Mode::enforce;
  if (review.phase == kube::Phase::validate) {
    if (is_enforced) note_for_object(review, review.history->check(), decision);
  } else if (auto patch = review.history->patch()) {
    (is_enforced ? decision.patch : decision.would_patch).push_back(*std::move(patch));
  }
}

void check_write(Review review, TextEffort& effort, Decision& decision) {
  std::optional<Neighbour> neighbour;
  if (const auto named = review.fetched.may_read_config_maps ? neighbour_of(review) : std::nullopt)
    review.neighbour = &neighbour.emplace(review, *named);
  std::optional<ChangeHistory> history;
  if (records_changes(review)) review.history = &history.emplace(review);
  check_files(review, effort, decision);
  note_files_under_other_keys(review, decision);
  if (history) keep_record(review, decision);
  if (review.model.loss_mode != Mode::off) warn_of_half_upgrade(review, decision);
  decision.is_of_copy = review.is_of_copy;
  if (neighbour) note_for_object(review, neighbour->remark(), decision);
  note_for_object(review, check_copy_mark(review), decision);
}

// Judges a request that the creation of a copy stands for. The original's next write is an update,
// so the rules for updates judge even a creation.
Decision check_as_original(const Review& copy, const kube::AdmissionRequest& request,
                           TextEffort& effort) {
  Terms terms = copy.terms;
  terms.is_stored = true;
  const Question question{.request = request,
                          .phase = copy.phase,
                          .now = copy.now,
                          .setup = copy.setup,
                          .terms = terms,
                          .fetched = copy.fetched};
  Review review{question, copy.model};
  review.is_of_copy = true;
  Decision decision;
  check_write(review, effort, decision);
  decision.changes.clear();  // they are on record when the original is written
  return decision;
}

// Before a first install there is no original, and the copy stands for its creation.
Decision check_copy(const Review& review, TextEffort& effort) {
  const auto creation = for_original(review, kube::Operation::create);
  const FetchedObject original(review.fetched, creation.name);
  if (original.object().present()) {
    auto update = for_original(review, kube::Operation::update);
    update.old_object = original.object();
    Decision decision = check_as_original(review, update, effort);
    forget_original(update.name, check_as_original(review, creation, effort), decision);
    return decision;
  }
  if (!original.is_absent() && is_only_for_comparing(review.request.object)) return {};
  Decision decision = check_as_original(review, creation, effort);
  if (!original.is_absent())
    note_for_object(review, original_not_read(review, original.failure()), decision);
  return decision;
}

}  // namespace

// An update of a copy is an ordinary one, and its deletion loses nothing.
void judge_config_map(const Review& review, Decision& decision) {
  const kube::AdmissionRequest& request = review.request;
  const auto is_of_copy = [&](kube::Operation operation, const kube::Object& object) {
    return request.operation == operation && !original_of(review, object).empty();
  };
  if (is_of_copy(kube::Operation::remove, request.old_object)) return;
  TextEffort effort(review);
  if (is_of_copy(kube::Operation::create, request.object))
    decision = check_copy(review, effort);
  else
    check_write(review, effort, decision);
  replace_advice_to_scan(review, decision);
}

}  // namespace tempo_admission::policy
