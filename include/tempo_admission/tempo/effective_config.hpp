// Computes the settings that a Tempo installation runs with. A flag overrides tempo.yaml, which
// overrides a default. That precedence, and the rules for which default limits a tenant inherits,
// are implemented only here.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/modules.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/retentions.hpp"
#include "tempo_admission/tempo/setting.hpp"
#include "tempo_admission/tempo/tenant.hpp"
#include "tempo_admission/tempo/text.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {

// A non-owning view of a tempo.yaml, or of a part of one. The spans come from its ConfigContents.
struct ConfigLayer {
  std::span<const Field> fields = {};
  std::span<const Field> zeroed = {};
  std::span<const Field> placeholders = {};
  const Text* text = nullptr;  // null means a complete file that the user wrote entirely
};

[[nodiscard]] inline ConfigLayer make_config_layer(const ConfigContents& contents,
                                                   const Text* text = nullptr) {
  return {contents.fields, contents.zeroed, contents.placeholders, text};
}

// Everything that is known about one Tempo installation. It does not own the data it points to.
struct ConfigSources {
  Version version = default_version;
  // False if the actual Tempo release may have other defaults than `version`.
  bool has_known_defaults = true;
  std::vector<ConfigLayer> layers = {};             // A later layer overrides an earlier one.
  std::span<const TempoContainer> containers = {};  // empty if the flags are unknown
  const OverridesJudgement* overrides = nullptr;    // null if the overrides file is not available
  // The overrides file's name, which is compared with the path in tempo.yaml to see whether Tempo
  // reads the file. Empty if no such comparison is needed.
  std::string_view overrides_name = {};
  std::string_view missing_config_reason = "tempo.yaml is not known";
  // Given a field that the user has not set, returns why it may be set in an input that could not
  // be read, such as a missing values file. Returns an empty string if the field is certainly
  // unset.
  std::function<std::string_view(std::string_view field)> doubt_about = {};
};

inline constexpr std::string_view overrides_path_field = "overrides.per_tenant_override_config";

// Looks up the values that Tempo runs with. A returned `Setting` points into the `ConfigSources`
// and into the `field` argument of the call, so both must outlive it.
class EffectiveConfig {
 public:
  explicit EffectiveConfig(ConfigSources sources) : sources_(std::move(sources)) {}

  [[nodiscard]] Version version() const { return sources_.version; }
  [[nodiscard]] bool has_config() const { return !sources_.layers.empty(); }

  // Returns the effective value of a tempo.yaml field. If several containers use the field and set
  // its flag, the first one wins.
  [[nodiscard]] Setting value(std::string_view field) const;
  // Returns the value of the field's flag from each container that sets it and uses the field.
  [[nodiscard]] std::vector<Setting> flag_settings_for(std::string_view field) const;
  // Returns a tenant's effective limit, such as "ingestion.rate_limit_bytes". `block` is the
  // tenant's entry in the overrides file, or null if it has none. For the retention, use
  // retentions() instead.
  [[nodiscard]] Setting limit(const Tenant* block, std::string_view field) const;
  // Returns whether a tenant gets this limit from `overrides.defaults` if its entry in the
  // overrides file omits it.
  [[nodiscard]] bool inherits_default(std::string_view field) const;
  // Returns whether Tempo uses the default of this limit for all tenants, even if a tenant's entry
  // in the overrides file sets it.
  [[nodiscard]] static bool ignores_tenant_overrides(std::string_view field);
  // Returns whether Tempo's user-configurable overrides API can replace this limit.
  [[nodiscard]] static bool is_user_configurable(std::string_view limit);
  [[nodiscard]] Retentions retentions() const;

  // Returns whether some process runs at least one of `modules`. If no containers are known, the
  // `target` in tempo.yaml decides.
  [[nodiscard]] bool runs(Modules modules) const;
  [[nodiscard]] bool is_single_binary() const;
  [[nodiscard]] Setting multitenancy() const;
  // Returns whether every process enables legacy overrides, which Tempo 3 needs to load tenants in
  // the flat format.
  [[nodiscard]] bool allows_flat_tenants() const;
  // Returns whether some command-line argument is a variable, which may expand to any flag. The
  // other methods assume that it does not.
  [[nodiscard]] bool has_unknown_flags() const;

 private:
  // Returns the containers, or one placeholder without flags if none is known.
  [[nodiscard]] std::span<const TempoContainer> processes() const;
  [[nodiscard]] Modules modules_of_process(const TempoContainer& process) const;
  [[nodiscard]] Setting setting_in_container(const TempoContainer& process,
                                             std::string_view field) const;
  [[nodiscard]] std::string_view doubt_about(std::string_view field) const;

  // Each of these three returns nullopt if its source does not set the field.
  [[nodiscard]] std::optional<Setting> setting_from_flag(const TempoContainer& process,
                                                         std::string_view field) const;
  [[nodiscard]] std::optional<Setting> setting_from_file(std::string_view field) const;
  [[nodiscard]] std::optional<Setting> setting_from_tenant(const Tenant& block,
                                                           std::string_view field) const;
  // Expands the variables in `raw_value` with the literal values from the pod spec's `env`. Returns
  // nullopt if a variable has no such value, or if the containers that use the field disagree.
  [[nodiscard]] std::optional<Setting> setting_with_pod_variables_expanded(
      const std::string* raw_value, std::string_view field, Position position) const;
  [[nodiscard]] Setting setting_from_file_or_default(std::string_view field) const;

  [[nodiscard]] Setting tenant_limit_from_config_field(const std::string& field) const;
  [[nodiscard]] bool workers_apply_retention() const;
  void set_compactor_or_worker_retention(Retentions& result) const;
  void add_tenant_retentions(Retentions& result) const;
  [[nodiscard]] std::string_view explain_why_tenants_may_be_missing(const Setting& path) const;

  ConfigSources sources_;
};

}  // namespace tempo_admission::tempo
