#include "tempo_admission/policy/reach.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/files/held_files.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/files/tempo_version.hpp"
#include "policy/load/refusals.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/reach/rule_mismatch.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/exceptions.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/suppression.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/tenant.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::policy {
namespace {

using TenantNames = std::set<std::string>;

// Returns whether the rule is active and user-defined. A rule with a built-in name counts if the
// user has changed its selector, because it may then match nothing.
bool is_user_defined_rule(const Rule& rule, const auto& built_in_rules) {
  return rule.mode != Mode::off && std::ranges::none_of(built_in_rules, [&](const Rule& built_in) {
           return built_in.name == rule.name &&
                  std::ranges::is_permutation(built_in.filter.selector.requirements,
                                              rule.filter.selector.requirements);
         });
}

// Returns the tenant names as Tempo reads them, or nullopt if the file is unreadable. For example,
// Tempo reads an unquoted 0042 as the tenant 34. The names are returned even if a field has an
// error.
std::optional<TenantNames> read_tenant_names(std::string_view overrides,
                                             const ChosenVersion& version, const Model& model) {
  tempo::TempoProcess process = lenient_process(version, model);
  process.yaml = model.text_limits;
  // It is not known here whether Tempo expands variables, so the file is tried both ways.
  for (const bool expands_env : {false, true}) {
    process.expand_env = expands_env;
    const auto file = tempo::read_tenants_of(overrides, process, version.other_versions);
    if (!is_readable(*file)) continue;
    TenantNames names;
    for (const tempo::Tenant& tenant : file->tenants) names.insert(tenant.name);
    return names;
  }
  return std::nullopt;
}

// Describes a limit that is an exception to a general limit. Lists all of its tenants and
// namespaces, unlike `Reach::limit`, which has only the first few.
PolicyException describe_limit_exception(const Limit& limit) {
  return {.kind = "limit",
          .subject = summarize_limit(limit) +
                     (limit.tenants.empty() ? "" : ", for " + joined(limit.tenants)) +
                     (limit.namespaces.empty() ? "" : ", in " + joined(limit.namespaces)),
          .reason = limit.reason,
          .until = limit.until ? text_of_day(*limit.until) : ""};
}

// Stands in for the rule of a limit under the policy's `retention`. Such limits belong to no rule,
// and apply wherever any rule checks Tempo's files.
constexpr const TextRule* any_rule = nullptr;

struct RuleMatchTally {
  Reach reach;
  const TextRule* rule = any_rule;
  const Limit* limit = nullptr;  // Null if the tally is for the rule itself.
  std::optional<RuleMismatch> closest_miss = {};
};

// Records how the rules apply to one object that may hold Tempo's files.
struct RuleMatchesOfObject {
  std::string_view namespace_name;
  std::string_view name;
  bool is_secret = false;
  bool has_unreadable_tenants = false;
  bool has_config = false;  // The object has a tempo.yaml that a rule checks.
  // The rules whose limits apply to the defaults in that tempo.yaml.
  std::set<const TextRule*> rules_limiting_defaults = {any_rule};
  // The tenant names, for each rule that selects the object.
  std::map<const TextRule*, TenantNames> tenants = {};
  // Why each of the other rules does not select the object.
  std::map<const TextRule*, RuleMismatch> misses = {};
};

// The names of one object that a limit's explanation may keep.
struct NamesOfObject {
  SharedNames namespace_name;
  std::map<const TextRule*, SharedNames> tenants = {};
};

// Rules normally find the same tenants in an object, and then share one list.
NamesOfObject share_names_of_object(const RuleMatchesOfObject& holder) {
  NamesOfObject names{share_names({std::string(holder.namespace_name)})};
  const auto all = holder.tenants.find(any_rule);
  const SharedNames all_tenants =
      share_names(all == holder.tenants.end() ? TenantNames() : all->second);
  for (const auto& [rule, tenants] : holder.tenants)
    names.tenants[rule] = tenants == *all_tenants ? all_tenants : share_names(tenants);
  return names;
}

// Returns whether the policy limit that `tally` counts applies to the defaults in the object's
// tempo.yaml. That includes a retention limit for specific tenants, because a tenant without an
// entry in the overrides file inherits the default retention.
bool limit_applies_to_defaults(const RuleMatchesOfObject& holder, const RuleMatchTally& tally) {
  if (tally.limit == nullptr || !holder.has_config ||
      !holder.rules_limiting_defaults.contains(tally.rule))
    return false;
  return tally.rule == any_rule ? !matches_any(tally.limit->except, "*")
                                : binds_defaults(*tally.limit);
}

RuleMismatch describe_tenant_mismatch(const RuleMatchesOfObject& holder, const Limit& limit,
                                      const SharedNames& tenant_names) {
  if (!holder.has_unreadable_tenants)
    return describe_name_mismatch(TestedCondition::tenant, "tenant", limit.tenants, tenant_names);
  return {TestedCondition::readable_file, "finds no tenant, because the overrides file in " +
                                              std::string(holder.namespace_name) + '/' +
                                              std::string(holder.name) + " is unreadable"};
}

void add_object_to_match_tally(const RuleMatchesOfObject& holder, const NamesOfObject& names,
                               RuleMatchTally& tally) {
  const auto selected = names.tenants.find(tally.rule);
  const bool limits_defaults = limit_applies_to_defaults(holder, tally);
  if (const auto miss = holder.misses.find(tally.rule); miss != holder.misses.end())
    keep_closest_mismatch(miss->second, tally.closest_miss);
  if (selected == names.tenants.end() && !limits_defaults) return;
  static const Limit unrestricted_scope{};
  const Limit& scope = tally.limit != nullptr ? *tally.limit : unrestricted_scope;
  if (!scope.namespaces.empty() && !matches_any(scope.namespaces, holder.namespace_name))
    return keep_closest_mismatch(
        describe_name_mismatch(TestedCondition::namespace_of_limit, "namespace", scope.namespaces,
                               names.namespace_name),
        tally.closest_miss);
  if (limits_defaults) ++tally.reach.defaults;
  if (selected == names.tenants.end()) return;
  const auto tenant_count = std::ranges::count_if(
      *selected->second, [&](const std::string& name) { return is_under_limit(name, scope); });
  if (tenant_count == 0 && !scope.tenants.empty())
    return keep_closest_mismatch(describe_tenant_mismatch(holder, scope, selected->second),
                                 tally.closest_miss);
  tally.reach.tenants += static_cast<std::size_t>(tenant_count);
  ++(holder.is_secret ? tally.reach.secrets : tally.reach.config_maps);
}

// Returns the final counts for a rule or limit, with an explanation if it applies to nothing.
// `object_kind` is the kind of object that the rule is for, such as "Service".
Reach summarize_match_tally(const RuleMatchTally& tally, const std::string& object_kind) {
  Reach reach = tally.reach;
  // A retention limit for a tenant that has no overrides still applies to the defaults, which may
  // be intended. Report it only if another tenant has a similar name, which suggests a typo.
  const bool has_misspelt_tenant = reach.tenants == 0 && tally.closest_miss &&
                                   tally.closest_miss->condition == TestedCondition::tenant &&
                                   tally.closest_miss->find_similar_name();
  if (!reach.is_empty() && !has_misspelt_tenant) return reach;
  if (!tally.closest_miss)
    reach.no_match_reason = "no " + object_kind + " of Tempo was found";
  else if (tally.limit != nullptr &&
           tally.closest_miss->condition < TestedCondition::namespace_of_limit)
    reach.no_match_reason = "its rule " + tally.closest_miss->format_message();
  else
    reach.no_match_reason = "it " + tally.closest_miss->format_message();
  return reach;
}

class RuleMatchCounter {
 public:
  RuleMatchCounter(const Policy& policy, std::optional<std::chrono::sys_seconds> now)
      : policy_(policy), now_(now) {
    for (const ServiceRule& rule : model_.services)
      if (is_user_defined_rule(rule, built_in_model().services))
        service_tallies_.emplace_back(&rule, RuleMatchTally{{"services/" + rule.name}});
    for (const TextRule& rule : model_.texts) {
      const std::string name =
          (rule.format == TextFormat::config ? "configs/" : "tenants/") + rule.name;
      if (is_user_defined_rule(rule, built_in_model().texts))
        file_tallies_.push_back({{name}, &rule});
      if (rule.mode != Mode::off) add_tally_for_each_policy_limit(name, &rule, rule.limits);
    }
    add_tally_for_each_policy_limit("retention", any_rule, model_.retention);
  }

  void add(const ScannedObject& scanned) {
    if (service_tallies_.empty() && file_tallies_.empty()) return;
    kube::AdmissionRequest request;
    request.object = kube::Object(reader_.read({scanned.json}).value_or(kube::JsonValue()));
    request.namespace_name = request.object.namespace_name();
    if (request.object.json()["kind"].string() == "Service")
      add_service(request, scanned);
    else if (!file_tallies_.empty())
      add_config_map(request, scanned);
  }

  void add(const FileOutsideConfigMap& file) {
    RuleMatchesOfObject holder{.namespace_name = file.namespace_name,
                               .name = file.object.name,
                               .is_secret = file.text.is_secret};
    for (const std::size_t index :
         find_rules_for_planned_object(model_, file.text.format, file.object, file.namespace_name))
      if (const TextRule& rule = model_.texts[index]; rule.wants_secrets || !holder.is_secret)
        add_file(rule, file.text.bytes, kube::Object(), holder);
    // The limits of a rule for overrides also apply to the defaults in tempo.yaml, even if the
    // operator resource lists no tenant.
    for (const std::size_t index :
         find_rules_for_planned_object(model_, TextFormat::overrides, {}, file.namespace_name))
      holder.rules_limiting_defaults.insert(&model_.texts[index]);
    add_to_file_tallies(holder);
  }

  [[nodiscard]] std::vector<Reach> rows() const {
    std::vector<Reach> rows;
    for (const auto& [rule, tally] : service_tallies_)
      rows.push_back(summarize_match_tally(tally, "Service"));
    for (const RuleMatchTally& tally : file_tallies_)
      rows.push_back(summarize_match_tally(tally, "checked file"));
    return rows;
  }

 private:
  void add_to_file_tallies(const RuleMatchesOfObject& holder) {
    const NamesOfObject names = share_names_of_object(holder);
    for (RuleMatchTally& tally : file_tallies_) {
      add_object_to_match_tally(holder, names, tally);
      if (tally.reach.tenants > 0) tally.closest_miss.reset();  // A match needs no explanation.
    }
  }

  // Adds a counter for each active limit of the policy. If a setting has moved between Tempo
  // versions, its limit is stored once for each path. Those copies have the same position in the
  // policy file, and share one counter.
  void add_tally_for_each_policy_limit(const std::string& name, const TextRule* rule,
                                       const std::vector<Limit>& limits) {
    std::set<Position> seen;
    for (const Limit& limit : limits) {
      if (limit.mode == Mode::off || is_past(limit.until, now_) ||
          !seen.insert(limit.written_at).second)
        continue;
      Reach reach{.rule = name, .limit = summarize_limit(limit) + describe_scope_and_expiry(limit)};
      if (!limit.namespaces.empty())
        reach.limit += ", in " + first_few(limit.namespaces, max_listed_names);
      if (limit.is_exception) reach.exception = describe_limit_exception(limit);
      file_tallies_.push_back({std::move(reach), rule, &limit});
    }
  }

  [[nodiscard]] std::optional<RuleMismatch> explain_why_rule_skips_object(
      const auto& rule, const kube::AdmissionRequest& request, const ScannedObject& scanned) const {
    if (auto miss = explain_rule_mismatch(rule, request)) return miss;
    if (matches_any(model_.exempt.namespaces, request.namespace_name) ||
        max_mode_in_namespace(policy_, request.namespace_name) == Mode::off)
      return RuleMismatch{TestedCondition::exemption, "selects only objects in exempt namespaces"};
    if (scanned.is_sent) return std::nullopt;
    return RuleMismatch{TestedCondition::exemption,
                        "selects only objects that the webhook's selectors leave out"};
  }

  void add_service(const kube::AdmissionRequest& request, const ScannedObject& scanned) {
    for (auto& [rule, tally] : service_tallies_) {
      if (const auto miss = explain_why_rule_skips_object(*rule, request, scanned))
        keep_closest_mismatch(*miss, tally.closest_miss);
      else
        ++tally.reach.services;
    }
  }

  void add_config_map(const kube::AdmissionRequest& request, const ScannedObject& scanned) {
    RuleMatchesOfObject holder{.namespace_name = request.namespace_name,
                               .name = request.object.name()};
    for (const TextRule& rule : model_.texts) {
      if (rule.mode == Mode::off) continue;
      if (rule.format == TextFormat::overrides && is_one_of("overrides.yaml", rule.keys) &&
          selects(rule.filter, request.object, request))
        holder.rules_limiting_defaults.insert(&rule);
      if (auto miss = explain_why_rule_skips_object(rule, request, scanned))
        holder.misses.emplace(&rule, *std::move(miss));
      else
        add_files(rule, request.object, holder);
    }
    add_to_file_tallies(holder);
  }

  void add_files(const TextRule& rule, const kube::Object& config_map,
                 RuleMatchesOfObject& holder) const {
    Effort effort(model_.text_steps);
    yaml::Limits yaml_limits = model_.text_limits;
    yaml_limits.effort = &effort;
    for (const std::string& key : rule.keys)
      for (const ConfigMapText& file : find_texts(config_map, key, yaml_limits))
        add_file(rule, file.text(), config_map, holder);
  }

  // `config_map` is absent if the file comes from an operator resource or a Secret.
  void add_file(const TextRule& rule, std::string_view text, const kube::Object& config_map,
                RuleMatchesOfObject& holder) const {
    TenantNames& tenants = holder.tenants[&rule];
    holder.has_config |= rule.format == TextFormat::config;
    if (rule.format != TextFormat::overrides) return;
    const ChosenVersion version =
        choose_version({model_.tempo, unknown_setup, Terms()}, rule, config_map);
    if (auto names = read_tenant_names(text, version, model_))
      tenants.merge(*names);
    else
      holder.has_unreadable_tenants = true;
    holder.tenants[any_rule].insert(tenants.begin(), tenants.end());
  }

  const Policy& policy_;
  const Model& model_ = policy_.model();
  std::optional<std::chrono::sys_seconds> now_;
  kube::JsonReader reader_;
  std::vector<std::pair<const ServiceRule*, RuleMatchTally>> service_tallies_;
  std::vector<RuleMatchTally> file_tallies_;
};

}  // namespace

std::vector<Reach> count_matches_of_rules_and_limits(
    const Policy& policy, std::optional<std::chrono::sys_seconds> now,
    const std::vector<ScannedObject>& objects, const std::vector<FileOutsideConfigMap>& files) {
  RuleMatchCounter counter(policy, now);
  for (const ScannedObject& object : objects) counter.add(object);
  for (const FileOutsideConfigMap& file : files) counter.add(file);
  return counter.rows();
}

std::vector<std::string> explain_unmatched_user_rules(const Policy& policy,
                                                      const kube::AdmissionRequest& service) {
  std::vector<std::string> sentences;
  for (const ServiceRule& rule : policy.model().services)
    if (const auto miss = explain_rule_mismatch(rule, service);
        miss && is_user_defined_rule(rule, built_in_model().services))
      sentences.push_back("rule " + in_quotes(rule.name) + ' ' + miss->format_message());
  return sentences;
}

}  // namespace tempo_admission::policy
