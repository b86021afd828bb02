#include "tempo_admission/tempo/live_stores.hpp"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

bool is_live_store(const TempoContainer& container) {
  return container.value_of("target") == "live-store";
}

}  // namespace

std::optional<std::int64_t> max_replicas(
    std::span<const TempoContainer> containers,
    const std::function<bool(const TempoContainer&)>& is_selected) {
  std::optional<std::int64_t> largest;
  for (const TempoContainer& container : containers) {
    if (!is_selected(container)) continue;
    if (!container.replicas) return std::nullopt;
    largest = std::max(largest, container.replicas);
  }
  return largest;
}

std::optional<Diagnostic> check_live_store_scale_down(std::span<const TempoContainer> before,
                                                      std::span<const TempoContainer> after) {
  const auto old_count = max_replicas(before, is_live_store);
  const auto new_count = max_replicas(after, is_live_store);
  if (!old_count || !new_count || *new_count >= *old_count) return std::nullopt;
  return diagnostic(
      code::config_kafka_partitions, {},
      "live-stores go from " + std::to_string(*old_count) + " to " + std::to_string(*new_count) +
          ", but active partitions still get traces",
      "queries fail too, so first follow the steps of check --explain config/kafka-partitions");
}

}  // namespace tempo_admission::tempo
