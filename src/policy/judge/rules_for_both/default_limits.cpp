#include "policy/judge/rules_for_both/default_limits.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/judge/checked_files.hpp"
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
#include "policy/verdict/rule_result.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/disclosure.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/text_format.hpp"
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

// Returns the tempo.yaml that supplies the tenants' defaults before or after the write, as `side`
// says. Returns null if the file is unusable, is in a Secret, or belongs to another installation.
const ReadConfig* find_tempo_yaml_with_tenant_defaults(const CheckedFiles& checked, Side side) {
  const TempoFile file = checked.find(TextFormat::config, side);
  const bool is_secret = file.origin == TempoFile::Origin::setup && !file.may_be_quoted();
  const ReadConfig* config = !is_secret && file.is_usable() ? file.config() : nullptr;
  if (config == nullptr || file.origin != TempoFile::Origin::neighbour) return config;
  return checked.files().is_same_installation(*config) ? config : nullptr;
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

// Says whether tenants get the default of a field.
enum class DefaultUse : std::uint8_t {
  replaced,  // An entry of the overrides file, usually "*", replaces it for every tenant.
  in_use,
  unknown  // The overrides file was not read.
};

// Returns whether `overrides` has all the entries that Tempo reads from `path`. A file that was not
// found through a pod's mounts is presumed to be the one at `path` if the two have the same name.
bool has_all_entries_at(const tempo::Setting& path, const TempoFile& overrides) {
  if (!overrides.is_usable() || overrides.tenants().hides_tenants) return false;
  return overrides.origin == TempoFile::Origin::setup ||
         path.text.substr(path.text.rfind('/') + 1) == overrides.key;
}

// Checks the tenants' defaults in one tempo.yaml against the policy's limits, and collects the
// findings in one result for each rule.
class DefaultLimitsChecker {
 public:
  DefaultLimitsChecker(const CheckedFiles& checked, const ConfigMapUnderRule& config_map,
                       const ReadConfig& new_config)
      : checked_(checked),
        config_map_(config_map),
        review_(config_map_.review),
        collector_(review_.collector()),
        variables_(config_map_.readings.after.variables()),
        is_violation_an_error_(collector_.is_error(code::configmap_defaults_above_limit)),
        spare_budget_(config_map_.spare_effort()),
        new_limits_(new_config, variables_, review_.setup) {
    // If the rule did not select the stored object, no violation counts as old.
    if (!config_map.was_selected) return;
    if (const ReadConfig* stored_config =
            find_tempo_yaml_with_tenant_defaults(checked_, Side::stored))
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
    const std::size_t rule_index = evaluation.rule_index();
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

  [[nodiscard]] std::vector<RuleResult> take_results() {
    std::vector<RuleResult> results;
    for (auto& [index, findings] : findings_by_rule_index_) {
      const RuleHit hit{.rule = review_.model.services.size() + index,
                        .mode = review_.model.texts[index].mode};
      results.push_back({.hit = hit, .weighed = std::move(findings)});
    }
    return results;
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
      auto violation = new_limits_.check_tenant_default(limit, budget);
      if (budget.is_spent())
        return add_finding(rule_index, make_budget_exhausted_finding(mode, budget));
      if (!violation) continue;
      // A value that the user has set is reported even if no tenant gets it today. Nobody chose a
      // built-in default, so it matters only if tenants get it.
      const bool is_built_in = is_built_in_default(*violation);
      if (is_built_in && find_use_of_default(Side::written, limit) == DefaultUse::replaced)
        continue;
      reported.emplace(mode, limit.path);
      EvidenceSet evidence = compare_with_stored_default(*violation, limit, rule);
      if (is_built_in) evidence.add(evidence_for_built_in_default(limit));
      // An old error is repeated with every edit, which a mere suspicion does not deserve.
      if (evidence.has(Evidence::incomplete) && evidence.has(Evidence::old))
        lower_to_warning(violation->diagnostic);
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
  // limit before this write, the value has moved closer to the limit, or the write is an undo. The
  // first two do not count if the write removes the entry that kept the default from all tenants.
  EvidenceSet compare_with_stored_default(LimitViolation& violation, const Limit& limit,
                                          const TextRule& rule) {
    const auto old_violation =
        stored_limits_ ? stored_limits_->check_tenant_default(limit, spare_budget_) : std::nullopt;
    if (!old_violation) return config_map_.evidence_of_undo(rule);
    if (find_use_of_default(Side::stored, limit) == DefaultUse::replaced &&
        find_use_of_default(Side::written, limit) == DefaultUse::in_use) {
      violation.diagnostic.hint.insert(0, "keep the entry that replaces this default, or first ");
      return config_map_.evidence_of_undo(rule);
    }
    if (old_violation->diagnostic.offending_value == violation.diagnostic.offending_value)
      return {evidence_for_preexisting_problem(rule)};
    const bool is_closer_to_limit =
        limit.listed_values() == 0 &&
        lowers_default_quota(violation.limit.field, stored_limits_->settings(),
                             new_limits_.settings());
    if (is_closer_to_limit && rule.ratchet) return {Evidence::improved};
    return config_map_.evidence_of_undo(rule);
  }

  [[nodiscard]] bool is_built_in_default(const LimitViolation& violation) const {
    return new_limits_.settings().value(violation.limit.field).origin ==
           tempo::Setting::Origin::builtin;
  }

  // A built-in default depends on Tempo's version, and an entry that was not read may replace it.
  // So it is a certain violation only if the version and the entries are both known.
  [[nodiscard]] EvidenceSet evidence_for_built_in_default(const Limit& limit) const {
    const ChosenVersion& version = *checked_.find(TextFormat::config, Side::written).version;
    if (!has_known_defaults(version.fit) || !version.other_versions.empty() ||
        find_use_of_default(Side::written, limit) == DefaultUse::unknown)
      return {Evidence::incomplete};
    return evidence_if(review_.neighbour != nullptr && has_overrides_file(), Evidence::neighbour);
  }

  [[nodiscard]] bool has_overrides_file() const {
    return !new_limits_.settings().value(tempo::overrides_path_field).text.empty();
  }

  [[nodiscard]] DefaultUse find_use_of_default(Side side, const Limit& limit) const {
    const EffectiveLimits& limits = side == Side::written ? new_limits_ : stored_limits_.value();
    const tempo::Setting path = limits.settings().value(tempo::overrides_path_field);
    if (path.is_known() && path.text.empty()) return DefaultUse::in_use;
    if (!checked_.files().is_same_installation(path)) return DefaultUse::unknown;
    const TempoFile overrides = checked_.find(TextFormat::overrides, side);
    if (limits.is_default_replaced_by_entries(overrides.tenants().tenants, limit.path))
      return DefaultUse::replaced;
    return has_all_entries_at(path, overrides) ? DefaultUse::in_use : DefaultUse::unknown;
  }

  // Returns the CPU budget for a check in this mode. A check that can only warn gets a separate
  // budget, so that it cannot starve the checks that can refuse the write.
  Effort& budget_for(Mode mode) {
    return is_violation_an_error_ && mode == Mode::enforce ? config_map_.readings.after.effort()
                                                           : spare_budget_;
  }

  void add_finding(std::size_t rule_index, Finding finding) {
    const TextRule& rule = review_.model.texts[rule_index];
    finding.rule = rule.name;
    finding.key = checked_.get_from_reviewed_object(config_map_.rule.format, Side::written).key;
    // A ConfigMap that lacks Tempo's label, and only looks like Tempo's, may break a limit.
    finding.evidence.add(evidence_if(config_map_.is_unlabelled, Evidence::unlabelled));
    const bool writes_only_overrides = config_map_.rule.format == TextFormat::overrides;
    if (writes_only_overrides) {
      // Old problems of tempo.yaml are not reported to a user who writes only the overrides.
      if (is_about_preexisting_problem(finding)) return;
      finding = hidden_for_writer_of_overrides(finding);
      finding.evidence.add(evidence_if(has_config_elsewhere(review_), Evidence::neighbour));
    }
    collector_.add(std::move(finding), findings_by_rule_index_[rule_index]);
  }

  const CheckedFiles& checked_;
  const ConfigMapUnderRule& config_map_;
  const Review& review_;
  const FindingCollector collector_;
  const Variables variables_;  // Whether Tempo expands ${NAME} in its files.
  const bool is_violation_an_error_;
  Effort spare_budget_;
  EffectiveLimits new_limits_;
  std::optional<EffectiveLimits> stored_limits_;
  std::map<std::size_t, WeighedFindings> findings_by_rule_index_;
};

// The defaults are usually checked when tempo.yaml is written. Returns whether this write of the
// overrides must check them too.
bool overrides_write_needs_defaults_check(const ConfigMapUnderRule& overrides_evaluation) {
  const Review& review = overrides_evaluation.review;
  // A tenant whose entry is removed may fall back to the defaults of the fetched tempo.yaml.
  if (has_config_elsewhere(review))
    return std::ranges::count(overrides_evaluation.changes, TenantChange::What::removed,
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

std::vector<RuleResult> check_default_limits(const CheckedFiles& checked) {
  const ConfigMapUnderRule* primary = checked.find_rule_evaluation(TextFormat::config);
  if (primary == nullptr) {
    primary = checked.find_rule_evaluation(TextFormat::overrides);
    if (primary == nullptr || !overrides_write_needs_defaults_check(*primary)) return {};
  }
  const auto has_no_limits = [](const TextRule& rule) { return rule.limits.empty(); };
  if (!primary->judges_new() || std::ranges::all_of(primary->model.texts, has_no_limits)) return {};
  const ReadConfig* config = find_tempo_yaml_with_tenant_defaults(checked, Side::written);
  if (config == nullptr) return {};
  DefaultLimitsChecker checker(checked, *primary, *config);
  checker.check_defaults_against_tenant_rules();
  checker.warn_if_overrides_api_bypasses_limits();
  for (const ConfigMapUnderRule* evaluation : checked.evaluations())
    if (evaluation->rule.format == TextFormat::config)
      checker.check_flags_against_rule(*evaluation);
  return checker.take_results();
}

}  // namespace tempo_admission::policy
