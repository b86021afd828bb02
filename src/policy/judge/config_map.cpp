#include "policy/judge/review.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/judge/files/change_record.hpp"
#include "policy/judge/files/chart_upgrade.hpp"
#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/files/copies.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/files/unlabelled.hpp"
#include "policy/judge/rules_for_both/lost_traces.hpp"
#include "policy/judge/rules_for_both/neighbour_warnings.hpp"
#include "policy/judge/rules_for_both/retention.hpp"
#include "policy/judge/text_kinds.hpp"
#include "policy/tenants/change_control.hpp"
#include "tempo_admission/policy/fetched_object.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::policy {
namespace {

bool holds_any_key(const TextRule& rule, const kube::Object& object) {
  return std::ranges::any_of(rule.keys, [&](const std::string& key) {
    return holds_key(object, key) && !holds_data_source(object, key);
  });
}

bool is_under(const TextRule& rule, const kube::AdmissionRequest& request) {
  return request.operation != kube::Operation::remove && request.object.present() &&
         selects(rule.filter, request.object, request) && holds_any_key(rule, request.object);
}

// A stored object without the key counts as under the rule if this update adds the key. Otherwise
// one update could remove the key, and the next could add it back and drop the label.
bool was_under(const TextRule& rule, const kube::AdmissionRequest& request) {
  const auto& stored = request.old_object;
  if (!stored.present() || !selects(rule.filter, stored, request)) return false;
  const bool gets_text = request.object.present() && holds_any_key(rule, request.object);
  return gets_text || holds_any_key(rule, stored);
}

bool judges(const TextRule& rule, const Review& review) {
  const kube::AdmissionRequest& request = review.request;
  if (rule.mode == Mode::off || !review.is_covered_by(rule.filter)) return false;
  if (request.is_core("Secret") && kind_of(rule.format).secrets_webhook.name == nullptr)
    return false;
  return request.operation != kube::Operation::remove || judges_deletion(rule);
}

// By the index of the rule, and so in policy order.
using JudgedByRule = std::map<std::size_t, ConfigMapUnderRule>;

void append(Decision& part, Decision& decision) {
  decision.rules.push_back(part.rules.front());
  // That Tempo is newer concerns the object, whatever the number of its files.
  std::erase_if(part.findings, [&](const Finding& found) {
    return found.what.code == code::tempo_version_newer.code &&
           std::ranges::any_of(decision.findings, [&](const Finding& known) {
             return known.what.message == found.what.message && known.mode >= found.mode &&
                    known.what.severity >= found.what.severity;
           });
  });
  if (decision.findings.empty())
    decision.findings = std::move(part.findings);
  else
    std::ranges::move(part.findings, std::back_inserter(decision.findings));
  std::ranges::move(part.suppressed, std::back_inserter(decision.suppressed));
  decision.suppressed_count += part.suppressed_count;
  std::ranges::move(part.changes, std::back_inserter(decision.changes));
  if (!part.tempo_version) return;
  decision.tempo_version = part.tempo_version;
  decision.tempo_version_from = part.tempo_version_from;
}

// What the update itself is refused for is not repeated.
void add_unless_known(TenantFindings& findings, std::string_view consequence, Decision& decision) {
  for (auto& finding : findings.take()) {
    const bool is_known = std::ranges::any_of(decision.findings, [&](const Finding& known) {
      return known.rule == finding.rule && known.what.code == finding.what.code;
    });
    if (is_known) continue;
    finding.what.message.insert(0, consequence);
    decision.findings.push_back(std::move(finding));
  }
}

bool becomes_immutable(const kube::AdmissionRequest& request) {
  const auto is_immutable = [](const kube::Object& object) {
    return object.json()["immutable"].boolean().value_or(false);
  };
  return request.operation == kube::Operation::update && is_immutable(request.object) &&
         !is_immutable(request.old_object);
}

kube::JsonValue owners_of(const kube::Object& object) {
  return object.metadata()["ownerReferences"];
}

// What the garbage collector looks an owner up by: if one of these changes, it finds another
// object, or none. The version of the group is not among them.
using OwnerIdentity = std::array<std::string_view, 4>;

OwnerIdentity identity_of(kube::JsonValue owner) {
  const auto version = owner["apiVersion"].string_or_empty();
  const auto slash = version.find('/');
  return {slash == version.npos ? "" : version.substr(0, slash), owner["kind"].string_or_empty(),
          owner["name"].string_or_empty(), owner["uid"].string_or_empty()};
}

// True if the new object has an owner that the stored one did not have.
bool gains_owner(const kube::AdmissionRequest& request) {
  if (request.operation != kube::Operation::update) return false;
  const auto owners = owners_of(request.object);
  if (!owners.is(kube::JsonType::array)) return false;
  std::set<OwnerIdentity> stored;
  for (const auto& [index, owner] : owners_of(request.old_object))
    stored.insert(identity_of(owner));
  for (const auto& [index, owner] : owners)
    if (!stored.contains(identity_of(owner))) return true;
  return false;
}

// A new owner is judged as the deletion that it can cause, as the same caller would send it. When
// the owner is gone, the garbage collector deletes the ConfigMap, and then nobody can be asked who
// wanted that.
void judge_new_owner(ConfigMapUnderRule& config_map) {
  auto request = config_map.request;
  request.operation = kube::Operation::remove;
  request.object = {};
  ConfigMapUnderRule deleted{config_map.review, config_map.rule, request, config_map.readings};
  deleted.was_selected = true;
  kind_of(deleted.rule.format).judge(deleted);
  add_unless_known(deleted.findings, "a new ownerReference lets Kubernetes delete this ConfigMap: ",
                   config_map.decision);
}

// An immutable ConfigMap can never be changed again, so only allowed changers may make it
// immutable.
void judge_freeze(ConfigMapUnderRule& config_map) {
  TenantFindings findings(config_map.review.collector(), config_map.rule);
  findings.note_all(config_map.rule.keys.front(),
                    check_changer(config_map.rule, config_map.request));
  add_unless_known(findings, "immutable: true blocks all later changes: ", config_map.decision);
}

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
Decision& judge_under_rule(ConfigMapUnderRule unjudged, JudgedByRule& by_rule) {
  const auto place = static_cast<std::size_t>(&unjudged.rule - unjudged.review.rules.data());
  ConfigMapUnderRule& config_map = by_rule.emplace(place, std::move(unjudged)).first->second;
  const TextRule& rule = config_map.rule;
  Decision& part = config_map.decision;
  part.rules.push_back({.rule = config_map.model.services.size() + place, .mode = rule.mode});
  kind_of(rule.format).judge(config_map);
  note_spent_effort(config_map);
  part.findings = config_map.findings.take();
  config_map.findings.hand_over_suppressed(part);
  note_retention(config_map);
  if (!config_map.was_selected) return part;
  if (judges_deletion(rule) && gains_owner(config_map.request)) judge_new_owner(config_map);
  if (becomes_immutable(config_map.request)) judge_freeze(config_map);
  return part;
}

// In the upgrade of a chart, the rule for the new version takes the place of the one for the old.
void judge_if_selected(const Review& review, const TextRule& rule, ReviewReadings& readings,
                       JudgedByRule& by_rule) {
  const bool was_selected = was_under(rule, review.request);
  const bool is_selected = is_under(rule, review.request);
  if (!was_selected && !is_selected) return;
  ConfigMapUnderRule config_map{review, rule, review.request, readings, was_selected, is_selected};
  for (const TextRule& other : review.rules) {
    if (!is_selected && upgrade_moves(review, rule, other)) return;
    if (config_map.was_selected || !upgrade_moves(review, other, rule)) continue;
    config_map.was_selected = true;
    config_map.earlier_rule = &other;
  }
  judge_under_rule(std::move(config_map), by_rule);
}

// A guess must not refuse anything, so these rules only warn, and get the budget that is left.
void judge_unlabelled(const Review& review, ReviewReadings& readings, JudgedByRule& by_rule) {
  const kube::AdmissionRequest& request = review.request;
  std::set<TextFormat> judged_kinds;
  for (const auto& [i, judged] : by_rule) judged_kinds.insert(judged.rule.format);
  for (const auto& rule : review.rules) {
    if (judged_kinds.contains(rule.format) || !judges(rule, review) ||
        !is_unlabelled_under(review.model, rule, request, readings.after))
      continue;
    Decision& part = judge_under_rule({.review = review,
                                       .rule = rule,
                                       .request = request,
                                       .readings = readings,
                                       .is_selected = true,
                                       .is_unlabelled = true},
                                      by_rule);
    part.changes.clear();  // nothing was compared with the stored object
    const Mode mode = part.rules.front().mode =
        review.collector().mode_of(rule.mode, {Evidence::unlabelled});
    for (auto& suppressed : part.suppressed) suppressed.finding.mode = mode;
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

// Returns whether another reading has to follow, which expands variables.
bool judge_reading(const Review& review, TextEffort& effort, Variables variables,
                   Decision& decision) {
  const kube::AdmissionRequest& request = review.request;
  ReviewReadings readings(review, effort, variables);
  JudgedByRule by_rule;
  // Rules that deny are judged first: no other rule can use up what they need.
  for (const bool is_enforced : {true, false})
    for (const auto& rule : review.rules)
      if ((rule.mode == Mode::enforce) == is_enforced && judges(rule, review))
        judge_if_selected(review, rule, readings, by_rule);
  if (request.operation != kube::Operation::remove) judge_unlabelled(review, readings, by_rule);
  const bool is_last = is_last_reading(review, readings);
  if (is_last) {
    std::vector<ConfigMapUnderRule*> judged;
    for (auto& [i, one] : by_rule) judged.push_back(&one);
    if (request.old_object.present()) note_lost_traces(judged);
    warn_beside_neighbour(judged);
  }
  for (auto& [i, judged] : by_rule) append(judged.decision, decision);
  add_verdicts(by_rule, decision);
  return !is_last;
}

// They hold whether or not Tempo expands variables.
Decision take_losses(Decision& decision) {
  Decision losses;
  for (Finding& one : std::exchange(decision.findings, {}))
    (is_about_loss(one.what) ? losses : decision).findings.push_back(std::move(one));
  for (SuppressedFinding& one : std::exchange(decision.suppressed, {}))
    (is_about_loss(one.finding.what) ? losses : decision).suppressed.push_back(std::move(one));
  decision.suppressed_count -= losses.suppressed.size();
  return losses;
}

bool finds_an_error(const Decision& decision) {
  return std::ranges::any_of(decision.findings, [](const Finding& finding) {
    return finding.what.severity == Severity::error;
  });
}

// With `auto`, both readings share one budget. The literal one is cheaper and comes first, so that
// whatever `false` allows is allowed.
void judge_readings(const Review& review, TextEffort& effort, Decision& decision) {
  const auto expands = expands_env(review.model, review.setup, review.terms);
  const auto first = expands.value_or(false) ? Variables::expanded : Variables::literal;
  if (!judge_reading(review, effort, first, decision)) return;
  Decision expanded;
  judge_reading(review, effort, Variables::expanded, expanded);
  // A reading that was cut short may have missed its reason to refuse.
  const bool is_cut_short = effort.for_new.is_spent() || effort.for_stored.is_spent();
  Decision losses = take_losses(expanded);
  if (!is_cut_short || !finds_an_error(decision))
    decision = for_either_reading(std::move(decision), std::move(expanded), review.collector());
  std::ranges::move(losses.findings, std::back_inserter(decision.findings));
  std::ranges::move(losses.suppressed, std::back_inserter(decision.suppressed));
  decision.suppressed_count += losses.suppressed.size();
}

// A finding about the whole object joins the strictest rule that has judged it, if any has.
void note_for_object(const Review& review, std::optional<Diagnostic> what, Decision& decision) {
  if (!what || decision.rules.empty()) return;
  const RuleHit& hit = *std::ranges::max_element(decision.rules, {}, &RuleHit::mode);
  const TextRule& rule = review.rules[hit.rule - review.model.services.size()];
  TenantFindings findings(review.collector(), rule);
  findings.note_in_mode(hit.mode, rule.keys.front(), *std::move(what));
  std::ranges::move(findings.take(), std::back_inserter(decision.findings));
  findings.hand_over_suppressed(decision);
}

// A manifest that `check` reads has no user, and may be a copy of a stored object with its record.
bool records_changes(const Review& review) {
  const kube::AdmissionRequest& request = review.request;
  const bool is_manifest = request.username.empty() && !request.old_object.present();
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

void judge_request(Review review, TextEffort& effort, Decision& decision) {
  std::optional<Neighbour> neighbour;
  if (const auto named = review.fetched.is_allowed ? neighbour_of(review) : std::nullopt)
    review.neighbour = &neighbour.emplace(review, *named);
  std::optional<ChangeHistory> history;
  if (records_changes(review)) review.history = &history.emplace(review);
  judge_readings(review, effort, decision);
  if (neighbour)
    std::ranges::move(neighbour->warnings.findings, std::back_inserter(decision.findings));
  if (history) keep_record(review, decision);
  if (review.model.loss_mode != Mode::off) warn_of_half_upgrade(review, decision);
  decision.is_of_copy = review.is_of_copy;
  if (neighbour) note_for_object(review, neighbour->remark(), decision);
  note_for_object(review, check_copy_mark(review), decision);
}

// Judges a request that the creation of a copy stands for. The original's next write is an update,
// so the rules for updates judge even a creation.
Decision judge_in_place(const Review& copy, const kube::AdmissionRequest& request,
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
  judge_request(review, effort, decision);
  decision.changes.clear();  // they are on record when the original is written
  return decision;
}

// Before a first install there is no original, and the copy stands for its creation.
Decision judge_copy(const Review& review, TextEffort& effort) {
  const auto creation = for_original(review, kube::Operation::create);
  const FetchedObject original(review.fetched, creation.name);
  if (original.object().present()) {
    auto update = for_original(review, kube::Operation::update);
    update.old_object = original.object();
    Decision decision = judge_in_place(review, update, effort);
    forget_original(update.name, judge_in_place(review, creation, effort), decision);
    return decision;
  }
  if (!original.is_absent() && is_only_for_comparing(review.request.object)) return {};
  Decision decision = judge_in_place(review, creation, effort);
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
    decision = judge_copy(review, effort);
  else
    judge_request(review, effort, decision);
}

}  // namespace tempo_admission::policy
