// Finds the templates in a user's chart that render a Tempo release, such as a HelmRelease, and
// take the chart's name from the values. Does not render them.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "discovery/text/repository.hpp"

namespace tempo_admission::discovery {

// Returns the directory of the chart that a values file belongs to, judging by the file's path, or
// nullopt.
[[nodiscard]] std::optional<std::string_view> find_chart_for_values(std::string_view file,
                                                                    const Repository& repository);

[[nodiscard]] std::set<std::string> find_release_templates(const Repository& repository);

}  // namespace tempo_admission::discovery
