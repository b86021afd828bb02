// Detects a failed attempt to turn off usage reports or a receiver, such as `usage_report:
// {enabled: false}` where the chart ignores that key. Other ignored `enabled: false` keys are
// usually harmless, because they refer to something that the chart does not install.
#pragma once

#include <optional>
#include <string>

#include "helm/chart_config.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

// If the ignored `key` tries to turn off usage reports or a receiver, and that feature stays on,
// returns a hint with the key that does turn it off. Nested keys are searched too. `parent` is the
// path of the key's mapping in the values, and `root` is the path of the values in their file.
[[nodiscard]] std::optional<std::string> hint_for_ignored_opt_out(const std::string& parent,
                                                                  const yaml::Member& key,
                                                                  const ChartValues& values,
                                                                  const std::string& root);

}  // namespace tempo_admission::helm
