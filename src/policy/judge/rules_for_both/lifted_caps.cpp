#include "policy/judge/rules_for_both/lifted_caps.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/files/tempo_file.hpp"
#include "policy/judge/rules_for_both/both_files.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/field_limits.hpp"
#include "policy/tenants/quotas.hpp"
#include "policy/tenants/tenant_changes.hpp"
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

constexpr std::array<std::string_view, 2> built_in_caps = {"global.max_bytes_per_trace",
                                                           "ingestion.max_traces_per_user"};

bool has_positive_value(const tempo::Tenant& entry, std::string_view path) {
  const tempo::Field* field = entry.field(path);
  const auto* number = field == nullptr ? nullptr : std::get_if<std::int64_t>(&field->value.value);
  return number != nullptr && *number > 0;
}

// Returns whether the entry has no variables and no misspelled keys. Either could set a cap that
// seems to be omitted. A variable in the name could also expand to a stored tenant's name.
bool is_entry_fully_known(const tempo::Tenant& entry) {
  return !entry.name_has_placeholder && entry.placeholders.empty() && entry.mistaken_paths.empty();
}

bool has_positive_rate_and_burst(const tempo::Tenant& entry) {
  return has_positive_value(entry, rate_path) && has_positive_value(entry, burst_path);
}

Diagnostic make_omitted_cap_warning(const tempo::Tenant& entry, std::string hint = {}) {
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
  LiftedCapsChecker(ConfigMapUnderRule& config_map, const TempoFile& stored_file,
                    const TempoFile& new_file)
      : config_map_(config_map),
        stored_entries_(stored_file.tenants().tenants),
        new_file_(new_file) {}

  // Adds the omitted caps to the hint of each entry that is refused for a missing rate or burst.
  // The user can then fix both at once, instead of getting the warning at the next attempt.
  void add_omitted_caps_to_error_hints() {
    const auto refusals = config_map_.findings.refusals_with(code::overrides_no_rate_limit);
    if (refusals.empty()) return;
    Effort effort = config_map_.spare_effort();
    const TenantsByName entries = by_name(new_file_.tenants().tenants);
    for (Diagnostic* refusal : refusals) {
      const auto found = entries.find(refusal->tenant_name);
      if (found == entries.end() || !is_entry_fully_known(*found->second)) continue;
      const tempo::Tenant& entry = *found->second;
      if (!charge_budget_for_tenant_entry(entry, effort)) return;
      const std::string settings = format_cap_settings(
          entry, newly_omitted_cap_fields(entry, find_previous_entry(entry.name)));
      if (settings.empty() ||
          config_map_.findings.collector().suppresses(make_omitted_cap_warning(entry)))
        continue;
      // If the hint ends in YAML that the user will paste, no full stop may directly follow it.
      if (refusal->hint.ends_with('}')) refusal->hint += " in the entry";
      end_hint_with(*refusal, "omitted caps are unlimited, so also set " + settings);
    }
  }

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
      if (const std::string settings = format_cap_settings(entry, caps); !settings.empty())
        config_map_.findings.note(
            new_file_.text->key,
            make_omitted_cap_warning(entry, "to keep Tempo's, set " + settings));
    }
  }

 private:
  [[nodiscard]] bool charge_budget_for_tenant_entry(const tempo::Tenant& entry,
                                                    Effort& effort) const {
    constexpr std::uint64_t instructions_per_entry = 20'000;
    return effort.spend(
        steps_for_limits(config_map_.rule.limits, {&entry, 1}) +
            steps_of(instructions_per_entry + config_map_.findings.collector().instructions()),
        "comparing the tenants");
  }

  // Handles running out of CPU budget. If an omitted cap is an error, this is reported, so that
  // padding the file with other tenants cannot hide the error. Otherwise the remaining entries are
  // skipped.
  void handle_spent_budget(const Effort& effort) {
    if (is_omitted_cap_an_error(config_map_))
      config_map_.findings.note(new_file_.text->key, yaml::too_costly(effort, {}));
    else
      config_map_.findings.leave_rest();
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

  // Returns a phrase such as "'global.max_bytes_per_trace' to 5000000", or "" if the entry needs
  // none of these caps.
  std::string format_cap_settings(const tempo::Tenant& entry,
                                  std::span<const std::string_view> caps) {
    if (caps.empty()) return {};
    const tempo::EffectiveConfig& settings = load_effective_config();
    if (is_single_tenant_ && !is_one_of(entry.name, {"single-tenant", "*"})) return {};
    std::vector<std::string> fields;
    for (const std::string_view cap : caps) {
      const tempo::Setting value = settings.limit(nullptr, cap);
      if (value.origin != tempo::Setting::Origin::builtin || is_cap_governed_by_policy(entry, cap))
        continue;
      fields.push_back(in_quotes(is_flat(entry) ? cap.substr(cap.find('.') + 1) : cap) + " to " +
                       std::to_string(value.number));
    }
    return joined(fields, " and ");
  }

  ConfigMapUnderRule& config_map_;
  const std::vector<tempo::Tenant>& stored_entries_;
  const TempoFile& new_file_;
  TenantsByName stored_by_name_;
  // load_effective_config() fills in the next three members on first use.
  std::optional<tempo::EffectiveConfig> config_;
  bool is_single_tenant_ = false;
  std::vector<Limit> limits_;
};

}  // namespace

void warn_of_lifted_caps(FilesOfWrite& files) {
  ConfigMapUnderRule* config_map = files.find_rule_evaluation(TextFormat::overrides);
  if (config_map == nullptr || !config_map->was_selected || !config_map->is_selected) return;
  if (is_exempt_as_operator_managed(*config_map)) return;
  const TempoFile stored_file = files.get_from_reviewed_object(TextFormat::overrides, Side::stored);
  const TempoFile new_file = files.get_from_reviewed_object(TextFormat::overrides, Side::written);
  if (new_file.text == nullptr || stored_file.has_same_text(new_file) || !new_file.is_usable())
    return;
  if (stored_file.is_unreadable() || stored_file.is_refused() ||
      stored_file.tenants().hides_tenants)
    return;
  LiftedCapsChecker checker(*config_map, stored_file, new_file);
  checker.add_omitted_caps_to_error_hints();
  // Skip the warnings for a preflight copy (a trial ConfigMap). The real ConfigMap is written next,
  // and gets them then.
  if (!config_map->review.is_of_copy) checker.warn_of_newly_omitted_caps();
}

}  // namespace tempo_admission::policy
