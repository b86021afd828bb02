// Builds the --fix edit that moves a user's values to the keys where the chart version reads them.
#pragma once

#include <string>
#include <string_view>
#include <vector>
#include "helm/chart_config.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

// Returns the value of `flag` in a list of arguments, or "" if it is not set.
[[nodiscard]] std::string find_flag_value(const yaml::Value& arguments, std::string_view flag);

// Returns the keys of `overrides` that are tenants rather than Tempo's own settings.
[[nodiscard]] std::vector<std::string> tenant_names_in(const yaml::Value& overrides);

// If `moved_keys` has a row for the key at `path`, adds an edit to `finding` that moves the key. If
// no edit is possible, stores the reason in `finding` instead.
void add_carrying_edit(std::string_view path, const ChartValues& values, const Texts& texts,
                       Diagnostic& finding);

}  // namespace tempo_admission::helm
