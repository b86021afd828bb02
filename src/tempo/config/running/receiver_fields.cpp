// Source: the `mapstructure` tags of the receivers' structs in Tempo's vendor directory.
#include "tempo/config/running/receiver_fields.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <span>
#include <string_view>
#include <vector>
#include "tempo_admission/tempo/listening.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {
namespace receiver_table {
namespace {

using enum Shape;

// `since_N` holds the Tempo releases that are built with version 0.N of the OpenTelemetry
// Collector, or a later one. Some patch releases of Tempo 2.9 and 2.10 jumped to the Collector of
// Tempo 3.0.
constexpr VersionSet all = VersionSet::all();
constexpr VersionSet since_97 = VersionSet::since(Version::v2_5);
constexpr VersionSet since_116 = VersionSet::since(Version::v2_7);
constexpr VersionSet since_124 = VersionSet::since(Version::v2_8);
constexpr VersionSet since_132 = VersionSet::since(Version::v2_9);
constexpr VersionSet since_138 = VersionSet::since(Version::v2_9_3);
constexpr VersionSet since_150 =
    VersionSet::between(Version::v2_9_3, Version::v2_10) | VersionSet::since(Version::v2_10_6);

struct Row {
  Shape block;
  Shape shape;
  std::string_view names;  // separated by spaces; if empty, `block` includes all fields of `shape`
  VersionSet versions = all;
  std::uint16_t port = 0;
  std::string_view removal_hint = {};
};

// A row with empty `names` copies the fields of another block, so that block's rows must come
// first.
constexpr auto rows = std::to_array<Row>({
    {switchable, flag, "enabled", since_150},
    {dialer, duration, "timeout"},
    {tpm, flag, "enabled"},
    {tpm, text, "path auth owner_auth"},
    {tls, text, "cert_file key_file ca_file cert_pem key_pem ca_pem min_version max_version"},
    {tls, duration, "reload_interval"},
    {tls, list, "cipher_suites", since_97},
    {tls, flag, "include_system_ca_certs_pool", since_97},
    {tls, list, "curve_preferences", since_124},
    {tls, tpm, "tpm", since_132},
    {tls_server, tls, ""},
    {tls_server, switchable, ""},
    {tls_server, text, "client_ca_file"},
    {tls_server, flag, "client_ca_file_reload"},
    {tls_client, tls, ""},
    {tls_client, flag, "insecure insecure_skip_verify"},
    {tls_client, text, "server_name_override"},

    {grpc_auth, switchable, ""},
    {grpc_auth, text, "authenticator"},
    {keepalive_server, switchable, ""},
    {keepalive_server, duration, "time timeout max_connection_idle"},
    {keepalive_server, duration, "max_connection_age max_connection_age_grace"},
    {keepalive_policy, switchable, ""},
    {keepalive_policy, duration, "min_time"},
    {keepalive_policy, flag, "permit_without_stream"},
    {keepalive, switchable, ""},
    {keepalive, keepalive_server, "server_parameters"},
    {keepalive, keepalive_policy, "enforcement_policy"},
    {grpc_server, text, "endpoint transport"},
    {grpc_server, tls_server, "tls"},
    {grpc_server, switchable, ""},
    {grpc_server, number, "max_recv_msg_size_mib max_concurrent_streams"},
    {grpc_server, number, "read_buffer_size write_buffer_size"},
    {grpc_server, flag, "include_metadata"},
    {grpc_server, keepalive, "keepalive"},
    {grpc_server, grpc_auth, "auth"},
    {grpc_server, dialer, "dialer", since_97},
    {grpc_server, list, "middlewares", since_132},

    {http_auth, grpc_auth, ""},
    {http_auth, list, "request_params", since_116},
    {cors, switchable, ""},
    {cors, list, "allowed_origins allowed_headers"},
    {cors, number, "max_age"},
    {http_server, text, "endpoint"},
    {http_server, tls_server, "tls"},
    {http_server, cors, "cors"},
    {http_server, http_auth, "auth"},
    {http_server, number, "max_request_body_size"},
    {http_server, flag, "include_metadata"},
    {http_server, anything, "response_headers"},
    {http_server, list, "compression_algorithms", since_116},
    {http_server, duration, "read_timeout read_header_timeout", since_116},
    {http_server, duration, "write_timeout idle_timeout", since_116},
    {http_server, list, "middlewares", since_132},
    {http_server, flag, "keep_alives_enabled", since_138},
    {http_server, text, "transport", since_150},
    {http_server, dialer, "dialer", since_150},

    {receivers, otlp, "otlp"},
    {otlp, otlp_protocols, "protocols"},
    {otlp_protocols, grpc_server, "grpc", all, default_otlp_grpc_port},
    {otlp_protocols, otlp_http, "http", all, default_otlp_http_port},
    {otlp_http, http_server, ""},
    {otlp_http, switchable, ""},
    {otlp_http, text, "traces_url_path metrics_url_path logs_url_path"},

    {receivers, jaeger, "jaeger"},
    {jaeger, jaeger_protocols, "protocols"},
    {jaeger, remote_sampling, "remote_sampling"},
    {jaeger_protocols, grpc_server, "grpc", all, 14250},
    {jaeger_protocols, jaeger_http, "thrift_http", all, 14268},
    {jaeger_protocols, jaeger_udp, "thrift_compact", all, 6831},
    {jaeger_protocols, jaeger_udp, "thrift_binary", all, 6832},
    {jaeger_http, http_server, ""},
    {jaeger_http, switchable, ""},
    {jaeger_udp, text, "endpoint"},
    {jaeger_udp, switchable, ""},
    {jaeger_udp, number, "queue_size max_packet_size workers socket_buffer_size"},
    {keepalive_client, switchable, ""},
    {keepalive_client, duration, "time timeout"},
    {keepalive_client, flag, "permit_without_stream"},
    {remote_sampling, text, "endpoint host_endpoint strategy_file"},
    {remote_sampling, text, "authority balancer_name compression"},
    {remote_sampling, duration, "strategy_file_reload_interval"},
    {remote_sampling, number, "read_buffer_size write_buffer_size"},
    {remote_sampling, flag, "wait_for_ready"},
    {remote_sampling, anything, "headers"},
    {remote_sampling, grpc_auth, "auth"},
    {remote_sampling, keepalive_client, "keepalive"},
    {remote_sampling, tls_client, "tls"},
    {remote_sampling, list, "middlewares", since_132},

    {receivers, zipkin, "zipkin", all, 9411},
    {zipkin, http_server, ""},
    {zipkin, flag, "parse_string_tags"},

    {receivers, opencensus, "opencensus", ~since_150, 55678,
     "remove it, and send OTLP; if the tempo chart writes it, use chart 2.2.2 or later"},
    {opencensus, grpc_server, ""},
    {opencensus, list, "cors_allowed_origins"},

    {receivers, kafka, "kafka"},
    {kafka, list, "brokers"},
    {kafka, text, "protocol_version client_id group_id initial_offset"},
    {kafka, text, "topic", ~since_150, 0, "list it in 'traces.topics'"},
    {kafka, text, "encoding", ~since_150, 0, "move it into 'traces'"},
    {kafka, flag, "resolve_canonical_bootstrap_servers_only"},
    {kafka, kafka_auth, "auth"},
    {kafka, kafka_autocommit, "autocommit"},
    {kafka, kafka_headers, "header_extraction"},
    {kafka, kafka_marking, "message_marking"},
    {kafka, kafka_metadata, "metadata"},
    {kafka, duration, "session_timeout heartbeat_interval", since_116},
    {kafka, number, "min_fetch_size max_fetch_size", since_116},
    {kafka, number, "default_fetch_size", since_116 & ~since_150},
    {kafka, kafka_signal, "traces metrics logs", since_124},
    {kafka, kafka_backoff, "error_backoff", since_124},
    {kafka, tls_client, "tls", since_124},
    {kafka, text, "group_instance_id group_rebalance_strategy", since_132},
    {kafka, duration, "max_fetch_wait", since_132},
    {kafka, anything, "telemetry", since_132},
    {kafka, kafka_signal, "profiles", since_138},
    {kafka, number, "max_partition_fetch_size", since_138},
    {kafka, text, "rack_id", since_138},
    {kafka, flag, "use_leader_epoch", since_138},
    {kafka, duration, "conn_idle_timeout", since_150},
    {kafka_signal, text, "encoding"},
    {kafka_signal, text, "topic", ~since_150, 0, "list it in 'topics'"},
    {kafka_signal, list, "topics exclude_topics", since_150},
    {kafka_plain_text, text, "username password"},
    {kafka_kerberos, kafka_plain_text, ""},
    {kafka_kerberos, text, "service_name realm config_file keytab_file"},
    {kafka_kerberos, flag, "use_keytab"},
    {kafka_kerberos, flag, "disable_fast_negotiation", since_116},
    {kafka_sasl, kafka_plain_text, ""},
    {kafka_sasl, text, "mechanism"},
    {kafka_sasl, number, "version"},
    {kafka_sasl, kafka_msk, "aws_msk"},
    {kafka_sasl, text, "oauthbearer_token_source", since_150},
    {kafka_msk, text, "region"},
    {kafka_msk, text, "broker_addr", ~since_132},
    {kafka_auth, kafka_sasl, "sasl"},
    {kafka_auth, kafka_plain_text, "plain_text"},
    {kafka_auth, kafka_kerberos, "kerberos"},
    {kafka_auth, tls_client, "tls"},
    {kafka_autocommit, flag, "enable"},
    {kafka_autocommit, duration, "interval"},
    {kafka_backoff, flag, "enabled"},
    {kafka_backoff, duration, "initial_interval max_interval max_elapsed_time"},
    {kafka_backoff, number, "multiplier randomization_factor"},
    {kafka_headers, flag, "extract_headers"},
    {kafka_headers, list, "headers"},
    {kafka_marking, flag, "after on_error"},
    {kafka_marking, flag, "on_permanent_error", since_138},
    {kafka_metadata, flag, "full"},
    {kafka_metadata, kafka_retry, "retry"},
    {kafka_metadata, duration, "refresh_interval", since_124},
    {kafka_retry, number, "max"},
    {kafka_retry, duration, "backoff"},
});

std::map<Shape, std::vector<ReceiverField>> fields_by_block() {
  std::map<Shape, std::vector<ReceiverField>> blocks;
  for (const Row& row : rows) {
    auto& fields = blocks[row.block];
    if (row.names.empty())
      for (const auto& field : blocks.at(row.shape)) fields.push_back(field);
    for (auto names = row.names; !names.empty();) {
      const auto name = names.substr(0, names.find(' '));
      names.remove_prefix(std::min(name.size() + 1, names.size()));
      fields.push_back({name, row.shape, row.versions, row.port, row.removal_hint});
    }
  }
  return blocks;
}

}  // namespace
}  // namespace receiver_table

std::span<const ReceiverField> receiver_fields(Shape block) {
  static const auto blocks = receiver_table::fields_by_block();
  const auto found = blocks.find(block);
  if (found == blocks.end()) return {};
  return found->second;
}

const ReceiverField* find_receiver_field(Shape block, std::string_view name) {
  const auto fields = receiver_fields(block);
  const auto found = std::ranges::find(fields, name, &ReceiverField::name);
  return found == fields.end() ? nullptr : &*found;
}

}  // namespace tempo_admission::tempo
