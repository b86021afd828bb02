// The subjects and setups for the files that a chart or tempo-operator makes.
#pragma once

#include <string>
#include "check/resolve/resolved.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::check {

[[nodiscard]] policy::TextFormat text_format_of(const helm::TenantFile& file);

// The version label for the ConfigMap of a file. It is empty if the chart's release is not known,
// or if the image's tag names the version, which wins.
[[nodiscard]] std::string effective_version_label(const helm::TenantFile& file);

// Adds an input of each file to the group, which borrows `made` from then on.
void add_chart_generated_files(const helm::TenantFiles& made, const policy::Policy& policy,
                               const CheckOptions& options, ResolvedInputs& resolved,
                               InputGroup& group);

// For a release whose real output is judged: adds only what Helm does to the values on the way,
// which no output shows.
void add_helm_value_diagnostics(const helm::TenantFiles& made, const CheckOptions& options,
                                ResolvedInputs& resolved, InputGroup& group);

// The version that the webhook reads from the labels of the file's ConfigMap.
[[nodiscard]] std::string version_label_seen_by_webhook(const helm::TenantFile& file);

}  // namespace tempo_admission::check
