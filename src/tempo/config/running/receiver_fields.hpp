// The table of fields below distributor.receivers, for every known Tempo version. The fields are
// those of the OpenTelemetry Collector that each version was built with. The table is immutable.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {

// The type of a field's value.
enum class Shape : std::uint8_t {
  text,
  number,
  flag,
  duration,
  list,
  anything,
  // The remaining shapes are mappings, each with its own set of fields.
  receivers,
  otlp,
  otlp_protocols,
  otlp_http,
  jaeger,
  jaeger_protocols,
  jaeger_http,
  jaeger_udp,
  remote_sampling,
  zipkin,
  opencensus,
  grpc_server,
  http_server,
  switchable,
  dialer,
  grpc_auth,
  http_auth,
  cors,
  keepalive,
  keepalive_server,
  keepalive_policy,
  keepalive_client,
  tls,
  tls_server,
  tls_client,
  tpm,
  kafka,
  kafka_auth,
  kafka_kerberos,
  kafka_plain_text,
  kafka_sasl,
  kafka_msk,
  kafka_autocommit,
  kafka_backoff,
  kafka_headers,
  kafka_marking,
  kafka_metadata,
  kafka_retry,
  kafka_signal
};

[[nodiscard]] constexpr bool is_mapping_type(Shape shape) {
  return shape >= Shape::receivers;
}

struct ReceiverField {
  std::string_view name;
  Shape shape = Shape::anything;
  VersionSet versions = VersionSet::all();
  std::uint16_t port = 0;              // the default port, if the field configures a server
  std::string_view removal_hint = {};  // the hint for versions that have removed the field
};

// Returns the fields that `block` has in any version. Each name occurs once.
[[nodiscard]] std::span<const ReceiverField> receiver_fields(Shape block);
// Returns nullptr if no version has the field.
[[nodiscard]] const ReceiverField* find_receiver_field(Shape block, std::string_view name);

}  // namespace tempo_admission::tempo
