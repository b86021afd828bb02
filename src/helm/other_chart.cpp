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

// Fewer keys are likelier to be misplaced, and each gets a hint of its own.
constexpr std::size_t min_keys_of_other_chart = 3;

Diagnostic describe_other_chart(std::span<const IgnoredKey> keys, const std::string& other,
                                const ChartContext& reader) {
  std::vector<std::string> names;
  std::vector<std::string> defaults;
  for (const IgnoredKey& key : keys) {
    names.push_back(in_quotes(key.path()));
    std::ranges::move(describe_effective_defaults(key, reader), std::back_inserter(defaults));
  }
  Diagnostic found = diagnostic(
      code::values_ignored_key, reader.texts.place(*keys.front().member),
      "these values are for the chart " + other + ": the chart " + reader.chart +
          " does not read " + joined(names) +
          (defaults.empty() ? "" : "; " + joined(defaults, "; ")),
      "install the chart " + other + ", or use the keys that 'helm show values' lists for this one",
      reader.root + keys.front().path());
  for (const IgnoredKey& key : keys)
    found.offending_value += key.path() + canonical_text(key.member->value);
  return found;
}

}  // namespace

std::optional<Diagnostic> extract_keys_of_other_chart(std::vector<IgnoredKey>& ignored,
                                                      const ChartContext& reader) {
  if (ignored.size() < min_keys_of_other_chart) return std::nullopt;
  const ChartRelease& release = *reader.values.release;
  const std::string other = release.name == "tempo" ? "tempo-distributed" : "tempo";
  // A key that another release of this chart reads has its own finding, often with an edit.
  const auto is_of_other_chart = [&](const IgnoredKey& key) {
    return is_never_read(key, release) &&
           std::ranges::any_of(newest_releases(), [&](const SharedRelease& known) {
             return known->name == other && known->reads(key.path());
           });
  };
  std::vector<IgnoredKey> keys;
  std::ranges::copy_if(ignored, std::back_inserter(keys), is_of_other_chart);
  if (keys.size() < min_keys_of_other_chart || 2 * keys.size() <= ignored.size())
    return std::nullopt;
  std::erase_if(ignored, is_of_other_chart);
  return describe_other_chart(keys, other, reader);
}

}  // namespace tempo_admission::helm
