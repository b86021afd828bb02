// Errors in a values file that disappear when later files are merged over it. They matter to
// whoever also installs the file without those, or named the files of two environments at once.
#pragma once

#include <vector>
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// `merged` is the report on all `values`. Adds a warning to it for each error that a file has both
// alone and over the files before it, and that `merged` does not have.
void report_hidden_errors(const policy::Policy& policy, const CheckOptions& options,
                          std::vector<NamedText> values, CheckReport& merged);

}  // namespace tempo_admission::check
