// The edit that carries a user's values over to where a release of a chart reads them. Knows
// nothing of how findings are worded.
#pragma once

#include <string>
#include <string_view>
#include <vector>
#include "helm/chart_config.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

// The value that a list of arguments gives the flag; empty if it has none.
[[nodiscard]] std::string find_flag_value(const yaml::Value& arguments, std::string_view flag);

// The entries of `overrides` that are tenants, and not Tempo's own settings.
[[nodiscard]] std::vector<std::string> tenant_names_in(const yaml::Value& overrides);

// `finding` is about the key at `path` of the values. If moved_keys has a row for it, the finding
// gets an edit of the document with that key, or the reason why it has none.
void add_carrying_edit(std::string_view path, const ChartValues& values, const Texts& texts,
                       Diagnostic& finding);

}  // namespace tempo_admission::helm
