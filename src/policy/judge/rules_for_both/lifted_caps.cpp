#include "policy/judge/rules_for_both/lifted_caps.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "policy/judge/checked_files.hpp"
#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/files/tempo_file.hpp"
#include "policy/judge/rules_for_both/both_files.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/field_limits.hpp"
#include "policy/tenants/quotas.hpp"
#include "policy/tenants/tenant_changes.hpp"
#include "policy/verdict/tenant_findings.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/setting.hpp"
#include "tempo_admission/tempo/tenant.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::policy {
namespace {

bool has_positive_rate_and_burst(const tempo::Tenant& entry) {
  return has_positive_value(entry, rate_path) && has_positive_value(entry, burst_path);
}

Diagnostic make_omitted_cap_warning(const tempo::Tenant& entry, std::string hint) {
  Diagnostic warning = diagnostic(code::configmap_cap_lifted, entry.position,
                                  "omitted caps are unlimited", std::move(hint), entry.name);
  warning.tenant_name = entry.name;
  return warning;
}

bool is_omitted_cap_an_error(const ConfigMapUnderRule& config_map) {
  return config_map.findings.collector().is_error(code::configmap_cap_lifted);
}

// Returns whether to skip the check because tempo-operator manages the ConfigMap. The operator
// cannot set a tenant's trace size in a form that Tempo loads. If the policy makes an omitted cap
// an error, there is no exemption, because any user can set the operator's label.
bool is_exempt_as_operator_managed(const ConfigMapUnderRule& config_map) {
  return is_managed_by_operator(config_map.request.object) && !is_omitted_cap_an_error(config_map);
}

class LiftedCapsChecker {
 public:
  LiftedCapsChecker(const ConfigMapUnderRule& config_map, TenantFindings& findings,
                    const TempoFile& stored_file, const TempoFile& new_file)
      : config_map_(config_map),
        findings_(findings),
        stored_entries_(stored_file.tenants().tenants),
        new_file_(new_file) {}

  void warn_of_newly_omitted_caps() {
    Effort effort = config_map_.spare_effort();
    const std::vector<tempo::Tenant>& entries = new_file_.tenants().tenants;
    for (std::size_t index = 0; index < entries.size(); ++index) {
      const tempo::Tenant& entry = entries[index];
      // Most updates keep the order of the entries.
      const bool is_at_same_index =
          index < stored_entries_.size() && stored_entries_[index].name == entry.name;
      const std::vector<std::string_view> caps = newly_omitted_cap_fields(
          entry, is_at_same_index ? &stored_entries_[index] : find_previous_entry(entry.name));
      if (caps.empty() || !is_entry_fully_known(entry) || !has_positive_rate_and_burst(entry))
        continue;
      if (!charge_budget_for_tenant_entry(entry, effort)) return handle_spent_budget(effort);
      if (const std::string names = quoted_cap_names(entry, caps); !names.empty())
        findings_.note(new_file_.text->key, make_omitted_cap_warning(entry, "set " + names));
    }
  }

 private:
  [[nodiscard]] bool charge_budget_for_tenant_entry(const tempo::Tenant& entry,
                                                    Effort& effort) const {
    constexpr std::uint64_t instructions_per_entry = 20'000;
    return effort.spend(steps_for_limits(config_map_.rule.limits, {&entry, 1}) +
                            steps_of(instructions_per_entry + findings_.collector().instructions()),
                        "comparing the tenants");
  }

  // Handles running out of CPU budget. If an omitted cap is an error, this is reported, so that
  // padding the file with other tenants cannot hide the error. Otherwise the remaining entries are
  // skipped.
  void handle_spent_budget(const Effort& effort) {
    if (is_omitted_cap_an_error(config_map_))
      findings_.note(new_file_.text->key, yaml::too_costly(effort, {}));
    else
      findings_.leave_rest();
  }

  // Returns the stored entry that applied to the tenant, or null if the defaults did.
  const tempo::Tenant* find_previous_entry(std::string_view name) {
    if (stored_by_name_.empty()) stored_by_name_ = by_name(stored_entries_);
    auto found = stored_by_name_.find(name);
    if (found == stored_by_name_.end()) found = stored_by_name_.find("*");
    return found == stored_by_name_.end() ? nullptr : found->second;
  }

  static std::vector<std::string_view> newly_omitted_cap_fields(
      const tempo::Tenant& entry, const tempo::Tenant* previous_entry) {
    std::vector<std::string_view> caps;
    for (const std::string_view cap : built_in_caps)
      if (entry.field(cap) == nullptr &&
          (previous_entry == nullptr || has_positive_value(*previous_entry, cap)))
        caps.push_back(cap);
    return caps;
  }

  // Returns the effective configuration, which is built on first use. Without a tempo.yaml, Tempo's
  // built-in defaults are assumed.
  const tempo::EffectiveConfig& load_effective_config() {
    if (config_) return *config_;
    const ReadConfig* file = config_map_.files.config_for_tenants(config_map_, Side::written);
    config_.emplace(
        tempo::ConfigSources{.version = config_map_.new_version.version,
                             .layers = {file == nullptr ? tempo::ConfigLayer() : file->layer()},
                             .containers = config_map_.review.setup.containers});
    is_single_tenant_ = file != nullptr && !config_->multitenancy().may_be_on();
    limits_ = config_map_.limits_here(config_map_.rule.limits);
    return *config_;
  }

  // Returns whether a limit of the policy either forbids the entry to set the cap, or already
  // reports its omission.
  [[nodiscard]] bool is_cap_governed_by_policy(const tempo::Tenant& entry,
                                               std::string_view cap) const {
    return std::ranges::any_of(limits_, [&](const Limit& limit) {
      const bool demands_cap =
          limit.path == cap && limit.mode >= Mode::warn && (limit.max || limit.required);
      return (demands_cap || forbids(limit, cap)) && is_for(limit, entry);
    });
  }

  // Returns the names joined with "and", or "" if the entry needs none of these caps.
  std::string quoted_cap_names(const tempo::Tenant& entry, std::span<const std::string_view> caps) {
    if (caps.empty()) return {};
    const tempo::EffectiveConfig& settings = load_effective_config();
    if (is_single_tenant_ && !is_one_of(entry.name, {"single-tenant", "*"})) return {};
    std::vector<std::string> fields;
    for (const std::string_view cap : caps) {
      const tempo::Setting value = settings.limit(nullptr, cap);
      if (value.origin != tempo::Setting::Origin::builtin || is_cap_governed_by_policy(entry, cap))
        continue;
      fields.push_back(in_quotes(is_flat(entry) ? cap.substr(cap.find('.') + 1) : cap));
    }
    return joined(fields, " and ");
  }

  const ConfigMapUnderRule& config_map_;
  TenantFindings& findings_;
  const std::vector<tempo::Tenant>& stored_entries_;
  const TempoFile& new_file_;
  TenantsByName stored_by_name_;
  // load_effective_config() fills in the next three members on first use.
  std::optional<tempo::EffectiveConfig> config_;
  bool is_single_tenant_ = false;
  std::vector<Limit> limits_;
};

}  // namespace

std::optional<std::int64_t> positive_value(const tempo::Field* field) {
  const auto* number = field == nullptr ? nullptr : std::get_if<std::int64_t>(&field->value.value);
  return number != nullptr && *number > 0 ? std::optional(*number) : std::nullopt;
}

bool has_positive_value(const tempo::Tenant& entry, std::string_view path) {
  return positive_value(entry.field(path)).has_value();
}

bool is_entry_fully_known(const tempo::Tenant& entry) {
  return !entry.name_has_placeholder && entry.placeholders.empty() && entry.unread_fields.empty();
}

void warn_of_lifted_caps(CheckedFiles& checked) {
  const ConfigMapUnderRule* config_map = checked.find_rule_evaluation(TextFormat::overrides);
  if (config_map == nullptr || !config_map->was_selected || !config_map->is_selected) return;
  // Skip the warnings for a preflight copy (a trial ConfigMap). The real ConfigMap is written next,
  // and gets them then.
  if (config_map->review.is_of_copy || is_exempt_as_operator_managed(*config_map)) return;
  const TempoFile stored_file =
      checked.get_from_reviewed_object(TextFormat::overrides, Side::stored);
  const TempoFile new_file = checked.get_from_reviewed_object(TextFormat::overrides, Side::written);
  if (new_file.text == nullptr || stored_file.has_same_text(new_file) || !new_file.is_usable())
    return;
  if (stored_file.is_unreadable() || stored_file.is_refused() ||
      stored_file.tenants().hides_tenants)
    return;
  LiftedCapsChecker(*config_map, checked.findings_of(*config_map), stored_file, new_file)
      .warn_of_newly_omitted_caps();
}

}  // namespace tempo_admission::policy
