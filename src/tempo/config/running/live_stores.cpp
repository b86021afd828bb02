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
  std::optional<std::int64_t> most;
  for (const TempoContainer& container : containers) {
    if (container.value_of("target") != "live-store") continue;
    if (!container.replicas) return std::nullopt;
    most = std::max(most, container.replicas);
  }
  return most;
}

}  // namespace

std::optional<Diagnostic> check_fewer_live_stores(std::span<const TempoContainer> before,
                                                  std::span<const TempoContainer> after) {
  const auto old = count_live_stores(before);
  const auto now = count_live_stores(after);
  if (!old || !now || *now >= *old) return std::nullopt;
  return diagnostic(
      code::config_kafka_partitions, {},
      "live-stores go from " + std::to_string(*old) + " to " + std::to_string(*now) +
          ", but active partitions still get traces",
      "queries fail too, so first follow the steps of check --explain config/kafka-partitions");
}

}  // namespace tempo_admission::tempo
