#include "tempo_admission/tempo/live_stores.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <string>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

std::optional<std::int64_t> count_live_stores(std::span<const TempoContainer> containers) {
  std::optional<std::int64_t> max_replicas;
  for (const TempoContainer& container : containers) {
    if (container.value_of("target") != "live-store") continue;
    if (!container.replicas) return std::nullopt;
    max_replicas = std::max(max_replicas, container.replicas);
  }
  return max_replicas;
}

}  // namespace

std::optional<Diagnostic> check_live_store_scale_down(std::span<const TempoContainer> before,
                                                      std::span<const TempoContainer> after) {
  const auto old_count = count_live_stores(before);
  const auto new_count = count_live_stores(after);
  if (!old_count || !new_count || *new_count >= *old_count) return std::nullopt;
  return diagnostic(
      code::config_kafka_partitions, {},
      "live-stores go from " + std::to_string(*old_count) + " to " + std::to_string(*new_count) +
          ", but active partitions still get traces",
      "queries fail too, so first follow the steps of check --explain config/kafka-partitions");
}

}  // namespace tempo_admission::tempo
