#include "check/compare/newer_charts.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/comparison.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/unknown_values.hpp"

namespace tempo_admission::check {
namespace {

constexpr std::size_t max_listed_keys = 3;
constexpr const char* how_to_render =
    "add --render, which runs Helm and compares what both charts render";

// Returns the quoted keys that no record has, and that the change adds or edits.
std::vector<std::string> find_changed_unknown_keys(const InstallationPair& pair) {
  const auto& old_keys = pair.before->installation.chart_assumptions.unknown_keys;
  std::vector<std::string> keys;
  for (const auto& [key, value] : pair.after->installation.chart_assumptions.unknown_keys)
    if (const auto old = old_keys.find(key); old == old_keys.end() || old->second != value)
      keys.push_back(in_quotes(key));
  return keys;
}

// Returns the chart's label up to its `count`th dot: "tempo-3" for 1, and "tempo-3.2" for 2.
std::string version_prefix(const helm::ChartVersion& chart, int count) {
  const std::string label = helm::label_of(chart).value_or("");
  const std::size_t dot = label.find('.');
  return label.substr(0, count == 1 ? dot : label.find('.', dot + 1));
}

// No published patch release of Tempo's charts has changed a retention, a bucket or multitenancy.
bool is_patch_release(const helm::ChartVersion& before, const helm::ChartVersion& after) {
  return !helm::label_of(after).value_or("").ends_with(helm::or_later) &&
         version_prefix(before, 2) == version_prefix(after, 2);
}

bool has_users_retention(const policy::Text& file) {
  std::string_view text = file.bytes;
  for (std::uint32_t number = 1; !text.empty(); ++number) {
    const std::size_t column = take_line(text).find("block_retention:");
    if (column != text.npos &&
        file.position_in_users_file({number, static_cast<std::uint32_t>(column + 1)}).known())
      return true;
  }
  return false;
}

bool has_retention_flag(const TempoContainer& container) {
  return joined(container.arguments).find("block-retention") != std::string::npos;
}

bool sets_retention(const ResolvedInstallation& resolved) {
  return std::ranges::any_of(resolved.setup.texts, has_users_retention) ||
         std::ranges::any_of(resolved.setup.containers, has_retention_flag);
}

// Chart upgrades have shortened the retention with unchanged values: two of five major versions
// did, and one of the other 355 releases.
std::optional<UncomparedChange> find_bump_to_unknown_chart(const InstallationPair& pair) {
  const helm::ChartVersion& before = pair.before->installation.chart;
  const helm::ChartVersion& after = pair.after->installation.chart;
  const auto label = helm::label_of(after);
  if (!label || label == helm::label_of(before) || helm::is_recorded(after) ||
      is_patch_release(before, after))
    return std::nullopt;
  const bool is_risky = helm::is_of_unknown_major(after) &&
                        version_prefix(before, 1) != version_prefix(after, 1) &&
                        (sets_retention(*pair.before) || sets_retention(*pair.after));
  return UncomparedChange{
      .message = "this program does not know the chart " + after.name + ' ' + after.version +
                 ", so the two charts were not compared" +
                 (is_risky ? "; a new major version may read the retention from another key" : ""),
      .hint = how_to_render,
      .needs_confirmation = is_risky};
}

}  // namespace

LossDoubt find_doubt_about_losses(const InstallationPair& pair) {
  if (const auto keys = find_changed_unknown_keys(pair); !keys.empty())
    return {.reason = "it is not known whether the chart reads " + first_few(keys, max_listed_keys),
            .hint = how_to_render};
  for (const ResolvedInstallation* side : {pair.after, pair.before})
    if (const auto& keys = side->installation.unknown_tool_keys; !keys.empty())
      return {.reason = keys.front().reason};
  return {};
}

std::optional<UncomparedChange> find_uncompared_change(const InstallationPair& pair) {
  if (!pair.after->installation.release || pair.after->installation.is_rendered)
    return std::nullopt;
  if (auto bump = find_bump_to_unknown_chart(pair)) return bump;
  std::vector<std::string> keys = find_changed_unknown_keys(pair);
  std::erase_if(keys,
                [](const std::string& key) { return !policy::may_affect_stored_traces(key); });
  if (keys.empty()) return std::nullopt;
  return UncomparedChange{
      .message = "traces may be lost: it is not known what the chart makes of " +
                 first_few(keys, max_listed_keys),
      .hint = how_to_render};
}

}  // namespace tempo_admission::check
