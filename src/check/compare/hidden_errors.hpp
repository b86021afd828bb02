// Finds errors in a Helm values file that disappear when later files are merged over it. They
// matter if the file is also installed without the later ones, or if the user passed the files of
// two environments at once.
#pragma once

#include <vector>
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// Adds a warning to `merged` for each error that a later values file hides. `merged` is the report
// for all `values` together. An error counts only if its file has it both when checked alone and
// when merged over the preceding files.
void report_hidden_errors(const policy::Policy& policy, const CheckOptions& options,
                          std::vector<NamedText> values, CheckReport& merged);

}  // namespace tempo_admission::check
