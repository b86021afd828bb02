// Looks up what a Tempo runs with: a flag, else tempo.yaml, else Tempo's default.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>
#include "policy/change/keeping.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/tenant.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::policy {

// A tempo.yaml, or a part of one, as it was read. Borrows all of it.
struct ConfigLayer {
  const std::vector<tempo::Field>* fields = nullptr;
  const std::vector<tempo::Field>* zeroed = nullptr;
  const std::vector<tempo::Field>* placeholders = nullptr;
  const Text* text = nullptr;  // null: the user has written all of it, and it is whole
};

// Borrows all that it is given.
class Settings {
 public:
  // A later layer wins. `without_config` says why nothing is known if there is none.
  Settings(const Setup& setup, std::vector<ConfigLayer> layers, tempo::Version version,
           std::string without_config);

  [[nodiscard]] const Setup& setup() const { return setup_; }
  [[nodiscard]] tempo::Version version() const { return version_; }
  [[nodiscard]] bool has_config() const { return !layers_.empty(); }
  // Why something that was not read may set this field; empty if nothing can.
  [[nodiscard]] const std::string& doubt_about(std::string_view field) const;

  // What the file sets; nullopt if it is silent. `field` must outlive the result.
  [[nodiscard]] std::optional<Setting> written(std::string_view field) const;
  // The value that takes effect. `flag` is empty for a field that has none.
  [[nodiscard]] Setting effective(std::string_view field, std::string_view flag = {}) const;
  // What a tenant's block sets; nullopt if it is silent.
  [[nodiscard]] std::optional<Setting> written(const tempo::Tenant& tenant,
                                               std::string_view field) const;

 private:
  [[nodiscard]] std::optional<Setting> in_layer(const ConfigLayer& layer,
                                                std::string_view field) const;
  [[nodiscard]] std::optional<Setting> by_flag(std::string_view field, std::string_view flag) const;
  [[nodiscard]] Setting of_value(const tempo::FieldValue& value) const;
  [[nodiscard]] Setting from_environment(std::string text, Position position) const;

  const Setup& setup_;
  std::vector<ConfigLayer> layers_;
  tempo::Version version_;
  std::string doubt_about_all_;
};

}  // namespace tempo_admission::policy
