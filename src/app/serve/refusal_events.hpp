// Records refusals as Kubernetes Events, on a background thread.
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

#include "app/event_rate_limit.hpp"
#include "app/serve/api_writes.hpp"
#include "app/serve/log.hpp"
#include "app/serve/refusals.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::app {

// `counters` and `log` must outlive this object. Events that are still queued when it is destroyed
// are not sent.
class RefusalEvents {
 public:
  static constexpr std::size_t max_waiting = 256;  // documented in docs/limits.md

  RefusalEvents(client::ClusterAccess access, WriteCounters& counters, Log& log);

  // Queues an Event and returns at once. Thread-safe. A dry run must not have side effects, so it
  // gets no Event.
  void record(const Refusal& refusal);

 private:
  struct Event {
    client::Request request;
    std::size_t digest = 0;  // equal for a repeated refusal
  };

  [[nodiscard]] bool is_repeat(const Event& event);
  void run_worker(const std::stop_token& stop);
  [[nodiscard]] std::optional<Event> wait_for_event(const std::stop_token& stop);
  [[nodiscard]] ApiResponse send(client::Request event) const;
  void record_failure(WriteResult result, const std::string& reason);

  const client::ClusterAccess access_;
  WriteCounters& counters_;
  Log& log_;
  // Only the background thread uses the next three members.
  EventRateLimiter pace_;
  std::set<std::size_t> written_digests_;  // the rate limit bounds its size
  client::Deadline digests_expire_at_;
  std::mutex mutex_;  // guards waiting_ and next_log_time_
  std::deque<Event> waiting_;
  client::Deadline next_log_time_;
  std::condition_variable_any event_queued_;
  std::jthread thread_;  // declared last, so that the thread is joined first
};

}  // namespace tempo_admission::app
