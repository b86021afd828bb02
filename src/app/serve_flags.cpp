#include "app/serve_flags.hpp"
#include "app/command.hpp"
#include "app/manual/help.hpp"

#include <chrono>
#include <cstdint>

#include "app/flag_values.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/server/options.hpp"

namespace tempo_admission::app {
namespace {

using namespace std::chrono_literals;

constexpr std::uint64_t kib = 1U << 10;
constexpr std::uint64_t mib = 1U << 20;
constexpr std::uint64_t gib = 1U << 30;

// poll() accepts a timeout of at most 2^31 milliseconds, which is a little more than 24 days.
constexpr std::chrono::hours longest_wait{24 * 24};
// With less than 10 ms, the server would time out before it could do any work.
constexpr DurationRange timeout_range{10ms, longest_wait};
// Zero disables the wait.
constexpr DurationRange wait_range{0ms, longest_wait};

void add_tls_flags(CLI::App& sub, ServeCommand& serve) {
  add_text(sub, "--tls-cert", serve.tls_cert, "Certificate chain, PEM; reloaded when it changes")
      ->type_name("FILE");
  add_text(sub, "--tls-key", serve.tls_key, "Private key of the certificate, PEM, not encrypted")
      ->type_name("FILE");
  add_text(sub, "--ca-cert", serve.ca_cert,
           "CA certificates that the API server trusts (caBundle), PEM; a certificate that none of "
           "them signed is an error")
      ->type_name("FILE");
  add_text(sub, "--client-ca", serve.client_ca,
           "Require client certificates signed by one of these CAs, PEM")
      ->type_name("FILE");
  sub.add_option("--client-name", serve.client_names,
                 "Allowed common or DNS name of a client certificate; repeatable; default any")
      ->envname(environment_twin("--client-name"))
      ->delimiter(',')
      ->type_name("NAME");
}

void add_http_limit_flags(NumberFlags numbers, server::Limits& limits) {
  numbers.bytes("--max-body-bytes", limits.body_bytes, {kib, 2 * gib},
                "Maximum size of a request body; above it: 413");
  numbers.bytes("--max-in-flight-bytes", limits.in_flight_bytes, {16 * kib, 64 * gib},
                "Total bytes of request bodies in flight; above it: 503 (retryable)");
  numbers.bytes("--max-header-bytes", limits.header_bytes, {256, mib},
                "Maximum size of a request header; above it: 431");
  numbers.count("--max-headers", limits.header_count, {1, 10'000},
                "Maximum number of header fields; above it: 431");
  numbers.bytes("--max-target-bytes", limits.target_bytes, {16, 64 * kib},
                "Maximum length of a request target; above it: 414");
  numbers.count("--max-connections", limits.connections, {1, 1'000'000},
                "Maximum number of open connections");
  numbers.count("--max-connections-per-peer", limits.connections_per_peer, {1, 1'000'000},
                "Maximum number of open connections from one address");
  numbers.bytes("--linger-bytes", limits.linger_bytes, {0, 64 * gib},
                "Bytes to read of a refused body, so that the client can read the answer");
}

void add_json_parser_limit_flags(NumberFlags numbers, kube::JsonLimits& limits) {
  numbers.count("--max-json-depth", limits.max_depth, {10, 10'000},
                "Maximum nesting of a review; above it: 400");
  numbers.count("--max-json-values", limits.max_values, {10, 100'000'000},
                "Maximum number of keys and values of a review; above it: 400");
}

void add_timeout_flags(NumberFlags numbers, server::Limits& limits) {
  const auto add = [&numbers](const char* flag, std::chrono::milliseconds& value,
                              const char* help) {
    numbers.duration(flag, value, timeout_range, help);
  };
  add("--handshake-timeout", limits.handshake_timeout, "Time limit for the TLS handshake");
  add("--header-timeout", limits.header_timeout, "Time limit for reading a request header");
  add("--body-timeout", limits.body_timeout, "Time limit for reading a request body");
  add("--write-timeout", limits.write_timeout, "Time limit for writing an answer");
  add("--idle-timeout", limits.idle_timeout,
      "Time limit between two requests; must be longer than the API server's 90s");
  numbers.duration("--linger-timeout", limits.linger_timeout, wait_range,
                   "Time limit for reading a refused body");
}

void add_lifecycle_flags(CLI::App& sub, ServeCommand& serve) {
  const NumberFlags numbers{sub, serve.adjusted_flags};
  numbers.duration("--drain-delay", serve.limits.drain_delay, wait_range,
                   "How long to keep serving, not ready, after SIGTERM");
  numbers.duration("--drain-timeout", serve.limits.drain_timeout, wait_range,
                   "How long to wait for running requests after that");
  numbers.duration(
      "--poll-interval", serve.poll_interval, {10ms, longest_wait},
      "How often to check the policy, values and certificate for changes, in addition to "
      "watching them");
  add_text(sub, "--webhooks", serve.webhooks,
           "A copy of the registered webhook configurations; log a warning if the policy covers "
           "objects that they do not send")
      ->type_name("FILE");
  add_text(sub, "--log-file", serve.log_file, "File to write the log to instead of standard error")
      ->type_name("FILE");
  add_text(sub, "--log-level", serve.log_level, "Minimum log level; decisions are logged at info")
      ->capture_default_str()
      ->type_name("trace|debug|info|warn|error|off")
      ->check(CLI::IsMember({"trace", "debug", "info", "warn", "error", "off"}).description(""));
}

void add_api_server_request_flags(CLI::App& sub, ServeCommand& serve) {
  add_switch(
      sub, "--read-configmaps", [&serve] { serve.reads_config_maps = true; },
      "Read ConfigMaps from the API server, to check a workload with those that it mounts, and "
      "tempo.yaml together with its overrides; in a pod, this uses its service account");
  NumberFlags{sub, serve.adjusted_flags}.duration(
      "--configmap-timeout", serve.config_map_timeout, {10ms, 15s},
      "Time limit for reading the ConfigMaps of one request; never more than half of the API "
      "server's timeout");
  add_switch(
      sub, "--events", [&serve] { serve.records_events = true; },
      "Record a Kubernetes Event for each write that is refused or would be; register the webhooks "
      "with sideEffects: NoneOnDryRun");
  add_api_server_flags(sub, serve.cluster);
}

}  // namespace

void add_serve_flags(CLI::App& sub, ServeCommand& serve) {
  begin_group(sub, "TLS");
  add_tls_flags(sub, serve);
  begin_group(sub, "Policy");
  add_policy_flags(sub, serve.policy);
  begin_group(sub, "Server");
  add_text(
      sub, "--listen", serve.listen,
      "Address of the webhook (HTTPS); port 0: any free port; [::] includes IPv4, and is 0.0.0.0 "
      "where IPv6 is off")
      ->capture_default_str()
      ->type_name("ADDRESS:PORT");
  add_text(sub, "--health-listen", serve.health_listen,
           "Address of /livez, /readyz and /metrics (plain HTTP)")
      ->capture_default_str()
      ->type_name("ADDRESS:PORT");
  add_text(sub, "--own-namespace", serve.policy.own_namespace,
           "Namespace of this webhook; exempt, so that the webhook cannot block its own repair")
      ->type_name("NAME");
  const NumberFlags numbers{sub, serve.adjusted_flags};
  numbers
      .count("--workers", serve.workers, {0, 1'024},
             "Number of worker threads; 0: one for each processor")
      ->check(is_not_negative);
  add_lifecycle_flags(sub, serve);
  begin_group(sub, "Requests to the API server");
  add_api_server_request_flags(sub, serve);
  begin_group(sub, "Limits");
  add_http_limit_flags(numbers, serve.limits);
  add_json_parser_limit_flags(numbers, serve.json_limits);
  begin_group(sub, "Timeouts");
  add_timeout_flags(numbers, serve.limits);
  sub.footer(
      "Example:\n"
      "  tempo-admission serve --tls-cert tls.crt --tls-key tls.key --mode audit\n\n"
      "SIGTERM and SIGINT drain the server and stop it; a second one stops it at once. SIGHUP "
      "reloads.");
}

}  // namespace tempo_admission::app
