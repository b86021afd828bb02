// The keys of a user's values that a release of a chart does not read, and the keys that were
// meant. Knows nothing of how the release was chosen.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "helm/chart_values.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

struct IgnoredKey {
  std::string parent;  // its path; empty at the top
  const yaml::Member* member = nullptr;

  [[nodiscard]] std::string path() const {
    return parent.empty() ? member->key : parent + '.' + member->key;
  }
};

// Only the highest key of a block. Leaves out keys that are empty, that hold an anchor, that come
// from one, and that a template in the values may read.
[[nodiscard]] std::vector<IgnoredKey> ignored_keys(const ChartValues& values);

// Whether a template in the values may read the key at `path`.
[[nodiscard]] bool is_read_by_template(const yaml::Value& values, std::string_view path);

// The findings about one key. `root` is the path of the values in their file.
[[nodiscard]] Diagnostics describe_ignored(const IgnoredKey& key, const ChartValues& values,
                                           const std::string& root, const Texts& texts);

}  // namespace tempo_admission::helm
