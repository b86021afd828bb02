#include "policy/judge/rules_for_both/default_limits.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/config_rules/effective_limits.hpp"
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/files/rules_of_tempo.hpp"
#include "policy/judge/files/tempo_file.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/limit_value.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/quotas.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/setting.hpp"
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::string_view overrides_api_switch = "overrides.user_configurable_overrides.enabled";

// Sorts by ascending maximum. Only the first broken limit on a field is reported, and a hint to
// meet the lowest maximum satisfies the higher ones too.
std::vector<Limit> strictest_first(std::vector<Limit> limits) {
  std::ranges::stable_sort(limits, {}, [](const Limit& limit) {
    return limit.max ? number_in(*limit.max) : std::nullopt;
  });
  return limits;
}

// If the namespace is unknown, as for some manifests in a repository, every namespace matches.
bool is_on_in_namespace(const TextRule& rule, const Review& review) {
  const auto name = review.known_namespace();
  return rule.mode != Mode::off &&
         (!name || rule.filter.namespaces.empty() || matches_any(rule.filter.namespaces, *name));
}

// A Decision numbers the rules for Services first, and then the rules for files. These two
// functions convert between such a number and an index in `model.texts`.
std::size_t rule_number_from_index(std::size_t rule_index, const Review& review) {
  return review.model.services.size() + rule_index;
}

std::size_t rule_index_from_number(std::size_t rule_number, const Review& review) {
  return rule_number - review.model.services.size();
}

// Returns the tempo.yaml whose defaults count on this side of the write, or null.
const ReadConfig* config_with_defaults(FilesOfWrite& files, Side side) {
  const TempoFile file = files.find(TextFormat::config, side);
  const bool is_secret = file.origin == TempoFile::Origin::setup && !file.may_be_quoted();
  const ReadConfig* config = !is_secret && file.is_usable() ? file.config() : nullptr;
  if (config == nullptr || file.origin != TempoFile::Origin::neighbour) return config;
  return files.is_same_installation(*config) ? config : nullptr;
}

// Returns the evidence for "this problem was there before the write". Evidence::old also lowers an
// error to a warning, so a rule that tolerates no old errors uses Evidence::kept_by_edit instead.
Evidence evidence_of_old_problem(const TextRule& rule) {
  const bool tolerates_old_errors = rule.ratchet;
  return tolerates_old_errors ? Evidence::old : Evidence::kept_by_edit;
}

bool is_about_old_problem(const Finding& finding) {
  return finding.evidence.has(Evidence::old) || finding.evidence.has(Evidence::kept_by_edit);
}

// Checks one tempo.yaml, and collects a part of the decision for each rule that has a finding.
class DefaultsJudge {
 public:
  DefaultsJudge(const ConfigMapUnderRule& config_map, const ReadConfig& written_config)
      : files_(config_map.files),
        config_map_(config_map),
        review_(config_map_.review),
        collector_(review_.collector()),
        variables_(config_map_.readings.after.variables()),
        // A default above a limit is a "breach". The policy chooses whether a breach is an error.
        // But a write of the overrides is never refused for defaults in a fetched ConfigMap.
        is_breach_an_error_(collector_.is_error(code::configmap_defaults_above_limit) &&
                            !has_config_elsewhere(review_)),
        spare_budget_(config_map_.spare_effort()),
        written_(written_config, variables_, review_.setup) {
    // No default is old in a ConfigMap that the rule sees for the first time.
    if (!config_map.was_selected) return;
    if (const ReadConfig* stored_config = config_with_defaults(files_, Side::stored))
      stored_.emplace(*stored_config, variables_, review_.setup);
  }

  // Checks the defaults against the rules that select the new or the stored object. Without the
  // stored one, a single write could remove a label and raise a default unchecked.
  void check_tenant_rules() {
    const std::string overrides_path = written_.settings().value(tempo::overrides_path_field).text;
    std::set<std::size_t> rule_indexes;
    for (const auto* object : {&review_.request.object, &review_.request.old_object})
      if (object->present())
        for (const std::size_t rule_index :
             find_applicable_tenant_rules(review_, *object, overrides_path))
          rule_indexes.insert(rule_index);
    for (const std::size_t rule_index : rule_indexes) check_defaults(rule_index);
  }

  // Checks the flags of Tempo's containers, if they are known, against the limits of one config
  // rule. A flag wins over tempo.yaml, so a file within the limits is not enough.
  void check_flags_under(const ConfigMapUnderRule& evaluation) {
    if (review_.setup.containers.empty()) return;
    const std::size_t rule_number = evaluation.decision.rules.front().rule;
    const std::size_t rule_index = rule_index_from_number(rule_number, review_);
    // limits_here() keeps the limits that hold in this namespace today. Each limit has its own mode
    // (such as warn or enforce), which the rule's mode caps.
    for (const Limit& limit : evaluation.limits_here(evaluation.rule.limits)) {
      const Mode mode = under_ceiling(limit.mode, evaluation.rule.mode);
      if (auto breach = written_.check_flags(limit, budget_for(mode)))
        add(rule_index, {.mode = mode,
                         .what = std::move(breach->diagnostic),
                         .broken_limit = std::move(breach->limit)});
    }
  }

  // Warns once if Tempo's API for overrides is on and can replace a limited value. The API reaches
  // every tenant, so the limits of all tenant rules in the namespace count.
  void check_overrides_api() {
    const tempo::Setting api_switch = written_.settings().value(overrides_api_switch);
    if (!api_switch.is_on()) return;
    const bool was_on = stored_ && stored_->settings().value(overrides_api_switch).is_on();
    for (std::size_t rule_index = 0; rule_index < review_.model.texts.size(); ++rule_index) {
      const TextRule& rule = review_.model.texts[rule_index];
      if (rule.format != TextFormat::overrides || !is_on_in_namespace(rule, review_)) continue;
      for (const Limit& limit : config_map_.limits_here(rule.limits))
        if (tempo::EffectiveConfig::is_user_configurable(limit.path))
          return add(rule_index, {.mode = std::min({rule.mode, limit.mode, Mode::warn}),
                                  .what = replaceable_limit(limit, api_switch),
                                  .evidence = evidence_if(was_on, Evidence::old)});
    }
  }

  [[nodiscard]] std::vector<Decision> take_parts() {
    std::vector<Decision> parts;
    for (auto& [rule_index, part] : parts_by_rule_index_) parts.push_back(std::move(part));
    return parts;
  }

 private:
  static Diagnostic replaceable_limit(const Limit& limit, const tempo::Setting& api_switch) {
    return diagnostic(
        code::manifest_user_configurable_limit, api_switch.position,
        "the policy limits " + limit.path +
            ", but whoever reaches the query frontend can replace it through /api/overrides",
        "copy what that API has stored into the tenants' limits, and turn off "
        "overrides.user_configurable_overrides",
        limit.path);
  }

  // Reports the defaults that break a limit of this tenant rule, once for each field and mode. Only
  // a maximum or a list of allowed values that is meant for all tenants binds the defaults.
  void check_defaults(std::size_t rule_index) {
    const TextRule& rule = review_.model.texts[rule_index];
    std::set<std::pair<Mode, std::string>> reported;
    for (const Limit& limit : strictest_first(config_map_.limits_here(rule.limits))) {
      const Mode mode = under_ceiling(limit.mode, rule.mode);
      if (!binds_defaults(limit) || reported.contains({mode, limit.path})) continue;
      Effort& budget = budget_for(mode);
      auto breach = breach_to_report(Side::written, limit, budget);
      if (budget.is_spent()) return add(rule_index, finding_for_spent_budget(mode, budget));
      if (!breach) continue;
      reported.emplace(mode, limit.path);
      const EvidenceSet evidence = evidence_for(*breach, limit, rule);
      add(rule_index, {.mode = mode,
                       .what = std::move(breach->diagnostic),
                       .evidence = evidence,
                       .broken_limit = std::move(breach->limit)});
    }
  }

  // An unfinished check must not weigh more than a breach would. So if a breach only warns,
  // Evidence::advice makes this finding a warning too.
  [[nodiscard]] Finding finding_for_spent_budget(Mode mode, const Effort& budget) const {
    return {.mode = mode,
            .what = yaml::too_costly(budget, Position()),
            .evidence = evidence_if(!is_breach_an_error_, Evidence::advice)};
  }

  // A breach is old if the same value already broke the limit before this write.
  EvidenceSet evidence_for(const LimitViolation& breach, const Limit& limit, const TextRule& rule) {
    const auto old_breach =
        stored_ ? breach_to_report(Side::stored, limit, spare_budget_) : std::nullopt;
    if (old_breach && old_breach->diagnostic.offending_value == breach.diagnostic.offending_value)
      return {evidence_of_old_problem(rule)};
    if (!is_breach_an_error_) return {};
    const bool is_closer =
        stored_ && old_breach && limit.listed_values() == 0 &&
        lowers_default_quota(breach.limit.field, stored_->settings(), written_.settings());
    if (is_closer && rule.ratchet) return {Evidence::improved};
    return config_map_.evidence_of_undo(rule);
  }

  // Returns how the default breaks the limit, or nullopt if there is nothing to report.
  std::optional<LimitViolation> breach_to_report(Side side, const Limit& limit, Effort& budget) {
    const EffectiveLimits& limits = side == Side::written ? written_ : *stored_;
    auto breach = limits.check_default(limit, budget);
    if (!breach) return std::nullopt;
    // An error is reported even if no tenant gets the default today, because that can change.
    if (is_breach_an_error_) return breach;
    // A mere warning is spared if entries replace the default for all tenants, or if Tempo may be a
    // version with a lower default.
    const bool is_harmless = is_replaced_by_entries(side, limits, limit) ||
                             is_met_by_other_version(limit, breach->limit.field);
    return is_harmless ? std::nullopt : breach;
  }

  [[nodiscard]] bool is_replaced_by_entries(Side side, const EffectiveLimits& limits,
                                            const Limit& limit) const {
    return files_.is_same_installation(limits.settings().value(tempo::overrides_path_field)) &&
           limits.is_default_replaced_by(files_.find(TextFormat::overrides, side).tenants().tenants,
                                         limit.path);
  }

  // If Tempo's version is unknown, the built-in default of the newest one was checked. Returns
  // whether another possible version loads the file and has a default within the limit.
  [[nodiscard]] bool is_met_by_other_version(const Limit& limit, const std::string& field) const {
    if (!limit.max || written_.settings().value(field).origin != tempo::Setting::Origin::builtin)
      return false;
    return std::ranges::any_of(config_map_.new_version.other_versions, [&](tempo::Version version) {
      const auto built_in = tempo::config_default(field, version);
      // A default of 0 means "unlimited", which meets no maximum.
      return config_map_.verdict.loaded_by.contains(version) && built_in &&
             number_in(built_in->value) > 0 && compare(built_in->value, *limit.max) <= 0;
    });
  }

  // A check that cannot refuse the write gets a spare budget, so that it does not use up the main
  // budget.
  Effort& budget_for(Mode mode) {
    return is_breach_an_error_ && mode == Mode::enforce ? config_map_.readings.after.effort()
                                                        : spare_budget_;
  }

  // Adds the finding to the rule's part of the decision.
  void add(std::size_t rule_index, Finding finding) {
    const TextRule& rule = review_.model.texts[rule_index];
    finding.rule = rule.name;
    finding.key = files_.in_object(config_map_.rule.format, Side::written).key;
    // A ConfigMap that lacks Tempo's label, and only looks like Tempo's, is never refused.
    finding.evidence.add(evidence_if(config_map_.is_unlabelled, Evidence::unlabelled));
    const bool writes_only_overrides = config_map_.rule.format == TextFormat::overrides;
    if (writes_only_overrides) {
      // The writer of the overrides is not bothered with old problems of tempo.yaml.
      if (is_about_old_problem(finding)) return;
      hide_config(finding);
      // A problem in a fetched ConfigMap only warns.
      if (has_config_elsewhere(review_)) finding.evidence.add(Evidence::advice);
    }
    Decision& part = parts_by_rule_index_[rule_index];
    part.rules = {{.rule = rule_number_from_index(rule_index, review_), .mode = rule.mode}};
    collector_.add(std::move(finding), part);
  }

  // Removes the values and positions of tempo.yaml from the finding, because the user may have no
  // right to read that file. The new message quotes only the policy.
  static void hide_config(Finding& finding) {
    Diagnostic& diagnostic = finding.what;
    if (const auto& limit = finding.broken_limit)
      diagnostic.message = "tenants without an entry get too much: " + limit->demand;
    diagnostic.position = Position();
    diagnostic.path.clear();
  }

  FilesOfWrite& files_;
  const ConfigMapUnderRule& config_map_;
  const Review& review_;
  const FindingCollector collector_;
  const Variables variables_;  // Whether Tempo expands ${NAME} in its files.
  const bool is_breach_an_error_;
  Effort spare_budget_;
  EffectiveLimits written_;
  std::optional<EffectiveLimits> stored_;
  std::map<std::size_t, Decision> parts_by_rule_index_;
};

// The defaults are usually checked when tempo.yaml is written. Returns whether this write of the
// overrides must check them too.
bool must_check_defaults_with_tenants(const ConfigMapUnderRule& under_tenant_rule) {
  const Review& review = under_tenant_rule.review;
  // A tenant whose entry is removed may fall back to the defaults of the fetched tempo.yaml.
  if (has_config_elsewhere(review))
    return std::ranges::count(under_tenant_rule.decision.changes, TenantChange::What::removed,
                              &TenantChange::what) > 0;
  // The holder is what contains the reviewed file: a Kubernetes object, Helm values or a plain
  // file. Outside an object, tempo.yaml always gets a check of its own.
  if (review.holder.is != Holder::Is::object) return false;
  // Without a config rule, no write of tempo.yaml is reviewed, so this is the only chance.
  const auto reviews_config = [&](const TextRule& rule) {
    return rule.format == TextFormat::config && is_on_in_namespace(rule, review);
  };
  return std::ranges::none_of(review.model.texts, reviews_config);
}

}  // namespace

std::vector<Decision> check_default_limits(FilesOfWrite& files) {
  const ConfigMapUnderRule* primary = files.find_evaluation(TextFormat::config);
  if (primary == nullptr) {
    primary = files.find_evaluation(TextFormat::overrides);
    if (primary == nullptr || !must_check_defaults_with_tenants(*primary)) return {};
  }
  const auto has_no_limits = [](const TextRule& rule) { return rule.limits.empty(); };
  if (!primary->judges_new() || std::ranges::all_of(primary->model.texts, has_no_limits)) return {};
  const ReadConfig* config = config_with_defaults(files, Side::written);
  if (config == nullptr) return {};
  DefaultsJudge judge(*primary, *config);
  judge.check_tenant_rules();
  judge.check_overrides_api();
  for (const ConfigMapUnderRule* evaluation : files.evaluations())
    if (evaluation->rule.format == TextFormat::config) judge.check_flags_under(*evaluation);
  return judge.take_parts();
}

}  // namespace tempo_admission::policy
