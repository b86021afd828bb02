#include "tempo_admission/client/api_server.hpp"

#include <cstdlib>
#include <string_view>
#include <utility>

#include "client/list_splitter.hpp"
#include "tempo_admission/base/ip_address.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/status.hpp"

namespace tempo_admission::client {
namespace {

constexpr std::string_view service_account_directory =
    "/var/run/secrets/kubernetes.io/serviceaccount/";
// Pages are kept small, because the API server holds a whole page in memory and a ConfigMap can be
// 1 MiB.
constexpr std::string_view page_size_query = "limit=100";
constexpr unsigned status_gone = 410;
constexpr int max_expired_tokens = 3;

Result<ClusterAccess> with_in_cluster_defaults(ClusterAccess access) {
  const char* const host = std::getenv("KUBERNETES_SERVICE_HOST");
  const char* const port = std::getenv("KUBERNETES_SERVICE_PORT");
  if (host == nullptr || port == nullptr) return failure("not running in a pod; give --kube-url");
  access.url = "https://" + (is_ipv6(host) ? '[' + std::string(host) + ']' : host) + ':' + port;
  if (access.token_file.empty())
    access.token_file = std::string(service_account_directory) + "token";
  if (access.ca_file.empty()) access.ca_file = std::string(service_account_directory) + "ca.crt";
  return access;
}

// Returns the `continue` token for the next page, or "" after the last page. `envelope` is the
// list's JSON with its objects removed.
Result<std::string> next_page_token(std::string_view envelope) {
  kube::JsonReader reader;
  const auto list = reader.read({envelope});
  const kube::JsonValue items = list.value_or(kube::JsonValue())["items"];
  // ListSplitter has removed all objects from `items`, so a valid list is empty here. null is valid
  // too, because Go writes an empty list as null.
  if (items.is(kube::JsonType::array) ? items.size_hint() > 0 : !items.is(kube::JsonType::null))
    return failure("the answer is not a complete Kubernetes list");
  return std::string((*list)["metadata"]["continue"].string_or_empty());
}

// The API server answers 410 Gone if a `continue` token has expired. Returns the replacement token
// from that response's body, which resumes the listing in the server's newest state. Returns "" if
// there is no replacement, and the listing then starts over.
std::string parse_replacement_continue_token(std::string_view status) {
  kube::JsonReader reader;
  const kube::JsonValue metadata = reader.read({status}).value_or(kube::JsonValue())["metadata"];
  return std::string(metadata["continue"].string_or_empty());
}

tl::unexpected<Failure> permanent_failure(const Error& error) {
  return tl::unexpected(Failure{Failure::Cause::permanent, error.message});
}

}  // namespace

std::string describe_error_response(const Response& response) {
  constexpr std::size_t limit_bytes = 500;
  // `kubectl proxy` reports its own failures as a 500 in plain text.
  if (response.status == 500 && response.header("Content-Type").starts_with("text/plain"))
    return kube::clean_text(response.body.substr(0, response.body.find('\n')), limit_bytes);
  kube::JsonReader reader;
  const auto message = reader.read({response.body}).value_or(kube::JsonValue())["message"].string();
  return status_text(response.status) +
         (message ? ": " + kube::clean_text(*message, limit_bytes) : "");
}

ApiServer::ApiServer(HttpClient http, std::string token_file)
    : http_(std::move(http)), token_file_(std::move(token_file)) {}

Result<ApiServer> ApiServer::open(const ClusterAccess& access) {
  const auto resolved = access.url.empty() ? with_in_cluster_defaults(access) : access;
  if (!resolved) return tl::unexpected(resolved.error());
  auto http = HttpClient::open(
      {resolved->url, resolved->ca_file, resolved->plain_http, resolved->socket_file});
  if (!http) return tl::unexpected(http.error());
  if (!resolved->token_file.empty())
    if (const auto token = read_token_file(resolved->token_file); !token)
      return tl::unexpected(token.error());
  return ApiServer(*std::move(http), resolved->token_file);
}

Result<Response, Failure> ApiServer::send(Request request, Deadline deadline) {
  request.headers.push_back({"Accept", "application/json"});
  if (!token_file_.empty()) {
    const auto token = read_token_file(token_file_);
    if (!token) return permanent_failure(token.error());
    request.headers.push_back({"Authorization", "Bearer " + *token});
  }
  return http_.send(request, deadline);
}

Result<Response, Failure> ApiServer::list(std::string_view path, const Visitor& visit,
                                          Deadline deadline) {
  const char separator = path.find('?') == std::string_view::npos ? '?' : '&';
  std::string token;
  for (int expired_tokens = 0;;) {
    ListSplitter page(visit);
    Request request{.target = std::string(path) + separator + std::string(page_size_query),
                    .receive = [&page](std::string_view bytes) { return page.add(bytes); }};
    if (!token.empty()) request.target += "&continue=" + percent_encoded(token);
    auto response = send(std::move(request), deadline);
    if (!response) return response;
    if (response->status == status_gone && ++expired_tokens <= max_expired_tokens) {
      token = parse_replacement_continue_token(response->body);
      continue;
    }
    if (response->status != 200) return response;
    auto next_token = next_page_token(page.envelope());
    if (!next_token) return permanent_failure(next_token.error());
    if (next_token->empty()) return response;
    if (*next_token == token) return permanent_failure({"the server repeats a page"});
    token = *std::move(next_token);
  }
}

}  // namespace tempo_admission::client
