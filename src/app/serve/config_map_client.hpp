// One GET of one ConfigMap. Knows nothing of threads.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "app/serve/read_counters.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::app {

struct ConfigMapRead {
  ReadResult result = ReadResult::failed;
  std::string json = {};
  std::string detail = {};  // what went wrong, for the log only: it may name addresses and accounts
};

// Keeps its connection between requests. Not thread-safe.
class ConfigMapClient {
 public:
  explicit ConfigMapClient(client::ClusterAccess access) : access_(std::move(access)) {}

  // A name that no object can have is absent, and causes no request.
  [[nodiscard]] ConfigMapRead get(std::string_view namespace_name, std::string_view name,
                                  std::size_t limit_bytes, client::Deadline deadline);

 private:
  ConfigMapRead get_once(std::string_view namespace_name, std::string_view name,
                         std::size_t limit_bytes, client::Deadline deadline);

  client::ClusterAccess access_;
  std::optional<client::ApiServer> api_;
};

}  // namespace tempo_admission::app
