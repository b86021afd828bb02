// Finds probes that fail although Tempo listens on their port.
#pragma once

#include <string>
#include <string_view>

#include "tempo/config/start/start_rule.hpp"
#include "tempo/findings/report.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/tempo_container.hpp"

namespace tempo_admission::tempo {

// Reports probes that reach Tempo's port but still fail, for example because of TLS. Each cause is
// reported only once, because the components of a Helm release share their probes.
void report_probes_rejected_by_tempo(const StartReport& report);

// Builds the message for a failing probe, such as "the readinessProbe of Deployment 'tempo'
// PROBLEM", where PROBLEM is `problem`.
[[nodiscard]] Message build_probe_message(const ProbedPort& port, const TempoContainer& container,
                                          const std::string& problem, Detail detail);

[[nodiscard]] inline bool is_loopback_host(std::string_view host) {
  return host == "localhost" || host == "[::1]" || host == "::1" || host.starts_with("127.");
}

}  // namespace tempo_admission::tempo
