#include "app/commands.hpp"

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include "app/flag_values.hpp"
#include "app/output.hpp"
#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::app {
namespace {

constexpr std::chrono::seconds timeout{2};

// If the server listens on all addresses, its loopback; IPv6 may be off.
std::vector<std::string> hosts_to_ask(const server::Address& listen) {
  if (listen.host == "::") return {"::1", "127.0.0.1"};
  if (listen.host == "0.0.0.0") return {"127.0.0.1"};
  return {listen.host};
}

Result<client::Response> ask(const std::string& host, std::uint16_t port) {
  const std::string in_url = host.find(':') == std::string::npos ? host : '[' + host + ']';
  auto http = client::HttpClient::open({.url = "http://" + in_url + ':' + std::to_string(port),
                                        .plain_http = client::PlainHttp::allowed});
  if (!http) return failure("no answer from " + host + ": " + http.error().message);
  auto answer = http->send({.target = "/readyz"}, client::Deadline::clock::now() + timeout);
  if (answer) return *std::move(answer);
  const auto& [cause, why] = answer.error();
  if (cause != client::Failure::Cause::unreachable) return failure("no HTTP answer from " + host);
  return failure("no answer from " + host + why.substr(why.rfind(": ")));  // the system's reason
}

}  // namespace

int run(const HealthCommand& command) {
  const auto listen = parse_listen_address(command.health_listen);
  if (!listen) return report_failure(Error{"--health-listen: " + listen.error().message});
  Result<client::Response> answer;
  for (const std::string& host : hosts_to_ask(*listen)) {
    answer = ask(host, listen->port);
    if (answer) break;
  }
  if (!answer) return report_failure(answer.error());
  print_line(answer->body.substr(0, answer->body.find('\n')));  // the page is one line
  return answer->status == 200 ? exit_ok : exit_findings;
}

}  // namespace tempo_admission::app
