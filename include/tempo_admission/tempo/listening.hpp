// Determines the ports on which Tempo listens for clients. It reads tempo.yaml through a callback,
// so it also works for a file that has not been decoded and checked.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {

inline constexpr std::uint16_t default_otlp_grpc_port = 4317;
inline constexpr std::uint16_t default_otlp_http_port = 4318;
inline constexpr std::string_view http_port_path = "server.http_listen_port";
inline constexpr std::string_view http_port_flag = "server.http-listen-port";

// Returns the raw scalar at a path of tempo.yaml. The result is empty for a null or a mapping, and
// nullopt if the file does not have the key.
using RawScalarLookup = std::function<std::optional<std::string>(std::string_view path)>;

// A port is nullopt if nothing listens, or if it depends on a flag or a variable.
struct ClientPorts {
  std::optional<std::int64_t> http = {};
  std::optional<std::int64_t> otlp_grpc = {};
  std::optional<std::int64_t> otlp_http = {};
};

// Returns nullopt unless the text is a number from 0 to 65535.
[[nodiscard]] std::optional<std::int64_t> parse_port_number(std::string_view text);

// Returns Tempo's HTTP and OTLP ports. The default HTTP port depends on `version`, so it is unknown
// if `version` is nullopt and the file does not set it.
[[nodiscard]] ClientPorts client_ports(const RawScalarLookup& raw_scalar_at,
                                       std::span<const TempoContainer> containers,
                                       std::optional<Version> version);

// Returns whether Tempo or one of its charts has had this HTTP port by default.
[[nodiscard]] bool is_usual_http_port(std::int64_t port);

// Returns the HTTP port that a Helm chart hard-codes in its Services, or nullopt if there is none.
// Tempo and its probes should use that port. A Service that targets port 3200 is assumed to come
// from a chart.
[[nodiscard]] std::optional<std::int64_t> http_port_hard_coded_by_chart(
    const TempoContainer& container);

}  // namespace tempo_admission::tempo
