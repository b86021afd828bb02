// What a tenant without an entry gets: the defaults of tempo.yaml, or else Tempo's own.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/readings.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/setting.hpp"
#include "tempo_admission/tempo/tenant.hpp"
#include "tempo_admission/tempo/text.hpp"

namespace tempo_admission::policy {

// A limit as --keep-defaults writes it into an entry.
struct WrittenDefault {
  std::string_view path;
  std::string_view flat_name;
  std::string text;
};

// Borrows all that it is given. `text` is null if tempo.yaml is in the reviewed object.
class DefaultLimits {
 public:
  DefaultLimits(const ConfigMapUnderRule& config_map, const ReadConfig& config,
                const tempo::Text* text = nullptr);

  // Tempo's own rate, burst and caps, as far as tempo.yaml leaves them alone. Empty without
  // --keep-defaults, and if one of them is not known.
  [[nodiscard]] std::vector<WrittenDefault> built_in() const;

  // One warning for all defaults above a limit that is for every tenant. Only `check` and `scan`
  // get it, because no write of the tenants causes it.
  [[nodiscard]] std::optional<Diagnostic> above_limits(
      const std::vector<tempo::Tenant>& tenants) const;

 private:
  [[nodiscard]] tempo::Setting value_of(std::string_view path) const;
  [[nodiscard]] bool reach_a_tenant(const std::vector<tempo::Tenant>& tenants) const;

  const ConfigMapUnderRule& config_map_;
  const tempo::Text* text_;
  tempo::EffectiveConfig config_;
};

}  // namespace tempo_admission::policy
