// Where Tempo listens, and whether clients are sent there.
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
  enum class Is : std::uint8_t { known, empty, invalid, unknown } is = Is::unknown;
  std::string_view host = {};
  std::int64_t port = 0;

  [[nodiscard]] bool is_loopback() const { return is_loopback_host(host); }
};

// As Go's net.SplitHostPort reads it. A port may also be the name of a service.
Address address_of(const Listener& listener, Version version) {
  const auto node = listener.endpoint;
  // Since 2.9, a null clears the default.
  if (!node || (node.is_null() && version < Version::v2_9))
    return {Address::Is::known, version < Version::v2_7 ? "" : "localhost", listener.default_port};
  if (node.kind() != yaml::NodeKind::scalar || has_env_syntax(node)) return {};
  const auto text = node.as_string();
  if (text.empty()) return {Address::Is::empty};
  const auto colon = text.rfind(':');
  const auto host = text.substr(0, colon);
  if (colon == text.npos || (host.find(':') != host.npos && !host.starts_with('[')))
    return {Address::Is::invalid};
  const auto port = parse_port_number(text.substr(colon + 1));
  return port ? Address{Address::Is::known, host, *port} : Address{};
}

bool is_udp(const Listener& listener) {
  return listener.default_port == 6831 || listener.default_port == 6832;
}

// Returns all steps that bring Tempo, which listens on `http`, its probes and its Services to
// `goal`.
std::string steps_to_port(std::int64_t goal, std::int64_t http, const TempoContainer& container) {
  const auto is_astray = [&](const auto& port) {
    return port.number != goal && (port.number == http || is_usual_http_port(port.number));
  };
  const std::string number = std::to_string(goal);
  std::vector<std::string> steps;
  if (http != goal)
    steps.push_back("set " +
                    (container.may_set(http_port_flag) ? "the flag -" + std::string(http_port_flag)
                                                       : in_quotes(http_port_path)) +
                    " to " + number);
  const auto service = std::ranges::find_if(container.ports, is_astray);
  if (service != container.ports.end())
    steps.push_back("target port " + number + " in " + service->by);
  if (steps.empty() || std::ranges::any_of(container.probed_ports, is_astray))
    steps.push_back("give every probe the port " + number);
  return joined(steps, ", and ");
}

class PortCheck {
 public:
  explicit PortCheck(const StartReport& report) : report_(report), reading_(report.reading()) {
    for (const TempoContainer& container : reading_.settings().containers)
      if (runs(container, "distributor", reading_)) add_distributor(container);
    for (const auto& [path, flag] :
         {std::pair(http_port_path, http_port_flag), std::pair(grpc_port_path, grpc_port_flag)})
      if (const auto port = reading_.number(path); port && !may_have_flag(flag, reading_))
        taken_.emplace(*port, Owner{std::string(path), server_host(path)});
  }

  void run(const Receivers& receivers) {
    knows_receivers_ = receivers.is_whole;
    is_cut_off_ = is_cut_off(receivers);
    has_only_udp_ = receivers.is_whole && !receivers.reads_kafka &&
                    std::ranges::all_of(receivers.listeners, is_udp);
    // The chart `tempo` opens both UDP ports by default, and is known by this path.
    is_udp_unasked_ =
        std::ranges::count_if(receivers.listeners, is_udp) == 2 &&
        reading_.text("overrides.per_tenant_override_config") == "/conf/overrides.yaml" &&
        std::ranges::count(receivers.listeners, 14268, &Listener::default_port) > 0;
    for (const Listener& listener : receivers.listeners) check_listener(listener);
    check_empty_receivers(receivers);
    check_probed_ports();
    for (const TempoContainer& container : reading_.settings().containers)
      for (const ExposedPort& port : container.ports) {
        check_http_port(port, container);
        if (runs(container, "distributor", reading_)) check_otlp_port(port);
      }
    check_missing_receivers(receivers);
  }

 private:
  struct Owner {
    std::string path;
    std::string_view host;
  };

  void add_distributor(const TempoContainer& container) {
    has_distributor_pods_ |= !container.is_scaled_to_zero();
    for (const ExposedPort& port : container.ports) {
      exposed_.emplace(port.number, port.by);
      cluster_ip_names_.insert(port.cluster_ip_name);
    }
  }

  // Returns whether no span can arrive. Another container of the pod could send to localhost.
  [[nodiscard]] bool is_cut_off(const Receivers& receivers) const {
    const auto is_local = [&](const Listener& listener) {
      return address_of(listener, reading_.version()).is_loopback();
    };
    const auto receives_alone = [&](const TempoContainer& container) {
      return container.is_alone && !container.is_scaled_to_zero() &&
             runs(container, "distributor", reading_);
    };
    return receivers.is_whole && !receivers.reads_kafka &&
           std::ranges::all_of(receivers.listeners, is_local) &&
           std::ranges::any_of(reading_.settings().containers, receives_alone);
  }

  // Some charts need the block `jaeger`, so emptying it is the way to close its ports.
  void check_empty_receivers(const Receivers& receivers) const {
    for (const Listener& empty : receivers.without_protocols) {
      const bool is_otlp = empty.default_port == default_otlp_grpc_port;
      if (!is_otlp && !receivers.listeners.empty()) continue;
      add(code::config_unreachable_receiver, empty,
          {.message = in_quotes(is_otlp ? "otlp" : "jaeger") +
                      " has no protocols, so it receives no traces",
           .hint = missing_protocols_hint(empty),
           .impact = outage_if(is_cut_off_)});
    }
  }

  [[nodiscard]] std::string_view server_host(std::string_view port_path) const {
    return reading_.text(port_path == http_port_path ? "server.http_listen_address"
                                                     : "server.grpc_listen_address");
  }

  void add(const FindingInfo& code, const Listener& listener, const Message& words) const {
    const auto node =
        listener.endpoint && !listener.endpoint.is_null() ? listener.endpoint : listener.key;
    if (!node) return report_at(code, listener.path, words, report_);
    reading_.report().add(code, position_of(node), Path{.name = listener.path},
                          [&] { return words; });
  }

  [[nodiscard]] bool needs_tenant() const {
    ConfigExcerpt excerpt;
    for (const std::string_view field : multitenancy_fields)
      excerpt.add(field, reading_.flag(field));
    const auto needs = [&](const TempoContainer& container) {
      const EffectiveConfig config = excerpt.effective_config({&container, 1});
      return config.multitenancy().is_on() && !config.has_unknown_flags();
    };
    const auto& all = reading_.settings().containers;
    return all.empty() ? needs({}) : std::ranges::any_of(all, [&](const TempoContainer& one) {
      return runs(one, "distributor", reading_) && needs(one);
    });
  }

  void check_listener(const Listener& listener) {
    const auto address = address_of(listener, reading_.version());
    if (is_udp(listener) && !is_udp_unasked_ && address.is != Address::Is::invalid &&
        needs_tenant())
      return add(code::config_udp_without_tenant, listener,
                 Message{"every span sent to " + in_quotes(last_of(listener.path)) +
                             " is dropped without an error: UDP cannot carry X-Scope-OrgID, which "
                             "multitenancy needs",
                         "turn it off, and send to OTLP, grpc or thrift_http with that header"}
                     .with(outage_if(has_only_udp_ && has_distributor_pods_)));
    if (address.is == Address::Is::known) {
      check_shared_port(listener, address);
      check_host(listener, address);
      return check_loopback(listener, address);
    }
    knows_receivers_ = false;
    const auto hint = "write endpoint: 0.0.0.0:" + std::to_string(listener.default_port);
    if (address.is == Address::Is::invalid)
      add(code::config_invalid_receiver, listener,
          {"the endpoint must be HOST:PORT: the distributor would not start", hint});
    if (address.is == Address::Is::empty)
      add(code::config_unreachable_receiver, listener,
          {"empty endpoint: the receiver may listen on a random port", hint});
  }

  void check_shared_port(const Listener& listener, const Address& address) {
    if (is_udp(listener) || address.port == 0) return;
    const auto [other, is_new] =
        taken_.try_emplace(address.port, Owner{listener.path, address.host});
    const auto is_any = [](std::string_view host) { return host.empty() || host == "0.0.0.0"; };
    const auto host = other->second.host;
    if (is_new || (host != address.host && !is_any(host) && !is_any(address.host))) return;
    // Services target the usual ports, so the receiver that has left its own should go back.
    const bool has_free_default =
        listener.default_port != 0 && !taken_.contains(listener.default_port);
    add(code::config_invalid_receiver, listener,
        Message{
            "port " + std::to_string(address.port) + " is taken: the distributor would not start",
            has_free_default
                ? "write its usual port " + std::to_string(listener.default_port) + " here"
                : "write another port here, or in '" + other->second.path + "'"}
            .about({other->second.path}));
  }

  // Under Compose, the name of a service is the container's own address. A cluster IP is no pod's.
  void check_host(const Listener& listener, const Address& address) const {
    const auto labels = names_in_path(address.host);
    if (address.host.empty() || address.is_loopback() ||
        !cluster_ip_names_.contains(labels.front()) || (labels.size() > 2 && labels[2] != "svc"))
      return;
    const auto open = "0.0.0.0:" + std::to_string(address.port);
    Message words{"the receiver cannot listen on the cluster IP of Service " +
                      in_quotes(labels.front()) + ": the distributor would not start",
                  "write endpoint: " + open};
    words.detail = Detail::fails_to_start;
    words.impact = outage_if(has_distributor_pods_);
    words.fix = {std::string(listener.endpoint.as_string()), '"' + open + '"'};
    add(code::config_unreachable_receiver, listener, words);
  }

  [[nodiscard]] bool has_services_of_chart() const {
    return std::ranges::any_of(
        reading_.settings().containers, [&](const TempoContainer& container) {
          return target_of(container, reading_) == "distributor" &&
                 std::ranges::any_of(container.ports, &ExposedPort::is_of_chart);
        });
  }

  [[nodiscard]] std::string advice_without_service(const std::string& port) const {
    return has_services_of_chart()
               ? ", and turn the receiver on below 'traces', so that the Service gets its port"
               : ", or localhost:" + port + " if the senders run beside Tempo";
  }

  // Whoever writes "localhost", or gives a single binary no receiver, may mean it, unless clients
  // are sent there.
  void check_loopback(const Listener& listener, const Address& address) const {
    // The chart `tempo` writes an empty `opencensus`, and its port, although nobody asked for it.
    if (last_of(listener.path) == "opencensus" && !listener.endpoint) return;
    const auto exposed = exposed_.find(address.port);
    const bool is_exposed = exposed != exposed_.end();
    if (!address.is_loopback() || (!is_exposed && (listener.endpoint || !listener.key))) return;
    const auto port = std::to_string(address.port);
    const auto open = "0.0.0.0:" + port;
    Message words{"port " + port + " listens on localhost only: traces " +
                      (is_exposed ? "sent through " + exposed->second : "from other pods") +
                      " are refused",
                  "write endpoint: " + open};
    words.impact = outage_if(is_exposed ? has_distributor_pods_ : is_cut_off_);
    if (!listener.key) {
      words.hint = "add the receiver to 'distributor.receivers', with endpoint: " + open;
      words.hint_paths = {"distributor.receivers"};
    } else if (!is_exposed) {
      words.hint += advice_without_service(port);
    } else if (listener.endpoint) {
      words.fix = {std::string(listener.endpoint.as_string()), '"' + open + '"'};
    } else {
      words.new_entry = "endpoint: \"" + open + '"';
    }
    add(code::config_unreachable_receiver, listener, words);
  }

  // Tempo's default receivers have no key. Where a Service targets one, that is reported instead.
  void check_missing_receivers(const Receivers& receivers) const {
    const auto is_unused_default = [&](const Listener& one) {
      return !one.key && address_of(one, reading_.version()).is_loopback() &&
             !exposed_.contains(one.default_port);
    };
    const auto has_own_pod = [&](const TempoContainer& one) {
      return one.is_alone && target_of(one, reading_) == "distributor" && !one.is_scaled_to_zero();
    };
    if (!receivers.is_whole || receivers.listeners.empty() ||
        exposed_.contains(default_otlp_http_port) ||
        !std::ranges::all_of(receivers.listeners, is_unused_default) ||
        std::ranges::none_of(reading_.settings().containers, has_own_pod))
      return;
    constexpr std::string_view endpoint = "distributor.receivers.otlp.protocols.grpc.endpoint";
    report_at(
        code::config_unreachable_receiver, "distributor.receivers",
        Message{.message =
                    "no span can arrive: the distributor has no receiver that other pods can reach",
                .hint = "set " + in_quotes(endpoint) + " to 0.0.0.0:4317",
                .detail = Detail::lacks_receivers,
                .impact = Impact::outage}
            .about({endpoint}),
        report_);
  }

  // Charts list ports of receivers and sidecars that are off, so only ports that Tempo's HTTP
  // server had by default or in a chart, and those of OTLP, are judged.
  void check_http_port(const ExposedPort& port, const TempoContainer& container) const {
    if (!is_usual_http_port(port.number) || probed_in_vain_.contains(port.number)) return;
    const bool has_flag = container.may_set(http_port_flag);
    const auto http = effective_port(container, http_port_flag, http_port_path, reading_);
    if (!http || http == port.number || is_used_otherwise(port.number)) return;
    const auto wanted = std::to_string(port.number);
    const bool has_other_way = std::ranges::count(container.ports, *http, &ExposedPort::number) > 0;
    report_at(code::config_closed_port, http_port_path,
              Message{port.by + " targets port " + wanted + ", but Tempo listens on " +
                          std::to_string(*http) + ": queries and scrapes are refused",
                      steps_to_port(fixed_http_port(container).value_or(*http), *http, container)}
                  .with(outage_if(!has_other_way && !container.is_scaled_to_zero()))
                  .about({has_flag ? "" : http_port_path}),
              report_);
  }

  // A receiver whose endpoint is not known is not taken to have one of the HTTP server's usual
  // ports.
  [[nodiscard]] bool may_listen_on(std::int64_t port, const TempoContainer& container) const {
    const auto may_be = [&](std::string_view flag, std::string_view path) {
      return effective_port(container, flag, path, reading_).value_or(port) == port;
    };
    const bool may_receive =
        !knows_receivers_ && runs(container, "distributor", reading_) && !is_usual_http_port(port);
    return container.has_own_image || may_receive || is_used_otherwise(port) ||
           may_be(http_port_flag, http_port_path) || may_be(grpc_port_flag, grpc_port_path) ||
           may_be("memberlist.bind-port", "memberlist.bind_port");
  }

  // The components of a release share their probes, so each port is reported once, and together
  // with a Service that targets it.
  void check_probed_ports() {
    for (const TempoContainer& container : reading_.settings().containers)
      for (const ProbedPort& port : container.probed_ports)
        if (!may_listen_on(port.number, container) && probed_in_vain_.insert(port.number).second)
          report_closed_port(port, container);
  }

  void report_closed_port(const ProbedPort& port, const TempoContainer& container) const {
    const auto http =
        effective_port(container, http_port_flag, http_port_path, reading_).value_or(0);
    const auto asked = std::to_string(port.number);
    const bool is_tempos = port.is_declared || port.number == 3100 || port.number == 3200;
    Message words = build_probe_message(
        port, container, "asks port " + asked + ", but Tempo listens on " + std::to_string(http),
        container.may_get_sidecar && !is_tempos ? Detail::probes_sidecar
                                                : Detail::probes_closed_port);
    words.hint = steps_to_port(fixed_http_port(container).value_or(http), http, container);
    const auto exposed = std::ranges::find(container.ports, port.number, &ExposedPort::number);
    if (exposed != container.ports.end())
      words.message += "; " + exposed->by + " targets port " + asked + " too";
    report_at(code::config_closed_port, http_port_path,
              std::move(words).about({container.may_set(http_port_flag) ? "" : http_port_path}),
              report_);
  }

  [[nodiscard]] bool is_used_otherwise(std::int64_t port) const {
    return taken_.contains(port) || (report_.scene().has_internal_server() &&
                                     reading_.number("internal_server.http_listen_port") == port);
  }

  void check_otlp_port(const ExposedPort& port) const {
    if (port.number != default_otlp_grpc_port && port.number != default_otlp_http_port) return;
    if (!knows_receivers_ || taken_.contains(port.number)) return;
    const auto number = std::to_string(port.number);
    const std::string endpoint = std::string("distributor.receivers.otlp.protocols.") +
                                 (port.number == default_otlp_grpc_port ? "grpc" : "http") +
                                 ".endpoint";
    report_at(code::config_closed_port, "distributor.receivers",
              Message{port.by + " targets port " + number +
                          ", where no receiver listens: traces sent there are refused",
                      "set " + in_quotes(endpoint) + " to 0.0.0.0:" + number +
                          (port.is_of_chart ? "" : ", or remove the port")}
                  .with(outage_if(is_cut_off_))
                  .about({endpoint}),
              report_);
  }

  const StartReport& report_;
  const ConfigReading& reading_;
  std::map<std::int64_t, std::string> exposed_;  // of distributors, with who exposes each
  std::map<std::int64_t, Owner> taken_;          // TCP ports that Tempo listens on
  std::set<std::int64_t> probed_in_vain_;
  std::set<std::string_view> cluster_ip_names_;  // of the Services of distributors
  bool is_udp_unasked_ = false;
  bool knows_receivers_ = true;
  bool is_cut_off_ = false;
  bool has_only_udp_ = false;
  bool has_distributor_pods_ = false;
};

}  // namespace

void check_listeners(const Receivers& receivers, const StartReport& report) {
  PortCheck(report).run(receivers);
  check_probed_servers(report);
}

}  // namespace tempo_admission::tempo
