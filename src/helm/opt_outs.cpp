#include "helm/opt_outs.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>

#include "helm/chart_config.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {
namespace {

bool is_single_binary_chart(const ChartValues& values) {
  return values.release->name == "tempo";
}

bool is_usage_reporting_key(const std::string& folded_key) {
  return folded_key.starts_with("usage") ||
         is_one_of(folded_key, {"analytics", "reporting", "telemetry"});
}

// Returns whether the block, or any block below it, has `enabled: true`.
bool contains_enabled_true(const Value& block) {
  return is_true(find_member(block, "enabled")) ||
         std::ranges::any_of(block.members, contains_enabled_true, &Member::value);
}

// In the chart `tempo`, a receiver or protocol is on if the values list it. In tempo-distributed,
// it is on if it has `enabled: true`. An empty `folded_protocol` matches any protocol.
bool is_receiver_on(const Value& receiver, std::string_view folded_protocol,
                    const ChartValues& values) {
  const bool is_on_if_listed = is_single_binary_chart(values);
  const auto is_on = [&](const Member& protocol) {
    return (folded_protocol.empty() || folded(protocol.key) == folded_protocol) &&
           (is_on_if_listed || contains_enabled_true(protocol.value));
  };
  if (const Value* protocols = find_member(receiver, "protocols"))
    return std::ranges::any_of(protocols->members, is_on);
  if (!folded_protocol.empty()) return std::ranges::any_of(receiver.members, is_on);
  return is_on_if_listed ? !is_null(receiver) : contains_enabled_true(receiver);
}

// If the key refers to a receiver that is on, returns a hint on where to turn it off. The key is
// either a receiver, such as `jaeger`, or a protocol directly below one.
std::optional<std::string> hint_to_disable_receiver(std::string_view folded_parent,
                                                    std::string_view folded_key,
                                                    const ChartValues& values,
                                                    const std::string& root) {
  for (const std::string_view receiver : {"jaeger", "kafka", "opencensus", "otlp", "zipkin"}) {
    if (folded_key != receiver && folded_parent != receiver) continue;
    const auto path =
        path_below(is_single_binary_chart(values) ? "tempo.receivers" : "traces", receiver);
    if (is_receiver_on(values.at(path), folded_key == receiver ? "" : folded_key, values))
      return "the receiver stays on; turn it off in " + in_quotes(root + path);
  }
  return std::nullopt;
}

std::optional<std::string> hint_to_disable_usage_reports(const ChartValues& values,
                                                         const std::string& root) {
  const std::string path =
      is_single_binary_chart(values) ? "tempo.reportingEnabled" : "reportingEnabled";
  const Value setting = values.at(path);
  if (!is_true(&setting)) return std::nullopt;
  return "usage reports stay on; set " + in_quotes(root + path) + " to false";
}

}  // namespace

std::optional<std::string> hint_for_ignored_opt_out(const std::string& parent, const Member& key,
                                                    const ChartValues& values,
                                                    const std::string& root) {
  const Value* enabled = find_member(key.value, "enabled");
  if (enabled != nullptr && canonical_text(*enabled) == "false") {
    const std::string folded_key = folded(key.key);
    if (is_usage_reporting_key(folded_key)) return hint_to_disable_usage_reports(values, root);
    return hint_to_disable_receiver(folded(parent.substr(parent.rfind('.') + 1)), folded_key,
                                    values, root);
  }
  for (const Member& member : key.value.members)
    if (auto advice = hint_for_ignored_opt_out(path_below(parent, key.key), member, values, root))
      return advice;
  return std::nullopt;
}

}  // namespace tempo_admission::helm
