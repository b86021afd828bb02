// The application's probes, and whether the workers still serve: /readyz also fails while a worker
// has not returned to its event loop for too long, which is a bug. Load alone never causes that: a
// review takes a fraction of that time.
#pragma once

#include <algorithm>
#include <chrono>
#include <memory>
#include <string>
#include <vector>

#include "server/worker.hpp"
#include "tempo_admission/server/application.hpp"

namespace tempo_admission::server {

// Borrows everything it is given. Called on the control thread.
class WatchedProbes final : public Probes {
 public:
  WatchedProbes(Probes& probes, const std::vector<std::unique_ptr<Worker>>& workers,
                std::chrono::milliseconds max_absence)
      : probes_(probes), workers_(workers), max_absence_(max_absence) {}

  [[nodiscard]] std::string metrics() override { return probes_.metrics(); }
  [[nodiscard]] std::string why_not_ready() const override {
    const auto latest = Clock::now() - max_absence_;
    const bool is_stuck = std::any_of(workers_.begin(), workers_.end(), [&](const auto& worker) {
      return worker->last_seen() < latest;
    });
    const auto reason = probes_.why_not_ready();
    return reason.empty() && is_stuck ? "a worker has stopped responding" : reason;
  }

 private:
  Probes& probes_;
  const std::vector<std::unique_ptr<Worker>>& workers_;
  std::chrono::milliseconds max_absence_;
};

}  // namespace tempo_admission::server
