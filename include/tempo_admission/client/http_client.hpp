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
  std::string ca_file = {};  // A PEM file. If this is empty, the system's CAs are used.
  PlainHttp plain_http = PlainHttp::refused;
  // If set, the client connects to this Unix socket instead of the URL's host. Plain HTTP is then
  // always allowed.
  std::string socket_file = {};
};

struct Header {
  std::string name;
  std::string value;
};

struct Request {
  std::string method = "GET";
  std::string target;  // The path and query after the URL's prefix, already percent-encoded.
  std::vector<Header> headers = {};
  std::string body = {};
  std::size_t max_response_bytes = 8U << 20;  // The size limit for Response::body.
  // If set, this callback receives the body of a 2xx response piece by piece, and Response::body
  // stays empty. The callback must limit its own memory use. Returning an error aborts the request.
  std::function<Result<void>(std::string_view)> receive = {};
};

struct Response {
  unsigned status = 0;
  std::vector<Header> headers = {};
  std::string body = {};

  [[nodiscard]] bool is_success() const { return status / 100 == 2; }
  // Returns the value of a header, or "" if it is missing. The name is case-insensitive.
  [[nodiscard]] std::string_view header(std::string_view name) const;
};

// Explains why a request got no response. The message never contains header values or body text.
struct Failure {
  enum class Cause : std::uint8_t {
    unreachable,  // Nothing was sent. A later attempt may succeed.
    interrupted,  // Timed out or disconnected. The server may have acted on the request.
    permanent,    // An untrusted certificate, a redirect, or an invalid or oversized response.
  };
  Cause cause = Cause::permanent;
  std::string message;
};

// Keeps its connection open between requests. Verifies the server's certificate against the URL's
// host name or IP address, follows no redirect and uses no proxy. Not thread-safe.
class HttpClient {
 public:
  // Validates the URL and reads the CA file. The client does not connect until the first request.
  [[nodiscard]] static Result<HttpClient> open(const Endpoint& endpoint);
  HttpClient(HttpClient&&) noexcept;
  HttpClient& operator=(HttpClient&&) noexcept;
  ~HttpClient();

  // Returns a Response for every HTTP status except redirects, which are failures.
  //
  // Like client-go, retries up to ten times within the deadline. Any request is retried after a
  // 429. A GET is also retried after a 5xx with Retry-After, or if the connection closed without a
  // response.
  //
  // Connecting times out after 30 s. DNS lookups have only the timeouts of the system's resolver.
  [[nodiscard]] Result<Response, Failure> send(const Request& request, Deadline deadline);

 private:
  class Connection;
  explicit HttpClient(std::unique_ptr<Connection> connection);
  std::unique_ptr<Connection> connection_;
};

// Returns, for example, "403 Forbidden".
[[nodiscard]] std::string status_text(unsigned status);

// Escapes a string for use as one path segment or one query value (RFC 3986).
[[nodiscard]] std::string percent_encoded(std::string_view text);

// Reads a file that contains a single token, and trims the surrounding whitespace. An error message
// includes the file's name, but never its contents.
[[nodiscard]] Result<std::string> read_token_file(const std::string& file);

}  // namespace tempo_admission::client
