// A tenant's entry in the overrides file replaces Tempo's default limits. The offline command
// `check --fix --keep-defaults` therefore copies the defaults into the user's entries. This file
// looks up the defaults that are built into Tempo.
#include "policy/judge/rules_for_both/built_in_defaults.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/change/retention_and_storage.hpp"
#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/readings.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/setting.hpp"
#include "tempo_admission/tempo/tenant.hpp"
#include "tempo_admission/tempo/text.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::policy {
namespace {

// Each pair has the path of one of Tempo's tenant limits, and its name in the old, flat format. The
// list comes from RegisterFlagsAndApplyDefaults in modules/overrides/config.go of Tempo.
constexpr auto ingestion_defaults = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"ingestion.rate_limit_bytes", "ingestion_rate_limit_bytes"},
    {"ingestion.burst_size_bytes", "ingestion_burst_size_bytes"},
    {"ingestion.max_traces_per_user", "max_traces_per_user"},
    {"global.max_bytes_per_trace", "max_bytes_per_trace"},
});

// Returns whether this version of Tempo has a built-in default at `path` that is not `expected`.
bool built_in_default_differs(tempo::Version version, std::string_view path,
                              const tempo::Setting& expected) {
  const auto field = tempo::config_default("overrides.defaults." + std::string(path), version);
  if (!field) return false;
  const auto& default_of_version = field->value;
  return expected.value != default_of_version.value;
}

}  // namespace

// `config_` combines tempo.yaml with Tempo's flags and built-in defaults. The defaults are unknown
// if the user's Tempo is older than the known versions, or of a later major version.
BuiltInDefaults::BuiltInDefaults(const ConfigMapUnderRule& config_map, const ReadConfig& config,
                                 const tempo::Text* config_source)
    : config_map_(config_map),
      config_source_(config_source),
      config_(
          effective_config({.version = config.contents.version,
                            .has_known_defaults = has_known_defaults(config_map.new_version.fit),
                            .layers = {config.layer()}},
                           config_map.review.setup)) {}

// Returns the value that Tempo uses at `path` for a tenant without an entry. If the value is
// unknown, `missing` says why. A built-in default is known only if all versions of Tempo that may
// be running agree on it.
tempo::Setting BuiltInDefaults::effective_default(std::string_view path) const {
  if (config_source_ != nullptr && config_source_->is_secret)
    return {.missing = "it is in a Secret"};
  const tempo::Tenant* const no_entry = nullptr;
  tempo::Setting setting = config_.limit(no_entry, path);
  if (setting.origin != tempo::Setting::Origin::builtin) return setting;
  const auto differs = [&](tempo::Version version) {
    return built_in_default_differs(version, path, setting);
  };
  const auto& chosen_version = config_map_.new_version;
  if (differs(chosen_version.version) ||
      std::ranges::any_of(chosen_version.other_versions, differs))
    setting.missing = "the version is not known";
  return setting;
}

// Returns the defaults to write into a tenant's entry, or none without `--keep-defaults`.
std::vector<WrittenDefault> BuiltInDefaults::for_entry() const {
  std::vector<WrittenDefault> defaults;
  if (!config_map_.review.terms.keeps_defaults) return defaults;
  for (const auto& [path, flat_name] : ingestion_defaults) {
    const tempo::Setting setting = effective_default(path);
    // The caller itself copies the defaults that tempo.yaml sets.
    if (setting.origin == tempo::Setting::Origin::file) continue;
    // Write all defaults or none. An entry with a rate but no maximum trace size, for example,
    // would accept traces of any size.
    if (!setting.is_known()) return {};
    const auto value_as_integer = setting.number;
    // A zero need not be written, because an entry gets zero for a limit that it omits.
    if (value_as_integer > 0)
      defaults.push_back(
          {.path = path, .flat_name = flat_name, .text = std::to_string(value_as_integer)});
  }
  return defaults;
}

}  // namespace tempo_admission::policy
