// What the health port of `scan --every` answers.
#pragma once

#include <map>
#include <mutex>
#include <optional>
#include <string>

#include "app/serve/api_writes.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/server/application.hpp"

namespace tempo_admission::app {

// Whether the "mutating" and the "validating" webhook configuration exist, as far as that is known.
using Registrations = std::map<std::string, bool>;

// Any thread may call the members.
class ScanGauges final : public server::Probes {
 public:
  void show(const check::CheckReport& complete);
  // The findings of the last complete scan stay, so that a failure does not resolve an alert.
  void record_failed_scan();
  void record_registrations(Registrations registrations);
  [[nodiscard]] WriteCounters& writes() { return writes_; }

  // Ready after the first scan, even one that failed: the gauge that says so must be scraped.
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
