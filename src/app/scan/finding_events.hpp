// Kubernetes Events about stored objects that have findings.
#pragma once

#include <chrono>
#include <map>
#include <string>
#include <utility>

#include "app/event_rate_limit.hpp"
#include "app/serve/api_writes.hpp"
#include "app/serve/log.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::app {

// Remembers only in memory which Events it has written, so they are written again after a restart.
class FindingEvents {
 public:
  FindingEvents(std::chrono::milliseconds renewal_interval, WriteCounters& counters)
      : renewal_interval_(renewal_interval), counters_(counters) {}

  // Writes an Event for each object whose findings have changed since its last Event, and then
  // renews the Warning Events that are due, oldest first. Events that cannot be written before the
  // deadline are retried after the next scan. `scan` must be a complete scan.
  void write(const check::ScanResults& scan, client::ApiServer& api, client::Deadline deadline,
             Log& log);

 private:
  std::chrono::milliseconds renewal_interval_;
  WriteCounters& counters_;
  // A digest of the findings and the time of the last Event, by the object's uid.
  std::map<std::string, std::pair<std::string, client::Deadline>> last_events_;
  EventRateLimiter pace_;
};

}  // namespace tempo_admission::app
