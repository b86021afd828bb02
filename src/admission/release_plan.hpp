// Holds what the checks of one Helm release share.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "admission/helm_release.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/helm_releases.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::admission {

// Each Secret and workload is charged this much for the work that its check does not count.
inline constexpr std::uint64_t steps_per_planned_object = 50'000;
// Once a refusal lists this many objects, no more Secrets or workloads are checked.
inline constexpr std::size_t max_refused_objects = 4;

// A planned ConfigMap or Secret with one of Tempo's files.
struct PlannedFile {
  kube::Object object;
  policy::RuleHit rule;
  bool has_config = false;  // The object has tempo.yaml, and `rule` is the one for that file.
};

// The references are borrowed.
struct ReleasePlan {
  const policy::Policy& policy;      // This applies to the namespace of the release.
  const policy::Question& question;  // This is about the release, and has the stored ConfigMaps.
  const HelmRelease& release;
  Effort& budget;

  // Returns the ConfigMap of that name, which is not present if it does not exist or was not read.
  [[nodiscard]] kube::Object stored_version_of(const kube::Object& planned) const {
    const auto stored = release.stored.find(planned.name());
    return stored == release.stored.end() ? kube::Object() : stored->second.object();
  }

  // Returns the rule that checks a tempo.yaml in the object.
  [[nodiscard]] std::optional<policy::RuleHit> find_config_rule(const kube::Object& object) const {
    return find_file_rule(policy, planned_request(question.request, object), budget,
                          policy::TextFormat::config);
  }
};

}  // namespace tempo_admission::admission
