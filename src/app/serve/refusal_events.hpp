// Records refusals as Kubernetes Events, on a thread of its own.
#pragma once

#include <condition_variable>
#include <cstddef>
#include <deque>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <thread>

#include "app/event_pace.hpp"
#include "app/serve/api_writes.hpp"
#include "app/serve/log.hpp"
#include "app/serve/refusals.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::app {

// `counters` and `log` must outlive it. Events that still wait when it is destroyed are not sent.
class RefusalEvents {
 public:
  static constexpr std::size_t max_waiting = 256;  // docs/limits.md lists it

  RefusalEvents(client::ClusterAccess access, WriteCounters& counters, Log& log);

  // Returns at once, on any thread. A dry run must have no side effect, so it gets no Event.
  void record(const Refusal& refusal);

 private:
  void work(const std::stop_token& stop);
  [[nodiscard]] std::optional<client::Request> next_event(const std::stop_token& stop);
  [[nodiscard]] ApiAnswer send(client::Request event) const;
  void note_failure(WriteResult result, const std::string& why);

  const client::ClusterAccess access_;
  WriteCounters& counters_;
  Log& log_;
  EventPace pace_;    // only the thread uses it
  std::mutex mutex_;  // guards the next two
  std::deque<client::Request> waiting_;
  client::Deadline quiet_until_;
  std::condition_variable_any recorded_;
  std::jthread thread_;  // last, so that it ends first
};

}  // namespace tempo_admission::app
