// Reports remote_write queue settings that Tempo rejects since 3.1, whatever its target. Source:
// QueueConfig.Validate() and DefaultQueueConfig of Prometheus 0.312.
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "tempo/config/config_values.hpp"
#include "tempo/config/start/start_rule.hpp"
#include "tempo/findings/path.hpp"
#include "tempo/strict/types/block_fields.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/yaml/go_document.hpp"
#include "tempo_admission/yaml/kinds.hpp"

namespace tempo_admission::tempo {
namespace {

constexpr auto positive_fields = std::to_array<std::string_view>(
    {"capacity", "max_samples_per_send", "max_shards", "min_shards"});

struct QueueRange {
  std::string_view min_field;
  std::string_view max_field;
  std::int64_t min_default;
  std::int64_t max_default;
  bool is_duration;
};

constexpr auto queue_ranges = std::to_array<QueueRange>({
    {"min_shards", "max_shards", 1, 50, false},
    {"min_backoff", "max_backoff", 30'000'000, 5'000'000'000, true},
});

// Returns nullopt for a variable, and for an invalid value, which the decoder has already reported.
std::optional<std::int64_t> parse_queue_value(yaml::GoNode node, bool is_duration) {
  if (!node || node.kind() != yaml::NodeKind::scalar) return std::nullopt;
  return is_duration ? parse_prometheus_duration(node.as_string()) : go_int(node.value());
}

void check_queue(const BlockFields& queue, const Path& path, StartReport& report) {
  const auto report_error = [&](const FindingInfo& code, std::string_view name,
                                const std::string& problem, const std::string& hint) {
    report.add_for(since_3_1, code, path.below(name).text(),
                   {ConfigValue::From::file, queue.last(name), {}},
                   {in_quotes(name) + problem + ": Tempo would not start", hint});
  };
  for (const std::string_view name : positive_fields)
    if (parse_queue_value(queue.last(name), false).value_or(1) <= 0)
      return report_error(code::config_out_of_range, name, " must be above 0",
                          "remove the line for the default");
  for (const QueueRange& range : queue_ranges) {
    const auto value_of = [&](std::string_view name, std::int64_t default_value) {
      return queue.has(name) ? parse_queue_value(queue.last(name), range.is_duration)
                             : default_value;
    };
    const auto minimum = value_of(range.min_field, range.min_default);
    const auto maximum = value_of(range.max_field, range.max_default);
    if (!minimum || !maximum || *minimum <= *maximum) continue;
    const auto format_value = [&](std::int64_t value) {
      return range.is_duration ? duration_text(value) : std::to_string(value);
    };
    if (queue.has(range.min_field))
      report_error(code::config_contradiction, range.min_field,
                   " is above " + in_quotes(range.max_field),
                   "write " + format_value(*maximum) + " or less");
    else
      report_error(code::config_contradiction, range.max_field,
                   " is below " + in_quotes(range.min_field),
                   "write " + format_value(*minimum) + " or more");
  }
}

}  // namespace

void check_start_queues(StartReport& report) {
  if (!since_3_1.contains(report.reading().version())) return;
  const Path path{.name = "metrics_generator.storage.remote_write"};
  constexpr std::uint64_t cost_per_queue = 4'000;  // in instructions; same as for a cache
  const auto items = report.reading().items(path.name, cost_per_queue);
  for (std::size_t i = 0; i < items.size(); ++i)
    check_queue(BlockFields(items[i]).block("queue_config"), path.at(i).below("queue_config"),
                report);
}

}  // namespace tempo_admission::tempo
