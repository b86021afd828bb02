// Rules about a tempo.yaml that Tempo loads, and with which it then does not do its work. Some take
// the containers that read the file. Knows nothing of Kubernetes objects.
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

// Runs every rule. Of a file that Tempo refuses, only receivers, flags, probes, directories and
// Redis are judged: what seems to be missing may be misspelled.
void check_config_running(yaml::GoNode root, const ConfigReading& reading);

// A server of a receiver: one protocol of OTLP or Jaeger, or Zipkin.
struct Listener {
  std::string path;       // of its block
  yaml::GoNode key;       // of its block
  yaml::GoNode endpoint;  // empty if the block has none
  std::uint16_t default_port = 0;
};

struct Receivers {
  std::vector<Listener> listeners;
  bool is_whole = true;  // false: errors or variables may hide other listeners
  std::vector<Listener> without_protocols = {};  // each with the port of its gRPC protocol
  bool reads_kafka = false;
};

// The hint for one of `without_protocols`.
[[nodiscard]] std::string missing_protocols_hint(const Listener& empty);

// Reports what the Collector's decoder refuses below distributor.receivers.
[[nodiscard]] Receivers read_receivers(const ConfigReading& reading);

// The rules, by subject.
void check_listeners(const Receivers& receivers, const StartReport& report);
void check_generator(const StartReport& report);
void check_redis(const StartReport& report);
void check_ring(const StartReport& report);
void check_storage(const StartReport& report);
void check_trace_size(const StartReport& report);
void check_flags(const StartReport& report);
void check_memory_ballast(const StartReport& report);
void check_probes(const StartReport& report);
void check_directories(const StartReport& report);
void check_overrides_mount(const StartReport& report);
void check_variables(yaml::GoNode root, const ConfigReading& reading);

// True if the container has this target, or one that includes it.
[[nodiscard]] bool runs(const TempoContainer& container, std::string_view target,
                        const ConfigReading& reading);
// True if the containers are a whole Tempo in parts, as far as their targets show: a distributor,
// and what it writes to. Other files may have the rest of the containers otherwise.
[[nodiscard]] bool knows_all_components(const ConfigReading& reading);
// The names of the flags in a command line of Tempo that this version does not define.
[[nodiscard]] std::vector<std::string_view> find_unknown_flags(
    const std::vector<std::string>& words, Version version);
// True if some container may have this flag.
[[nodiscard]] bool may_have_flag(std::string_view flag, const ConfigReading& reading);
// Returns the port that the container's flag sets, or else the field at `path`. It is nullopt if a
// variable decides.
[[nodiscard]] std::optional<std::int64_t> effective_port(const TempoContainer& container,
                                                         std::string_view flag,
                                                         std::string_view path,
                                                         const ConfigReading& reading);
// "Deployment 'a'", "Deployment 'a' and 2 more". There must be a name.
[[nodiscard]] std::string summarize_names(const std::vector<std::string_view>& names);

// Collects the containers that share one finding. It borrows their names.
struct AffectedContainers {
  std::vector<std::string_view> names;
  bool has_pods = false;  // At least one of them is not scaled to zero.

  void add(const TempoContainer& container) {
    names.emplace_back(container.name);
    has_pods |= !container.is_scaled_to_zero();
  }
};

// From the root, with one slash at its end.
[[nodiscard]] std::string normalize_directory(std::string_view path, std::string_view from = {});

// Reports at the field, or where the file would have it.
void report_at(const FindingInfo& code, std::string_view path, const Message& message,
               const StartReport& report);

}  // namespace tempo_admission::tempo
