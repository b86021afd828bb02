// Rules for a tempo.yaml that Tempo loads, but with which it then does not work properly. Some
// rules also inspect the containers that read the file.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo/config/rules/config_rule.hpp"
#include "tempo/config/start/start_rule.hpp"
#include "tempo/findings/report.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

// Runs every rule in this header. If Tempo would refuse to load the file, the rules for the
// generator, rings, storage, trace size and variables are skipped. They look for missing settings,
// which may then just be misspelled.
void check_config_running(yaml::GoNode root, const ConfigReading& reading);

// A server that a receiver starts: one protocol of OTLP or Jaeger, or Zipkin.
struct Listener {
  std::string path;       // the path of its section in tempo.yaml
  yaml::GoNode key;       // the key of that section; empty for Tempo's default receivers
  yaml::GoNode endpoint;  // empty if the section has no endpoint
  std::uint16_t default_port = 0;
};

struct Receivers {
  std::vector<Listener> listeners;
  bool is_whole = true;  // false if errors or variables may hide other listeners
  // The receivers that have no protocols. `default_port` is that of their gRPC protocol.
  std::vector<Listener> without_protocols = {};
  bool reads_kafka = false;
};

// Returns the hint for a receiver in `Receivers::without_protocols`.
[[nodiscard]] std::string missing_protocols_hint(const Listener& receiver);

// Reads distributor.receivers, and reports anything that the Collector's decoder would reject.
[[nodiscard]] Receivers read_receivers(const ConfigReading& reading);

// Each of these functions checks one topic. check_config_running() calls them all.
void check_listeners(const Receivers& receivers, const StartReport& report);
void check_generator(const StartReport& report);
void check_redis(const StartReport& report);
void check_ring(const StartReport& report);
void check_storage(const StartReport& report);
void check_max_trace_fits_grpc_messages(const StartReport& report);
void check_flags(const StartReport& report);
void check_memory_ballast(const StartReport& report);
void check_probes(const StartReport& report);
void check_directories(const StartReport& report);
void check_overrides_mount(const StartReport& report);
void check_unexpanded_variables(yaml::GoNode root, const ConfigReading& reading);

// Returns whether the container has this target, or a target such as `all` that includes it.
[[nodiscard]] bool runs_target(const TempoContainer& container, std::string_view target,
                               const ConfigReading& reading);
// Returns whether the containers seem to be a complete distributed Tempo: they include a
// distributor, and an ingester or a live-store. Otherwise, more containers may be defined in other
// files.
[[nodiscard]] bool are_all_tempo_components_known(const ConfigReading& reading);
// Returns the names of the flags in a Tempo command line that this version does not define.
[[nodiscard]] std::vector<std::string_view> find_unknown_flags(
    const std::vector<std::string>& words, Version version);
// Returns whether some container may set this flag.
[[nodiscard]] bool may_have_flag(std::string_view flag, const ConfigReading& reading);
// Returns the port that the container's flag sets, or else the field at `path`. Returns nullopt if
// the port depends on a variable.
[[nodiscard]] std::optional<std::int64_t> effective_port(const TempoContainer& container,
                                                         std::string_view flag,
                                                         std::string_view path,
                                                         const ConfigReading& reading);
// Returns "Deployment 'a'" or "Deployment 'a' and 2 more". `names` must not be empty.
[[nodiscard]] std::string summarize_names(const std::vector<std::string_view>& names);

// Collects the containers that share one finding. `names` points into the containers.
struct AffectedContainers {
  std::vector<std::string_view> names;
  bool has_pods = false;  // At least one of them is not scaled to zero.

  void add(const TempoContainer& container) {
    names.emplace_back(container.name);
    has_pods |= !container.is_scaled_to_zero();
  }
};

// Reports a finding at the field `path`, or where that field would be if the file lacks it.
void report_at_field(const FindingInfo& code, std::string_view path, const Message& message,
                     const StartReport& report);

}  // namespace tempo_admission::tempo
