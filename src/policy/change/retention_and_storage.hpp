// RetentionAndStorage has all settings that decide whether stored traces stay and can be read. It
// knows nothing of changes or findings.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/retentions.hpp"
#include "tempo_admission/tempo/setting.hpp"

namespace tempo_admission::policy {

using tempo::for_ever;
using tempo::Setting;
using tempo::TenantBlock;

struct RetentionAndStorage : tempo::Retentions {
  Setting backend = {};
  std::vector<Setting> address = {};  // This has the bucket and prefix, or the path.
  Setting endpoint = {};
  bool is_plain_http = false;
  bool is_on_no_volume = false;  // The pods are known, and their local path is on no volume.
  Setting volume = {};  // This volume holds the local path. Its text is empty if none does.
  std::optional<Setting> storage_class = {};  // This is the class of that volume, if it is known.
  Setting claims = {};  // This counts the PersistentVolumeClaims, if each pod has its own.
  bool deletes_spare_claims = false;  // Scaling down deletes the claims of the removed pods.
  std::string bundled_store = {};     // This store holds the bucket, and is removed with Tempo.
  Setting multitenancy = {};
  // The gateway of tempo-operator replaces a tenant's name with an ID. This maps names to IDs.
  std::map<std::string, Setting> tenant_ids = {};
  // Tempo never sees these keys of `tenant_ids`, because no tenant has one of them as its ID.
  std::set<std::string> replaced_names = {};
};

// Returns what a Tempo with these files runs with, given the setup's flags and what it leaves
// unknown. The result borrows the setup.
[[nodiscard]] tempo::EffectiveConfig effective_config(tempo::ConfigSources files,
                                                      const Setup& setup);

// Returns at most how many CPU instructions it takes to find and compare the retentions. `tenants`
// may be null.
[[nodiscard]] std::uint64_t instructions_for_retentions(const tempo::OverridesJudgement* tenants,
                                                        const Setup& setup);

// The result borrows from the files and from the setup.
[[nodiscard]] RetentionAndStorage retention_and_storage(tempo::ConfigSources files,
                                                        const Setup& setup);

}  // namespace tempo_admission::policy
