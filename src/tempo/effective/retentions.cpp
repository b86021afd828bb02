// Sources: getOverridesForUser in modules/overrides/runtime_config_overrides.go, and retainTenant
// in tempodb/retention.go of Tempo.
#include "tempo_admission/tempo/retentions.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/modules.hpp"
#include "tempo_admission/tempo/setting.hpp"
#include "tempo_admission/tempo/tenant.hpp"
#include "tempo_admission/tempo/tenant_order.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {
namespace {

constexpr std::string_view compactor_retention = "compactor.compaction.block_retention";
constexpr std::string_view worker_retention = "backend_worker.compaction.block_retention";
constexpr std::string_view scheduler_retention =
    "backend_scheduler.provider.compaction.compaction.block_retention";

// Marks a value that is not a duration as unknown, so that it is not mistaken for 0.
Setting mark_unknown_if_not_duration(Setting setting) {
  if (setting.is_known() && setting.value && !std::holds_alternative<std::int64_t>(*setting.value))
    setting.missing = unreadable_value;
  return setting;
}

// Returns the retention of a tenant's entry or of the defaults, or nullopt if it sets none. Since
// Tempo 2.8, compaction_disabled stops deletion too. Source: tempodb/retention.go.
std::optional<Setting> retention_of_overrides_entry(std::optional<Setting> retention,
                                                    std::optional<Setting> disabled,
                                                    Version version) {
  if (retention && !retention->field.empty())
    retention = mark_unknown_if_not_duration(*std::move(retention));
  if (retention && retention->is_known() && retention->number == 0) retention.reset();
  if (!disabled || version < Version::v2_8) return retention;
  if (disabled->is_known() && !disabled->is_on()) return retention;
  if (disabled->is_known()) {
    disabled->number = infinite_retention;
  } else if (retention) {
    disabled->text += retention->text;
    disabled->number = retention->number;
  }
  return disabled;
}

}  // namespace

const TenantBlock* Retentions::find_tenant_block(std::string_view tenant) const {
  const auto found = std::ranges::lower_bound(blocks, tenant, {}, &TenantBlock::tenant);
  return found != blocks.end() && found->tenant == tenant ? &*found : nullptr;
}

const Setting& Retentions::retention_for_tenant_entry(const TenantBlock* tenant_block) const {
  if (compactor_disabled.is_on()) return compactor_disabled;
  const TenantBlock* block = tenant_block != nullptr ? tenant_block : find_tenant_block("*");
  const auto& retention = (block != nullptr ? *block : defaults).retention;
  return retention ? *retention : of_process;
}

// Returns whether the backend workers, not the compactor, delete old blocks. That is always so in
// Tempo 3, and in 2.8 to 2.10 if the workers are a -target. If the targets are unknown, the workers
// are assumed to run if the file has both the compactor's retention and the scheduler's address.
// The tempo-distributed chart renders exactly that when the workers are enabled.
bool EffectiveConfig::workers_apply_retention() const {
  if (version() >= Version::v3_0 || runs(module::backend_worker)) return true;
  const bool is_target_unknown = sources_.containers.empty() && !setting_from_file("target");
  return is_target_unknown && setting_from_file(compactor_retention) &&
         setting_from_file("backend_worker.backend_scheduler_addr");
}

void EffectiveConfig::set_compactor_or_worker_retention(Retentions& result) const {
  const bool by_workers = workers_apply_retention();
  result.of_process =
      mark_unknown_if_not_duration(value(by_workers ? worker_retention : compactor_retention));
  result.idle_module_retention =
      setting_from_file(by_workers ? compactor_retention : worker_retention);
  result.may_idle_module_run = sources_.containers.empty() && result.idle_module_retention &&
                               (by_workers || result.of_process.origin == Setting::Origin::builtin);
  if (by_workers) {
    const auto scheduler = setting_from_file(scheduler_retention);
    result.has_own_worker_retention = scheduler &&
                                      result.of_process.origin == Setting::Origin::file &&
                                      scheduler->value != result.of_process.value;
    return;
  }
  if (Setting disabled = value("compactor.disabled"); disabled.is_on()) {
    result.compactor_disabled = std::move(disabled);
    result.compactor_disabled.number = infinite_retention;
  }
}

// Returns why the real overrides file at `path` may have more tenants than are known. Returns "" if
// all of its tenants are known.
std::string_view EffectiveConfig::explain_why_tenants_may_be_missing(const Setting& path) const {
  if (const auto reason = doubt_about(path.field); has_config() && !reason.empty()) return reason;
  if (sources_.overrides == nullptr) return "the tenants' overrides are in another file or object";
  if (sources_.overrides->hides_tenants) return "some tenants come from an environment variable";
  const bool has_other_name = has_config() && !sources_.overrides_name.empty() &&
                              path.text.substr(path.text.rfind('/') + 1) != sources_.overrides_name;
  return has_other_name ? "tempo.yaml names another overrides file" : "";
}

void EffectiveConfig::add_tenant_retentions(Retentions& result) const {
  const Setting& path = result.overrides_path = value(overrides_path_field);
  const bool is_mounted = sources_.overrides != nullptr && sources_.overrides_name.empty();
  const bool is_path_empty = path.is_known() && path.text.empty();
  if (is_path_empty && !is_mounted) return;
  if (const std::string reason(explain_why_tenants_may_be_missing(path)); !reason.empty())
    result.unknown_tenants = {.text = path.text + reason, .missing = reason};
  if (sources_.overrides == nullptr) return;
  result.blocks.reserve(sources_.overrides->tenants.size());
  for (const Tenant* tenant : sorted_by_name(sources_.overrides->tenants))
    result.blocks.push_back(
        {.tenant = tenant->name,
         .position = tenant->position,
         .retention = retention_of_overrides_entry(
             setting_from_tenant(*tenant, "compaction.block_retention"),
             setting_from_tenant(*tenant, "compaction.compaction_disabled"), version())});
}

Retentions EffectiveConfig::retentions() const {
  Retentions result;
  add_tenant_retentions(result);
  set_compactor_or_worker_retention(result);
  if (!has_config()) {
    const std::string reason(doubt_about(compactor_retention));
    result.defaults.retention = Setting{.text = "of the defaults", .missing = reason};
    if (result.of_process.origin != Setting::Origin::flag)
      result.of_process = {.text = "of the process", .missing = reason};
    return result;
  }
  result.defaults.retention = retention_of_overrides_entry(
      setting_from_file("overrides.defaults.compaction.block_retention"),
      setting_from_file("overrides.defaults.compaction.compaction_disabled"), version());
  return result;
}

}  // namespace tempo_admission::tempo
