// Sources: cmd/tempo/app/server_service.go of Tempo, and server/server.go of dskit. The kubelet
// sends probes to the pod's IP address, and accepts a status from 200 to 399.
#include "tempo/config/running/probed_servers.hpp"

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "tempo/config/rules/config_rule.hpp"
#include "tempo/config/running/running_rule.hpp"
#include "tempo/config/start/start_rule.hpp"
#include "tempo/findings/report.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/listening.hpp"

namespace tempo_admission::tempo {
namespace {

constexpr std::string_view main_server = "server";
constexpr std::string_view internal_server = "internal_server";

struct ProbeFailure {
  std::string field;
  Detail detail;
  std::string problem;
  std::string hint;
};

// One of Tempo's two HTTP servers, identified by its section in tempo.yaml.
class ProbedServer {
 public:
  ProbedServer(std::string_view block, const ConfigReading& reading)
      : block_(block), reading_(reading) {}

  // Returns why the probe fails, or nullopt. A server that listens only on localhost is checked
  // last: a sidecar may forward the probe there, so that failure is less certain than the others.
  [[nodiscard]] std::optional<ProbeFailure> find_failure(const ProbedPort& port,
                                                         bool may_get_sidecar) const {
    const auto unless_sidecar = [&](Detail detail) {
      return may_get_sidecar ? Detail::probes_sidecar : detail;
    };
    if (port.scheme == ProbedPort::Scheme::http && has_tls_cert_or_key("cert") &&
        has_tls_cert_or_key("key"))
      return plain_http_failure();
    if (port.scheme != ProbedPort::Scheme::none && !serves_path(port.path))
      return ProbeFailure{field_path("http_path_prefix"), Detail::probes_prefixed_path,
                          "gets 404 because of the path prefix",
                          block_ == main_server
                              ? "use http_api_prefix instead, which leaves /ready in its place"
                              : "put the prefix into the path of every probe"};
    if (port.scheme == ProbedPort::Scheme::https) {
      const std::string tls = field_path("http_tls_config");
      if (!reading_.values().mentions(tls))
        return ProbeFailure{tls, unless_sidecar(Detail::probes_wrong_scheme),
                            "sends HTTPS to a port without TLS",
                            "remove httpGet.scheme from every probe"};
      if (requires_client_certificate())
        return client_certificate_failure(unless_sidecar(Detail::probes_mutual_tls));
    }
    if (is_loopback_host(field_text("http_listen_address")))
      return ProbeFailure{field_path("http_listen_address"),
                          unless_sidecar(Detail::probes_loopback),
                          "cannot reach a port on localhost", "remove the address"};
    return std::nullopt;
  }

 private:
  [[nodiscard]] std::string field_path(std::string_view field) const {
    return std::string(block_) + '.' + std::string(field);
  }

  // Returns the value of a field in this server's section, or an empty string if it is not set. A
  // value with a variable counts as not set, because the variable may be empty.
  [[nodiscard]] std::string_view field_text(std::string_view field) const {
    const auto node = reading_.node(field_path(field));
    if (!node || node.is_null()) return {};
    const std::string_view text = reading_.text(field_path(field));
    return text.find("${") == std::string_view::npos ? text : "";
  }

  [[nodiscard]] bool has_tls_cert_or_key(const std::string& name) const {
    const std::string field = "http_tls_config." + name;
    return !field_text(field).empty() || !field_text(field + "_file").empty();
  }

  // Source: ConfigToTLSConfig in web/tls_config.go of Prometheus' exporter-toolkit.
  [[nodiscard]] bool requires_client_certificate() const {
    return is_one_of(field_text("http_tls_config.client_auth_type"),
                     {"RequireAndVerifyClientCert", "RequireAnyClientCert", "RequireClientCert"});
  }

  // The hint never suggests a weaker `client_auth_type`. That would let the probe pass, but would
  // also admit every other client without a certificate. It asks for a null, because Helm would
  // merge the chart's httpGet back into a probe that only omits it.
  [[nodiscard]] ProbeFailure client_certificate_failure(Detail detail) const {
    const std::string tcp_probes = "write tcpSocket and httpGet: null in every probe";
    return {.field = field_path("http_tls_config.client_auth_type"),
            .detail = detail,
            .problem = "asks a port that requires a client certificate, which the kubelet lacks",
            .hint = block_ == main_server
                        ? tcp_probes + ", or enable internal_server and probe its port"
                        : tcp_probes};
  }

  // Switching the probe to HTTPS helps only if the server needs no client certificate.
  [[nodiscard]] ProbeFailure plain_http_failure() const {
    if (requires_client_certificate()) return client_certificate_failure(Detail::probes_mutual_tls);
    return {.field = field_path("http_tls_config"),
            .detail = Detail::probes_wrong_scheme,
            .problem = "sends plain HTTP to a port with TLS",
            .hint = "set httpGet.scheme to HTTPS in every probe"};
  }

  // Returns whether the server answers at `path`, given its `http_path_prefix`. With a prefix, the
  // main server serves /metrics only below that prefix, and does not serve /ready at all.
  [[nodiscard]] bool serves_path(std::string_view path) const {
    const std::string_view prefix = field_text("http_path_prefix");
    if (prefix.empty() || prefix == "/") return true;
    if (block_ == main_server && path.ends_with("/ready")) return false;
    return !path.starts_with('/') || path.starts_with(prefix);
  }

  std::string_view block_;
  const ConfigReading& reading_;
};

std::optional<ProbeFailure> find_probe_failure(const ProbedPort& port,
                                               const TempoContainer& container,
                                               const StartReport& report) {
  if (container.has_own_image) return std::nullopt;
  const ConfigReading& reading = report.reading();
  const auto http_port = effective_port(container, http_port_flag, http_port_path, reading);
  const bool is_internal = report.scene().has_internal_server() &&
                           reading.number("internal_server.http_listen_port") == port.number;
  if (!is_internal && http_port != port.number) return std::nullopt;
  return ProbedServer(is_internal ? internal_server : main_server, reading)
      .find_failure(port, container.may_get_sidecar);
}

}  // namespace

Message build_probe_message(const ProbedPort& port, const TempoContainer& container,
                            const std::string& problem, Detail detail) {
  const bool must_fail = is_probe_that_must_fail(detail);
  return {.message = "the " + port.probe + " of " + container.name + ' ' + problem +
                     (must_fail ? ": the pod never gets ready, or keeps restarting"
                                : ": it fails unless the injected sidecar answers"),
          .hint = {},
          .detail = detail,
          .impact = outage_if(must_fail && !container.is_scaled_to_zero())};
}

void report_probes_rejected_by_tempo(const StartReport& report) {
  std::set<std::pair<std::string, Detail>> reported;
  for (const TempoContainer& container : report.reading().settings().containers)
    for (const ProbedPort& port : container.probed_ports) {
      const auto failure = find_probe_failure(port, container, report);
      if (!failure || !reported.emplace(failure->field, failure->detail).second) continue;
      Message message = build_probe_message(port, container, failure->problem, failure->detail);
      message.hint = failure->hint;
      report_at_field(code::config_closed_port, failure->field, message, report);
    }
}

}  // namespace tempo_admission::tempo
