// Reports addresses that the server cannot listen on. Source: dskit's server/server.go, which
// passes each address with its port to net.JoinHostPort.
#include <string_view>

#include "tempo/config/config_values.hpp"
#include "tempo/config/start/start_rule.hpp"
#include "tempo_admission/base/ip_address.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

void check_listen_address(std::string_view path, StartReport& report) {
  const auto value = report.written(path);
  if (value.from != ConfigValue::From::file) return;
  const std::string_view address = value.node.as_string();
  if (address.find_first_of("[]:/") == std::string_view::npos || is_ipv6(address) ||
      address.find_first_of("${") != std::string_view::npos)
    return;
  report.add(code::config_endpoint, path, value,
             {in_quotes(path.substr(path.find('.') + 1)) +
                  " is not a bare address: the server would not start",
              "write it without brackets, a scheme or a port, for example 0.0.0.0 or \"::\""});
}

}  // namespace

void check_start_addresses(StartReport& report) {
  check_listen_address("server.http_listen_address", report);
  check_listen_address("server.grpc_listen_address", report);
}

}  // namespace tempo_admission::tempo
