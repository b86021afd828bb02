#include "app/serve/config_map_reader.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <cstddef>
#include <exception>
#include <functional>
#include <memory>
#include <mutex>
#include <stop_token>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/serve/config_map_client.hpp"
#include "app/serve/log.hpp"
#include "app/serve/read_counters.hpp"
#include "app/signals.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/policy/fetched.hpp"

namespace tempo_admission::app {
namespace {

using ReadClock = client::Deadline::clock;

// Indexed by ReadResult. Any pod can send a review and see these messages, so they contain no
// details.
constexpr std::array<std::string_view, read_result_names.size()> read_failures{
    "",
    "it does not exist",
    "the webhook has no permission to read it",
    "the webhook reads at most 8 MiB for one object",
    "the webhook is busy with other reads",
    "the API server did not answer in time",
    "the request to the API server failed"};

}  // namespace

// The pending fetch of the ConfigMaps for one admission review. A reader thread does the fetch
// while a server worker waits for it. Either thread may drop its reference first.
class ConfigMapReader::Order {
 public:
  Order(Wanted wanted, std::function<void()> on_done, ConfigMapReader& reader)
      : wanted_(std::move(wanted)), on_done_(std::move(on_done)), reader_(reader) {}
  ~Order() { reader_.release_reserved_memory(held_bytes_); }
  Order(const Order&) = delete;
  Order& operator=(const Order&) = delete;

  // Fetches the ConfigMaps. The caller must have reserved max_bytes_per_order. Returns the first
  // error message for the log, or "".
  std::string fill(ConfigMapClient& client) {
    std::size_t bytes_left = held_bytes_ = max_bytes_per_order;
    const auto deadline = std::min(wanted_.deadline, ReadClock::now() + reader_.timeout_);
    std::string detail;
    for (const std::string& name : wanted_.names) {
      if (ReadClock::now() >= deadline) break;
      has_begun_ = true;
      ConfigMapGetResult read = client.get(wanted_.namespace_name, name, bytes_left, deadline);
      bytes_left -= read.json.size();
      if (detail.empty()) detail = read.detail;
      const std::lock_guard lock(mutex_);
      reads_.push_back(std::move(read));
    }
    held_bytes_ -= bytes_left;
    reader_.release_reserved_memory(bytes_left);
    on_done_();
    return detail;
  }

  [[nodiscard]] bool has_started_fetching() const { return has_begun_; }

  // Returns the finished reads, in the order of the requested names.
  std::vector<ConfigMapGetResult> take() {
    const std::lock_guard lock(mutex_);
    return std::exchange(reads_, {});
  }

 private:
  Wanted wanted_;
  std::function<void()> on_done_;
  ConfigMapReader& reader_;
  std::size_t held_bytes_ = 0;
  std::atomic<bool> has_begun_ = false;
  std::mutex mutex_;  // guards reads_
  std::vector<ConfigMapGetResult> reads_;
};

ConfigMapReader::ConfigMapReader(client::ClusterAccess access, std::chrono::milliseconds timeout,
                                 ReadCounters& counters, Log& log)
    : access_(std::move(access)), timeout_(timeout), counters_(counters), log_(log) {
  for (std::size_t index = 0; index < thread_count; ++index)
    threads_.emplace_back([this](const std::stop_token& stop) { run_worker(stop); });
}

client::Deadline ConfigMapReader::deadline_within(client::Deadline review_deadline) const {
  constexpr std::chrono::seconds longest_wait{15};  // half of the longest timeoutSeconds
  const auto now = ReadClock::now();
  return now + std::min<ReadClock::duration>(longest_wait, (review_deadline - now) / 2);
}

auto ConfigMapReader::place(const Wanted& wanted, const std::function<void()>& on_done)
    -> std::shared_ptr<Order> {
  auto order = std::make_shared<Order>(wanted, on_done, *this);
  const std::lock_guard lock(mutex_);
  if (waiting_.size() == max_orders) {
    on_done();
    return nullptr;
  }
  waiting_.push_back(order);
  order_can_start_.notify_one();
  return order;
}

policy::Fetched ConfigMapReader::collect(const Wanted& wanted, Order* order) {
  std::vector<ConfigMapGetResult> reads;
  if (order != nullptr) reads = order->take();
  const bool has_started_fetching = order != nullptr && order->has_started_fetching();
  reads.resize(wanted.names.size(), {has_started_fetching ? ReadResult::late : ReadResult::busy});

  policy::Fetched fetched{.may_read_config_maps = true};
  for (std::size_t index = 0; index < reads.size(); ++index) {
    const ReadResult result = reads[index].result;
    counters_.count(result);
    fetched.config_maps[wanted.names[index]] = {
        .json = std::move(reads[index].json),
        .failure = std::string(read_failures[static_cast<std::size_t>(result)]),
        .is_absent = result == ReadResult::absent,
        .is_too_large = result == ReadResult::too_large};
  }
  return fetched;
}

void ConfigMapReader::run_worker(const std::stop_token& stop) {
  leave_signals_to_main_thread();
  ConfigMapClient client(access_);
  while (const auto order = wait_for_queued_fetch(stop)) {
    try {
      log_failure(order->fill(client));
    } catch (const std::exception& error) {  // the review is answered at its deadline
      log_failure(error.what());
    }
  }
}

// Waits until a fetch is queued and `max_bytes_per_order` can be reserved for it, and returns that
// fetch. Returns null once the reader is being destroyed.
auto ConfigMapReader::wait_for_queued_fetch(const std::stop_token& stop) -> std::shared_ptr<Order> {
  std::unique_lock lock(mutex_);
  const auto can_begin = [this] {
    return !waiting_.empty() && held_bytes_ + max_bytes_per_order <= max_held_bytes;
  };
  while (order_can_start_.wait(lock, stop, can_begin) && !stop.stop_requested()) {
    auto order = waiting_.front().lock();
    waiting_.pop_front();
    if (!order) continue;  // its review has already been answered
    held_bytes_ += max_bytes_per_order;
    return order;
  }
  return nullptr;
}

void ConfigMapReader::release_reserved_memory(std::size_t bytes) {
  const std::lock_guard lock(mutex_);
  held_bytes_ -= bytes;
  if (!waiting_.empty()) order_can_start_.notify_all();
}

// Logs at most one line per second, because any pod can trigger reads.
void ConfigMapReader::log_failure(const std::string& detail) {
  if (detail.empty()) return;
  const std::lock_guard lock(mutex_);
  if (ReadClock::now() < next_log_time_) return;
  next_log_time_ = ReadClock::now() + std::chrono::seconds(1);
  log_.say(LogLevel::warn, "ConfigMap not read", detail);
}

}  // namespace tempo_admission::app
