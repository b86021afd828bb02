// The keys of a user's values that a release of a chart does not read, and the keys that were
// meant. Knows nothing of how the release was chosen.
#pragma once

#include <optional>
#include <string>
#include <vector>
#include "helm/chart_config.hpp"
#include "helm/chart_data.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

struct IgnoredKey {
  std::string parent;  // its path; empty at the top
  const yaml::Member* member = nullptr;

  [[nodiscard]] std::string path() const { return path_below(parent, member->key); }
};

// Only the highest key of a block. Leaves out keys that are empty, that hold an anchor, that come
// from one, and that a template in the values may read.
[[nodiscard]] std::vector<IgnoredKey> ignored_keys(const ChartValues& values);

// Whether no recorded release of this chart reads the key.
[[nodiscard]] bool is_never_read(const IgnoredKey& key, const ChartRelease& release);

// Whether later releases are unlikely to read the key either: it was removed, or is a slip of one
// beside it.
[[nodiscard]] bool is_unlikely_to_be_read_later(const IgnoredKey& key, const ChartRelease& release);

// The release that ignores keys, and what a finding about them needs.
struct ChartContext {
  const ChartValues& values;
  const std::string& chart;  // as a message names it
  const std::string& root;   // the path of the values in their file
  const Texts& texts;
  HasField has_field;
  FieldTakes field_takes;
  bool is_installed_release =
      false;  // the values are known to be for this release, so they may be edited
};

[[nodiscard]] Diagnostic diagnose_ignored_key(const IgnoredKey& key, const ChartContext& reader);

// Says which retention and storage apply in place of those that the key sets, in words such as
// "in 'retention', 168h is written, and 24h applies".
[[nodiscard]] std::vector<std::string> describe_effective_defaults(const IgnoredKey& key,
                                                                   const ChartContext& reader);

// The finding for a retention that is only where older releases read it, even below an anchor.
[[nodiscard]] std::optional<Diagnostic> check_lost_retention(const ChartContext& reader);

// The finding for tenants below the key that older releases read them from.
[[nodiscard]] std::optional<Diagnostic> check_misplaced_tenants(const ChartContext& reader);

}  // namespace tempo_admission::helm
