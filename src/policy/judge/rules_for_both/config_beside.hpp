// The tempo.yaml in the same object as an overrides file: what is wrong with the two together, and
// whether Tempo still reads the tenants that a rule protects. Knows nothing of the tenants' limits.
#pragma once

#include <string>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/readings.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

struct FindingBeside {
  Diagnostic what;
  bool was_there = false;  // the same tenants had it beside the stored tempo.yaml
};

// The tempo.yaml of the new object; null if it has none that Tempo may load.
[[nodiscard]] const ReadConfig* config_beside(const ConfigMapUnderRule& config_map);

// Of the new object: `tenants` are those in its file `key`.
[[nodiscard]] std::vector<FindingBeside> check_beside_config(
    const ConfigMapUnderRule& config_map, const std::string& key,
    const std::vector<tempo::Tenant>& tenants);

// Refuses an update after which tempo.yaml names another file than the one with the tenants, if the
// rule protects them: Tempo would not read them. A tempo.yaml that Tempo does not load, or none at
// all, changes nothing. Those who may take tenants out of the rule may do this.
void check_still_read(ConfigMapUnderRule& config_map);

// Warns if the update removes the key that tempo.yaml names. The file may move to another volume.
void check_named_file_stays(ConfigMapUnderRule& config_map);

// Sets `enables_legacy` in both versions, unless the policy decides. To the ratchet, turning it off
// is then a change of version.
void read_legacy_setting(ConfigMapUnderRule& config_map);

// True if the new tempo.yaml has Tempo read its tenants from this key.
[[nodiscard]] bool names_key(const ConfigMapUnderRule& config_map, const std::string& key);

}  // namespace tempo_admission::policy
