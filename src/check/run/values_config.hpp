// Judges a tempo.yaml that a chart or tempo-operator makes, and keeps the findings that the user's
// values cause. Knows nothing of how the file was made.
#pragma once

#include <span>
#include <string>

#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// The version label for the ConfigMap of a file. It is empty if the chart's release is not known,
// or if the image's tag names the version, which wins.
[[nodiscard]] std::string deciding_label(const helm::TenantFile& file);

// A hint marks a field of tempo.yaml by quoting its whole path. Replaces each with the key that the
// chart of `file` reads, and returns whether there was one. `file.key_of` must be set.
bool name_keys(Diagnostic& what, const helm::TenantFile& file);

// `files` are the possible forms of one tempo.yaml, and `lines` indexes the values. The result has
// positions in the values, and no file name yet.
[[nodiscard]] CheckResult check_config_of_values(CheckOptions options, const policy::Policy& policy,
                                                 std::span<const helm::TenantFile> files,
                                                 const LineIndex& lines);

}  // namespace tempo_admission::check
