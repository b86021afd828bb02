#include "check/judge/served_metrics.hpp"

#include <charconv>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "check/scrape_targets.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/listening.hpp"
#include "tempo_admission/tempo/setting.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {
namespace {

std::optional<bool> has_certificate(const tempo::EffectiveConfig& config) {
  const tempo::Setting file = config.value("server.http_tls_config.cert_file");
  const tempo::Setting text = config.value("server.http_tls_config.cert");
  if (!file.is_known() || !text.is_known()) return std::nullopt;
  return !file.text.empty() || !text.text.empty();
}

ServedMetrics metrics_served_by_container(const discovery::Installation& tempo,
                                          const discovery::WorkloadContainer& reader,
                                          const CheckOptions& options) {
  ServedMetrics served;
  if (tempo.config.empty() || !tempo.exposed.is_known) return served;
  tempo::ConfigSettings settings;
  settings.expand_env = true;
  const auto release = tempo::parse_version(reader.tag);
  if (release)
    settings.version = release->version;
  else if (options.tempo.version)
    settings.version = options.tempo.version->version;
  const tempo::ConfigContents contents = tempo::config_contents(tempo.config, settings);
  if (contents.fields.empty()) return served;
  const tempo::EffectiveConfig config(
      {.version = settings.version, .layers = {make_config_layer(contents)}});

  const tempo::Setting port = config.value("server.http_listen_port");
  std::int64_t number = port.is_known() ? port.number : 0;
  served.may_have_old_default = !release && port.origin != tempo::Setting::Origin::file;
  if (reader.process.may_set("server.http-listen-port")) {
    served.may_have_old_default = false;
    const std::string_view flag = reader.process.value_of("server.http-listen-port");
    number = 0;
    std::from_chars(flag.data(), flag.data() + flag.size(), number);
  }
  // If config/closed-port tells the user to change this port, treat the port as unknown. Otherwise
  // another hint could tell them to scrape a port that is about to change.
  const bool must_change_port =
      tempo::http_port_hard_coded_by_chart(reader.process).value_or(number) != number;
  if (number > 0 && !must_change_port) served.port = number;

  served.has_tls = has_certificate(config);
  return served;
}

}  // namespace

bool ServedMetrics::is_wrong_port(std::int64_t number) const {
  constexpr std::int64_t old_default = 80;
  return port && number != *port && !(may_have_old_default && number == old_default);
}

// In a pod with a sidecar, any port could be the sidecar's, because ports need not be declared.
// Only Tempo's configured port and its defaults then count. Linkerd's proxy is recognized by its
// port, because it is injected and does not appear in the pod template.
bool ServedMetrics::is_intended_target_of(const ScrapeTarget& target) const {
  constexpr std::int64_t gossip = 7946;
  constexpr std::int64_t linkerd_proxy = 4191;
  if (!target.path.ends_with("/metrics") || target.port == linkerd_proxy) return false;
  if (target.port == gossip) return !target.is_by_service_annotations();
  return !has_sidecar || target.port == port || target.port == 3100 || target.port == 3200;
}

TempoContainers::TempoContainers(const CheckOptions& options) : options_(options) {
  for (const discovery::Installation* tempo : options.installations)
    for (const discovery::WorkloadContainer& reader : tempo->readers) {
      const auto namespace_name =
          tempo->build ? std::string_view() : std::string_view(reader.place.namespace_name);
      containers_[{reader.process.name, namespace_name}].emplace_back(tempo, &reader);
    }
}

std::optional<ServedMetrics> TempoContainers::metrics_served_by(
    const ScrapeObject& workload) const {
  const std::string name = workload.kind + ' ' + in_quotes(workload.object.name());
  std::optional<ServedMetrics> served;
  for (const auto namespace_name :
       std::set<std::string_view>{"", workload.object.namespace_name()}) {
    const auto found = containers_.find({name, namespace_name});
    if (found == containers_.end()) continue;
    for (const auto& [tempo, reader] : found->second) {
      // Overlays may give one workload several configurations. If they differ, nothing is known.
      const ServedMetrics candidate = metrics_served_by_container(*tempo, *reader, options_);
      served = !served || served == candidate ? candidate : ServedMetrics();
    }
  }
  if (served) served->has_sidecar = workload.pod().json()["spec"]["containers"].size_hint() > 1;
  return served;
}

}  // namespace tempo_admission::check
