// Reads the ConfigMaps that a review wants from the API server, on threads of its own. Knows
// nothing of why they are wanted. It has no cache: a rollout changes a ConfigMap a moment before
// its workloads.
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

// Any thread may call its members. `counters` and `log` must outlive it, and it must outlive every
// Order.
class ConfigMapReader {
 public:
  // docs/limits.md lists these.
  static constexpr std::size_t thread_count = 4;
  static constexpr std::size_t max_orders = 1024;  // that wait for a thread
  static constexpr std::size_t max_bytes_per_order = std::size_t{8} << 20;
  static constexpr std::size_t max_held_bytes = std::size_t{64} << 20;  // by all orders

  // What one review wants. The names are untrusted.
  struct Wanted {
    std::string namespace_name;
    std::vector<std::string> names;
    client::Deadline deadline;
  };
  class Order;

  ConfigMapReader(client::ClusterAccess access, std::chrono::milliseconds timeout,
                  ReadCounters& counters, Log& log);

  // When a review stops waiting, for its turn and for its reads. Half of its time is left for
  // judging.
  [[nodiscard]] client::Deadline deadline_within(client::Deadline review_deadline) const;

  // Returns at once. `on_done` is called on any thread when nothing is left to wait for, which may
  // be after the deadline. Null if there are too many orders already.
  [[nodiscard]] std::shared_ptr<Order> place(const Wanted& wanted,
                                             const std::function<void()>& on_done);

  // Returns an entry for each name: what has been read so far, or else why not. `order` is what
  // place() returned for `wanted`. Call it once.
  [[nodiscard]] policy::Fetched collect(const Wanted& wanted, Order* order);

 private:
  void work(const std::stop_token& stop);
  [[nodiscard]] std::shared_ptr<Order> next_order(const std::stop_token& stop);
  void give_back(std::size_t bytes);
  void log_failure(const std::string& detail);

  const client::ClusterAccess access_;
  const std::chrono::milliseconds timeout_;
  ReadCounters& counters_;
  Log& log_;
  std::mutex mutex_;            // guards the next three
  std::size_t held_bytes_ = 0;  // what orders have read, or may still read
  std::deque<std::weak_ptr<Order>> waiting_;
  client::Deadline quiet_until_;
  std::condition_variable_any order_can_start_;
  std::vector<std::jthread> threads_;  // last, so that they end first
};

}  // namespace tempo_admission::app
