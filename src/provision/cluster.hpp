// Reads the declaration's ConfigMap, and reads and writes the provisioned Secrets, through the
// Kubernetes API. Objects are accessed only by name, so that an RBAC role can list the names that
// it allows.
#pragma once

#include <optional>
#include <string>

#include "provision/admin_objects.hpp"
#include "provision/secret.hpp"
#include "provision/valueless_keys.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/provision/dependencies.hpp"
#include "tempo_admission/provision/outcome.hpp"

namespace tempo_admission::provision {

struct StoredConfigMap {
  std::string version;
  // The object as JSON, with an added annotation that tells the checks which back end this run
  // uses.
  std::string json;
  ValuelessKeys valueless_keys;
  // Identifies the ConfigMap with the tenants' overrides that Helm rendered together with this one,
  // as "NAME@DIGEST". It may be empty.
  std::string limits;
};

// The constructor's arguments must outlive this object.
class Cluster {
 public:
  Cluster(const Send& send, const Settings& settings);

  [[nodiscard]] Resource config_map_resource() const;
  [[nodiscard]] Result<StoredConfigMap, Problem> read_config_map() const;
  [[nodiscard]] Result<StoredConfigMap, Problem> build_proposed_config_map(
      const Proposal& proposal) const;

  // Checks that the ConfigMap with the tenants' overrides from the same Helm upgrade is stored too,
  // and returns a problem if not. `limits` identifies it as "NAME@DIGEST". A stored ConfigMap
  // without a digest is accepted, because it comes from an earlier chart version or was written
  // manually.
  [[nodiscard]] std::optional<Problem> check_overrides_config_map_is_stored(
      const std::string& limits) const;

  // Fills in `secret` from the cluster. A missing Secret is not an error. A Secret without our
  // labels is an error, which ensures that it is never overwritten.
  [[nodiscard]] Result<Secret, Problem> read_secret(Secret secret) const;
  // Like read_secret(), for the Secret that records the tokens issued through the admin API.
  [[nodiscard]] Result<Secret, Problem> read_token_record_secret() const;
  // Applies the Secret and returns it with its new version. Fails if the Secret has changed since
  // it was read.
  [[nodiscard]] Result<Secret, Problem> write_secret(Secret secret) const;

 private:
  [[nodiscard]] Result<StoredConfigMap, Problem> parse_config_map(Json object) const;
  [[nodiscard]] Result<Json, Problem> patch_secret(const Secret& secret, const char* options,
                                                   const std::string& type, const Json& body) const;

  const Send& send_;
  const Settings& settings_;
  Json labels_;
};

}  // namespace tempo_admission::provision
