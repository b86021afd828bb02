// What the policy says about the objects that run Tempo: workloads, and the resources of
// tempo-operator. The library `admission` finds what is wrong with them.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::policy {

inline constexpr std::string_view workload_group = "apps";
inline constexpr std::string_view operator_group = "tempo.grafana.com";

// Annotations of a pod template that change with tempo.yaml, so that the pods roll.
inline constexpr std::string_view chart_checksum = "checksum/config";
inline constexpr std::string_view operator_checksum = "tempo.grafana.com/config.hash";

// The command that shows what a review must not quote of the stored objects.
[[nodiscard]] inline ShellCommand scan_command(std::string_view namespace_name) {
  return {"tempo-admission", "scan", "-n", namespace_name};
}

inline constexpr std::string_view instance_label = "app.kubernetes.io/instance";

// What a confirmation calls the objects that change together with this one. tempo-operator labels
// them with the name of its resource. Empty for a ConfigMap without the label, or an unsafe name.
[[nodiscard]] std::string_view release_of(const kube::AdmissionRequest& request);

struct RolloutKind {
  std::string_view group, version, kind, resource;
};

inline constexpr auto rollout_kinds = std::to_array<RolloutKind>({
    {workload_group, "v1", "Deployment", "deployments"},
    {workload_group, "v1", "StatefulSet", "statefulsets"},
    {workload_group, "v1", "DaemonSet", "daemonsets"},
    {operator_group, "v1alpha1", "TempoStack", "tempostacks"},
    {operator_group, "v1alpha1", "TempoMonolithic", "tempomonolithics"},
});

// One of rollout_kinds, or null.
[[nodiscard]] const RolloutKind* rollout_kind_of(const kube::AdmissionRequest& request);

// The rule that selects the request. There is none for the mutating phase, a deletion, a
// subresource or an exempt request.
[[nodiscard]] std::optional<RuleHit> rollout_rule_for(const Policy& policy,
                                                      const Question& question);

// The verdict and the answer for findings that the policy has weighed already.
[[nodiscard]] Decision concluded(const Policy& policy, const Question& question, Decision found);

// Whether the review of a workload reads the ConfigMaps that it mounts, and warns its writer.
[[nodiscard]] bool reviews_mounted_files(const Model& model, const Question& question);

// Whether the rule that has made this finding tolerates it if the stored object has it too.
[[nodiscard]] bool has_ratchet_for(const Policy& policy, const Finding& finding);

[[nodiscard]] bool has_strict_updates(const Policy& policy);
[[nodiscard]] bool has_limits(const Policy& policy);
// Whether some rule checks a tempo.yaml in a Secret.
[[nodiscard]] bool checks_secrets(const Policy& policy);

// What the files of one review may cost.
struct Budget {
  yaml::Limits limits;
  std::uint64_t steps = 0;
};
[[nodiscard]] Budget budget_of(const Policy& policy);

// The same policy with another number of steps for each call of decide().
[[nodiscard]] Policy with_steps(const Policy& policy, std::uint64_t steps);

}  // namespace tempo_admission::policy
