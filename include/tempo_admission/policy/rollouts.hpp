// This header tells what the policy says about rollouts, which are the objects that run Tempo:
// workloads, and the resources of tempo-operator. The library `admission` finds what is wrong with
// them.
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

// These annotations of a pod template change with tempo.yaml, so that the pods roll.
inline constexpr std::string_view chart_checksum = "checksum/config";
inline constexpr std::string_view operator_checksum = "tempo.grafana.com/config.hash";

// The webhook's answer must not quote stored objects. Returns the command with which users can see
// those details themselves.
[[nodiscard]] inline ShellCommand scan_command(std::string_view namespace_name) {
  return {"tempo-admission", "scan", "-n", namespace_name};
}

inline constexpr std::string_view instance_label = "app.kubernetes.io/instance";

// Returns the name of the release, which is the objects that change together with this one.
// tempo-operator labels them with the name of its resource. Returns "" for a ConfigMap without the
// instance label, and for an unsafe name.
[[nodiscard]] std::string_view release_of(const kube::AdmissionRequest& request);

struct RolloutKind {
  std::string_view group, version, kind, resource;
};

inline constexpr auto rollout_kinds = std::to_array<RolloutKind>({
    {.group = workload_group, .version = "v1", .kind = "Deployment", .resource = "deployments"},
    {.group = workload_group, .version = "v1", .kind = "StatefulSet", .resource = "statefulsets"},
    {.group = workload_group, .version = "v1", .kind = "DaemonSet", .resource = "daemonsets"},
    {.group = operator_group,
     .version = "v1alpha1",
     .kind = "TempoStack",
     .resource = "tempostacks"},
    {.group = operator_group,
     .version = "v1alpha1",
     .kind = "TempoMonolithic",
     .resource = "tempomonolithics"},
});

// Returns the request's row of rollout_kinds, or null.
[[nodiscard]] const RolloutKind* rollout_kind_of(const kube::AdmissionRequest& request);

// Returns the rule that selects the request. There is none for the mutating phase, a deletion, a
// subresource or an exempt request.
[[nodiscard]] std::optional<RuleHit> rollout_rule_for(const Policy& policy,
                                                      const Question& question);

// Returns the verdict and the answer for findings that the policy has weighed already.
[[nodiscard]] Decision concluded(const Policy& policy, const Question& question, Decision decision);

// Returns whether the review of a workload reads the ConfigMaps that it mounts, and warns its
// writer.
[[nodiscard]] bool reviews_mounted_files(const Model& model, const Question& question);

// Returns whether the rule that has made this finding tolerates it if the stored object has it too.
[[nodiscard]] bool has_ratchet_for(const Policy& policy, const Finding& finding);

[[nodiscard]] bool has_strict_updates(const Policy& policy);
[[nodiscard]] bool has_limits(const Policy& policy);
// Returns whether some rule checks a tempo.yaml in a Secret.
[[nodiscard]] bool checks_secrets(const Policy& policy);

// A Budget says what the files of one review may cost. A step is the unit in which work is counted.
struct Budget {
  yaml::Limits limits;
  std::uint64_t steps = 0;
};
[[nodiscard]] Budget budget_of(const Policy& policy);

// Returns the same policy with another number of steps for each call of decide().
[[nodiscard]] Policy with_steps(const Policy& policy, std::uint64_t steps);

}  // namespace tempo_admission::policy
