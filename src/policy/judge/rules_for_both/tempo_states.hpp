// One Tempo before and after a write, as far as its defaults and its entries are known.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/readings.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

enum class Side : bool { stored, written };

// Each file comes from the object, else from its neighbour, else from the setup, and is read only
// on demand. Borrows the rules' views of the object, of which one may be null.
class TempoStates {
 public:
  TempoStates(const ConfigMapUnderRule* of_config, const ConfigMapUnderRule* of_tenants)
      : of_config_(of_config), of_tenants_(of_tenants) {}

  // Returns null unless the file is known, and Tempo may load it.
  [[nodiscard]] const ReadConfig* config(Side side);
  // Returns none if they are not known.
  [[nodiscard]] const std::vector<tempo::Tenant>& entries(Side side);

  // The key of the file at which findings are reported.
  [[nodiscard]] std::string key() const;
  [[nodiscard]] bool holds_config() const { return of_config_ != nullptr; }
  [[nodiscard]] const ConfigMapUnderRule& subject() const {
    return holds_config() ? *of_config_ : *of_tenants_;
  }

 private:
  [[nodiscard]] const ReadConfig* config_of_setup();

  const ConfigMapUnderRule* of_config_;
  const ConfigMapUnderRule* of_tenants_;
  std::optional<ReadConfig> config_of_setup_;
  tempo::SharedJudgement entries_of_setup_;
};

}  // namespace tempo_admission::policy
