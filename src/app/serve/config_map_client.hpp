// A synchronous client that gets one ConfigMap from the API server.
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

struct ConfigMapGetResult {
  ReadResult result = ReadResult::failed;
  std::string json = {};
  std::string detail = {};  // the error, for the log only: it may reveal addresses and accounts
};

// Keeps its connection between requests. Not thread-safe.
class ConfigMapClient {
 public:
  explicit ConfigMapClient(client::ClusterAccess access) : access_(std::move(access)) {}

  // An invalid name is reported as absent, without a request.
  [[nodiscard]] ConfigMapGetResult get(std::string_view namespace_name, std::string_view name,
                                       std::size_t limit_bytes, client::Deadline deadline);

 private:
  ConfigMapGetResult get_without_retry(std::string_view namespace_name, std::string_view name,
                                       std::size_t limit_bytes, client::Deadline deadline);

  client::ClusterAccess access_;
  std::optional<client::ApiServer> api_;
};

}  // namespace tempo_admission::app
