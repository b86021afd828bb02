#include "tempo_admission/tempo/effective_config.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>
#include "tempo/effective/field_flags.hpp"
#include "tempo/effective/literal_variables.hpp"
#include "tempo/effective/setting_sources.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/modules.hpp"
#include "tempo_admission/tempo/setting.hpp"
#include "tempo_admission/tempo/tenant.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {
namespace {

bool is_written_by_user(const ConfigLayer& layer, Position position) {
  return layer.text == nullptr || layer.text->is_written ||
         layer.text->position_in_users_file(position).known();
}

std::optional<Setting> setting_in_layer(const ConfigLayer& layer, std::string_view field,
                                        Containers containers) {
  if (auto unknown =
          unknown_setting_if_variable_covers_field(layer.placeholders, field, containers))
    return unknown;
  for (const std::span<const Field> fields : {layer.fields, layer.zeroed})
    if (const auto found = std::ranges::find(fields, field, &Field::path); found != fields.end())
      return setting_from_value(found->value, containers);
  return std::nullopt;
}

// Returns the tenant's string value for the field, even if the field expects another type. Returns
// null if there is no string.
const std::string* find_raw_string(const Tenant& block, std::string_view field) {
  for (const auto* fields : {&block.fields, &block.placeholders})
    if (const auto found = std::ranges::find(*fields, field, &Field::path); found != fields->end())
      return std::get_if<std::string>(&found->value.value);
  return nullptr;
}

bool is_boolean_field(std::string_view field) {
  const auto zero = config_zero(field);
  return zero && std::holds_alternative<bool>(zero->value);
}

// Returns the Tempo modules that use the field. If containers have different values for it, only
// the containers that run these modules count.
Modules modules_using_field(std::string_view field) {
  if (field.starts_with("overrides.defaults.compaction."))
    return module::compactor | module::backend_worker;
  const FieldFlag* row = find_field_flag(field);
  return row != nullptr ? row->used_by : module::server;
}

}  // namespace

// For a field that the known inputs do not set, returns why it may be set elsewhere, such as "only
// a part of tempo.yaml is known". Returns "" if it is certainly unset.
std::string_view EffectiveConfig::doubt_about(std::string_view field) const {
  if (sources_.doubt_about)
    if (const std::string_view reason = sources_.doubt_about(field); !reason.empty()) return reason;
  if (!has_config()) return sources_.missing_config_reason;
  const auto is_whole = [](const ConfigLayer& layer) {
    return !layer.text || layer.text->is_whole;
  };
  return std::ranges::any_of(sources_.layers, is_whole) ? "" : "only a part of tempo.yaml is known";
}

std::optional<Setting> EffectiveConfig::setting_from_flag(const TempoContainer& process,
                                                          std::string_view field) const {
  const FieldFlag* row = find_field_flag(field);
  if (row == nullptr) return std::nullopt;
  auto flag = process.effective_flag(row->flag);
  if (!flag) flag = process.effective_flag(row->flag_in_2_8);
  if (!flag) return std::nullopt;
  std::string_view text = flag->value;
  if (is_boolean_field(field) && text.find('$') == std::string_view::npos)
    text = flag->is_on() ? "true" : "false";
  const std::string expanded = expand_argument_variables(text, process).value_or(std::string(text));
  Setting setting = setting_from_argument(field, expanded, sources_.containers);
  setting.is_from_literal = expanded != text;
  setting.origin = Setting::Origin::flag;
  setting.field = field;
  setting.flag = flag->name;
  return setting;
}

std::optional<Setting> EffectiveConfig::setting_with_pod_variables_expanded(
    const std::string* raw_value, std::string_view field, Position position) const {
  if (raw_value == nullptr || raw_value->find('$') == std::string::npos) return std::nullopt;
  const Modules using_modules =
      sources_.containers.size() > 1 ? modules_using_field(field) : module::server;
  std::set<std::string> values;
  for (const TempoContainer& process : sources_.containers)
    if (using_modules == module::server || (modules_of_process(process) & using_modules) != 0)
      values.insert(expand_config_variables(*raw_value, process).value_or(""));
  if (values.size() != 1 || values.contains("") || !doubt_about(field).empty()) return std::nullopt;
  Setting setting = setting_from_argument(field, *values.begin(), {});
  if (!setting.is_known()) return std::nullopt;
  setting.is_from_literal = true;
  setting.position = position;
  return setting;
}

std::optional<Setting> EffectiveConfig::setting_from_file(std::string_view field) const {
  for (auto layer = sources_.layers.rbegin(); layer != sources_.layers.rend(); ++layer) {
    auto setting = setting_in_layer(*layer, field, sources_.containers);
    if (!setting) continue;
    if (setting->has_variable)
      setting = setting_with_pod_variables_expanded(setting->as_written(), field, setting->position)
                    .value_or(*setting);
    // A value that only the chart supplied may be overridden by Helm values that were not read.
    if (setting->is_known() && !is_written_by_user(*layer, setting->position))
      setting->missing = doubt_about(field);
    setting->origin = Setting::Origin::file;
    setting->field = field;
    setting->layer = layer->text;
    return setting;
  }
  return std::nullopt;
}

std::optional<Setting> EffectiveConfig::setting_from_tenant(const Tenant& block,
                                                            std::string_view field) const {
  const Field* tenant_field = block.field(field);
  if (tenant_field == nullptr) tenant_field = block.lifted_value_at(field);
  auto setting = tenant_field != nullptr
                     ? setting_from_value(tenant_field->value, sources_.containers)
                     : unknown_setting_if_variable_covers_field(block.placeholders, field,
                                                                sources_.containers);
  if (setting && setting->has_variable)
    setting = setting_with_pod_variables_expanded(find_raw_string(block, field),
                                                  "overrides.defaults." + std::string(field),
                                                  setting->position)
                  .value_or(*setting);
  if (!setting && is_one_of(field, block.unread_fields))
    setting = Setting{.missing = unreadable_value, .position = block.position};
  if (setting) setting->origin = Setting::Origin::tenant;
  return setting;
}

Setting EffectiveConfig::setting_from_file_or_default(std::string_view field) const {
  if (auto from_file = setting_from_file(field)) return *std::move(from_file);
  const auto builtin = has_config() ? config_default(field, version()) : std::nullopt;
  Setting setting = builtin ? setting_from_value(builtin->value, {}) : Setting();
  setting.missing = doubt_about(field);
  if (!sources_.has_known_defaults) setting.missing = "the defaults of this release are not known";
  setting.origin = Setting::Origin::builtin;
  setting.field = field;
  return setting;
}

Setting EffectiveConfig::setting_in_container(const TempoContainer& process,
                                              std::string_view field) const {
  auto setting = setting_from_flag(process, field);
  return setting ? *std::move(setting) : setting_from_file_or_default(field);
}

Setting EffectiveConfig::value(std::string_view field) const {
  std::vector<Setting> flags = flag_settings_for(field);
  return flags.empty() ? setting_from_file_or_default(field) : std::move(flags.front());
}

std::vector<Setting> EffectiveConfig::flag_settings_for(std::string_view field) const {
  std::vector<Setting> flags;
  for (const TempoContainer& process : sources_.containers) {
    auto setting = setting_from_flag(process, field);
    if (setting && (modules_of_process(process) & find_field_flag(field)->used_by) != 0)
      flags.push_back(*std::move(setting));
  }
  return flags;
}

std::span<const TempoContainer> EffectiveConfig::processes() const {
  static const TempoContainer without_flags{};
  return sources_.containers.empty() ? std::span(&without_flags, 1) : sources_.containers;
}

// A target that comes from a variable is treated as the single binary, so that no flag is missed.
Modules EffectiveConfig::modules_of_process(const TempoContainer& process) const {
  const Setting target = setting_in_container(process, "target");
  const std::string* name = target.as_written();
  if (name == nullptr || name->find('$') != std::string::npos) return modules_of("all", version());
  // This target of Tempo 2.10 runs the single binary of 3.0.
  if (*name == "all-3.0") return modules_of("all", Version::v3_0);
  return modules_of(*name, version());
}

bool EffectiveConfig::runs(Modules modules) const {
  return std::ranges::any_of(processes(), [&](const TempoContainer& process) {
    return (modules_of_process(process) & modules) != 0;
  });
}

bool EffectiveConfig::is_single_binary() const {
  return std::ranges::all_of(processes(), [&](const TempoContainer& process) {
    return setting_in_container(process, "target").text == "all";
  });
}

// `auth_enabled` is the old name of `multitenancy_enabled`, and either one enables multitenancy.
Setting EffectiveConfig::multitenancy() const {
  Setting old = value("auth_enabled");
  if (old.is_on()) return old;
  Setting current = value("multitenancy_enabled");
  const bool old_has_variable = !old.text.empty();
  return old_has_variable && !current.is_on() ? old : current;
}

bool EffectiveConfig::allows_flat_tenants() const {
  return std::ranges::all_of(processes(), [&](const TempoContainer& process) {
    return setting_in_container(process, "overrides.enable_legacy_overrides").is_on();
  });
}

bool EffectiveConfig::has_unknown_flags() const {
  const auto is_variable = [](const std::string& argument) { return argument.starts_with('$'); };
  return std::ranges::any_of(sources_.containers, [&](const TempoContainer& process) {
    return std::ranges::any_of(process.arguments, is_variable);
  });
}

}  // namespace tempo_admission::tempo
