// A client for version 3 of the admin API of Grafana Enterprise Traces. Most of the API's status
// codes are undocumented, so a write counts as successful only once its result has been read back.
#pragma once

#include <string>

#include "provision/admin_objects.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/provision/dependencies.hpp"
#include "tempo_admission/provision/outcome.hpp"

namespace tempo_admission::provision {

// `send` must outlive this object.
class AdminApi {
 public:
  explicit AdminApi(const Send& send) : send_(send) {}

  [[nodiscard]] Result<AdminObjects, Problem> list(AdminKind kind) const;
  // Fetches one object by name and adds it to `objects`, unless it is already there or does not
  // exist. This is needed because list() may omit new and inactive objects.
  [[nodiscard]] Result<void, Problem> fetch_if_missing(AdminKind kind, const std::string& name,
                                                       AdminObjects& objects) const;
  // Returns the response body. For a token, it contains the token's secret value.
  [[nodiscard]] Result<Json, Problem> create(AdminKind kind, const Json& fields) const;
  // Reads the object, overwrites these fields, and writes the whole object back. The ETag guards
  // against concurrent changes.
  [[nodiscard]] Result<void, Problem> update(AdminKind kind, const std::string& name,
                                             const Json& fields) const;

 private:
  // Returns a Problem for any status other than 2xx.
  [[nodiscard]] Result<client::Response, Problem> send_expecting_success(
      const Resource& subject, client::Request request) const;

  const Send& send_;
};

}  // namespace tempo_admission::provision
