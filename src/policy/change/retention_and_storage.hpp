// A valid change of Tempo's settings can lose stored traces, as with a shorter retention or another
// bucket. RetentionAndStorage collects the settings that matter for this, so that callers can
// compare them before and after a change.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/retentions.hpp"
#include "tempo_admission/tempo/setting.hpp"

namespace tempo_admission::policy {

using tempo::infinite_retention;
using tempo::Setting;
using tempo::TenantBlock;

// The settings that decide whether stored traces stay readable. The base class has each tenant's
// retention. A Setting holds a value (as `text` or `number`), or the reason why the value is
// unknown.
struct RetentionAndStorage : tempo::Retentions {
  Setting backend = {};                  // This is "s3", "gcs", "azure" or "local".
  std::vector<Setting> address = {};     // This has the bucket and prefix, or the local path.
  Setting endpoint = {};                 // This is the host of the object store.
  bool is_plain_http = false;            // The S3 endpoint is used without TLS.
  std::vector<EnvSource> env_from = {};  // These may set the variables in the settings above.

  // The members of this group are for the backend "local".
  bool has_no_volume = false;  // It is certain that no volume holds the path.
  Setting volume = {};         // The name of the volume that holds the path, if one is known.
  Setting mount = {};          // The path at which that volume is mounted.
  // Identifies the volume and the directory on it that hold the traces, however they are mounted.
  std::string directory_on_volume = {};
  std::optional<Setting> storage_class = {};  // This is the class of that volume, if it is known.
  Setting claims = {};  // This counts the PersistentVolumeClaims, if each pod has its own.
  bool deletes_claims_on_scale_down =
      false;  // Scaling down deletes the claims of the removed pods.

  // This is set if Tempo's Helm chart also installs the object store (MinIO).
  std::string bundled_store = {};

  // A major version that is newer than the records may have other defaults, and other fields.
  bool is_of_unknown_major = false;

  Setting multitenancy = {};  // This says whether Tempo stores each tenant's traces separately.
  // The gateway of tempo-operator replaces a tenant's name, such as "shop", with an ID. Tempo then
  // stores the traces under the ID. This maps names to IDs.
  std::map<std::string, Setting> tenant_ids = {};
  // The tenant names that the gateway replaces with IDs. Tempo stores no traces under these names.
  std::set<std::string> tenant_names_replaced_by_gateway = {};
};

// Returns the values that Tempo really uses: a flag wins over the files, and the files win over the
// defaults. `setup` describes Tempo's containers, with their flags and volumes. The setup must
// outlive the result.
[[nodiscard]] tempo::EffectiveConfig effective_config(tempo::ConfigSources files,
                                                      const Setup& setup);

// Estimates the CPU instructions for finding and comparing all tenants' retentions.
// `tenants` is the parsed overrides file, or null if there is none.
[[nodiscard]] std::uint64_t estimate_retention_cpu_cost(const tempo::OverridesJudgement* tenants,
                                                        const Setup& setup);

// Collects the settings of one Tempo installation. The parsed files and the setup must outlive the
// result.
[[nodiscard]] RetentionAndStorage collect_retention_and_storage(tempo::ConfigSources files,
                                                                const Setup& setup);

}  // namespace tempo_admission::policy
