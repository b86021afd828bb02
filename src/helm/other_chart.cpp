#include "helm/other_chart.hpp"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "helm/chart_data.hpp"
#include "helm/ignored_keys.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::helm {
namespace {

// It takes this many keys to conclude that the values are for the wrong chart. Fewer keys are more
// likely just misplaced, so each gets its own hint.
constexpr std::size_t min_keys_of_other_chart = 3;

Diagnostic make_wrong_chart_finding(std::span<const IgnoredKey> keys,
                                    const std::string& other_chart, const ChartContext& context) {
  std::vector<std::string> names;
  std::vector<std::string> defaults;
  for (const IgnoredKey& key : keys) {
    names.push_back(in_quotes(key.path()));
    std::ranges::move(describe_effective_defaults(key, context), std::back_inserter(defaults));
  }
  Diagnostic finding =
      diagnostic(code::values_ignored_key, context.texts.place(*keys.front().member),
                 "these values are for the chart " + other_chart + ": the chart " + context.chart +
                     " does not read " + joined(names) +
                     (defaults.empty() ? "" : "; " + joined(defaults, "; ")),
                 "install the chart " + other_chart +
                     ", or use the keys that 'helm show values' lists for this one",
                 context.root + keys.front().path());
  for (const IgnoredKey& key : keys)
    finding.offending_value += key.path() + canonical_text(key.member->value);
  return finding;
}

}  // namespace

std::optional<Diagnostic> detect_values_for_wrong_chart(std::vector<IgnoredKey>& ignored,
                                                        const ChartContext& context) {
  if (ignored.size() < min_keys_of_other_chart) return std::nullopt;
  const ChartRelease& release = *context.values.release;
  const std::string other_chart = release.name == "tempo" ? "tempo-distributed" : "tempo";
  // Count only keys that no version of the installed chart reads. A key from another version of it
  // gets its own finding, often with an edit for --fix.
  const auto belongs_to_other_chart = [&](const IgnoredKey& key) {
    return is_ignored_by_all_chart_versions(key, release) &&
           std::ranges::any_of(newest_releases(), [&](const SharedRelease& candidate) {
             return candidate->name == other_chart && candidate->reads(key.path());
           });
  };
  std::vector<IgnoredKey> keys;
  std::ranges::copy_if(ignored, std::back_inserter(keys), belongs_to_other_chart);
  if (keys.size() < min_keys_of_other_chart || 2 * keys.size() <= ignored.size())
    return std::nullopt;
  std::erase_if(ignored, belongs_to_other_chart);
  return make_wrong_chart_finding(keys, other_chart, context);
}

}  // namespace tempo_admission::helm
