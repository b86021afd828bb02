// Recognizes an unread `enabled: false` that is meant for a feature which stays on, such as
// `usage_report: {enabled: false}`. Other unread switches usually name something that the chart
// does not install at all.
#pragma once

#include <optional>
#include <string>

#include "helm/chart_config.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

// If the unread key or a key below it tries to turn off usage reports or a receiver that stays on,
// returns a hint that names the key which the chart reads. `parent` is the path of the key's
// mapping in the values, and `root` is the path of the values in their file.
[[nodiscard]] std::optional<std::string> hint_for_ignored_opt_out(const std::string& parent,
                                                                  const yaml::Member& key,
                                                                  const ChartValues& values,
                                                                  const std::string& root);

}  // namespace tempo_admission::helm
