// Computes the effective configurations that an installation may have: one for each possible
// combination of Tempo version and chart release.
#pragma once

#include <deque>
#include <optional>
#include <string_view>
#include <vector>
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/check/tenant_limits.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/retentions.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/tenant.hpp"
#include "tempo_admission/tempo/text.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {

// The installation must outlive this object. Files in a Secret are treated as unknown, so that
// their values are never shown.
class PossibleConfigs {
 public:
  // `versions` are the Tempo versions that may run, in ascending order.
  PossibleConfigs(const ResolvedInstallation& installed, tempo::ConfigSettings process,
                  const std::vector<tempo::Version>& versions);
  PossibleConfigs(const PossibleConfigs&) = delete;
  PossibleConfigs& operator=(const PossibleConfigs&) = delete;

  [[nodiscard]] bool has_config() const { return !config_texts_.empty(); }
  [[nodiscard]] bool has_multiple_overrides_files() const { return overrides_texts_.size() > 1; }
  [[nodiscard]] bool can_tempo_run_with_files() const {
    return loads_config_ && overrides_.tempo_runs != false && overrides_.is_complete;
  }
  [[nodiscard]] const tempo::OverridesJudgement& overrides() const { return overrides_; }

  // Returns a tenant's effective limit at `path`. `block` is the tenant's entry in the overrides
  // file, or null if it has none. The limit is unknown unless all possible configurations agree.
  // Returns nullopt if none of their Tempo versions has this limit.
  [[nodiscard]] std::optional<Limit> limit(const tempo::Tenant* block, std::string_view path) const;

  // Returns true if this field of tempo.yaml is true or above zero in all configurations.
  [[nodiscard]] bool is_enabled(std::string_view field) const;

  // Returns true if all configurations store traces in a local directory that is not on a
  // persistent volume in any container. Returns false if anything about the installation is
  // unknown.
  [[nodiscard]] bool lacks_persistent_volume() const;

 private:
  struct PossibleConfig {
    tempo::EffectiveConfig config;
    tempo::Retentions retentions = {};
  };

  void mark_if_set_by_tenant(const tempo::Tenant& block, std::string_view path, Limit& limit) const;
  std::vector<tempo::Version> read_configs(const std::vector<tempo::Version>& versions);
  bool add_config_if_tempo_accepts(const tempo::Text* text);
  void add(const tempo::Text* text);
  void read_overrides(std::vector<tempo::Version> versions);
  [[nodiscard]] Limit effective_limit(const PossibleConfig& possible, const tempo::Tenant* block,
                                      std::string_view path) const;

  const ResolvedInstallation& installed_;
  tempo::ConfigSettings process_;
  std::vector<const tempo::Text*> config_texts_;  // alternative complete tempo.yaml files
  std::vector<const tempo::Text*> overrides_texts_;
  std::deque<tempo::ConfigContents> contents_;
  tempo::OverridesJudgement overrides_;
  std::vector<PossibleConfig> configs_;
  bool loads_config_ = false;
};

}  // namespace tempo_admission::check
