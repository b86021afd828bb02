// All that decides whether the traces that a Tempo has stored stay, and can be read. Knows nothing
// of changes or findings.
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
  std::vector<Setting> address = {};  // in that backend: bucket and prefix, or the path
  Setting endpoint = {};
  bool is_plain_http = false;
  bool is_on_no_volume = false;  // the pods are known, and their local path is on none
  Setting volume = {};           // that holds the local path; an empty text if none does
  std::optional<Setting> storage_class = {};  // of that volume, if it is known
  Setting claims = {};                        // their number, if the volume is a claim of each pod
  bool deletes_spare_claims = false;
  std::string bundled_store = {};  // that holds the bucket
  Setting multitenancy = {};
  std::map<std::string, Setting> tenant_ids = {};  // these two as in Setup
  std::set<std::string> replaced_names = {};
};

// What a Tempo with these files runs with, given the flags and the gaps of its setup. Borrows the
// setup.
[[nodiscard]] tempo::EffectiveConfig effective_config(tempo::ConfigSources files,
                                                      const Setup& setup);

// An upper bound of what it takes to find and compare the retentions. `tenants` may be null.
[[nodiscard]] std::uint64_t instructions_for_retentions(const tempo::OverridesJudgement* tenants,
                                                        const Setup& setup);

// The result borrows from the files and from the setup.
[[nodiscard]] RetentionAndStorage retention_and_storage(tempo::ConfigSources files,
                                                        const Setup& setup);

}  // namespace tempo_admission::policy
