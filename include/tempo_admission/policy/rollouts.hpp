// A rollout is the write of an object that runs Tempo: a workload, or a resource of tempo-operator.
// The library `admission` reviews rollouts, and this header gives it what it needs to know of the
// policy. A Question is an admission request together with its phase and the caller's options.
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

// Returns the name of the installation (in Helm's words, the release) to which the object belongs.
// That is the instance label. A workload without the label, and a resource of tempo-operator, go by
// their own name. Returns "" for a ConfigMap without the label. Messages quote the name, so "" is
// also returned for text that is neither a valid label value nor a valid object name.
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

// Completes a decision that so far has only its findings, each already marked as refusing or not.
// The result also says whether the request is allowed, and has the denial message, the warnings and
// the audit annotations for the API server.
[[nodiscard]] Decision concluded(const Policy& policy, const Question& question, Decision decision);

// Returns whether the webhook reads the ConfigMaps that a workload mounts, and tells the workload's
// writer of their faults. `model` is the contents of the policy.
[[nodiscard]] bool reviews_mounted_files(const Model& model, const Question& question);

// Returns whether the finding's rule has a ratchet, which means that the rule tolerates an error
// that the stored object has too.
[[nodiscard]] bool has_ratchet_for(const Policy& policy, const Finding& finding);

// Returns the policy's option `strictUpdates`. With that option, a write is judged by the state
// that it leaves, even if the next write might repair that state. For example, pointing a working
// workload at a missing ConfigMap is refused, and not just warned of.
[[nodiscard]] bool has_strict_updates(const Policy& policy);
// Returns whether the policy restricts the values of Tempo's settings, such as the retention or a
// tenant's ingestion rate.
[[nodiscard]] bool has_limits(const Policy& policy);
// Returns whether some rule checks a tempo.yaml in a Secret.
[[nodiscard]] bool checks_secrets(const Policy& policy);

// A Budget bounds what checking the files of one request may cost.
struct Budget {
  yaml::Limits limits;      // These bound the size of the YAML that is parsed.
  std::uint64_t steps = 0;  // This bounds the work, which is counted in steps and not in time.
};
[[nodiscard]] Budget budget_of(const Policy& policy);

// Returns a copy of the policy whose budget has this number of steps.
[[nodiscard]] Policy with_steps(const Policy& policy, std::uint64_t steps);

}  // namespace tempo_admission::policy
