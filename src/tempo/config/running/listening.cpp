#include "tempo_admission/tempo/listening.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <system_error>

#include "tempo/schema/tempo_fields.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {
namespace {

bool any_container_may_set(std::span<const TempoContainer> containers, std::string_view flag) {
  return std::ranges::any_of(
      containers, [&](const TempoContainer& container) { return container.may_set(flag); });
}

std::optional<std::int64_t> configured_http_port(const RawScalarLookup& raw_scalar_at,
                                                 std::optional<Version> version) {
  if (const auto text = raw_scalar_at(http_port_path)) return parse_port_number(*text);
  const auto* field = version ? find_config_field(http_port_path, *version) : nullptr;
  return field == nullptr ? std::nullopt : parse_port_number(field->default_value);
}

std::optional<std::int64_t> configured_otlp_port(const RawScalarLookup& raw_scalar_at,
                                                 std::string_view protocol,
                                                 std::int64_t default_port) {
  const auto block = "distributor.receivers.otlp.protocols." + std::string(protocol);
  if (!raw_scalar_at(block)) return std::nullopt;
  const std::string endpoint = raw_scalar_at(block + ".endpoint").value_or("");
  return endpoint.empty() ? default_port
                          : parse_port_number(endpoint.substr(endpoint.rfind(':') + 1));
}

}  // namespace

std::optional<std::int64_t> parse_port_number(std::string_view text) {
  std::uint16_t port = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), port);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return port;
}

ClientPorts client_ports(const RawScalarLookup& raw_scalar_at,
                         std::span<const TempoContainer> containers,
                         std::optional<Version> version) {
  const bool has_flag = any_container_may_set(containers, http_port_flag);
  return {.http = has_flag ? std::nullopt : configured_http_port(raw_scalar_at, version),
          .otlp_grpc = configured_otlp_port(raw_scalar_at, "grpc", default_otlp_grpc_port),
          .otlp_http = configured_otlp_port(raw_scalar_at, "http", default_otlp_http_port)};
}

bool is_usual_http_port(std::int64_t port) {
  return port == 80 || port == 3100 || port == 3200;
}

std::optional<std::int64_t> http_port_hard_coded_by_chart(const TempoContainer& container) {
  constexpr std::int64_t chart_http_port = 3200;
  for (const ExposedPort& port : container.ports)
    if (port.is_of_chart && is_usual_http_port(port.number)) return port.number;
  const bool is_targeted =
      std::ranges::count(container.ports, chart_http_port, &ExposedPort::number) > 0;
  return is_targeted ? std::optional(chart_http_port) : std::nullopt;
}

}  // namespace tempo_admission::tempo
