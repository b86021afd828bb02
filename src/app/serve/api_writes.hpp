// Counts the writes to the API server by result, for GET /metrics. Thread-safe.
#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "tempo_admission/base/result.hpp"
#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::app {

class MetricsPage;

enum class WriteTarget : std::uint8_t { event, report, service };
inline constexpr auto write_target_names =
    std::to_array<std::string_view>({"Event", "report", "Service"});

// `dropped`: the request was not sent. `unpatched`: the write succeeded, but the webhook added no
// annotations.
enum class WriteResult : std::uint8_t { written, forbidden, throttled, failed, dropped, unpatched };
inline constexpr auto write_result_names = std::to_array<std::string_view>(
    {"written", "forbidden", "throttled", "failed", "dropped", "unpatched"});

using ApiResponse = Result<client::Response, client::Failure>;
[[nodiscard]] WriteResult classify_write_response(const ApiResponse& response);
// Returns whether a write failed because its namespace is being deleted. Callers ignore such
// failures, because nothing can be created in that namespace, and nothing needs to be.
[[nodiscard]] bool is_namespace_terminating(const ApiResponse& response);
[[nodiscard]] std::string describe_api_failure(const ApiResponse& response);

class WriteCounters {
 public:
  void count(WriteTarget kind, WriteResult result) {
    ++counts_[static_cast<std::size_t>(kind)][static_cast<std::size_t>(result)];
  }
  void add_to(MetricsPage& page) const;

 private:
  using ByResult = std::array<std::atomic<std::uint64_t>, write_result_names.size()>;
  std::array<ByResult, write_target_names.size()> counts_{};
};

}  // namespace tempo_admission::app
