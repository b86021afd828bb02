#include "tempo_admission/client/http_client.hpp"

#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <poll.h>

#include <algorithm>
#include <boost/asio/connect.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/asio/ssl/impl/src.hpp>  // the server does not use Asio's TLS, so it is compiled here
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/basic_dynamic_body.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>
#include <boost/beast/http/write.hpp>
#include <charconv>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <thread>
#include <utility>

#include "client/url.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/ip_address.hpp"
#include "tempo_admission/base/result.hpp"

namespace tempo_admission::client {
namespace {

namespace net = boost::asio;
namespace http = boost::beast::http;
using Cause = Failure::Cause;
using Clock = Deadline::clock;
using ErrorCode = boost::system::error_code;
using Tcp = net::ip::tcp;
using Parser = http::response_parser<http::basic_dynamic_body<boost::beast::flat_buffer>>;

constexpr std::uint32_t head_limit_bytes = 64U << 10;
constexpr std::size_t max_header_bytes = 60U << 10;  // Beast throws if a header reaches 64 KiB.
constexpr std::size_t read_chunk_bytes = 64U << 10;
constexpr unsigned too_many_requests = 429;
constexpr int max_retries = 10;
constexpr std::chrono::seconds connect_timeout{30};

// Guards against header injection: a line break in the method, the target or a header would start a
// header or a request that the caller did not intend.
bool is_well_formed(const Request& request) {
  const auto is_valid_header = [](const Header& header) {
    return header.name.size() + header.value.size() <= max_header_bytes &&
           is_visible_ascii(header.name) &&
           std::ranges::none_of(header.value, [](unsigned char c) { return c < ' '; });
  };
  return is_visible_ascii(request.method) && is_visible_ascii(request.target) &&
         request.target.starts_with('/') && std::ranges::all_of(request.headers, is_valid_header);
}

http::request<http::string_body> build_http_message(const Request& request, const Url& url) {
  http::request<http::string_body> message;
  message.method_string(request.method);
  message.target(url.prefix + request.target);
  message.set(http::field::host, url.authority);
  message.set(http::field::user_agent, "tempo-admission");
  for (const Header& header : request.headers) message.insert(header.name, header.value);
  message.body() = request.body;
  if (!request.body.empty() || request.method != "GET") message.content_length(request.body.size());
  return message;
}

// Moves the body bytes parsed so far to the request's `receive` callback, or appends them to `body`
// if there is no callback or the status is not 2xx.
Result<void> drain_parsed_body(Parser& parser, const Request& request, std::string& body) {
  auto& parsed = parser.get().body();
  if (parsed.size() == 0) return {};
  const std::string_view piece(static_cast<const char*>(parsed.data().data()), parsed.size());
  parsed.clear();  // this keeps the memory, so `piece` stays valid
  if (request.receive && parser.get().result_int() / 100 == 2) return request.receive(piece);
  if (body.size() + piece.size() > request.max_response_bytes)
    return failure("the answer is larger than " + std::to_string(request.max_response_bytes) +
                   " bytes");
  body += piece;
  return {};
}

// Returns the delay in the Retry-After header, or one second if the header is missing or is a date.
std::chrono::seconds retry_after(const Response& response) {
  const std::string_view text = response.header("Retry-After");
  std::uint32_t seconds = 1;
  std::from_chars(text.data(), text.data() + text.size(), seconds);
  return std::chrono::seconds(seconds);
}

bool should_retry(const Request& request, const Response& response) {
  if (response.status / 100 != 5) return response.status == too_many_requests;
  return request.method == "GET" && !response.header("Retry-After").empty();
}

bool is_redirect(unsigned status) {
  return status / 100 == 3 && status != 304;
}

}  // namespace

// Asio supports timeouts only for asynchronous operations, so this class starts each operation
// asynchronously and then blocks until it completes.
class HttpClient::Connection {
 public:
  Connection(Url url, std::string socket_file)
      : url_(std::move(url)), socket_file_(std::move(socket_file)) {}

  Result<void> configure_tls_verification(const std::string& ca_file) {
    ErrorCode error;
    if (!ca_file.empty())
      tls_.load_verify_file(ca_file, error);
    else if (url_.uses_tls)  // Plain HTTP skips the system's CAs, because parsing them is slow.
      tls_.set_default_verify_paths(error);
    if (error) return failure(ca_file + ": cannot read CA certificates: " + error.message());
    SSL_CTX_set_verify(tls_.native_handle(), SSL_VERIFY_PEER, nullptr);
    SSL_CTX_set_min_proto_version(tls_.native_handle(), TLS1_2_VERSION);
    // As in Go, each certificate of the file is trusted, whether or not it is a root.
    X509_VERIFY_PARAM_set_flags(SSL_CTX_get0_param(tls_.native_handle()),
                                X509_V_FLAG_PARTIAL_CHAIN);
    return {};
  }

  Result<Response, Failure> exchange(const Request& request, Deadline deadline) {
    if (!is_well_formed(request)) return fail(Cause::permanent, "the request is not valid HTTP");
    deadline_ = deadline;
    if (is_reusable()) return write_and_read(request);
    deadline_ = std::min(deadline, Clock::now() + connect_timeout);
    const auto connected = connect();
    deadline_ = deadline;
    return connected.and_then([&] { return write_and_read(request); });
  }

  // Returns whether a GET was interrupted before any response arrived, and there is time left.
  // Other methods are not safe to repeat.
  [[nodiscard]] bool can_retry_after_disconnect(const Request& request,
                                                const Failure& failure) const {
    return failure.cause == Cause::interrupted && !has_received_data_ && request.method == "GET" &&
           Clock::now() < deadline_;
  }

 private:
  tl::unexpected<Failure> fail(Cause cause, const std::string& message) {
    stream_.reset();
    return tl::unexpected(Failure{cause, url_.authority + ": " + message});
  }

  // Runs one asynchronous operation until it completes or the deadline passes. `start` receives the
  // completion handler, and must begin the operation.
  ErrorCode run_until_deadline(const auto& start) {
    std::optional<ErrorCode> result;
    start([&result](ErrorCode error, const auto&...) { result = error; });
    io_.restart();
    io_.run_until(deadline_);
    if (result) return *result;
    ErrorCode ignored;
    stream_->next_layer().close(ignored);
    io_.run();
    return net::error::timed_out;
  }

  // Like run_until_deadline(), but also passes `start` the stream to use: TLS or the plain socket.
  ErrorCode run_on_tls_or_plain_stream(const auto& start) {
    if (url_.uses_tls) return run_until_deadline([&](auto handler) { start(*stream_, handler); });
    return run_until_deadline([&](auto handler) { start(stream_->next_layer(), handler); });
  }

  // Returns whether the previous request's connection is still open. The server sends nothing on an
  // idle connection, so a readable socket means that the server has closed it.
  bool is_reusable() {
    if (!stream_ || input_.size() > 0) return false;
    pollfd socket{.fd = stream_->next_layer().native_handle(), .events = POLLIN, .revents = 0};
    return ::poll(&socket, 1, 0) == 0;
  }

  Result<void, Failure> connect() {
    stream_.emplace(io_, tls_);
    input_.clear();
    ErrorCode error;
    if (!socket_file_.empty()) {  // A Unix socket is read and written like a TCP socket.
      net::local::stream_protocol::socket local(io_);
      local.connect({socket_file_}, error);
      if (error) return fail(Cause::permanent, "it does not listen: " + error.message());
      stream_->next_layer().assign(Tcp::v4(), local.release());
      return {};
    }
    const auto addresses =
        Tcp::resolver(io_).resolve(url_.host, url_.port, Tcp::resolver::numeric_service, error);
    if (!error)
      error = run_until_deadline(
          [&](auto handler) { net::async_connect(stream_->next_layer(), addresses, handler); });
    if (error) return fail(Cause::unreachable, "cannot connect: " + error.message());
    stream_->next_layer().set_option(Tcp::no_delay(true), error);
    return url_.uses_tls ? handshake() : Result<void, Failure>();
  }

  bool set_host_for_certificate_check(SSL* ssl) {
    if (is_ipv4(url_.host) || is_ipv6(url_.host))
      return X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl), url_.host.c_str()) == 1;
    SSL_set_hostflags(ssl,
                      X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS | X509_CHECK_FLAG_NEVER_CHECK_SUBJECT);
    return SSL_set_tlsext_host_name(ssl, url_.host.data()) == 1 &&
           SSL_set1_host(ssl, url_.host.c_str()) == 1;
  }

  Result<void, Failure> handshake() {
    SSL* const ssl = stream_->native_handle();
    if (!set_host_for_certificate_check(ssl))
      return fail(Cause::permanent, "no certificate can name this host");
    const ErrorCode error = run_until_deadline(
        [&](auto handler) { stream_->async_handshake(net::ssl::stream_base::client, handler); });
    if (!error) return {};
    if (const long verify_result = SSL_get_verify_result(ssl); verify_result != X509_V_OK)
      return fail(Cause::permanent, std::string("the server's certificate is not trusted: ") +
                                        X509_verify_cert_error_string(verify_result));
    const bool is_tls_error = error.category() == net::error::get_ssl_category();
    return fail(is_tls_error ? Cause::permanent : Cause::unreachable,
                "TLS handshake failed: " + error.message());
  }

  Result<Response, Failure> write_and_read(const Request& request) {
    has_received_data_ = false;
    const auto message = build_http_message(request, url_);
    if (const ErrorCode error = run_on_tls_or_plain_stream(
            [&](auto& stream, auto handler) { http::async_write(stream, message, handler); }))
      return fail(Cause::interrupted, "cannot send the request: " + error.message());
    auto response = read_response(request);
    while (response && response->status / 100 == 1 && stream_) response = read_response(request);
    if (response && is_redirect(response->status))
      return fail(Cause::permanent, status_text(response->status) + "; redirects are not followed");
    return response;
  }

  Result<Response, Failure> read_response(const Request& request) {
    Parser parser;
    parser.header_limit(head_limit_bytes);
    // Turns off Beast's limit on the body size, because drain_parsed_body() enforces its own.
    parser.body_limit(std::numeric_limits<std::uint64_t>::max());
    parser.skip(request.method == "HEAD");
    Response response;
    while (!parser.is_done()) {
      if (auto parsed = parse_some(parser); !parsed) return tl::unexpected(parsed.error());
      if (auto drained = drain_parsed_body(parser, request, response.body); !drained)
        return fail(Cause::permanent, drained.error().message);
    }
    response.status = parser.get().result_int();
    for (const auto& field : parser.get())
      response.headers.push_back({std::string(field.name_string()), std::string(field.value())});
    if (!parser.keep_alive()) stream_.reset();
    return response;
  }

  Result<void, Failure> parse_some(Parser& parser) {
    ErrorCode error = http::error::need_more;
    if (input_.size() > 0) input_.consume(parser.put(input_.data(), error));
    if (!error) return {};
    // The size check is needed because the parser does not limit the size of a chunk header.
    if (error != http::error::need_more || input_.size() > head_limit_bytes)
      return fail(Cause::permanent, "the answer is not valid HTTP: " + error.message());
    error = read_some();
    const bool is_closed = error == net::error::eof || error == net::ssl::error::stream_truncated;
    if (is_closed && parser.is_header_done()) parser.put_eof(error = {});
    if (error) return fail(Cause::interrupted, "no complete answer: " + error.message());
    has_received_data_ = true;
    return {};
  }

  ErrorCode read_some() {
    return run_on_tls_or_plain_stream([this](auto& stream, auto handler) {
      stream.async_read_some(input_.prepare(read_chunk_bytes),
                             [this, handler](ErrorCode error, std::size_t bytes) {
                               input_.commit(bytes);
                               handler(error);
                             });
    });
  }

  Url url_;
  std::string socket_file_;
  Deadline deadline_;
  net::io_context io_{1};
  net::ssl::context tls_{net::ssl::context::tls_client};
  std::optional<net::ssl::stream<Tcp::socket>> stream_;  // Plain HTTP uses only the inner socket.
  boost::beast::flat_buffer input_;
  bool has_received_data_ = false;
};

HttpClient::HttpClient(std::unique_ptr<Connection> connection)
    : connection_(std::move(connection)) {}
HttpClient::HttpClient(HttpClient&&) noexcept = default;
HttpClient& HttpClient::operator=(HttpClient&&) noexcept = default;
HttpClient::~HttpClient() = default;

Result<HttpClient> HttpClient::open(const Endpoint& endpoint) {
  const auto url = parse_url(endpoint.url);
  if (!url) return tl::unexpected(url.error());
  if (!url->uses_tls && endpoint.plain_http == PlainHttp::refused && endpoint.socket_file.empty())
    return failure(endpoint.url + ": not encrypted; use https://, or give --allow-plain-http");
  auto connection = std::make_unique<Connection>(*url, endpoint.socket_file);
  if (auto configured = connection->configure_tls_verification(endpoint.ca_file); !configured)
    return tl::unexpected(configured.error());
  return HttpClient(std::move(connection));
}

Result<Response, Failure> HttpClient::send(const Request& request, Deadline deadline) {
  for (int retries = 0;; ++retries) {
    auto response = connection_->exchange(request, deadline);
    const bool is_retryable =
        response ? should_retry(request, *response)
                 : connection_->can_retry_after_disconnect(request, response.error());
    const Deadline retry_time = Clock::now() + retry_after(response ? *response : Response());
    if (!is_retryable || retries == max_retries || retry_time >= deadline) return response;
    std::this_thread::sleep_until(retry_time);
  }
}

std::string_view Response::header(std::string_view name) const {
  for (const Header& candidate : headers)
    if (equals_ignoring_case(candidate.name, name)) return candidate.value;
  return {};
}

std::string status_text(unsigned status) {
  const http::status parsed_status = http::int_to_status(status);
  if (parsed_status == http::status::unknown) return std::to_string(status);
  return std::to_string(status) + ' ' + std::string(http::obsolete_reason(parsed_status));
}

std::string percent_encoded(std::string_view text) {
  constexpr std::string_view digits = "0123456789ABCDEF";
  std::string encoded;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (is_url_unreserved_char(c))
      encoded += c;
    else
      encoded += {'%', digits[byte >> 4U], digits[byte & 15U]};
  }
  return encoded;
}

}  // namespace tempo_admission::client
