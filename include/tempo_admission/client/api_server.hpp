// Requests to a Kubernetes API server with a bearer token. Reads no kubeconfig and knows no kinds.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "tempo_admission/base/result.hpp"
#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::client {

// Without a URL, the pod's environment names the server, and the files default to those of its
// service account. That account's token is never sent to a URL that is given here.
struct ClusterAccess {
  std::string url;
  std::string token_file;  // with a URL, empty means no token
  std::string ca_file;     // with a URL, empty means the system's CAs
  PlainHttp plain_http = PlainHttp::refused;
  std::string kubeconfig;  // this and the context are for the caller, which runs kubectl with them
  std::string context;
  std::string socket_file;  // of that kubectl; see Endpoint
};

// Returns the status of an answer, with the cause that the API server or kubectl gives for it.
[[nodiscard]] std::string describe_error_response(const Response& response);

class ApiServer {
 public:
  // Gets the JSON text of one object, which is valid during the call. An error ends the list.
  using Visitor = std::function<Result<void>(std::string_view json)>;

  [[nodiscard]] static Result<ApiServer> open(const ClusterAccess& access);

  // Adds the token, which is read again for each request because the kubelet rotates it, and asks
  // for JSON. A request with a body needs its own Content-Type.
  [[nodiscard]] Result<Response, Failure> send(Request request, Deadline deadline);

  // Visits each object of a collection such as "/api/v1/services" as it arrives, so memory holds
  // one object whatever the size of a page. If a `continue` token expires, an object may be visited
  // twice. Returns the 200 of the last page, or else the answer that ended the list. The path may
  // have a query.
  [[nodiscard]] Result<Response, Failure> list(std::string_view path, const Visitor& visit,
                                               Deadline deadline);

 private:
  ApiServer(HttpClient http, std::string token_file);

  HttpClient http_;
  std::string token_file_;
};

}  // namespace tempo_admission::client
