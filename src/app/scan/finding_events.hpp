// Kubernetes Events about stored objects that have findings.
#pragma once

#include <chrono>
#include <map>
#include <string>
#include <utility>

#include "app/event_pace.hpp"
#include "app/serve/api_writes.hpp"
#include "app/serve/log.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::app {

// Remembers what it has written only while the process runs.
class FindingEvents {
 public:
  FindingEvents(std::chrono::milliseconds renewal, WriteCounters& counters)
      : renewal_(renewal), counters_(counters) {}

  // Writes an Event for each object whose findings differ from those of its last one, and then
  // renews the Warnings, oldest first. What cannot be
  // written before the deadline is tried again with the next report. `complete` has all objects.
  void write(const check::StoredReport& complete, client::ApiServer& api, client::Deadline deadline,
             Log& log);

 private:
  std::chrono::milliseconds renewal_;
  WriteCounters& counters_;
  // A digest of the findings and the time of the last Event, by the object's uid.
  std::map<std::string, std::pair<std::string, client::Deadline>> written_;
  EventPace pace_;
};

}  // namespace tempo_admission::app
