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
#include "policy/judge/files/applicable_rules.hpp"
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/files/readings.hpp"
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

// Sorts the policy's limits by ascending maximum, so that the strictest one is reported. Only the
// first broken limit on a field gets a finding, and a value that meets it meets the others too.
std::vector<Limit> sort_limits_by_ascending_max(std::vector<Limit> limits) {
  std::ranges::stable_sort(limits, {}, [](const Limit& limit) {
    return limit.max ? number_in(*limit.max) : std::nullopt;
  });
  return limits;
}

// Returns whether the rule is on and covers the review's namespace. If the namespace is unknown, as
// for some manifests in a repository, it counts as covered.
bool is_rule_active_in_namespace(const TextRule& rule, const Review& review) {
  const auto namespace_name = review.known_namespace();
  return rule.mode != Mode::off && (!namespace_name || rule.filter.namespaces.empty() ||
                                    matches_any(rule.filter.namespaces, *namespace_name));
}

// A Decision numbers the rules for Services first, and then the rules for files. These two
// functions convert between such a number and an index in `model.texts`.
std::size_t file_rule_index_to_global_index(std::size_t rule_index, const Review& review) {
  return review.model.services.size() + rule_index;
}

std::size_t global_index_to_file_rule_index(std::size_t rule_number, const Review& review) {
  return rule_number - review.model.services.size();
}

// Returns the tempo.yaml that supplies the tenants' defaults before or after the write, as `side`
// says. Returns null if the file is unusable, is in a Secret, or belongs to another installation.
const ReadConfig* find_tempo_yaml_with_tenant_defaults(FilesOfWrite& files, Side side) {
  const TempoFile file = files.find(TextFormat::config, side);
  const bool is_secret = file.origin == TempoFile::Origin::setup && !file.may_be_quoted();
  const ReadConfig* config = !is_secret && file.is_usable() ? file.config() : nullptr;
  if (config == nullptr || file.origin != TempoFile::Origin::neighbour) return config;
  return files.is_same_installation(*config) ? config : nullptr;
}

// Returns the flag for a finding whose problem was there before the write. `Evidence::old` lowers
// an error to a warning. If the rule does not tolerate old errors, `Evidence::kept_by_edit` keeps
// it an error.
Evidence evidence_for_preexisting_problem(const TextRule& rule) {
  const bool tolerates_old_errors = rule.ratchet;
  return tolerates_old_errors ? Evidence::old : Evidence::kept_by_edit;
}

bool is_about_preexisting_problem(const Finding& finding) {
  return finding.evidence.has(Evidence::old) || finding.evidence.has(Evidence::kept_by_edit);
}

// Checks the tenants' defaults in one tempo.yaml against the policy's limits, and collects the
// findings in one Decision for each rule.
class DefaultLimitsChecker {
 public:
  DefaultLimitsChecker(const ConfigMapUnderRule& config_map, const ReadConfig& new_config)
      : files_(config_map.files),
        config_map_(config_map),
        review_(config_map_.review),
        collector_(review_.collector()),
        variables_(config_map_.readings.after.variables()),
        // The policy chooses whether a default above a limit is an error. But if tempo.yaml is in
        // another ConfigMap than the one being written, its defaults only cause warnings.
        is_violation_an_error_(collector_.is_error(code::configmap_defaults_above_limit) &&
                               !has_config_elsewhere(review_)),
        spare_budget_(config_map_.spare_effort()),
        new_limits_(new_config, variables_, review_.setup) {
    // If the rule did not select the stored object, no violation counts as old.
    if (!config_map.was_selected) return;
    if (const ReadConfig* stored_config =
            find_tempo_yaml_with_tenant_defaults(files_, Side::stored))
      stored_limits_.emplace(*stored_config, variables_, review_.setup);
  }

  // Checks the defaults against the rules that select the new or the stored object. If the stored
  // object were ignored, a single write could remove a label and raise a default unchecked.
  void check_defaults_against_tenant_rules() {
    const std::string overrides_path =
        new_limits_.settings().value(tempo::overrides_path_field).text;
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
  void check_flags_against_rule(const ConfigMapUnderRule& evaluation) {
    if (review_.setup.containers.empty()) return;
    const std::size_t rule_number = evaluation.decision.rules.front().rule;
    const std::size_t rule_index = global_index_to_file_rule_index(rule_number, review_);
    // limits_here() keeps the limits that apply in this namespace today. Each limit has its own
    // mode (such as warn or enforce), which is capped by the rule's mode.
    for (const Limit& limit : evaluation.limits_here(evaluation.rule.limits)) {
      const Mode mode = under_ceiling(limit.mode, evaluation.rule.mode);
      if (auto violation = new_limits_.check_flags(limit, budget_for(mode)))
        add_finding(rule_index, {.mode = mode,
                                 .what = std::move(violation->diagnostic),
                                 .broken_limit = std::move(violation->limit)});
    }
  }

  // Warns once if Tempo's overrides API is on, and lets users replace a value that the policy
  // limits. The API works for every tenant, so all tenant rules in the namespace count.
  void warn_if_overrides_api_bypasses_limits() {
    const tempo::Setting api_switch = new_limits_.settings().value(overrides_api_switch);
    if (!api_switch.is_on()) return;
    const bool was_on =
        stored_limits_ && stored_limits_->settings().value(overrides_api_switch).is_on();
    for (std::size_t rule_index = 0; rule_index < review_.model.texts.size(); ++rule_index) {
      const TextRule& rule = review_.model.texts[rule_index];
      if (rule.format != TextFormat::overrides || !is_rule_active_in_namespace(rule, review_))
        continue;
      for (const Limit& limit : config_map_.limits_here(rule.limits))
        if (tempo::EffectiveConfig::is_user_configurable(limit.path))
          return add_finding(rule_index,
                             {.mode = std::min({rule.mode, limit.mode, Mode::warn}),
                              .what = describe_bypass_via_overrides_api(limit, api_switch),
                              .evidence = evidence_if(was_on, Evidence::old)});
    }
  }

  [[nodiscard]] std::vector<Decision> take_decisions() {
    std::vector<Decision> decisions;
    for (auto& [rule_index, rule_decision] : decisions_by_rule_index_)
      decisions.push_back(std::move(rule_decision));
    return decisions;
  }

 private:
  static Diagnostic describe_bypass_via_overrides_api(const Limit& limit,
                                                      const tempo::Setting& api_switch) {
    return diagnostic(
        code::manifest_user_configurable_limit, api_switch.position,
        "the policy limits " + limit.path +
            ", but whoever reaches the query frontend can replace it through /api/overrides",
        "copy what that API has stored into the tenants' limits, and turn off "
        "overrides.user_configurable_overrides",
        limit.path);
  }

  // Reports the defaults that break a limit of this tenant rule, once for each field and mode. A
  // limit applies to the defaults only if it is for all tenants, and has a maximum or a list of
  // allowed values.
  void check_defaults(std::size_t rule_index) {
    const TextRule& rule = review_.model.texts[rule_index];
    std::set<std::pair<Mode, std::string>> reported;
    for (const Limit& limit : sort_limits_by_ascending_max(config_map_.limits_here(rule.limits))) {
      const Mode mode = under_ceiling(limit.mode, rule.mode);
      if (!binds_defaults(limit) || reported.contains({mode, limit.path})) continue;
      Effort& budget = budget_for(mode);
      auto violation = find_reportable_violation(Side::written, limit, budget);
      if (budget.is_spent())
        return add_finding(rule_index, make_budget_exhausted_finding(mode, budget));
      if (!violation) continue;
      reported.emplace(mode, limit.path);
      const EvidenceSet evidence = evidence_for_violation(*violation, limit, rule);
      add_finding(rule_index, {.mode = mode,
                               .what = std::move(violation->diagnostic),
                               .evidence = evidence,
                               .broken_limit = std::move(violation->limit)});
    }
  }

  // Returns the finding for a check that ran out of CPU budget. If a real violation would only be a
  // warning, `Evidence::advice` makes this finding a warning too.
  [[nodiscard]] Finding make_budget_exhausted_finding(Mode mode, const Effort& budget) const {
    return {.mode = mode,
            .what = yaml::too_costly(budget, Position()),
            .evidence = evidence_if(!is_violation_an_error_, Evidence::advice)};
  }

  // Returns the facts that can soften the verdict on a violation: the same value already broke the
  // limit before this write, the value has moved closer to the limit, or the write is an undo.
  EvidenceSet evidence_for_violation(const LimitViolation& violation, const Limit& limit,
                                     const TextRule& rule) {
    const auto old_violation = stored_limits_
                                   ? find_reportable_violation(Side::stored, limit, spare_budget_)
                                   : std::nullopt;
    if (old_violation &&
        old_violation->diagnostic.offending_value == violation.diagnostic.offending_value)
      return {evidence_for_preexisting_problem(rule)};
    if (!is_violation_an_error_) return {};
    const bool is_closer_to_limit =
        stored_limits_ && old_violation && limit.listed_values() == 0 &&
        lowers_default_quota(violation.limit.field, stored_limits_->settings(),
                             new_limits_.settings());
    if (is_closer_to_limit && rule.ratchet) return {Evidence::improved};
    return config_map_.evidence_of_undo(rule);
  }

  // Returns how the default breaks the limit, or nullopt if there is nothing to report.
  std::optional<LimitViolation> find_reportable_violation(Side side, const Limit& limit,
                                                          Effort& budget) {
    const EffectiveLimits& limits = side == Side::written ? new_limits_ : *stored_limits_;
    auto violation = limits.check_tenant_default(limit, budget);
    if (!violation) return std::nullopt;
    // An error is reported even if no tenant gets the default today, because that can change.
    if (is_violation_an_error_) return violation;
    // Skip a mere warning if the overrides file replaces the default for all tenants, or if Tempo
    // may be a version whose built-in default meets the limit.
    const bool is_harmless =
        is_default_overridden_for_all_tenants(side, limits, limit) ||
        may_tempo_version_have_compliant_default(limit, violation->limit.field);
    return is_harmless ? std::nullopt : violation;
  }

  [[nodiscard]] bool is_default_overridden_for_all_tenants(Side side, const EffectiveLimits& limits,
                                                           const Limit& limit) const {
    return files_.is_same_installation(limits.settings().value(tempo::overrides_path_field)) &&
           limits.is_default_replaced_by_entries(
               files_.find(TextFormat::overrides, side).tenants().tenants, limit.path);
  }

  // Returns whether Tempo may be a version whose built-in default meets the policy's limit, and
  // which loads the file. This matters if the version is unknown, because the caller has then
  // checked only the newest.
  [[nodiscard]] bool may_tempo_version_have_compliant_default(const Limit& limit,
                                                              const std::string& field) const {
    if (!limit.max || new_limits_.settings().value(field).origin != tempo::Setting::Origin::builtin)
      return false;
    return std::ranges::any_of(config_map_.new_version.other_versions, [&](tempo::Version version) {
      const auto built_in = tempo::config_default(field, version);
      // A default of 0 means "unlimited", which meets no maximum.
      return config_map_.verdict.loaded_by.contains(version) && built_in &&
             number_in(built_in->value) > 0 && compare(built_in->value, *limit.max) <= 0;
    });
  }

  // Returns the CPU budget for a check in this mode. A check that can only warn gets a separate
  // budget, so that it cannot starve the checks that can refuse the write.
  Effort& budget_for(Mode mode) {
    return is_violation_an_error_ && mode == Mode::enforce ? config_map_.readings.after.effort()
                                                           : spare_budget_;
  }

  // Adds the finding to the rule's partial Decision.
  void add_finding(std::size_t rule_index, Finding finding) {
    const TextRule& rule = review_.model.texts[rule_index];
    finding.rule = rule.name;
    finding.key = files_.get_from_reviewed_object(config_map_.rule.format, Side::written).key;
    // A ConfigMap that lacks Tempo's label, and only looks like Tempo's, is never refused.
    finding.evidence.add(evidence_if(config_map_.is_unlabelled, Evidence::unlabelled));
    const bool writes_only_overrides = config_map_.rule.format == TextFormat::overrides;
    if (writes_only_overrides) {
      // Old problems of tempo.yaml are not reported to a user who writes only the overrides.
      if (is_about_preexisting_problem(finding)) return;
      redact_tempo_yaml_details(finding);
      // The problem is only a warning if tempo.yaml is in another ConfigMap.
      if (has_config_elsewhere(review_)) finding.evidence.add(Evidence::advice);
    }
    Decision& rule_decision = decisions_by_rule_index_[rule_index];
    rule_decision.rules = {
        {.rule = file_rule_index_to_global_index(rule_index, review_), .mode = rule.mode}};
    collector_.add(std::move(finding), rule_decision);
  }

  // Removes the values and positions of tempo.yaml from the finding, because the user may have no
  // right to read that file. The new message quotes only the policy.
  static void redact_tempo_yaml_details(Finding& finding) {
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
  const bool is_violation_an_error_;
  Effort spare_budget_;
  EffectiveLimits new_limits_;
  std::optional<EffectiveLimits> stored_limits_;
  std::map<std::size_t, Decision> decisions_by_rule_index_;
};

// The defaults are usually checked when tempo.yaml is written. Returns whether this write of the
// overrides must check them too.
bool overrides_write_needs_defaults_check(const ConfigMapUnderRule& overrides_evaluation) {
  const Review& review = overrides_evaluation.review;
  // A tenant whose entry is removed may fall back to the defaults of the fetched tempo.yaml.
  if (has_config_elsewhere(review))
    return std::ranges::count(overrides_evaluation.decision.changes, TenantChange::What::removed,
                              &TenantChange::what) > 0;
  // The remaining case applies only to overrides in a Kubernetes object. For Helm values and plain
  // files, tempo.yaml is always checked separately.
  if (review.holder.is != Holder::Is::object) return false;
  // If the policy has no rule for tempo.yaml, writes of that file are never reviewed. So its
  // defaults can only be checked now.
  const auto reviews_config = [&](const TextRule& rule) {
    return rule.format == TextFormat::config && is_rule_active_in_namespace(rule, review);
  };
  return std::ranges::none_of(review.model.texts, reviews_config);
}

}  // namespace

std::vector<Decision> check_default_limits(FilesOfWrite& files) {
  const ConfigMapUnderRule* primary = files.find_rule_evaluation(TextFormat::config);
  if (primary == nullptr) {
    primary = files.find_rule_evaluation(TextFormat::overrides);
    if (primary == nullptr || !overrides_write_needs_defaults_check(*primary)) return {};
  }
  const auto has_no_limits = [](const TextRule& rule) { return rule.limits.empty(); };
  if (!primary->judges_new() || std::ranges::all_of(primary->model.texts, has_no_limits)) return {};
  const ReadConfig* config = find_tempo_yaml_with_tenant_defaults(files, Side::written);
  if (config == nullptr) return {};
  DefaultLimitsChecker checker(*primary, *config);
  checker.check_defaults_against_tenant_rules();
  checker.warn_if_overrides_api_bypasses_limits();
  for (const ConfigMapUnderRule* evaluation : files.evaluations())
    if (evaluation->rule.format == TextFormat::config)
      checker.check_flags_against_rule(*evaluation);
  return checker.take_decisions();
}

}  // namespace tempo_admission::policy
