// Recognizes an ignored `enabled: false` for a feature that therefore stays on, such as
// `usage_report: {enabled: false}`. Other ignored switches usually refer to something that the
// chart does not install at all.
#pragma once

#include <optional>
#include <string>

#include "helm/chart_config.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

// If the ignored key, or a key below it, tries to turn off usage reports or a receiver that stays
// on, returns a hint with the key that the chart does read. `parent` is the path of the key's
// mapping in the values, and `root` is the path of the values in their file.
[[nodiscard]] std::optional<std::string> hint_for_ignored_opt_out(const std::string& parent,
                                                                  const yaml::Member& key,
                                                                  const ChartValues& values,
                                                                  const std::string& root);

}  // namespace tempo_admission::helm
