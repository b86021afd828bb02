#include "policy/judge/rules_for_both/lost_settings.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/rules_for_both/both_files.hpp"
#include "policy/tenants/quotas.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/setting.hpp"
#include "tempo_admission/tempo/tenant.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::policy {
namespace {

std::string path_in_defaults(std::string_view path) {
  return std::string("overrides.defaults.").append(path);
}

}  // namespace

std::vector<LostSetting> settings_of_entry(const tempo::Tenant& entry, ValueSource source) {
  std::vector<LostSetting> settings;
  for (const std::string_view path : tempo::known_fields()) {
    const auto variable = std::ranges::find(entry.placeholders, path, &tempo::Field::path);
    const tempo::Field* field =
        variable == entry.placeholders.end() ? entry.field(path) : &*variable;
    if (field != nullptr && !is_zero(field->value) &&
        !tempo::EffectiveConfig::ignores_tenant_overrides(path))
      settings.push_back({.field = *field, .source = source});
  }
  return settings;
}

TenantDefaults::TenantDefaults(const ConfigMapUnderRule& config_map)
    : config_map_(config_map),
      file_(config_map.files.config_file_for_tenants(config_map, Side::written)),
      config_(config_map.files.config_for_tenants(config_map, Side::written)),
      effective_({.version = config_map.new_version.version,
                  .layers = {config_ == nullptr ? tempo::ConfigLayer() : config_->layer()},
                  .containers = config_map.review.setup.containers}) {
  for (const std::string_view path : tempo::known_fields()) {
    std::optional<LostSetting> setting = from_file(path);
    if (!setting) setting = from_tempo(path);
    if (setting) settings_.push_back(*std::move(setting));
  }
  if (config_ == nullptr) return;
  are_all_known_ = config_->as_tenant.placeholders.empty() &&
                   (file_.of_setup == nullptr || file_.of_setup->text->is_whole);
  if (const tempo::Setting retention = effective_.retentions().of_process; retention.is_known())
    retention_ = retention.number;
}

std::optional<LostSetting> TenantDefaults::from_file(std::string_view path) const {
  const std::string in_config = path_in_defaults(path);
  const tempo::Field* field = config_ == nullptr ? nullptr : config_->as_tenant.field(in_config);
  if (field == nullptr || is_zero(field->value) || effective_.inherits_default(path))
    return std::nullopt;
  return LostSetting{.field = {std::string(path), field->value},
                     .is_credential = has_credential_at(*config_, in_config)};
}

std::optional<LostSetting> TenantDefaults::from_tempo(std::string_view path) const {
  const ChosenVersion& version = config_map_.new_version;
  const std::string in_config = path_in_defaults(path);
  const std::optional<tempo::Field> field = tempo::config_default(in_config, version.version);
  const auto has_field = [&](tempo::Version other) {
    return tempo::is_config_field(in_config, other);
  };
  if (!field || is_zero(field->value) || !std::ranges::all_of(version.other_versions, has_field))
    return std::nullopt;
  LostSetting setting{.field = {std::string(path), field->value}, .source = ValueSource::built_in};
  const tempo::Setting without_entry = effective_.limit(nullptr, path);
  if (without_entry.origin == tempo::Setting::Origin::flag) {
    setting.source = ValueSource::defaults;
    setting.field.value.has_placeholder = true;
    return setting;
  }
  const tempo::Tenant empty_entry{};
  const bool is_lost = without_entry.origin == tempo::Setting::Origin::builtin &&
                       without_entry.is_known() &&
                       without_entry.value != effective_.limit(&empty_entry, path).value;
  return is_lost || is_one_of(path, {rate_path, burst_path}) ? std::optional(setting)
                                                             : std::nullopt;
}

}  // namespace tempo_admission::policy
