// Determines from tempo.yaml and the flags on which port, and with which scheme, a workload's pods
// serve Tempo's metrics.
#pragma once

#include <cstdint>
#include <optional>

#include "check/scrape_targets.hpp"
#include "tempo_admission/check/options.hpp"

namespace tempo_admission::check {

struct ServedMetrics {
  std::optional<std::int64_t> port;  // nullopt if unknown
  std::optional<bool> has_tls;       // nullopt if unknown
  bool has_sidecar = false;

  // Returns true if the scrape is meant for Tempo's metrics. Returns false if another container in
  // the pod may answer it. A scrape of the gossip port through Service annotations is excluded too,
  // because service/scrapes-memberlist already reports it.
  [[nodiscard]] bool is_intended_target_of(const ScrapeTarget& target) const;

  friend bool operator==(const ServedMetrics&, const ServedMetrics&) = default;
};

// Returns the port and scheme of the workload's metrics, or nullopt if the workload does not run
// Tempo for any of `options.installations`.
[[nodiscard]] std::optional<ServedMetrics> metrics_served_by(const ScrapeObject& workload,
                                                             const CheckOptions& options);

}  // namespace tempo_admission::check
