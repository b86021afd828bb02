// Sources: cmd/tempo/app/server_service.go of Tempo, and server/server.go of dskit. The kubelet
// asks the pod's address, and accepts a status from 200 to 399.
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

struct ProbeFault {
  std::string field;
  Detail detail;
  std::string fault;
  std::string hint;
};

// One of Tempo's two HTTP servers, by its block in tempo.yaml.
class ProbedServer {
 public:
  ProbedServer(std::string_view block, const ConfigReading& reading)
      : block_(block), reading_(reading) {}

  // A sidecar can forward to localhost, so that fault comes last, and hides no certain one.
  [[nodiscard]] std::optional<ProbeFault> fault_of(const ProbedPort& port,
                                                   bool may_get_sidecar) const {
    const auto unless_sidecar = [&](Detail detail) {
      return may_get_sidecar ? Detail::probes_sidecar : detail;
    };
    if (port.scheme == ProbedPort::Scheme::http && has_pem("cert") && has_pem("key"))
      return fault_of_plain_probe();
    if (port.scheme != ProbedPort::Scheme::none && !serves(port.path))
      return ProbeFault{path_of("http_path_prefix"), Detail::probes_prefixed_path,
                        "gets 404 because of the path prefix",
                        block_ == main_server
                            ? "use http_api_prefix instead, which leaves /ready in its place"
                            : "put the prefix into the path of every probe"};
    if (port.scheme == ProbedPort::Scheme::https) {
      const std::string tls = path_of("http_tls_config");
      if (!reading_.values().mentions(tls))
        return ProbeFault{tls, unless_sidecar(Detail::probes_wrong_scheme),
                          "sends HTTPS to a port without TLS",
                          "remove httpGet.scheme from every probe"};
      if (requires_client_certificate())
        return lack_of_certificate(unless_sidecar(Detail::probes_mutual_tls));
    }
    if (is_loopback_host(text_of("http_listen_address")))
      return ProbeFault{path_of("http_listen_address"), unless_sidecar(Detail::probes_loopback),
                        "cannot reach a port on localhost", "remove the address"};
    return std::nullopt;
  }

 private:
  [[nodiscard]] std::string path_of(std::string_view field) const {
    return std::string(block_) + '.' + std::string(field);
  }

  // A value with a variable counts as empty, which it may be.
  [[nodiscard]] std::string_view text_of(std::string_view field) const {
    const auto node = reading_.node(path_of(field));
    if (!node || node.is_null()) return {};
    const std::string_view text = reading_.text(path_of(field));
    return text.find("${") == std::string_view::npos ? text : "";
  }

  [[nodiscard]] bool has_pem(const std::string& name) const {
    const std::string field = "http_tls_config." + name;
    return !text_of(field).empty() || !text_of(field + "_file").empty();
  }

  // Source: ConfigToTLSConfig in web/tls_config.go of Prometheus' exporter-toolkit.
  [[nodiscard]] bool requires_client_certificate() const {
    return is_one_of(text_of("http_tls_config.client_auth_type"),
                     {"RequireAndVerifyClientCert", "RequireAnyClientCert", "RequireClientCert"});
  }

  // A weaker client_auth_type would let the probe pass too, but it would also admit every other
  // client, so the hint never suggests it.
  [[nodiscard]] ProbeFault lack_of_certificate(Detail detail) const {
    const std::string tcp_probes = "replace httpGet with tcpSocket in every probe";
    return {.field = path_of("http_tls_config.client_auth_type"),
            .detail = detail,
            .fault = "asks a port that requires a client certificate, which the kubelet lacks",
            .hint = block_ == main_server
                        ? tcp_probes + ", or enable internal_server and probe its port"
                        : tcp_probes};
  }

  // Switching the probe to HTTPS helps only if the server needs no client certificate.
  [[nodiscard]] ProbeFault fault_of_plain_probe() const {
    if (requires_client_certificate()) return lack_of_certificate(Detail::probes_mutual_tls);
    return {.field = path_of("http_tls_config"),
            .detail = Detail::probes_wrong_scheme,
            .fault = "sends plain HTTP to a port with TLS",
            .hint = "set httpGet.scheme to HTTPS in every probe"};
  }

  // The main server keeps its metrics below the prefix, but has /ready nowhere.
  [[nodiscard]] bool serves(std::string_view path) const {
    const std::string_view prefix = text_of("http_path_prefix");
    if (prefix.empty() || prefix == "/") return true;
    if (block_ == main_server && path.ends_with("/ready")) return false;
    return !path.starts_with('/') || path.starts_with(prefix);
  }

  std::string_view block_;
  const ConfigReading& reading_;
};

std::optional<ProbeFault> fault_of_probe(const ProbedPort& port, const TempoContainer& container,
                                         const StartReport& report) {
  if (container.has_own_image) return std::nullopt;
  const ConfigReading& reading = report.reading();
  const auto http_port = effective_port(container, http_port_flag, http_port_path, reading);
  const bool is_internal = report.scene().has_internal_server() &&
                           reading.number("internal_server.http_listen_port") == port.number;
  if (!is_internal && http_port != port.number) return std::nullopt;
  return ProbedServer(is_internal ? internal_server : main_server, reading)
      .fault_of(port, container.may_get_sidecar);
}

}  // namespace

Message build_probe_message(const ProbedPort& port, const TempoContainer& container,
                            const std::string& fault, Detail detail) {
  const bool must_fail = is_probe_that_must_fail(detail);
  return {.message = "the " + port.probe + " of " + container.name + ' ' + fault +
                     (must_fail ? ": the pod never gets ready, or keeps restarting"
                                : ": it fails unless the injected sidecar answers"),
          .hint = {},
          .detail = detail,
          .impact = outage_if(must_fail && !container.is_scaled_to_zero())};
}

void check_probed_servers(const StartReport& report) {
  std::set<std::pair<std::string, Detail>> reported;
  for (const TempoContainer& container : report.reading().settings().containers)
    for (const ProbedPort& port : container.probed_ports) {
      const auto fault = fault_of_probe(port, container, report);
      if (!fault || !reported.emplace(fault->field, fault->detail).second) continue;
      Message words = build_probe_message(port, container, fault->fault, fault->detail);
      words.hint = fault->hint;
      report_at(code::config_closed_port, fault->field, words, report);
    }
}

}  // namespace tempo_admission::tempo
