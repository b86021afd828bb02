// A synchronous HTTP/1.1 client for one server. Knows nothing of Kubernetes or JSON.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/result.hpp"

namespace tempo_admission::client {

using Deadline = std::chrono::steady_clock::time_point;

enum class PlainHttp : bool { refused, allowed };

struct Endpoint {
  std::string url;           // https://HOST[:PORT][/PREFIX]
  std::string ca_file = {};  // PEM; empty: the system's CAs
  PlainHttp plain_http = PlainHttp::refused;
  std::string socket_file = {};  // a Unix socket, in place of the URL's host; may be plain HTTP
};

struct Header {
  std::string name;
  std::string value;
};

struct Request {
  std::string method = "GET";
  std::string target;  // the path and query after the URL's prefix; see percent_encoded()
  std::vector<Header> headers = {};
  std::string body = {};
  std::size_t max_response_bytes = 8U << 20;  // of Response::body
  // If set, this receives the body of a 2xx answer piece by piece, and Response::body stays empty.
  // It must bound what it keeps. An error from it ends the request.
  std::function<Result<void>(std::string_view)> receive = {};
};

struct Response {
  unsigned status = 0;
  std::vector<Header> headers = {};
  std::string body = {};

  [[nodiscard]] bool is_success() const { return status / 100 == 2; }
  // Ignores the case of the name; empty if there is no such header.
  [[nodiscard]] std::string_view header(std::string_view name) const;
};

// Why there is no answer. The message never has a header's value or a part of a body.
struct Failure {
  enum class Cause : std::uint8_t {
    unreachable,  // nothing was sent; a later attempt may succeed
    interrupted,  // by a timeout or a closed connection; the server may have acted on the request
    permanent,    // a certificate that is not trusted, a redirect, an invalid or oversized answer
  };
  Cause cause = Cause::permanent;
  std::string message;
};

// Keeps its connection open between requests. Verifies the server's certificate against the URL's
// host name or IP address, follows no redirect and uses no proxy. Not thread-safe.
class HttpClient {
 public:
  // Checks the URL and reads the CA file; the first request connects.
  [[nodiscard]] static Result<HttpClient> open(const Endpoint& endpoint);
  HttpClient(HttpClient&&) noexcept;
  HttpClient& operator=(HttpClient&&) noexcept;
  ~HttpClient();

  // Every status but a redirect is a Response. As client-go does, this sends a request again, at
  // most ten times and only within the deadline: after a 429, and a GET also after a 5xx with
  // Retry-After or a connection that was closed without an answer. Connecting may take 30 s, and
  // looking up a host name has the time limits of the system's resolver.
  [[nodiscard]] Result<Response, Failure> send(const Request& request, Deadline deadline);

 private:
  class Connection;
  explicit HttpClient(std::unique_ptr<Connection> connection);
  std::unique_ptr<Connection> connection_;
};

// Returns, for example, "403 Forbidden".
[[nodiscard]] std::string status_text(unsigned status);

// Makes a string safe as one segment of a path or one value of a query (RFC 3986).
[[nodiscard]] std::string percent_encoded(std::string_view text);

// Returns the one line of a file without the white space around it. An error names the file and
// never shows its content.
[[nodiscard]] Result<std::string> read_token_file(const std::string& file);

}  // namespace tempo_admission::client
