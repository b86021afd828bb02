#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/load/glob_sets.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/effects.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/suppression.hpp"

namespace tempo_admission::policy {
namespace {

// By Mode.
using Verbs = std::array<std::string_view, mode_count>;
constexpr Verbs refusing{"ignores", "records", "warns of", "refuses"};
constexpr Verbs adding{"does not add", "records a lack of", "warns of a lack of", "adds"};

constexpr std::size_t shown_names = 3;

// "ingestion.rate_limit_bytes above 50MB, for shop, until 2027-01-15"
std::string breach_of(const Limit& limit) {
  std::vector<std::string> ways;
  if (limit.min) ways.push_back("below " + limit.min->text);
  if (limit.max) ways.push_back("above " + limit.max->text);
  if (!limit.allowed.empty() || limit.pattern)
    ways.emplace_back("with a value that is not allowed");
  if (limit.required || limit.forbidden)
    ways.emplace_back(limit.required ? "if it is missing" : "if it is set");
  std::string text = limit.path + ' ' + joined(ways, " or ");
  if (!limit.tenants.empty()) text += ", for " + first_few(limit.tenants, shown_names);
  if (!limit.except.empty()) text += ", except for " + first_few(limit.except, shown_names);
  return limit.until ? text + ", until " + text_of_day(*limit.until) : text;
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
    for (const RetentionLimit& one : model_.retention)
      add_limit("retention", one.mode, one.namespaces, one.limit);
    add_losses();
    add_rollouts("workloads", "a workload that would not start, given --read-configmaps");
    add_rollouts("operator", "a bad TempoStack or TempoMonolithic");
    return std::move(effects_);
  }

 private:
  using NamespacesByMode = std::map<Mode, Globs, std::greater<>>;

  void add_service_rule(const ServiceRule& rule) {
    const auto add_row = [&](const Verbs& verbs, const std::string& what) {
      add("services/" + rule.name, rule.mode, rule.filter.namespaces, verbs, what);
    };
    add_row(adding,
            counted(rule.annotations.size() + model_.common_annotations.size(), "annotation"));
    if (rule.is_exact || is_error(code::service_different_value))
      add_row(refusing, "another value of one");
    if (rule.required || is_error(code::service_missing_annotation))
      add_row(refusing, "a Service that ends up without one");
  }

  void add_text_rule(const TextRule& rule, std::string_view section) {
    const std::string name = std::string(section) + '/' + rule.name;
    const Globs& namespaces = rule.filter.namespaces;
    add(name, rule.mode, namespaces, refusing,
        "a bad " + first_few(rule.keys, shown_names) +
            (rule.filter.names.empty() ? "" : " in " + first_few(rule.filter.names, shown_names)));
    for (const Limit& limit : rule.limits) add_limit(name, rule.mode, namespaces, limit);
    if (protects_tenants(rule))
      add(name, rule.mode, namespaces, refusing, "a change or a deletion that it does not allow");
  }

  void add_limit(const std::string& name, Mode mode, const Globs& namespaces, const Limit& limit) {
    add(name, is_past(limit.until, now_) ? Mode::off : mode, namespaces, refusing,
        breach_of(limit));
  }

  void add_losses() {
    const Mode mode =
        model_.texts.empty() && model_.rollouts.empty() ? Mode::off : model_.loss_mode;
    const auto mode_of = [&](const FindingInfo& info) {
      return is_error(info) ? mode : under_ceiling(mode, Mode::warn);
    };
    add("losses", mode_of(code::change_loses_traces), {}, refusing,
        std::string("an update that loses traces") +
            (model_.has_strict_updates ? ", or cannot be shown to be harmless" : ""));
    if (is_error(code::change_not_known))
      add("losses", mode, {}, refusing, "an update whose effect is not known");
  }

  void add_rollouts(const std::string& name, const std::string& what) {
    const auto rule = std::ranges::find(model_.rollouts, name, &Rule::name);
    add("rollouts/" + name, rule == model_.rollouts.end() ? Mode::off : rule->mode, {}, refusing,
        what);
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

}  // namespace tempo_admission::policy
