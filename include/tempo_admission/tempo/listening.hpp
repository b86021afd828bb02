// Where Tempo listens for its clients. Knows nothing of how
// tempo.yaml is read, so that a file which is not judged gets the same answers.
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

// The scalar at a path of tempo.yaml, as it is written. It is empty for a null or a block, and
// nullopt if the file does not have the key.
using RawScalarLookup = std::function<std::optional<std::string>(std::string_view path)>;

// A port is nullopt if nothing listens, or if a flag or a variable decides it.
struct ClientPorts {
  std::optional<std::int64_t> http = {};
  std::optional<std::int64_t> otlp_grpc = {};
  std::optional<std::int64_t> otlp_http = {};
};

// Returns nullopt unless the text is a number from 0 to 65535.
[[nodiscard]] std::optional<std::int64_t> parse_port_number(std::string_view text);

// Without a version, the default of the HTTP port is not known.
[[nodiscard]] ClientPorts client_ports(const RawScalarLookup& written,
                                       std::span<const TempoContainer> containers,
                                       std::optional<Version> version);

// Returns whether Tempo or one of its charts has had this HTTP port by default.
[[nodiscard]] bool is_usual_http_port(std::int64_t port);

// The port on which Tempo, its probes and its Services can agree. No value moves the Services of a
// chart, and a rendered chart is known by their port 3200.
[[nodiscard]] std::optional<std::int64_t> fixed_http_port(const TempoContainer& container);

}  // namespace tempo_admission::tempo
