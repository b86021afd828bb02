// Records refusals as Kubernetes Events, on a thread of its own.
#pragma once

#include <condition_variable>
#include <cstddef>
#include <deque>
#include <mutex>
#include <optional>
#include <set>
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
  struct Event {
    client::Request request;
    std::size_t digest = 0;  // equal for a repeated refusal
  };

  [[nodiscard]] bool is_repeat(const Event& event);
  void work(const std::stop_token& stop);
  [[nodiscard]] std::optional<Event> next_event(const std::stop_token& stop);
  [[nodiscard]] ApiResponse send(client::Request event) const;
  void record_failure(WriteResult result, const std::string& why);

  const client::ClusterAccess access_;
  WriteCounters& counters_;
  Log& log_;
  EventPace pace_;                 // only the thread uses it, and the next two
  std::set<std::size_t> written_;  // the pace bounds it
  client::Deadline forget_at_;
  std::mutex mutex_;  // guards the next two
  std::deque<Event> waiting_;
  client::Deadline quiet_until_;
  std::condition_variable_any recorded_;
  std::jthread thread_;  // last, so that it ends first
};

}  // namespace tempo_admission::app
