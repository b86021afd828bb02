// Runs the rules for a tenant's values on the defaults in tempo.yaml, in either format.
#include <algorithm>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo/config/rules/config_rule.hpp"
#include "tempo/config/start/start_scene.hpp"
#include "tempo/overrides/tenant_values.hpp"
#include "tempo/rules/rate_limits.hpp"
#include "tempo/rules/rule.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/schema/tempo_fields.hpp"
#include "tempo/strict/types/block_fields.hpp"
#include "tempo_admission/tempo/settings.hpp"

namespace tempo_admission::tempo {
namespace {

struct DefaultLimit {
  const FieldSpec* spec;  // in the format of the file
  std::string path;       // in the table of the fields of tempo.yaml
};

std::vector<DefaultLimit> list_default_limits(Format format) {
  const Schema& schema = Schema::compiled_in();
  const std::string prefix(format == Format::legacy ? "overrides.<legacy>." : defaults_prefix);
  std::vector<DefaultLimit> limits;
  for (const FieldSpec* spec : schema.rows()) {
    if (spec->path.find("[]") != std::string_view::npos) continue;  // a part of a list's value
    const bool is_flat = format == Format::legacy && !spec->legacy_path.empty();
    limits.push_back({is_flat ? schema.legacy().child(spec->legacy_path) : spec,
                      prefix + std::string(is_flat ? spec->legacy_path : spec->path)});
  }
  return limits;
}

const std::vector<DefaultLimit>& default_limits(Format format) {
  static const auto scoped = list_default_limits(Format::scoped);
  static const auto flat = list_default_limits(Format::legacy);
  return format == Format::legacy ? flat : scoped;
}

// Returns nullopt if a name depends on the environment.
std::optional<std::vector<std::string>> defined_forwarders(const ConfigReading& reading) {
  constexpr std::uint64_t for_forwarder = 500;  // instructions
  std::vector<std::string> names;
  for (const yaml::GoNode forwarder : reading.items("distributor.forwarders", for_forwarder)) {
    const yaml::GoNode name = BlockFields(forwarder).last("name");
    if (has_env_syntax(name)) return std::nullopt;
    if (name) names.emplace_back(name.as_string());
  }
  return names;
}

// A single binary has one ingester, whatever the file says.
int replication_factor_of(const ConfigReading& reading) {
  const auto factor = reading.number("ingester.lifecycler.ring.replication_factor");
  if (!factor || *factor <= 1 || !StartScene(reading).runs_in_parts()) return 1;
  return static_cast<int>(std::min<std::int64_t>(*factor, std::numeric_limits<int>::max()));
}

class DefaultsChecker {
 public:
  explicit DefaultsChecker(const ConfigReading& reading)
      : reading_(reading),
        format_(reading.values().has_legacy_overrides() ? Format::legacy : Format::scoped),
        settings_{reading.settings()} {
    defaults_.name = format_ == Format::legacy ? "overrides" : defaults_block;
    settings_.is_multitenant = reading.flag("multitenancy_enabled") || reading.flag("auth_enabled");
    settings_.replication_factor = replication_factor_of(reading);
  }

  void check() {
    auto values = written_values();
    if (auto forwarders = defined_forwarders(reading_))
      settings_.forwarders = *std::move(forwarders);
    else
      std::erase_if(values,
                    [](const WrittenValue& value) { return value.spec->path == "forwarders"; });
    add_values(values, settings_, LimitsOf::defaults, defaults_, reading_.report());
    check_fatal_pairs(defaults_, reading_.version(), format_, LimitsOf::defaults,
                      Path{.name = defaults_.name}, reading_.report());
    for (const FieldSpec* spec : required_rate_limits())
      if (refuses_spans(*spec) && !admits_only_listed_tenants()) report_refused_spans(*spec);
  }

 private:
  [[nodiscard]] std::vector<WrittenValue> written_values() const {
    std::vector<WrittenValue> values;
    for (const auto& [spec, path] : default_limits(format_)) {
      const ConfigValue value = reading_.values().at(path);
      if (value.from != ConfigValue::From::file) continue;
      WrittenValue& written = values.emplace_back(spec, value.row, value.node);
      if (!is_map(spec->type)) continue;
      const auto parts = reading_.values().parts_of(path);
      written.before.assign(parts.begin() + 1, parts.end());
    }
    return values;
  }

  [[nodiscard]] const std::string& path_of(const FieldSpec& limit) const {
    const auto order = [](const DefaultLimit& other) { return other.spec->order; };
    return std::ranges::find(default_limits(format_), limit.order, order)->path;
  }

  // An omitted limit keeps Tempo's built-in value, but a null, even for a whole block, makes it 0.
  [[nodiscard]] bool refuses_spans(const FieldSpec& limit) const {
    const Field* field = defaults_.field(limit.path);
    if (field != nullptr) return !is_positive(field);
    return reading_.values().at(path_of(limit)).from == ConfigValue::From::zero;
  }

  // A default burst of 0 beside an overrides file is the way to stop the tenants that it lacks.
  [[nodiscard]] bool admits_only_listed_tenants() const {
    const Field* burst = defaults_.field(burst_size_path);
    const auto file = reading_.text(reading_.in_form("overrides.per_tenant_override_config"));
    return burst != nullptr && burst->value.text == "0" && settings_.is_multitenant &&
           !file.empty() &&
           std::ranges::count(reading_.settings().files_without_tenants, file) == 0;
  }

  // Each limit gets a finding of its own, because a flag may replace only one of them.
  void report_refused_spans(const FieldSpec& limit) const {
    const std::string path = path_in_file(path_of(limit));
    const std::string name(last_of(path));
    const bool is_null = defaults_.field(limit.path) == nullptr;
    const std::string cause = is_null ? "an empty value (null) sets the default " + name + " to 0"
                                      : "the default " + name + " is not above 0";
    // The hint names no value, because only the policy's rules know the allowed ones.
    const std::string hint = is_null ? "remove the empty key to keep Tempo's own defaults"
                                     : "set it above 0; this limit cannot be turned off";
    const bool has_burst = !refuses_spans(*required_rate_limits().back());
    const bool is_certain =
        !is_stopped_on_purpose(defaults_) && StartScene(reading_).runs(module::distributor);
    reading_.report().add(
        code::overrides_no_rate_limit, reading_.values().place_for(path_of(limit)),
        Path{.name = path}, [&] {
          return Message{cause + ", so " + describe_refusal(has_burst), hint}.with(
              outage_if(is_certain));
        });
  }

  const ConfigReading& reading_;
  Format format_;
  OverridesSettings settings_;
  Tenant defaults_;
};

}  // namespace

void check_default_limits(const ConfigReading& reading) {
  if (reading.values().mentions("overrides")) DefaultsChecker(reading).check();
}

}  // namespace tempo_admission::tempo
