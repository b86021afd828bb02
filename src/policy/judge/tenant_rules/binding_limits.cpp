// Finds the limits that can justify a change which a rule would otherwise forbid. For example, a
// new `max: 10` lets a tenant's rate drop from 100 to 10 at once, although the rule's `maxChange`
// allows only 50% in one write.
#include "policy/judge/tenant_rules/binding_limits.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <list>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/selecting_rules.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/comparison_cost.hpp"
#include "policy/tenants/field_limits.hpp"
#include "policy/tenants/max_change.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {
namespace {

// The path of most limits is a field of a tenant's entry, such as "ingestion.rate_limit_bytes". The
// limits in the policy's section `retention` have the path "retention" instead.
bool is_in_retention_section(const Limit& limit) {
  return limit.path == retention_path;
}

// Returns the field of a tenant's entry that the policy's limit constrains. For a retention, it is
// "compaction.block_retention".
std::string_view constrained_tenant_field(const Limit& limit) {
  return is_in_retention_section(limit) ? retention_field : limit.path;
}

// Returns whether the limit concerns the field at `path`. Usually one path then contains the other,
// as "ingestion" contains "ingestion.rate_limit_bytes". But a limit can also be a list of
// `allowedFields`, which forbids every field that is not in the list.
bool limit_concerns_field(const Limit& limit, std::string_view path) {
  const std::string_view field = constrained_tenant_field(limit);
  return forbids(limit, path) || is_at_or_below(path, field) || is_at_or_below(field, path);
}

// Charges the review's work budget, which keeps a huge file from stalling the webhook. Each
// `charge_for_` function returns whether the budget suffices. The costs are rough estimates in CPU
// instructions, and steps_of() converts them to the budget's unit.
class LimitSearchBudget {
 public:
  explicit LimitSearchBudget(Effort& effort) : effort_(effort) {}

  bool charge_for_collecting_limits(const std::vector<Limit>& limits) {
    return charge(steps_of(limits.size() * cost_per_collected_limit));
  }

  bool charge_for_selecting_tenant_limits(const std::vector<Limit>& limits,
                                          const tempo::Tenant& tenant) {
    const std::span<const tempo::Tenant> only_this_tenant(&tenant, 1);
    return charge(steps_for_limits(limits, only_this_tenant) + steps_of(base_cost));
  }

  // The policy's suppressions are searched once for each constraint of a limit, such as `min` or
  // `max`.
  bool charge_for_suppression_search(std::uint64_t cpu_instructions_per_search) {
    return charge(steps_of(base_cost + (limit_demands.size() * cpu_instructions_per_search)));
  }

  // Each bound or allowed value of the limits may be compared with every other.
  bool charge_for_comparing_values(const std::vector<const Limit*>& limits) {
    constexpr std::uint64_t cost_per_value_pair = 60;
    constexpr std::uint64_t bounds_per_limit = 2;  // These are `min` and `max`.
    std::uint64_t value_count = 0;
    for (const Limit* limit : limits) value_count += limit->listed_values() + bounds_per_limit;
    return charge(steps_of(value_count * value_count * cost_per_value_pair));
  }

 private:
  // Collecting a limit is estimated to cost as much as comparing one tenant. `base_cost` is the
  // fixed overhead of a search, estimated as the cost of building one finding.
  static constexpr std::uint64_t cost_per_collected_limit = for_tenant;
  static constexpr std::uint64_t base_cost = for_finding;

  bool charge(std::uint64_t steps) {
    constexpr std::string_view activity_in_error_message = comparing;
    return effort_.spend(steps, activity_in_error_message);
  }

  Effort& effort_;
};

}  // namespace

// Returns the limits of all rules that check the current rule's file, and the limits on retention.
//
// Limits in a weaker mode than `mode_` are left out, because a limit that only warns must not
// override an enforced `maxChange`. A limit's mode is capped by the mode of its rule, so both modes
// are tested.
std::vector<Limit> BindingLimits::collect_limits_of_file() const {
  const TextRule& current_rule = config_map_.rule;
  const auto is_key_of_current_rule = [&](const std::string& key) {
    return is_one_of(key, current_rule.keys);
  };
  std::vector<Limit> collected;
  // limits_here() keeps the limits that apply in this namespace today, and applies their
  // exceptions.
  const auto collect = [&](const std::vector<Limit>& limits) {
    std::ranges::move(config_map_.limits_here(limits), std::back_inserter(collected));
  };
  for (const TextRule& rule : config_map_.review.rules) {
    const bool checks_file = rule.format == current_rule.format &&
                             std::ranges::any_of(rule.keys, is_key_of_current_rule) &&
                             is_for_request(rule, config_map_.review) &&
                             selects(rule.filter, config_map_.request.object, config_map_.request);
    if (checks_file && rule.mode >= mode_) collect(rule.limits);
  }
  collect(config_map_.model.retention);
  std::erase_if(collected, [&](const Limit& limit) { return limit.mode < mode_; });
  // If the budget runs out here, the caller notices when it next charges the budget.
  LimitSearchBudget(budget_).charge_for_collecting_limits(collected);
  return collected;
}

// Returns the limit with only the constraints, such as `min` or `max`, that can refuse this tenant.
// The policy waives a constraint by suppressing its finding, or by lowering the finding's severity.
Limit BindingLimits::drop_suppressed_or_warning_constraints(Limit limit, std::string_view tenant,
                                                            std::string_view path) const {
  const FindingCollector& collector = config_map_.findings.collector();
  // A suppression refers to a retention as "retention", and to any other field by its path.
  const std::string_view path_in_suppressions =
      is_in_retention_section(limit) ? retention_path : path;
  const auto is_waived = [&](const FindingInfo& finding_info) {
    return !collector.is_error_for(finding_info, tenant, path_in_suppressions);
  };
  for (const Demand& demand : limit_demands)
    if (demand.is_made_by(limit) && is_waived(*demand.breach)) demand.remove_from(limit);
  if (!limit.allowed_fields.empty() && is_waived(code::tenants_forbidden_field))
    limit.allowed_fields.clear();
  limit.path = std::string(constrained_tenant_field(limit));
  return limit;
}

// Returns the policy's limits on the tenant's field at `path`, or none if the budget runs out.
// `written` has them as the policy states them, and `refusing` has only the constraints that can
// refuse a write.
FieldLimits BindingLimits::of(const tempo::Tenant& tenant, std::string_view path) {
  if (!limits_of_file_) limits_of_file_ = collect_limits_of_file();
  LimitSearchBudget budget(budget_);
  if (!budget.charge_for_selecting_tenant_limits(*limits_of_file_, tenant)) return FieldLimits();
  FieldLimits limits;
  for (const Limit& limit : *limits_of_file_)
    if (limit_concerns_field(limit, path) && is_for(limit, tenant))
      limits.written.push_back(&limit);

  // The result points into this list until the next call. std::list never moves its elements.
  std::list<Limit>& refusing_forms = refusing_form_storage_;
  refusing_forms.clear();
  const std::uint64_t cpu_instructions_per_search = config_map_.findings.collector().instructions();
  for (const Limit* limit : limits.written) {
    if (!budget.charge_for_suppression_search(cpu_instructions_per_search)) return FieldLimits();
    refusing_forms.push_back(drop_suppressed_or_warning_constraints(*limit, tenant.name, path));
    limits.refusing.push_back(&refusing_forms.back());
  }

  // The caller will compare the limits' values, so the budget is charged for that in advance.
  if (!budget.charge_for_comparing_values(limits.written)) return FieldLimits();
  return limits;
}

std::set<std::string> BindingLimits::limited_paths() {
  if (!limits_of_file_) limits_of_file_ = collect_limits_of_file();
  std::set<std::string> paths;
  for (const Limit& limit : *limits_of_file_)
    if (!limit.path.empty() && limit.versions.contains(config_map_.new_version.version))
      paths.emplace(constrained_tenant_field(limit));
  return paths;
}

}  // namespace tempo_admission::policy
