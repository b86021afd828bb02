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
#include "tempo_admission/tempo/text.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::policy {
namespace {

// With their flat names. Source: RegisterFlagsAndApplyDefaults in modules/overrides/config.go of
// Tempo.
constexpr auto ingestion_defaults = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"ingestion.rate_limit_bytes", "ingestion_rate_limit_bytes"},
    {"ingestion.burst_size_bytes", "ingestion_burst_size_bytes"},
    {"ingestion.max_traces_per_user", "max_traces_per_user"},
    {"global.max_bytes_per_trace", "max_bytes_per_trace"},
});

std::string below_defaults(std::string_view path) {
  return "overrides.defaults." + std::string(path);
}

}  // namespace

BuiltInDefaults::BuiltInDefaults(const ConfigMapUnderRule& config_map, const ReadConfig& config,
                                 const tempo::Text* text)
    : config_map_(config_map),
      text_(text),
      config_(effective_config({.version = config.contents.version,
                                .has_known_defaults = !config_map.new_version.is_newer &&
                                                      !config_map.new_version.is_older,
                                .layers = {config.layer()}},
                               config_map.review.setup)) {}

// Tempo's own default is known only if all versions that may run have the same.
tempo::Setting BuiltInDefaults::value_of(std::string_view path) const {
  if (text_ != nullptr && text_->is_secret) return {.missing = "it is in a Secret"};
  tempo::Setting value = config_.limit(nullptr, path);
  if (value.origin != tempo::Setting::Origin::builtin) return value;
  const auto differs = [&](tempo::Version version) {
    const auto other = tempo::config_default(below_defaults(path), version);
    return other && value.value != other->value.value;
  };
  const auto& chosen = config_map_.new_version;
  if (differs(chosen.version) || std::ranges::any_of(chosen.others, differs))
    value.missing = "the version is not known";
  return value;
}

std::vector<WrittenDefault> BuiltInDefaults::for_entry() const {
  std::vector<WrittenDefault> all;
  if (!config_map_.review.terms.keeps_defaults) return all;
  for (const auto& [path, flat_name] : ingestion_defaults) {
    const tempo::Setting value = value_of(path);
    if (value.origin == tempo::Setting::Origin::file) continue;
    if (!value.is_known()) return {};
    if (value.number > 0) all.push_back({path, flat_name, std::to_string(value.number)});
  }
  return all;
}

}  // namespace tempo_admission::policy
