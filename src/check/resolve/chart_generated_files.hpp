// Turns the files that a chart or tempo-operator generates into inputs for the check.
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

// Returns the Tempo version that the chart installs by default, to use as the version label of the
// file's ConfigMap. Returns "" if the chart version is unknown. Also returns "" if the image tag is
// a version number, because the tag then determines Tempo's version.
[[nodiscard]] std::string effective_version_label(const helm::TenantFile& file);

// Adds one input to `group` for each generated file. The group keeps a pointer to `generated`.
void add_chart_generated_files(const helm::TenantFiles& generated, const policy::Policy& policy,
                               const CheckOptions& options, ResolvedInputs& resolved,
                               InputGroup& group);

// Adds only the diagnostics about values that Helm changes or ignores, and not the generated files.
// This is for --render, which checks Helm's real output, where such problems are not visible.
void add_helm_value_diagnostics(const helm::TenantFiles& generated, const CheckOptions& options,
                                ResolvedInputs& resolved, InputGroup& group);

// Returns the Tempo version that the webhook will read from the labels of the file's ConfigMap.
[[nodiscard]] std::string version_label_seen_by_webhook(const helm::TenantFile& file);

}  // namespace tempo_admission::check
