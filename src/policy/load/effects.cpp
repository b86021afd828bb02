#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <functional>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/load/refusals.hpp"
#include "policy/load/weakening.hpp"
#include "policy/model/glob_sets.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/effects.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/suppression.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {
namespace {

// By Mode.
using Verbs = std::array<std::string_view, mode_count>;
constexpr Verbs refusing{"ignores", "records", "warns of", "refuses"};
constexpr Verbs adding{"does not add", "records that it would add", "warns that it would add",
                       "adds"};

const std::vector<kube::Operation> writes{kube::Operation::create, kube::Operation::update};

// "ingestion.rate_limit_bytes max 50MB, for shop"
std::string bounds_of(const Limit& limit) {
  if (!limit.allowed_fields.empty())
    return "allowedFields " + first_few(limit.allowed_fields, shown_names);
  return limit.path + (limit.min ? " min " + limit.min->text : "") +
         (limit.max ? " max " + limit.max->text : "") + scope_of(limit);
}

// Refusals that the policy treats alike, and that so share a row.
struct RefusalGroup {
  Weakening weakening;
  std::vector<std::string> ways;
};

// Where a file is checked.
struct Reach {
  Globs namespaces = {};   // empty: all
  std::string words = {};  // that end a row

  friend bool operator==(const Reach&, const Reach&) = default;
};

// Within its namespaces. One requirement of the selector is Tempo's label.
bool leaves_updates_out(const ObjectFilter& filter) {
  return !filter.names.empty() || filter.chart || !filter.skip_when_label.empty() ||
         filter.selector.requirements.size() > 1 || !covers(filter, kube::Operation::update);
}

// nullopt if no rule checks such files.
std::optional<Reach> reach_of(TextFormat format, const Model& model) {
  Globs whole;
  Globs partly;
  for (const TextRule& rule : model.texts) {
    if (rule.format != format || rule.mode == Mode::off) continue;
    const ObjectFilter& filter = rule.filter;
    std::ranges::copy(filter.namespaces.empty() ? Globs{"*"} : filter.namespaces,
                      std::back_inserter(leaves_updates_out(filter) ? partly : whole));
  }
  if (is_one_of("*", whole)) return Reach();
  whole.insert(whole.end(), partly.begin(), partly.end());
  if (whole.empty()) return std::nullopt;
  return Reach{is_one_of("*", whole) ? Globs() : whole,
               partly.empty() ? "" : ", only where a rule selects the file"};
}

// nullopt if no name matches both. Of two globs that only overlap, the inner one stands for what
// they share.
std::optional<Globs> common_globs(const Globs& outer, const Globs& inner) {
  if (outer.empty() || inner.empty()) return outer.empty() ? inner : outer;
  Globs common;
  for (const std::string& a : outer)
    for (const std::string& b : inner)
      if (may_overlap({a}, {b})) common.push_back(includes({b}, {a}) ? a : b);
  return common.empty() ? std::nullopt : std::optional(std::move(common));
}

class EffectList {
 public:
  EffectList(const Model& model, std::chrono::sys_seconds now) : model_(model), now_(now) {
    Globs taken;
    for (const NamespaceMode& entry : model.namespace_modes)
      for (const std::string& glob : entry.namespaces) {
        if (taken.empty() || !includes(taken, {glob})) ceilings_.push_back({{glob}, entry.mode});
        taken.push_back(glob);
      }
    ceilings_.push_back({{"*"}, Mode::enforce});
  }

  std::vector<PolicyEffect> all() && {
    for (const ServiceRule& rule : model_.services) add_service_rule(rule);
    for (std::size_t i = 0; i < model_.texts.size(); ++i)
      add_text_rule(model_.texts[i], model_.rule_names[model_.services.size() + i].section);
    const std::vector<Reach> reaches = reaches_of_files();
    for (const Limit& limit : model_.retention)
      for (const Reach& reach : reaches) add_limit("retention", nullptr, reach, limit);
    for (const Reach& reach : reaches) add_losses(model_.loss_mode, reach);
    if (reaches.empty()) add_losses(Mode::off, {});
    add_rollouts("workloads", "a workload that would not start, given --read-configmaps");
    add_rollouts("operator", "a bad TempoStack or TempoMonolithic");
    return std::move(effects_);
  }

 private:
  using NamespacesByMode = std::map<Mode, Globs, std::greater<>>;

  void add_service_rule(const ServiceRule& rule) {
    const std::string name = "services/" + rule.name;
    const Globs& namespaces = rule.filter.namespaces;
    std::vector<std::string> keys;
    for (const auto* annotations : {&rule.annotations, &model_.common_annotations})
      for (const AnnotationRule& one : *annotations)
        if (!is_one_of(one.key, keys)) keys.push_back(one.key);
    const std::string when = by_operations(writes, rule.filter).words;
    if (keys.empty())
      return add(name, rule.mode, namespaces, {"ignores", "checks", "checks", "checks"},
                 "well-known annotations" + when);
    add(name, rule.mode, namespaces, adding, first_few(keys, shown_names) + when);
    std::vector<Refusal> refusals = refusals_of(rule);
    if (!rule.is_exact && is_error(code::service_different_value))
      refusals.push_back({&code::service_different_value, "a Service with another value", writes});
    if (!rule.required && is_error(code::service_missing_annotation))
      refusals.push_back(
          {&code::service_missing_annotation, "a Service that was not patched", writes});
    add_refusals(name, rule, refusals);
  }

  void add_text_rule(const TextRule& rule, std::string_view section) {
    const std::string name = std::string(section) + '/' + rule.name;
    const Globs& namespaces = rule.filter.namespaces;
    const auto [ceiling, when] = by_operations(writes, rule.filter);
    add(name, under_ceiling(rule.mode, ceiling), namespaces, refusing,
        "a bad " + first_few(rule.keys, shown_names) +
            (rule.filter.names.empty() ? "" : " in " + first_few(rule.filter.names, shown_names)) +
            when);
    for (const Limit& limit : rule.limits) add_limit(name, &rule, {namespaces}, limit);
    if (rule.format == TextFormat::overrides) add_defaults(name, rule);
    add_refusals(name, rule, refusals_of_names(rule));
    add_refusals(name, rule, refusals_of_changes(rule));
  }

  // Limits with the same mode and namespaces share a row.
  void add_defaults(const std::string& name, const TextRule& rule) {
    std::map<std::pair<Mode, Globs>, std::vector<std::string>> fields_by_scope;
    for (const Limit& limit : rule.limits) {
      const auto namespaces = common_globs(rule.filter.namespaces, limit.namespaces);
      const Mode mode = under_ceiling(limit.mode, rule.mode);
      if (binds_defaults(limit) && !limit.is_exception && namespaces && mode != Mode::off)
        fields_by_scope[{mode, *namespaces}].push_back(limit.path);
    }
    const FindingInfo& breach = code::configmap_defaults_above_limit;
    const auto reach = reach_of(TextFormat::config, model_);
    const Mode ceiling = !reach ? Mode::off : is_error(breach) ? Mode::enforce : Mode::warn;
    for (const auto& [scope, fields] : fields_by_scope) {
      const auto& [mode, namespaces] = scope;
      const Weakening weakening =
          weakening_of({.finding = &breach, .what = "", .operations = writes},
                       {.filter = &rule.filter, .namespaces = namespaces}, model_, now_);
      add(name, std::min({mode, ceiling, weakening.ceiling}), namespaces, refusing,
          "defaults beyond the limit on " + first_few(fields, shown_names) +
              (reach ? reach->words : ", because no rule checks tempo.yaml") + weakening.words);
    }
  }

  void add_refusals(const std::string& name, const Rule& rule, const std::vector<Refusal>& all) {
    const RefusalScope scope{.filter = &rule.filter, .namespaces = rule.filter.namespaces};
    for (const Refusal& refusal : all) {
      const auto [ceiling, words] = weakening_of(refusal, scope, model_, now_);
      add(name, under_ceiling(rule.mode, ceiling), scope.namespaces, refusing,
          refusal.what + words);
    }
  }

  [[nodiscard]] std::vector<RefusalGroup> grouped(const std::vector<Refusal>& all,
                                                  const RefusalScope& scope) const {
    std::vector<RefusalGroup> groups;
    Weakening previous;
    for (const Refusal& refusal : all) {
      const Weakening own = weakening_of(refusal, scope, model_, now_);
      if (std::exchange(previous, own) == own && refusal.is_implied) continue;
      auto group = std::ranges::find(groups, own, &RefusalGroup::weakening);
      if (group == groups.end()) group = groups.insert(group, {own, {}});
      group->ways.push_back(refusal.what);
    }
    return groups;
  }

  // `reach` is where the files of the limit are checked. A limit under `retention` has no rule.
  void add_limit(const std::string& name, const Rule* rule, const Reach& reach,
                 const Limit& limit) {
    const auto namespaces = common_globs(reach.namespaces, limit.namespaces);
    const bool has_ended = is_past(limit.until, now_);
    const Mode mode = !namespaces || has_ended ? Mode::off
                      : rule != nullptr        ? under_ceiling(limit.mode, rule->mode)
                                               : limit.mode;
    const RefusalScope scope{.filter = rule != nullptr ? &rule->filter : nullptr,
                             .namespaces = namespaces.value_or(limit.namespaces),
                             .tenants = limit.tenants,
                             .path = limit.path};
    const std::size_t first = effects_.size();
    for (const auto& [weakening, ways] : grouped(refusals_of(limit), scope))
      add(name, under_ceiling(mode, weakening.ceiling), scope.namespaces,
          has_ended ? Verbs{"has ended: the exception for"} : refusing,
          (limit.allowed_fields.empty() ? limit.path : "a field") + ' ' + joined(ways, " or ") +
              scope_of(limit) + reach.words + weakening.words);
    for (PolicyEffect& row : std::span(effects_).subspan(first))
      if (row.mode != Mode::off) row.limit = bounds_of(limit);
  }

  // Retentions and losses are looked for only in the files that a rule selects. Those of Tempo's
  // two files are one entry if they are equal.
  [[nodiscard]] std::vector<Reach> reaches_of_files() const {
    const auto tenants = reach_of(TextFormat::overrides, model_);
    const auto config = reach_of(TextFormat::config, model_);
    if (tenants && tenants == config) return {*tenants};
    std::vector<Reach> both;
    if (tenants) both.emplace_back(*tenants).words.insert(0, ", in the tenants");
    if (config) both.emplace_back(*config).words.insert(0, ", in tempo.yaml");
    return both;
  }

  void add_losses(Mode mode, const Reach& reach) {
    const auto suppressed = [&](const FindingInfo& info) {
      return by_suppressions(info, {.namespaces = reach.namespaces}, model_, now_);
    };
    const Weakening of_loss = suppressed(code::change_loses_traces);
    const Mode ceiling = is_error(code::change_loses_traces) ? Mode::enforce : Mode::warn;
    add("losses", std::min({mode, ceiling, of_loss.ceiling}), reach.namespaces, refusing,
        std::string("an update that loses traces") +
            (model_.has_strict_updates ? ", or cannot be shown to be harmless" : "") + reach.words +
            of_loss.words);
    if (!is_error(code::change_not_known)) return;
    const Weakening of_unknown = suppressed(code::change_not_known);
    add("losses", under_ceiling(mode, of_unknown.ceiling), reach.namespaces, refusing,
        "an update whose effect is not known" + reach.words + of_unknown.words);
  }

  void add_rollouts(const std::string& name, const std::string& what) {
    const auto rule = std::ranges::find(model_.rollouts, name, &Rule::name);
    const Mode mode = rule == model_.rollouts.end() ? Mode::off : rule->mode;
    const bool lowers_losses =
        mode < Mode::warn && mode < model_.loss_mode && !model_.texts.empty();
    add("rollouts/" + name, mode, {}, refusing,
        what + (lowers_losses ? ", and also its losses" : ""));
  }

  void add(const std::string& name, Mode mode, const Globs& namespaces, const Verbs& verbs,
           const std::string& what) {
    NamespacesByMode places;
    for (const std::string& glob : namespaces.empty() ? Globs{"*"} : namespaces)
      split_by_mode(glob, mode, places);
    if (places.size() == 1) places.begin()->second = namespaces.empty() ? Globs{"all"} : namespaces;
    for (const auto& [local, names] : places)
      effects_.push_back({name, local, first_few(names, shown_names),
                          std::string(verbs.at(static_cast<std::size_t>(local))) + ' ' + what});
  }

  // Splits the namespaces of one glob by the entries of namespaceModes that match them first.
  void split_by_mode(const std::string& glob, Mode mode, NamespacesByMode& places) const {
    const Globs own{glob};
    if (!model_.exempt.namespaces.empty() && includes(model_.exempt.namespaces, own))
      mode = Mode::off;
    std::string rest = glob;
    for (const NamespaceMode& entry : ceilings_) {
      if (!may_overlap(entry.namespaces, own)) continue;
      Globs& names = places[under_ceiling(mode, entry.mode)];
      if (includes(entry.namespaces, own)) return names.push_back(rest);
      names.push_back(entry.namespaces.front() +
                      (includes(own, entry.namespaces) ? "" : " within " + glob));
      rest = glob == "*" ? "all others" : "other " + glob;
    }
  }

  [[nodiscard]] bool is_error(const FindingInfo& info) const {
    return FindingCollector(model_, now_).severity_of(diagnostic(info, {}, "")) == Severity::error;
  }

  const Model& model_;
  std::chrono::sys_seconds now_;
  std::vector<NamespaceMode> ceilings_;  // each with one glob; the last matches all
  std::vector<PolicyEffect> effects_;
};

}  // namespace

std::vector<PolicyEffect> effects_of(const Policy& policy, std::chrono::sys_seconds now) {
  return EffectList(policy.model(), now).all();
}

std::set<std::string> recognized_charts(const Policy& policy) {
  std::set<std::string> charts;
  const auto add_charts = [&](const auto& rule) {
    if (rule.mode == Mode::off) return;
    for (const auto& range : rule.filter.tempo_charts) charts.insert(range.chart);
  };
  std::ranges::for_each(policy.model().services, add_charts);
  std::ranges::for_each(policy.model().texts, add_charts);
  return charts;
}

}  // namespace tempo_admission::policy
