#include "policy/judge/rules_for_both/default_limits.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/change/retention_and_storage.hpp"
#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/model/limit_value.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/bound_words.hpp"
#include "policy/tenants/field_limits.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/setting.hpp"
#include "tempo_admission/tempo/tenant.hpp"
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

// "15MB" or "unlimited"; nullopt if the value meets the maximum, or is not known.
std::optional<std::string> excess_over(const tempo::FieldValue& max, std::string_view path,
                                       const tempo::Setting& value) {
  if (!value.is_known()) return std::nullopt;
  if (value.number <= 0 && zero_means(path) == ZeroMeans::unlimited) return "unlimited";
  const auto number = static_cast<long double>(value.number);
  if (number <= number_in(max).value_or(number)) return std::nullopt;
  return in_unit_of(max, number, std::to_string(value.number));
}

}  // namespace

DefaultLimits::DefaultLimits(const ConfigMapUnderRule& config_map, const ReadConfig& config,
                             const tempo::Text* text)
    : config_map_(config_map),
      text_(text),
      config_(effective_config({.version = config.contents.version,
                                .has_known_defaults = !config_map.new_version.is_newer &&
                                                      !config_map.new_version.is_older,
                                .layers = {config.layer()}},
                               config_map.review.setup)) {}

// Tempo's own default is known only if all versions that may run have the same.
tempo::Setting DefaultLimits::value_of(std::string_view path) const {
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

std::vector<WrittenDefault> DefaultLimits::built_in() const {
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

bool DefaultLimits::reach_a_tenant(const std::vector<tempo::Tenant>& tenants) const {
  const auto has_entry = [&](std::string_view name) {
    return std::ranges::count(tenants, name, &tempo::Tenant::name) > 0;
  };
  const bool are_all_listed =
      has_entry("*") || (!config_.multitenancy().may_be_on() && has_entry("single-tenant"));
  return !are_all_listed && value_of("ingestion.burst_size_bytes").may_be_on() &&
         value_of("ingestion.rate_limit_bytes").may_be_on();
}

std::optional<Diagnostic> DefaultLimits::above_limits(
    const std::vector<tempo::Tenant>& tenants) const {
  const bool is_in_webhook = config_map_.review.terms.asker != Asker::command;
  if (is_in_webhook || config_map_.rule.limits.empty() || !reach_a_tenant(tenants))
    return std::nullopt;
  std::vector<std::string> excesses;
  std::vector<std::string> fields;
  for (const Limit& limit : config_map_.tenant_limits_in(config_map_.rule.mode)) {
    if (!limit.max || !limit.tenants.empty() || is_one_of(below_defaults(limit.path), fields))
      continue;
    const auto excess = excess_over(*limit.max, limit.path, value_of(limit.path));
    if (!excess) continue;
    excesses.push_back(limit.path + " is " + *excess + " (at most " + limit.max->text + ")");
    fields.push_back(below_defaults(limit.path));
  }
  if (fields.empty()) return std::nullopt;
  Diagnostic what =
      diagnostic(code::configmap_defaults_above_limit, {},
                 "tenants without an entry get more than the policy allows: " + joined(excesses),
                 "set '" + joined(fields, "' and '") + "' within the limit");
  what.offending_value = joined(excesses);
  what.hint_paths = std::move(fields);
  return what;
}

}  // namespace tempo_admission::policy
