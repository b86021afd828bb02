#include "check/limits/possible_configs.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "check/limits/limit_text.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/check/tenant_limits.hpp"
#include "tempo_admission/tempo/config.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/directories.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/retentions.hpp"
#include "tempo_admission/tempo/setting.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/tenant.hpp"
#include "tempo_admission/tempo/text.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {
namespace {

// Turns each "KEY" of a map setting into "KEY: VALUE". The setting lists only the keys, and the
// values are separate fields of the tenant.
void append_values_to_map_keys(const tempo::Tenant& block, const tempo::Field& map,
                               tempo::Setting& setting) {
  for (std::string& key : std::get<std::vector<std::string>>(setting.value.value()))
    if (const auto* entry = block.field(map.path + '.' + key)) key += ": " + entry->value.text;
}

// Returns a tenant's retention. `block` is the tenant's entry in the overrides file, or null if it
// has none. A made-up entry, which has no position in the file, counts as omitting the retention.
const tempo::Setting& retention_for(const tempo::Tenant* block,
                                    const tempo::Retentions& retentions) {
  static const tempo::TenantBlock without_retention;
  if (block == nullptr) return retentions.retention_for_tenant_entry(&retentions.defaults);
  return retentions.retention_for_tenant_entry(
      block->position.known() ? retentions.find_tenant_block(block->name) : &without_retention);
}

}  // namespace

PossibleConfigs::PossibleConfigs(const ResolvedInstallation& installed,
                                 tempo::ConfigSettings process,
                                 const std::vector<tempo::Version>& versions)
    : installed_(installed), process_(std::move(process)) {
  for (const tempo::Text& text : installed.setup.texts) {
    const bool is_config = text.format == tempo::TextFormat::config;
    if (text.is_whole && !text.is_secret)
      (is_config ? config_texts_ : overrides_texts_).push_back(&text);
  }
  process_.containers = installed.setup.containers;
  process_.legacy_overrides =
      tempo::EffectiveConfig({.containers = process_.containers}).allows_flat_tenants();
  read_overrides(read_configs(versions));
  for (PossibleConfig& possible : configs_) possible.retentions = possible.config.retentions();
}

// Adds a configuration for each combination of a Tempo version and a tempo.yaml that this version
// loads. Returns the versions that load at least one.
std::vector<tempo::Version> PossibleConfigs::read_configs(
    const std::vector<tempo::Version>& versions) {
  std::vector<tempo::Version> loading;
  for (const tempo::Version version : versions) {
    process_.version = version;
    bool loads = !has_config() && add_config_if_tempo_accepts(nullptr);
    for (const tempo::Text* text : config_texts_) loads |= add_config_if_tempo_accepts(text);
    if (loads) loading.push_back(version);
  }
  loads_config_ = !loading.empty();
  if (!loads_config_) add(nullptr);
  return loading;
}

bool PossibleConfigs::add_config_if_tempo_accepts(const tempo::Text* text) {
  if (text != nullptr && tempo::judge_config(text->bytes, process_).tempo_accepts == false)
    return false;
  add(text);
  return true;
}

void PossibleConfigs::add(const tempo::Text* text) {
  tempo::ConfigSources sources{.version = process_.version,
                               .has_known_defaults = has_known_defaults(process_.fit),
                               .containers = process_.containers,
                               .overrides = &overrides_};
  if (text != nullptr)
    sources.layers.push_back(make_config_layer(
        contents_.emplace_back(tempo::config_contents(text->bytes, process_)), text));
  configs_.push_back({tempo::EffectiveConfig(std::move(sources))});
  process_.legacy_overrides |= configs_.back().config.allows_flat_tenants();
}

void PossibleConfigs::read_overrides(std::vector<tempo::Version> versions) {
  if (!versions.empty()) process_.version = versions.back();
  std::erase(versions, process_.version);
  const std::string_view text =
      overrides_texts_.empty() ? std::string_view("overrides: {}") : overrides_texts_.back()->bytes;
  overrides_ = tempo::judge_overrides_of_any(text, {process_}, versions);
  overrides_.hides_tenants |= overrides_texts_.empty();
}

Limit PossibleConfigs::effective_limit(const PossibleConfig& possible, const tempo::Tenant* block,
                                       std::string_view path) const {
  const bool is_retention = path == retention_limit;
  tempo::Setting setting =
      is_retention ? retention_for(block, possible.retentions) : possible.config.limit(block, path);
  const bool is_from_block = setting.origin == tempo::Setting::Origin::tenant;
  const tempo::Field* field = block != nullptr ? block->field(path) : nullptr;
  if (is_from_block && field != nullptr && field->value.is_map)
    append_values_to_map_keys(*block, *field, setting);
  Limit limit = is_retention ? retention_from_setting(setting) : limit_from_setting(path, setting);
  const tempo::Text* text = is_from_block ? overrides_texts_.back() : setting.layer;
  if (text != nullptr && limit.from != Limit::From::unknown)
    limit.place = installed_.place_of(*text, setting.position);
  return limit;
}

// If the tenant's entry `block` sets the limit, records that in `limit.from`. An explicit zero
// counts as set, even though it makes Tempo fall back to another value.
void PossibleConfigs::mark_if_set_by_tenant(const tempo::Tenant& block, std::string_view path,
                                            Limit& limit) const {
  const tempo::Field* field = block.field(path);
  const bool is_set_by_tenant = limit.from == Limit::From::tenant;
  const bool selects_fallback = !is_set_by_tenant && field != nullptr &&
                                limit.from != Limit::From::unknown &&
                                !tempo::EffectiveConfig::ignores_tenant_overrides(path);
  if (selects_fallback)
    limit.place = installed_.place_of(*overrides_texts_.back(), field->value.position);
  if (is_set_by_tenant || selects_fallback)
    limit.from = block.name == "*" ? Limit::From::wildcard : Limit::From::tenant;
}

bool PossibleConfigs::is_enabled(std::string_view field) const {
  return !configs_.empty() && std::ranges::all_of(configs_, [&](const PossibleConfig& possible) {
    return possible.config.value(field).is_on();
  });
}

bool PossibleConfigs::lacks_persistent_volume() const {
  const auto& containers = process_.containers;
  if (!installed_.setup.gaps.empty() || !has_config() || !loads_config_ || containers.empty())
    return false;
  return std::ranges::all_of(configs_, [&](const PossibleConfig& possible) {
    const tempo::Setting backend = possible.config.value("storage.trace.backend");
    const tempo::Setting path = possible.config.value("storage.trace.local.path");
    return backend.is_known() && backend.text == "local" && path.is_known() &&
           std::ranges::all_of(containers, [&](const TempoContainer& container) {
             return tempo::is_directory_ephemeral(path.text, container);
           });
  });
}

std::optional<Limit> PossibleConfigs::limit(const tempo::Tenant* block,
                                            std::string_view path) const {
  const std::string in_defaults = "overrides.defaults." + std::string(path);
  std::optional<Limit> common;
  for (const PossibleConfig& possible : configs_) {
    if (!tempo::is_config_field(in_defaults, possible.config.version())) continue;
    Limit candidate = effective_limit(possible, block, path);
    if (!common)
      common = std::move(candidate);
    else if (common->value != candidate.value)
      return Limit();
  }
  if (common && block != nullptr) mark_if_set_by_tenant(*block, path, *common);
  return common;
}

}  // namespace tempo_admission::check
