// What one Tempo runs with. Only this class knows that a flag wins over tempo.yaml and the file
// over a default, and what a tenant inherits. Knows nothing of where the files are from.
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

// A tempo.yaml, or a part of one, with the members of its ConfigContents. Borrows all of it.
struct ConfigLayer {
  std::span<const Field> fields = {};
  std::span<const Field> zeroed = {};
  std::span<const Field> placeholders = {};
  const Text* text = nullptr;  // null: the user has written all of it, and it is whole
};

[[nodiscard]] inline ConfigLayer make_config_layer(const ConfigContents& contents,
                                                   const Text* text = nullptr) {
  return {contents.fields, contents.zeroed, contents.placeholders, text};
}

// All that is known of one Tempo. Borrows what it refers to.
struct ConfigSources {
  Version version = default_version;
  bool has_known_defaults = true;        // false: the release may have others than `version`
  std::vector<ConfigLayer> layers = {};  // a later one wins
  std::span<const TempoContainer> containers = {};  // empty: no flag is known
  const OverridesJudgement* overrides = nullptr;    // null: that file is not at hand
  // Its name, if only the path in tempo.yaml can say whether Tempo reads it; else empty.
  std::string_view overrides_name = {};
  std::string_view missing_config_reason = "tempo.yaml is not known";
  // Why something that was not read may set a field which the user has not written; empty if
  // nothing can.
  std::function<std::string_view(std::string_view field)> doubt_about = {};
};

inline constexpr std::string_view overrides_path_field = "overrides.per_tenant_override_config";

// A result borrows from the sources, and from the `field` that was asked for.
class EffectiveConfig {
 public:
  explicit EffectiveConfig(ConfigSources sources) : sources_(std::move(sources)) {}

  [[nodiscard]] Version version() const { return sources_.version; }
  [[nodiscard]] bool has_config() const { return !sources_.layers.empty(); }

  // A field of tempo.yaml. Of the containers that use the field, the first with its flag decides.
  [[nodiscard]] Setting value(std::string_view field) const;
  // The field's flag in each container that has it, and uses the field.
  [[nodiscard]] std::vector<Setting> flag_settings_for(std::string_view field) const;
  // A limit ("ingestion.rate_limit_bytes") of a tenant with this block, or with none. For how long
  // traces stay, ask retentions().
  [[nodiscard]] Setting limit(const Tenant* block, std::string_view field) const;
  // Whether a block that omits this limit gets the value of overrides.defaults.
  [[nodiscard]] bool inherits_default(std::string_view field) const;
  // Whether this limit is the same for all tenants, whatever their blocks say.
  [[nodiscard]] static bool ignores_tenant_overrides(std::string_view field);
  // Whether Tempo's API for overrides can replace this limit.
  [[nodiscard]] static bool is_user_configurable(std::string_view limit);
  [[nodiscard]] Retentions retentions() const;

  // Whether some process runs one of these. Without containers, the file's target decides.
  [[nodiscard]] bool runs(Modules any) const;
  [[nodiscard]] bool is_single_binary() const;
  [[nodiscard]] Setting multitenancy() const;
  // Whether every process of Tempo 3 loads tenants in the flat format.
  [[nodiscard]] bool allows_flat_tenants() const;
  // Whether a variable in place of an argument may become any flag. The other answers ignore that.
  [[nodiscard]] bool has_unknown_flags() const;

 private:
  // The containers, or one without flags if none is known.
  [[nodiscard]] std::span<const TempoContainer> processes() const;
  [[nodiscard]] Modules modules_of_process(const TempoContainer& process) const;
  [[nodiscard]] Setting value_in_process(const TempoContainer& process,
                                         std::string_view field) const;
  [[nodiscard]] std::string_view doubt_about(std::string_view field) const;

  // Each of these three is nullopt if its source does not set the field.
  [[nodiscard]] std::optional<Setting> setting_from_flag(const TempoContainer& process,
                                                         std::string_view field) const;
  [[nodiscard]] std::optional<Setting> setting_from_file(std::string_view field) const;
  [[nodiscard]] std::optional<Setting> setting_from_tenant(const Tenant& block,
                                                           std::string_view field) const;
  // What `written` becomes in a file by the pod's literal variables; nullopt unless all processes
  // that use the field get the same value.
  [[nodiscard]] std::optional<Setting> setting_from_literal_variables(const std::string* written,
                                                                      std::string_view field,
                                                                      Position position) const;
  [[nodiscard]] Setting setting_from_file_or_default(std::string_view field) const;

  [[nodiscard]] Setting config_value_as_limit(const std::string& field) const;
  [[nodiscard]] bool workers_apply_retention() const;
  void add_process_retention(Retentions& all) const;
  void add_tenant_retentions(Retentions& all) const;
  [[nodiscard]] std::string_view explain_unknown_tenants(const Setting& path) const;

  ConfigSources sources_;
};

}  // namespace tempo_admission::tempo
