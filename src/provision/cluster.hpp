// The declaration's ConfigMap and our Secrets in a Kubernetes API server. Reads and writes only by
// name, so that a role can list what it allows.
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
  std::string json;  // annotated with the backend of this run, for which it is judged
  ValuelessKeys valueless;
  std::string limits;  // "NAME@DIGEST" of the limits that were rendered with it; may be empty
};

// Borrows its arguments.
class Cluster {
 public:
  Cluster(const Send& send, const Settings& settings);

  [[nodiscard]] Resource config_map_subject() const;
  [[nodiscard]] Result<StoredConfigMap, Problem> read_config_map() const;
  [[nodiscard]] Result<StoredConfigMap, Problem> as_if_stored(const Proposal& proposal) const;

  // Returns a problem unless those limits are stored. Limits without a digest are from an earlier
  // chart or from somebody's hand, and count as stored.
  [[nodiscard]] std::optional<Problem> check_limits(const std::string& limits) const;

  // An absent Secret is no problem. One without our labels is, so it can never be written.
  [[nodiscard]] Result<Secret, Problem> read(Secret secret) const;
  // Applies the Secret unless it has changed since it was read, and returns it with its new
  // version.
  [[nodiscard]] Result<Secret, Problem> write(Secret secret) const;

 private:
  [[nodiscard]] Result<StoredConfigMap, Problem> config_map_in(Json object) const;
  [[nodiscard]] Result<Json, Problem> patch(const Secret& secret, const char* options,
                                            const std::string& type, const Json& body) const;

  const Send& send_;
  const Settings& settings_;
  Json labels_;
};

}  // namespace tempo_admission::provision
