// Where the pods of a workload serve Tempo's metrics, by their tempo.yaml and their flags.
#pragma once

#include <cstdint>
#include <optional>

#include "check/scrape_targets.hpp"
#include "tempo_admission/check/options.hpp"

namespace tempo_admission::check {

struct ServedMetrics {
  std::optional<std::int64_t> port;  // nullopt: not known
  std::optional<bool> has_tls;       // the same
  bool has_sidecar = false;

  // False if something else in the pod may answer, or if service/scrapes-memberlist covers it.
  [[nodiscard]] bool is_target_of(const ScrapeTarget& target) const;

  friend bool operator==(const ServedMetrics&, const ServedMetrics&) = default;
};

// nullopt unless one of the options' installations runs Tempo in it.
[[nodiscard]] std::optional<ServedMetrics> metrics_served_by(const ScrapeObject& workload,
                                                             const CheckOptions& options);

}  // namespace tempo_admission::check
