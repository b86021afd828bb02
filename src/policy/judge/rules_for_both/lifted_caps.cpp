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

bool sets_above_zero(const tempo::Tenant& entry, std::string_view path) {
  const tempo::Field* field = entry.field(path);
  const auto* number = field == nullptr ? nullptr : std::get_if<std::int64_t>(&field->value.value);
  return number != nullptr && *number > 0;
}

// A variable or a misspelled key may stand for the cap, and a variable for a stored name.
bool is_fully_known(const tempo::Tenant& entry) {
  return !entry.name_has_placeholder && entry.placeholders.empty() && entry.mistaken_paths.empty();
}

bool accepts_spans(const tempo::Tenant& entry) {
  return sets_above_zero(entry, rate_path) && sets_above_zero(entry, burst_path);
}

Diagnostic warning_about(const tempo::Tenant& entry, std::string hint = {}) {
  Diagnostic warning = diagnostic(code::configmap_cap_lifted, entry.position,
                                  "omitted caps are unlimited", std::move(hint), entry.name);
  warning.tenant_name = entry.name;
  return warning;
}

bool is_raised_to_error(const ConfigMapUnderRule& config_map) {
  return config_map.findings.collector().is_error(code::configmap_cap_lifted);
}

// The operator's resources cannot give a tenant a trace size that Tempo loads. But any writer can
// set its label, so that lifts no error.
bool is_spared_as_operators(const ConfigMapUnderRule& config_map) {
  const auto manager = config_map.request.object.labels().find("app.kubernetes.io/managed-by");
  return manager == "tempo-operator" && !is_raised_to_error(config_map);
}

class LiftedCaps {
 public:
  LiftedCaps(ConfigMapUnderRule& config_map, const TempoFile& stored, const TempoFile& written)
      : config_map_(config_map), stored_(stored.tenants().tenants), written_(written) {}

  // An entry that is refused for its missing rate or burst would get the warning at the next
  // attempt. The refusal names the same caps, so that one correction is enough.
  void add_to_refusals() {
    const auto refusals = config_map_.findings.refusals_with(code::overrides_no_rate_limit);
    if (refusals.empty()) return;
    Effort effort = config_map_.spare_effort();
    const TenantsByName entries = by_name(written_.tenants().tenants);
    for (Diagnostic* refusal : refusals) {
      const auto found = entries.find(refusal->tenant_name);
      if (found == entries.end() || !is_fully_known(*found->second)) continue;
      const tempo::Tenant& entry = *found->second;
      if (!pay_for(entry, effort)) return;
      const std::string settings =
          settings_to_keep(entry, omitted_caps(entry, earlier_entry(entry.name)));
      if (settings.empty() || config_map_.findings.collector().suppresses(warning_about(entry)))
        continue;
      // No full stop may follow YAML that the user will paste.
      if (refusal->hint.ends_with('}')) refusal->hint += " in the entry";
      end_hint_with(*refusal, "omitted caps are unlimited, so also set " + settings);
    }
  }

  void report() {
    Effort effort = config_map_.spare_effort();
    const std::vector<tempo::Tenant>& entries = written_.tenants().tenants;
    for (std::size_t index = 0; index < entries.size(); ++index) {
      const tempo::Tenant& entry = entries[index];
      // Most updates keep the order of the entries.
      const bool has_kept_place = index < stored_.size() && stored_[index].name == entry.name;
      const std::vector<std::string_view> caps =
          omitted_caps(entry, has_kept_place ? &stored_[index] : earlier_entry(entry.name));
      if (caps.empty() || !is_fully_known(entry) || !accepts_spans(entry)) continue;
      if (!pay_for(entry, effort)) return give_up(effort);
      if (const std::string settings = settings_to_keep(entry, caps); !settings.empty())
        config_map_.findings.note(written_.text->key,
                                  warning_about(entry, "to keep Tempo's, set " + settings));
    }
  }

 private:
  [[nodiscard]] bool pay_for(const tempo::Tenant& entry, Effort& effort) const {
    constexpr std::uint64_t instructions_per_entry = 20'000;
    return effort.spend(
        steps_for_limits(config_map_.rule.limits, {&entry, 1}) +
            steps_of(instructions_per_entry + config_map_.findings.collector().instructions()),
        "comparing the tenants");
  }

  // An error must not hide behind other tenants.
  void give_up(const Effort& effort) {
    if (is_raised_to_error(config_map_))
      config_map_.findings.note(written_.text->key, yaml::too_costly(effort, {}));
    else
      config_map_.findings.leave_rest();
  }

  // Returns the stored entry that applied to the tenant, or null if the defaults did.
  const tempo::Tenant* earlier_entry(std::string_view name) {
    if (stored_by_name_.empty()) stored_by_name_ = by_name(stored_);
    auto found = stored_by_name_.find(name);
    if (found == stored_by_name_.end()) found = stored_by_name_.find("*");
    return found == stored_by_name_.end() ? nullptr : found->second;
  }

  static std::vector<std::string_view> omitted_caps(const tempo::Tenant& entry,
                                                    const tempo::Tenant* earlier) {
    std::vector<std::string_view> caps;
    for (const std::string_view cap : built_in_caps)
      if (entry.field(cap) == nullptr && (earlier == nullptr || sets_above_zero(*earlier, cap)))
        caps.push_back(cap);
    return caps;
  }

  // Without a tempo.yaml, Tempo's own defaults are assumed.
  const tempo::EffectiveConfig& config() {
    if (config_) return *config_;
    const ReadConfig* file = config_map_.files.config_for_tenants(config_map_, Side::written);
    config_.emplace(
        tempo::ConfigSources{.version = config_map_.new_version.version,
                             .layers = {file == nullptr ? tempo::ConfigLayer() : file->layer()},
                             .containers = config_map_.review.setup.containers});
    has_one_tenant_ = file != nullptr && !config_->multitenancy().may_be_on();
    limits_ = config_map_.limits_here(config_map_.rule.limits);
    return *config_;
  }

  // Such a limit either forbids the cure, or reports the omission itself.
  [[nodiscard]] bool is_left_to_policy(const tempo::Tenant& entry, std::string_view cap) const {
    return std::ranges::any_of(limits_, [&](const Limit& limit) {
      const bool demands_cap =
          limit.path == cap && limit.mode >= Mode::warn && (limit.max || limit.required);
      return (demands_cap || forbids(limit, cap)) && is_for(limit, entry);
    });
  }

  // Returns a text such as "'global.max_bytes_per_trace' to 5000000", or "" if the entry needs none
  // of these caps.
  std::string settings_to_keep(const tempo::Tenant& entry, std::span<const std::string_view> caps) {
    if (caps.empty()) return {};
    const tempo::EffectiveConfig& settings = config();
    if (has_one_tenant_ && !is_one_of(entry.name, {"single-tenant", "*"})) return {};
    std::vector<std::string> fields;
    for (const std::string_view cap : caps) {
      const tempo::Setting value = settings.limit(nullptr, cap);
      if (value.origin != tempo::Setting::Origin::builtin || is_left_to_policy(entry, cap))
        continue;
      fields.push_back(in_quotes(is_flat(entry) ? cap.substr(cap.find('.') + 1) : cap) + " to " +
                       std::to_string(value.number));
    }
    return joined(fields, " and ");
  }

  ConfigMapUnderRule& config_map_;
  const std::vector<tempo::Tenant>& stored_;
  const TempoFile& written_;
  TenantsByName stored_by_name_;
  // These three are read when the first tenant needs them.
  std::optional<tempo::EffectiveConfig> config_;
  bool has_one_tenant_ = false;
  std::vector<Limit> limits_;
};

}  // namespace

void warn_of_lifted_caps(FilesOfWrite& files) {
  ConfigMapUnderRule* config_map = files.find_evaluation(TextFormat::overrides);
  if (config_map == nullptr || !config_map->was_selected || !config_map->is_selected) return;
  if (is_spared_as_operators(*config_map)) return;
  const TempoFile stored = files.in_object(TextFormat::overrides, Side::stored);
  const TempoFile written = files.in_object(TextFormat::overrides, Side::written);
  if (written.text == nullptr || stored.has_same_text(written) || !written.is_usable()) return;
  if (stored.is_unreadable() || stored.is_refused() || stored.tenants().hides_tenants) return;
  LiftedCaps caps(*config_map, stored, written);
  caps.add_to_refusals();
  // The original of a preflight copy is written next, and gets the warnings then.
  if (!config_map->review.is_of_copy) caps.report();
}

}  // namespace tempo_admission::policy
