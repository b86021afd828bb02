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

// What tempo.yaml has in place of a duration is not 0.
Setting as_duration(Setting written) {
  if (written.is_known() && written.value && !std::holds_alternative<std::int64_t>(*written.value))
    written.missing = unreadable_value;
  return written;
}

// Since Tempo 2.8, compaction_disabled stops retention too. Source: tempodb/retention.go.
std::optional<Setting> retention_of_block(std::optional<Setting> retention,
                                          std::optional<Setting> disabled, Version version) {
  if (retention && !retention->field.empty()) retention = as_duration(*std::move(retention));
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

const Setting& Retentions::retention_for_block(const TenantBlock* own) const {
  if (compactor_disabled.is_on()) return compactor_disabled;
  const TenantBlock* block = own != nullptr ? own : find_tenant_block("*");
  const auto& retention = (block != nullptr ? *block : defaults).retention;
  return retention ? *retention : of_process;
}

// Tempo 2.8 to 2.10 can run the workers of 3.0 in place of the compactor, if a target asks for
// them. tempo-distributed then still writes the compactor's block, and adds the scheduler's
// address.
bool EffectiveConfig::workers_apply_retention() const {
  if (version() >= Version::v3_0 || runs(module::backend_worker)) return true;
  const bool is_target_unknown = sources_.containers.empty() && !setting_from_file("target");
  return is_target_unknown && setting_from_file(compactor_retention) &&
         setting_from_file("backend_worker.backend_scheduler_addr");
}

void EffectiveConfig::add_process_retention(Retentions& all) const {
  const bool by_workers = workers_apply_retention();
  all.of_process = as_duration(value(by_workers ? worker_retention : compactor_retention));
  all.idle_module_retention =
      setting_from_file(by_workers ? compactor_retention : worker_retention);
  all.may_idle_module_run = sources_.containers.empty() && all.idle_module_retention &&
                            (by_workers || all.of_process.origin == Setting::Origin::builtin);
  if (by_workers) return;
  if (Setting stopped = value("compactor.disabled"); stopped.is_on()) {
    all.compactor_disabled = std::move(stopped);
    all.compactor_disabled.number = infinite_retention;
  }
}

// Why the file at `path` may have blocks that the sources do not show; empty if it has none.
std::string_view EffectiveConfig::explain_unknown_tenants(const Setting& path) const {
  if (const auto doubt = doubt_about(path.field); has_config() && !doubt.empty()) return doubt;
  if (sources_.overrides == nullptr) return "the tenants' overrides are in another file or object";
  if (sources_.overrides->hides_tenants) return "some tenants come from an environment variable";
  const bool has_other_name = has_config() && !sources_.overrides_name.empty() &&
                              path.text.substr(path.text.rfind('/') + 1) != sources_.overrides_name;
  return has_other_name ? "tempo.yaml names another overrides file" : "";
}

void EffectiveConfig::add_tenant_retentions(Retentions& all) const {
  const Setting& path = all.overrides_path = value(overrides_path_field);
  const bool is_mounted = sources_.overrides != nullptr && sources_.overrides_name.empty();
  const bool names_no_file = path.is_known() && path.text.empty();
  if (names_no_file && !is_mounted) return;
  if (const std::string why(explain_unknown_tenants(path)); !why.empty())
    all.unknown_tenants = {.text = path.text + why, .missing = why};
  if (sources_.overrides == nullptr) return;
  all.blocks.reserve(sources_.overrides->tenants.size());
  for (const Tenant* tenant : sorted_by_name(sources_.overrides->tenants))
    all.blocks.push_back(
        {.tenant = tenant->name,
         .position = tenant->position,
         .retention = retention_of_block(
             setting_from_tenant(*tenant, "compaction.block_retention"),
             setting_from_tenant(*tenant, "compaction.compaction_disabled"), version())});
}

Retentions EffectiveConfig::retentions() const {
  Retentions all;
  add_tenant_retentions(all);
  add_process_retention(all);
  if (!has_config()) {
    const std::string why(doubt_about(compactor_retention));
    all.defaults.retention = Setting{.text = "of the defaults", .missing = why};
    if (all.of_process.origin != Setting::Origin::flag)
      all.of_process = {.text = "of the process", .missing = why};
    return all;
  }
  all.defaults.retention = retention_of_block(
      setting_from_file("overrides.defaults.compaction.block_retention"),
      setting_from_file("overrides.defaults.compaction.compaction_disabled"), version());
  return all;
}

}  // namespace tempo_admission::tempo
