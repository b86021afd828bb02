// Version 3 of the admin API of Grafana Enterprise Traces. Most of its status codes are not
// documented, so none of them decides whether a write has succeeded: the next reading does.
#pragma once

#include <string>

#include "provision/admin_objects.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/provision/dependencies.hpp"
#include "tempo_admission/provision/outcome.hpp"

namespace tempo_admission::provision {

// Borrows its argument.
class AdminApi {
 public:
  explicit AdminApi(const Send& send) : send_(send) {}

  [[nodiscard]] Result<AdminObjects, Problem> list(AdminKind kind) const;
  // Adds the object to `objects` if it exists: a list may leave out new and inactive ones.
  [[nodiscard]] Result<void, Problem> look_up(AdminKind kind, const std::string& name,
                                              AdminObjects& objects) const;
  // Returns the answer, which for a token contains its value.
  [[nodiscard]] Result<Json, Problem> create(AdminKind kind, const Json& fields) const;
  // Changes these fields under the object's ETag, and sends all others back as they are.
  [[nodiscard]] Result<void, Problem> update(AdminKind kind, const std::string& name,
                                             const Json& fields) const;

 private:
  // Any status but 2xx is a problem.
  [[nodiscard]] Result<client::Response, Problem> call(const Resource& subject,
                                                       client::Request request) const;

  const Send& send_;
};

}  // namespace tempo_admission::provision
