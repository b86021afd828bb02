// Finds the templates of a user's chart that print a release of Tempo, where the name of Tempo's
// chart is only in the values. Renders nothing.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "discovery/text/repository.hpp"

namespace tempo_admission::discovery {

// The directory of the chart that a file of values is for, by where the file is; nullopt if none.
[[nodiscard]] std::optional<std::string_view> find_chart_for_values(std::string_view file,
                                                                    const Repository& repository);

[[nodiscard]] std::set<std::string> find_release_templates(const Repository& repository);

}  // namespace tempo_admission::discovery
