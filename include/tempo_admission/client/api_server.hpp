// Sends requests to a Kubernetes API server with a bearer token. This client does not read
// kubeconfig files, and treats all kinds of objects alike.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "tempo_admission/base/result.hpp"
#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::client {

// Describes how to reach the API server. If `url` is empty, the server's address comes from the
// pod's environment, and the two files default to those of the pod's service account. The service
// account's token is never sent to an explicit `url`.
struct ClusterAccess {
  std::string url;
  std::string token_file;  // With an explicit `url`, leave this empty to send no token.
  std::string ca_file;     // With an explicit `url`, leave this empty to use the system's CAs.
  PlainHttp plain_http = PlainHttp::refused;
  // ApiServer ignores `kubeconfig` and `context`. The caller uses them to start `kubectl proxy`.
  std::string kubeconfig;
  std::string context;
  std::string socket_file;  // The Unix socket on which `kubectl proxy` listens, if it is used.
};

// Returns the HTTP status of a response, with the error message from the API server or kubectl.
[[nodiscard]] std::string describe_error_response(const Response& response);

class ApiServer {
 public:
  // Receives the JSON of one object, which is valid only during the call. Returning an error stops
  // the listing.
  using Visitor = std::function<Result<void>(std::string_view json)>;

  [[nodiscard]] static Result<ApiServer> open(const ClusterAccess& access);

  // Sends the request with the bearer token and "Accept: application/json". The token file is read
  // again for each request, because the kubelet rotates it. The caller must set the Content-Type of
  // a request that has a body.
  [[nodiscard]] Result<Response, Failure> send(Request request, Deadline deadline);

  // Calls `visit` for each object of a collection such as "/api/v1/services" as the object arrives,
  // so only one object is in memory at a time. If a `continue` token expires, an object may be
  // visited twice. Returns the response for the last page, or else the error response that ended
  // the listing. `path` may include a query string.
  [[nodiscard]] Result<Response, Failure> list(std::string_view path, const Visitor& visit,
                                               Deadline deadline);

 private:
  ApiServer(HttpClient http, std::string token_file);

  HttpClient http_;
  std::string token_file_;
};

}  // namespace tempo_admission::client
