// A tenant rule of the policy limits the values in Tempo's overrides file, such as the ingestion
// rate. A tenant without overrides gets the defaults of tempo.yaml, so those defaults must meet the
// same limits, even if tempo.yaml is in another ConfigMap. This header finds the tenant rules that
// a tempo.yaml must meet.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "policy/judge/review.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::policy {

// Returns the tenant rules that select either `object` or the ConfigMap with Tempo's other file, as
// indexes into `review.model.texts`. `object` is the reviewed ConfigMap, and holds at least one of
// Tempo's two files.
//
// `overrides_path` is where tempo.yaml expects the overrides file, and may be empty. The path shows
// whether a rule for an unusual data key, such as "limits.yaml", applies to this installation.
[[nodiscard]] std::vector<std::size_t> find_applicable_tenant_rules(
    const Review& review, const kube::Object& object, std::string_view overrides_path);

}  // namespace tempo_admission::policy
