// Counts the reads of ConfigMaps by result, for GET /metrics. Thread-safe.
#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace tempo_admission::app {

enum class ReadResult : std::uint8_t { read, absent, forbidden, too_large, busy, late, failed };
inline constexpr auto read_result_names = std::to_array<std::string_view>(
    {"read", "absent", "forbidden", "too_large", "busy", "late", "failed"});

class ReadCounters {
 public:
  void count(ReadResult result) { ++counts_[static_cast<std::size_t>(result)]; }
  [[nodiscard]] std::string expose() const;  // in Prometheus's text format

 private:
  std::array<std::atomic<std::uint64_t>, read_result_names.size()> counts_{};
};

}  // namespace tempo_admission::app
