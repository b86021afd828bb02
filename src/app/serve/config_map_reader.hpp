// Fetches the ConfigMaps that an admission review needs, on background threads. There is no cache,
// because a rollout changes a ConfigMap only a moment before its workloads.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <stop_token>
#include <string>
#include <thread>
#include <vector>

#include "app/serve/log.hpp"
#include "app/serve/read_counters.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/policy/fetched.hpp"

namespace tempo_admission::app {

// Thread-safe. An `Order` is the pending fetch for one review. `counters` and `log` must outlive
// the reader, and the reader must outlive every `Order`.
class ConfigMapReader {
 public:
  // These limits are documented in docs/limits.md.
  static constexpr std::size_t thread_count = 4;
  static constexpr std::size_t max_orders = 1024;  // waiting for a free thread
  static constexpr std::size_t max_bytes_per_order = std::size_t{8} << 20;
  static constexpr std::size_t max_held_bytes = std::size_t{64} << 20;  // for all orders together

  // The ConfigMaps that one review needs. The names are untrusted.
  struct Wanted {
    std::string namespace_name;
    std::vector<std::string> names;
    client::Deadline deadline;
  };
  class Order;

  ConfigMapReader(client::ClusterAccess access, std::chrono::milliseconds timeout,
                  ReadCounters& counters, Log& log);

  // Returns the deadline for fetching the ConfigMaps, including the wait in the queue. It leaves at
  // least half of the admission review's remaining time for the checks.
  [[nodiscard]] client::Deadline deadline_within(client::Deadline review_deadline) const;

  // Queues a fetch of `wanted` and returns at once. `on_done` is called on any thread when the
  // fetch is finished or rejected, possibly after the deadline. Returns null if the queue is full.
  [[nodiscard]] std::shared_ptr<Order> place(const Wanted& wanted,
                                             const std::function<void()>& on_done);

  // Returns an entry for each name, with the ConfigMap or the reason why it has not been read.
  // `order` is the result of place() for `wanted`. Call this only once for each order.
  [[nodiscard]] policy::Fetched collect(const Wanted& wanted, Order* order);

 private:
  void run_worker(const std::stop_token& stop);
  [[nodiscard]] std::shared_ptr<Order> wait_for_queued_fetch(const std::stop_token& stop);
  void release_reserved_memory(std::size_t bytes);
  void log_failure(const std::string& detail);

  const client::ClusterAccess access_;
  const std::chrono::milliseconds timeout_;
  ReadCounters& counters_;
  Log& log_;
  std::mutex mutex_;            // guards held_bytes_, waiting_ and next_log_time_
  std::size_t held_bytes_ = 0;  // bytes that orders have read or reserved
  std::deque<std::weak_ptr<Order>> waiting_;
  client::Deadline next_log_time_;
  std::condition_variable_any order_can_start_;
  std::vector<std::jthread> threads_;  // declared last, so that the threads are joined first
};

}  // namespace tempo_admission::app
