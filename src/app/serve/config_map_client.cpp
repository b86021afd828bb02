#include "app/serve/config_map_client.hpp"

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

#include "app/serve/read_counters.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/names.hpp"

namespace tempo_admission::app {
namespace {

// Returns whether the response is a 404 with a Kubernetes Status body. A 404 from a proxy proves
// nothing about the ConfigMap. If the Status has no `reason`, its `code` decides, as in
// IsNotFound() of k8s.io/apimachinery.
bool is_not_found_status(const client::Response& response) {
  if (response.status != 404) return false;
  kube::JsonReader reader;
  const kube::JsonValue status = reader.read({response.body}).value_or(kube::JsonValue());
  if (const auto reason = status["reason"].string()) return reason == "NotFound";
  return status["kind"].string() == "Status" && status["code"].integer() == response.status;
}

ConfigMapGetResult interpret_get_response(const client::Response& response, std::string json) {
  if (response.status == 200 && !json.empty()) return {ReadResult::read, std::move(json)};
  if (is_not_found_status(response)) return {ReadResult::absent};
  const bool is_forbidden = response.status == 401 || response.status == 403;
  return {is_forbidden ? ReadResult::forbidden : ReadResult::failed, "",
          client::describe_error_response(response)};
}

}  // namespace

// Retries at once if the connection was dropped. The HTTP client's own retry waits a second, which
// is too long for an admission review.
ConfigMapGetResult ConfigMapClient::get(std::string_view namespace_name, std::string_view name,
                                        std::size_t limit_bytes, client::Deadline deadline) {
  ConfigMapGetResult read = get_without_retry(namespace_name, name, limit_bytes, deadline);
  const bool was_dropped = read.result == ReadResult::failed && !api_;
  return was_dropped ? get_without_retry(namespace_name, name, limit_bytes, deadline) : read;
}

ConfigMapGetResult ConfigMapClient::get_without_retry(std::string_view namespace_name,
                                                      std::string_view name,
                                                      std::size_t limit_bytes,
                                                      client::Deadline deadline) {
  if (!kube::is_dns_subdomain(namespace_name) || !kube::is_dns_subdomain(name))
    return {ReadResult::absent};
  if (!api_) {
    auto opened = client::ApiServer::open(access_);
    if (!opened) return {ReadResult::failed, "", opened.error().message};
    api_ = *std::move(opened);
  }
  std::string json;
  bool is_too_large = false;
  const auto receive = [&](std::string_view chunk) -> Result<void> {
    is_too_large = json.size() + chunk.size() > limit_bytes;
    if (is_too_large) return failure("too large");
    json += chunk;
    return {};
  };
  // Without a resourceVersion, the API server answers with the newest state instead of a cached one
  // (Kubernetes API concepts, "Semantics for get and list").
  const auto response =
      api_->send({.target = "/api/v1/namespaces/" + client::percent_encoded(namespace_name) +
                            "/configmaps/" + client::percent_encoded(name),
                  .max_response_bytes = std::size_t{16} << 10,
                  .receive = receive},
                 deadline);
  if (response) return interpret_get_response(*response, std::move(json));
  if (is_too_large) return {ReadResult::too_large};
  api_.reset();  // the next request reads the CA again, which may have been replaced
  const bool is_late = client::Deadline::clock::now() >= deadline;
  return {is_late ? ReadResult::late : ReadResult::failed, "", response.error().message};
}

}  // namespace tempo_admission::app
