// The metrics and readiness that `scan --every` serves on its health port.
#pragma once

#include <map>
#include <mutex>
#include <optional>
#include <string>

#include "app/serve/api_writes.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/server/application.hpp"

namespace tempo_admission::app {

// Maps "mutating" and "validating" to whether that webhook configuration exists. A key is missing
// if that is not known.
using Registrations = std::map<std::string, bool>;

// Thread-safe.
class ScanGauges final : public server::Probes {
 public:
  void record_complete_scan(const check::CheckReport& report);
  // Keeps the findings of the last complete scan, so that a failed scan does not resolve an alert.
  void record_failed_scan();
  void record_webhook_registrations(Registrations registrations);
  [[nodiscard]] WriteCounters& writes() { return writes_; }

  // The process is ready after its first scan, even a failed one, so that Prometheus can scrape the
  // gauge that reports the failure.
  [[nodiscard]] std::string why_not_ready() const override;
  [[nodiscard]] std::string metrics() override;

 private:
  WriteCounters writes_;
  mutable std::mutex mutex_;
  std::optional<bool> is_complete_;  // nullopt until the first scan has ended
  std::string last_complete_scan_metrics_;
  Registrations registrations_;
};

}  // namespace tempo_admission::app
