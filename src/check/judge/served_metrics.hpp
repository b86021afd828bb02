// Determines from tempo.yaml and the flags on which port, and with which scheme, a workload's pods
// serve Tempo's metrics.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "check/scrape_targets.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/discovery/installation.hpp"

namespace tempo_admission::check {

struct ServedMetrics {
  std::optional<std::int64_t> port;  // nullopt if unknown
  std::optional<bool> has_tls;       // nullopt if unknown
  bool has_sidecar = false;
  // `port` is today's default, and the version is unknown. The default was 80 before Tempo 2.8.
  bool may_have_old_default = false;

  // Returns true if Tempo is known not to serve its metrics on this port.
  [[nodiscard]] bool is_wrong_port(std::int64_t number) const;

  // Returns true if the scrape is meant for Tempo's metrics. Returns false if another container in
  // the pod may answer it. A scrape of the gossip port through Service annotations is excluded too,
  // because service/scrapes-memberlist already reports it.
  [[nodiscard]] bool is_intended_target_of(const ScrapeTarget& target) const;

  friend bool operator==(const ServedMetrics&, const ServedMetrics&) = default;
};

// Indexes the containers that run Tempo for `options.installations`. `options` must outlive it.
class TempoContainers {
 public:
  explicit TempoContainers(const CheckOptions& options);

  // Returns the port and scheme of the workload's metrics, or nullopt if it does not run Tempo.
  [[nodiscard]] std::optional<ServedMetrics> metrics_served_by(const ScrapeObject& workload) const;

 private:
  // A workload's kind and name, and its namespace. An empty namespace matches any.
  using WorkloadKey = std::pair<std::string_view, std::string_view>;
  using Container = std::pair<const discovery::Installation*, const discovery::WorkloadContainer*>;

  const CheckOptions& options_;
  std::map<WorkloadKey, std::vector<Container>> containers_;
};

}  // namespace tempo_admission::check
