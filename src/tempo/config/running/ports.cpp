// Checks the ports that Tempo listens on, and whether Services and probes point at them.
#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo/config/rules/config_rule.hpp"
#include "tempo/config/running/probed_servers.hpp"
#include "tempo/config/running/running_rule.hpp"
#include "tempo/config/start/start_rule.hpp"
#include "tempo/findings/path.hpp"
#include "tempo/findings/report.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/config_excerpt.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/listening.hpp"
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/kinds.hpp"

namespace tempo_admission::tempo {
namespace {

constexpr std::string_view grpc_port_path = "server.grpc_listen_port";
constexpr std::string_view grpc_port_flag = "server.grpc-listen-port";

struct Address {
  enum class State : std::uint8_t { known, empty, invalid, unknown } state = State::unknown;
  std::string_view host = {};
  std::int64_t port = 0;

  [[nodiscard]] bool is_loopback() const { return is_loopback_host(host); }
};

// Parses the listener's endpoint like Go's net.SplitHostPort. A non-numeric port may be a service
// name, so it makes the address unknown instead of invalid.
Address parse_listen_address(const Listener& listener, Version version) {
  const auto node = listener.endpoint;
  // Since Tempo 2.9, a null endpoint clears the default.
  if (!node || (node.is_null() && version < Version::v2_9))
    return {Address::State::known, version < Version::v2_7 ? "" : "localhost",
            listener.default_port};
  if (node.kind() != yaml::NodeKind::scalar || has_env_syntax(node)) return {};
  const auto text = node.as_string();
  if (text.empty()) return {Address::State::empty};
  const auto colon = text.rfind(':');
  const auto host = text.substr(0, colon);
  if (colon == text.npos || (host.find(':') != host.npos && !host.starts_with('[')))
    return {Address::State::invalid};
  const auto port = parse_port_number(text.substr(colon + 1));
  return port ? Address{Address::State::known, host, *port} : Address{};
}

bool is_udp(const Listener& listener) {
  return listener.default_port == 6831 || listener.default_port == 6832;
}

// Returns a hint with the steps that move Tempo, its probes and its Services to `target_port`.
// Tempo currently listens on `http_port`.
std::string port_change_hint(std::int64_t target_port, std::int64_t http_port,
                             const TempoContainer& container) {
  const auto needs_change = [&](const auto& port) {
    return port.number != target_port &&
           (port.number == http_port || is_usual_http_port(port.number));
  };
  const std::string number = std::to_string(target_port);
  std::vector<std::string> steps;
  if (http_port != target_port)
    steps.push_back("set " +
                    (container.may_set(http_port_flag) ? "the flag -" + std::string(http_port_flag)
                                                       : in_quotes(http_port_path)) +
                    " to " + number);
  const auto service = std::ranges::find_if(container.ports, needs_change);
  if (service != container.ports.end())
    steps.push_back("target port " + number + " in " + service->by);
  if (steps.empty() || std::ranges::any_of(container.probed_ports, needs_change))
    steps.push_back("give every probe the port " + number);
  return joined(steps, ", and ");
}

class PortCheck {
 public:
  explicit PortCheck(const StartReport& report) : report_(report), reading_(report.reading()) {
    for (const TempoContainer& container : reading_.settings().containers)
      if (runs_target(container, "distributor", reading_)) record_distributor_ports(container);
    for (const auto& [path, flag] :
         {std::pair(http_port_path, http_port_flag), std::pair(grpc_port_path, grpc_port_flag)})
      if (const auto port = reading_.number(path); port && !may_have_flag(flag, reading_))
        bound_ports_.emplace(*port, PortOwner{std::string(path), server_listen_address(path)});
  }

  void run(const Receivers& receivers) {
    knows_receivers_ = receivers.is_whole;
    no_span_can_arrive_ = no_span_can_arrive(receivers);
    has_no_open_receiver_ = has_distributor_pods_ && !may_receive_spans(receivers);
    has_only_udp_ = receivers.is_whole && !receivers.reads_kafka &&
                    std::ranges::all_of(receivers.listeners, is_udp);
    // The `tempo` chart enables both Jaeger UDP receivers by default, so they are not the user's
    // mistake. That chart is recognized by its path for the overrides file.
    is_udp_chart_default_ =
        std::ranges::count_if(receivers.listeners, is_udp) == 2 &&
        reading_.text("overrides.per_tenant_override_config") == "/conf/overrides.yaml" &&
        std::ranges::count(receivers.listeners, 14268, &Listener::default_port) > 0;
    for (const Listener& listener : receivers.listeners) check_listener(listener);
    check_empty_receivers(receivers);
    check_probed_ports();
    for (const TempoContainer& container : reading_.settings().containers)
      for (const ExposedPort& port : container.ports) {
        check_http_port(port, container);
        if (runs_target(container, "distributor", reading_)) check_otlp_port(port);
      }
    check_missing_receivers(receivers);
  }

 private:
  struct PortOwner {
    std::string path;
    std::string_view host;
  };

  void record_distributor_ports(const TempoContainer& container) {
    has_distributor_pods_ |= !container.is_scaled_to_zero();
    for (const ExposedPort& port : container.ports) {
      exposed_ports_.emplace(port.number, port.by);
      cluster_ip_names_.insert(port.cluster_ip_name);
    }
  }

  // Returns true if all receivers listen on localhost, and the pod has no other container that
  // could send spans there.
  [[nodiscard]] bool no_span_can_arrive(const Receivers& receivers) const {
    const auto is_local = [&](const Listener& listener) {
      return parse_listen_address(listener, reading_.version()).is_loopback();
    };
    const auto is_lone_distributor = [&](const TempoContainer& container) {
      return container.is_alone && !container.is_scaled_to_zero() &&
             runs_target(container, "distributor", reading_);
    };
    return receivers.is_whole && !receivers.reads_kafka &&
           std::ranges::all_of(receivers.listeners, is_local) &&
           std::ranges::any_of(reading_.settings().containers, is_lone_distributor);
  }

  // Returns false if clients certainly reach no receiver. They reach only the ports of a Service
  // with a cluster IP, but every port under Compose or through a headless Service.
  [[nodiscard]] bool may_receive_spans(const Receivers& receivers) const {
    const auto may_be_reached = [&](const Listener& listener) {
      const Address address = parse_listen_address(listener, reading_.version());
      if (address.state != Address::State::known) return address.state == Address::State::unknown;
      return !address.is_loopback() &&
             (exposed_ports_.contains(address.port) || cluster_ip_names_.contains(""));
    };
    return receivers.reads_kafka || std::ranges::any_of(receivers.listeners, may_be_reached);
  }

  // Reports receivers without protocols. An empty `jaeger` is accepted if another receiver listens:
  // some charts require that key, so leaving it empty is the only way to close its ports.
  void check_empty_receivers(const Receivers& receivers) const {
    for (const Listener& receiver : receivers.without_protocols) {
      const bool is_otlp = receiver.default_port == default_otlp_grpc_port;
      if (!is_otlp && !receivers.listeners.empty()) continue;
      report_at_listener_endpoint(code::config_unreachable_receiver, receiver,
                                  {.message = in_quotes(is_otlp ? "otlp" : "jaeger") +
                                              " has no protocols, so it receives no traces",
                                   .hint = missing_protocols_hint(receiver),
                                   .impact = outage_if(no_span_can_arrive_)});
    }
  }

  [[nodiscard]] std::string_view server_listen_address(std::string_view port_path) const {
    return reading_.text(port_path == http_port_path ? "server.http_listen_address"
                                                     : "server.grpc_listen_address");
  }

  void report_at_listener_endpoint(const FindingInfo& code, const Listener& listener,
                                   const Message& message) const {
    const auto node =
        listener.endpoint && !listener.endpoint.is_null() ? listener.endpoint : listener.key;
    if (!node) return report_at_field(code, listener.path, message, report_);
    reading_.report().add(code, position_of(node), Path{.name = listener.path},
                          [&] { return message; });
  }

  [[nodiscard]] bool distributor_requires_tenant() const {
    ConfigExcerpt excerpt;
    for (const std::string_view field : multitenancy_fields)
      excerpt.add(field, reading_.flag(field));
    const auto is_multitenant = [&](const TempoContainer& container) {
      const EffectiveConfig config = excerpt.effective_config({&container, 1});
      return config.multitenancy().is_on() && !config.has_unknown_flags();
    };
    const auto& containers = reading_.settings().containers;
    return containers.empty()
               ? is_multitenant({})
               : std::ranges::any_of(containers, [&](const TempoContainer& container) {
                   return runs_target(container, "distributor", reading_) &&
                          is_multitenant(container);
                 });
  }

  void check_listener(const Listener& listener) {
    const auto address = parse_listen_address(listener, reading_.version());
    if (is_udp(listener) && !is_udp_chart_default_ && address.state != Address::State::invalid &&
        distributor_requires_tenant())
      return report_at_listener_endpoint(
          code::config_udp_without_tenant, listener,
          Message{"every span sent to " + in_quotes(last_of(listener.path)) +
                      " is dropped without an error: UDP cannot carry X-Scope-OrgID, which "
                      "multitenancy needs",
                  "turn it off, and send to OTLP, grpc or thrift_http with that header"}
              .with(outage_if(has_only_udp_ && has_distributor_pods_)));
    if (address.state == Address::State::known) {
      check_port_conflict(listener, address);
      check_receiver_binds_to_service_name(listener, address);
      return check_receiver_on_localhost(listener, address);
    }
    knows_receivers_ = false;
    const auto hint = "write endpoint: 0.0.0.0:" + std::to_string(listener.default_port);
    if (address.state == Address::State::invalid)
      report_at_listener_endpoint(
          code::config_invalid_receiver, listener,
          {"the endpoint must be HOST:PORT: the distributor would not start", hint});
    if (address.state == Address::State::empty)
      report_at_listener_endpoint(
          code::config_unreachable_receiver, listener,
          {"empty endpoint: the receiver may listen on a random port", hint});
  }

  void check_port_conflict(const Listener& listener, const Address& address) {
    if (is_udp(listener) || address.port == 0) return;
    const auto [other, is_new] =
        bound_ports_.try_emplace(address.port, PortOwner{listener.path, address.host});
    const auto is_wildcard = [](std::string_view host) {
      return host.empty() || host == "0.0.0.0";
    };
    const auto host = other->second.host;
    if (is_new || (host != address.host && !is_wildcard(host) && !is_wildcard(address.host)))
      return;
    // Services target the default ports, so suggest the receiver's default port if it is free.
    const bool has_free_default =
        listener.default_port != 0 && !bound_ports_.contains(listener.default_port);
    report_at_listener_endpoint(
        code::config_invalid_receiver, listener,
        Message{
            "port " + std::to_string(address.port) + " is taken: the distributor would not start",
            has_free_default
                ? "write its usual port " + std::to_string(listener.default_port) + " here"
                : "write another port here, or in '" + other->second.path + "'"}
            .about({other->second.path}));
  }

  // Reports a receiver that binds to the name of a Kubernetes Service, because no pod has the
  // cluster IP. Under Compose, a service's name is the container's own address, so it is fine.
  void check_receiver_binds_to_service_name(const Listener& listener,
                                            const Address& address) const {
    const auto labels = names_in_path(address.host);
    if (address.host.empty() || address.is_loopback() ||
        !cluster_ip_names_.contains(labels.front()) || (labels.size() > 2 && labels[2] != "svc"))
      return;
    const auto wildcard_endpoint = "0.0.0.0:" + std::to_string(address.port);
    Message message{"the receiver cannot listen on the cluster IP of Service " +
                        in_quotes(labels.front()) + ": the distributor would not start",
                    "write endpoint: " + wildcard_endpoint};
    message.detail = Detail::fails_to_start;
    message.impact = outage_if(has_distributor_pods_);
    message.fix = {std::string(listener.endpoint.as_string()), '"' + wildcard_endpoint + '"'};
    report_at_listener_endpoint(code::config_unreachable_receiver, listener, message);
  }

  [[nodiscard]] bool has_chart_distributor_service() const {
    return std::ranges::any_of(
        reading_.settings().containers, [&](const TempoContainer& container) {
          return target_of(container, reading_) == "distributor" &&
                 std::ranges::any_of(container.ports, &ExposedPort::is_of_chart);
        });
  }

  [[nodiscard]] std::string unexposed_port_hint(const std::string& port) const {
    return has_chart_distributor_service()
               ? ", and turn the receiver on below 'traces', so that the Service gets its port"
               : ", or localhost:" + port + " if the senders run beside Tempo";
  }

  // Reports a receiver that listens only on localhost. That may be intended if the user wrote the
  // endpoint, or configured no receivers at all. In those two cases, it is reported only if a
  // Service or similar exposes the port.
  void check_receiver_on_localhost(const Listener& listener, const Address& address) const {
    // The `tempo` chart always renders an empty `opencensus` receiver and exposes its port.
    if (last_of(listener.path) == "opencensus" && !listener.endpoint) return;
    const auto exposed = exposed_ports_.find(address.port);
    const bool is_exposed = exposed != exposed_ports_.end();
    if (!address.is_loopback() || (!is_exposed && (listener.endpoint || !listener.key))) return;
    const auto port = std::to_string(address.port);
    const auto wildcard_endpoint = "0.0.0.0:" + port;
    Message message{"port " + port + " listens on localhost only: traces " +
                        (is_exposed ? "sent through " + exposed->second : "from other pods") +
                        " are refused",
                    "write endpoint: " + wildcard_endpoint};
    message.impact = outage_if(is_exposed ? has_no_open_receiver_ : no_span_can_arrive_);
    if (!listener.key) {
      message.hint =
          "add the receiver to 'distributor.receivers', with endpoint: " + wildcard_endpoint;
      message.hint_paths = {"distributor.receivers"};
    } else if (!is_exposed) {
      message.hint += unexposed_port_hint(port);
    } else if (listener.endpoint) {
      message.fix = {std::string(listener.endpoint.as_string()), '"' + wildcard_endpoint + '"'};
    } else {
      message.new_entry = "endpoint: \"" + wildcard_endpoint + '"';
    }
    report_at_listener_endpoint(code::config_unreachable_receiver, listener, message);
  }

  // Reports a distributor that no other pod can send spans to, because it has only Tempo's default
  // receivers, which listen on localhost. (A default receiver has no `key`.) If a Service targets
  // one of their ports, other checks report that instead.
  void check_missing_receivers(const Receivers& receivers) const {
    const auto is_unused_default = [&](const Listener& listener) {
      return !listener.key && parse_listen_address(listener, reading_.version()).is_loopback() &&
             !exposed_ports_.contains(listener.default_port);
    };
    const auto has_own_pod = [&](const TempoContainer& container) {
      return container.is_alone && target_of(container, reading_) == "distributor" &&
             !container.is_scaled_to_zero();
    };
    if (!receivers.is_whole || receivers.listeners.empty() ||
        exposed_ports_.contains(default_otlp_http_port) ||
        !std::ranges::all_of(receivers.listeners, is_unused_default) ||
        std::ranges::none_of(reading_.settings().containers, has_own_pod))
      return;
    constexpr std::string_view endpoint = "distributor.receivers.otlp.protocols.grpc.endpoint";
    report_at_field(
        code::config_unreachable_receiver, "distributor.receivers",
        Message{.message =
                    "no span can arrive: the distributor has no receiver that other pods can reach",
                .hint = "set " + in_quotes(endpoint) + " to 0.0.0.0:4317",
                .detail = Detail::lacks_receivers,
                .impact = Impact::outage}
            .about({endpoint}),
        report_);
  }

  // Reports a Service that targets one of Tempo's usual HTTP ports while Tempo listens on another.
  // Other ports are skipped, because charts also expose those of disabled receivers and sidecars.
  // The OTLP ports are checked in check_otlp_port().
  void check_http_port(const ExposedPort& port, const TempoContainer& container) const {
    if (!is_usual_http_port(port.number) || closed_probed_ports_.contains(port.number)) return;
    const bool has_flag = container.may_set(http_port_flag);
    const auto http_port = effective_port(container, http_port_flag, http_port_path, reading_);
    if (!http_port || http_port == port.number || is_bound_by_tempo(port.number)) return;
    const auto exposed_port = std::to_string(port.number);
    const bool is_http_port_exposed =
        std::ranges::count(container.ports, *http_port, &ExposedPort::number) > 0;
    report_at_field(
        code::config_closed_port, http_port_path,
        Message{port.by + " targets port " + exposed_port + ", but Tempo listens on " +
                    std::to_string(*http_port) + ": queries and scrapes are refused",
                port_change_hint(http_port_hard_coded_by_chart(container).value_or(*http_port),
                                 *http_port, container)}
            .with(outage_if(!is_http_port_exposed && !container.is_scaled_to_zero()))
            .about({has_flag ? "" : http_port_path}),
        report_);
  }

  // Returns false only if the container certainly does not listen on `port`. A receiver with an
  // unknown endpoint is assumed to use any port except Tempo's usual HTTP ports.
  [[nodiscard]] bool may_listen_on(std::int64_t port, const TempoContainer& container) const {
    const auto may_equal_port = [&](std::string_view flag, std::string_view path) {
      return effective_port(container, flag, path, reading_).value_or(port) == port;
    };
    const bool may_receive = !knows_receivers_ && runs_target(container, "distributor", reading_) &&
                             !is_usual_http_port(port);
    return container.has_own_image || may_receive || is_bound_by_tempo(port) ||
           may_equal_port(http_port_flag, http_port_path) ||
           may_equal_port(grpc_port_flag, grpc_port_path) ||
           may_equal_port("memberlist.bind-port", "memberlist.bind_port");
  }

  // Reports probes that connect to a port on which Tempo does not listen. The components of a Helm
  // release share their probes, so each port is reported only once. The finding also mentions a
  // Service that targets the port.
  void check_probed_ports() {
    for (const TempoContainer& container : reading_.settings().containers)
      for (const ProbedPort& port : container.probed_ports)
        if (!may_listen_on(port.number, container) &&
            closed_probed_ports_.insert(port.number).second)
          report_closed_port(port, container);
  }

  void report_closed_port(const ProbedPort& port, const TempoContainer& container) const {
    const auto http_port =
        effective_port(container, http_port_flag, http_port_path, reading_).value_or(0);
    const auto probed_port = std::to_string(port.number);
    const bool is_tempo_port = port.is_declared || port.number == 3100 || port.number == 3200;
    Message message = build_probe_message(
        port, container,
        "asks port " + probed_port + ", but Tempo listens on " + std::to_string(http_port),
        container.may_get_sidecar && !is_tempo_port ? Detail::probes_sidecar
                                                    : Detail::probes_closed_port);
    message.hint = port_change_hint(http_port_hard_coded_by_chart(container).value_or(http_port),
                                    http_port, container);
    const auto exposed = std::ranges::find(container.ports, port.number, &ExposedPort::number);
    if (exposed != container.ports.end())
      message.message += "; " + exposed->by + " targets port " + probed_port + " too";
    report_at_field(
        code::config_closed_port, http_port_path,
        std::move(message).about({container.may_set(http_port_flag) ? "" : http_port_path}),
        report_);
  }

  [[nodiscard]] bool is_bound_by_tempo(std::int64_t port) const {
    return bound_ports_.contains(port) ||
           (report_.scene().has_internal_server() &&
            reading_.number("internal_server.http_listen_port") == port);
  }

  void check_otlp_port(const ExposedPort& port) const {
    if (port.number != default_otlp_grpc_port && port.number != default_otlp_http_port) return;
    if (!knows_receivers_ || bound_ports_.contains(port.number)) return;
    const auto number = std::to_string(port.number);
    const std::string endpoint = std::string("distributor.receivers.otlp.protocols.") +
                                 (port.number == default_otlp_grpc_port ? "grpc" : "http") +
                                 ".endpoint";
    report_at_field(code::config_closed_port, "distributor.receivers",
                    Message{port.by + " targets port " + number +
                                ", where no receiver listens: traces sent there are refused",
                            "set " + in_quotes(endpoint) + " to 0.0.0.0:" + number +
                                (port.is_of_chart ? "" : ", or remove the port")}
                        .with(outage_if(no_span_can_arrive_))
                        .about({endpoint}),
                    report_);
  }

  const StartReport& report_;
  const ConfigReading& reading_;
  // The exposed ports of the distributors, each with a description of what exposes it.
  std::map<std::int64_t, std::string> exposed_ports_;
  std::map<std::int64_t, PortOwner> bound_ports_;  // TCP ports that Tempo listens on
  std::set<std::int64_t> closed_probed_ports_;
  std::set<std::string_view> cluster_ip_names_;  // the distributors' Services with a cluster IP
  bool is_udp_chart_default_ = false;
  bool knows_receivers_ = true;
  bool no_span_can_arrive_ = false;
  bool has_no_open_receiver_ = false;  // A distributor runs, and clients reach no receiver.
  bool has_only_udp_ = false;
  bool has_distributor_pods_ = false;
};

}  // namespace

void check_listeners(const Receivers& receivers, const StartReport& report) {
  PortCheck(report).run(receivers);
  report_probes_rejected_by_tempo(report);
}

}  // namespace tempo_admission::tempo
