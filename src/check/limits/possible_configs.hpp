// The effective configurations that an installation may have: one for each version of Tempo and
// release of its chart that may run.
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

// Borrows the installation. Files in a Secret count as unknown, so that no value of theirs is
// shown.
class PossibleConfigs {
 public:
  // `versions` are those that may run, ascending.
  PossibleConfigs(const ResolvedInstallation& installed, tempo::ConfigSettings process,
                  const std::vector<tempo::Version>& versions);
  PossibleConfigs(const PossibleConfigs&) = delete;
  PossibleConfigs& operator=(const PossibleConfigs&) = delete;

  [[nodiscard]] bool has_config() const { return !config_texts_.empty(); }
  [[nodiscard]] bool has_several_overrides() const { return overrides_texts_.size() > 1; }
  [[nodiscard]] bool does_tempo_run() const {
    return loads_config_ && overrides_.tempo_runs != false && overrides_.is_complete;
  }
  [[nodiscard]] const tempo::OverridesJudgement& overrides() const { return overrides_; }

  // What a tenant with this block gets, or one without. It is unknown unless all configurations
  // agree, and nullopt if no version has the limit.
  [[nodiscard]] std::optional<Limit> limit(const tempo::Tenant* block, std::string_view path) const;

  // Whether this switch or number of tempo.yaml is above zero in all configurations.
  [[nodiscard]] bool is_enabled(std::string_view field) const;

  // Whether all configurations store the traces in a local directory that no container has on a
  // persistent volume. It is false if anything about the installation is unknown.
  [[nodiscard]] bool lacks_persistent_volume() const;

 private:
  struct PossibleConfig {
    tempo::EffectiveConfig config;
    tempo::Retentions retentions = {};
  };

  void attribute_to_tenant(const tempo::Tenant& block, std::string_view path, Limit& limit) const;
  std::vector<tempo::Version> read_configs(const std::vector<tempo::Version>& versions);
  bool add_if_loaded(const tempo::Text* text);
  void add(const tempo::Text* text);
  void read_overrides(std::vector<tempo::Version> versions);
  [[nodiscard]] Limit effective_limit(const PossibleConfig& one, const tempo::Tenant* block,
                                      std::string_view path) const;

  const ResolvedInstallation& installed_;
  tempo::ConfigSettings process_;
  std::vector<const tempo::Text*> config_texts_;  // whole alternatives
  std::vector<const tempo::Text*> overrides_texts_;
  std::deque<tempo::ConfigContents> contents_;
  tempo::OverridesJudgement overrides_;
  std::vector<PossibleConfig> configs_;
  bool loads_config_ = false;
};

}  // namespace tempo_admission::check
