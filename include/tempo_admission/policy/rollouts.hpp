// A rollout is the write of an object that runs Tempo: a workload, or a resource of tempo-operator.
// The webhook reviews rollouts, for example to catch pods that would not start. These functions
// give that review access to the policy's settings.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::policy {

inline constexpr std::string_view workload_group = "apps";
inline constexpr std::string_view operator_group = "tempo.grafana.com";

// Returns whether the object's labels say that tempo-operator has created it.
[[nodiscard]] inline bool is_managed_by_operator(const kube::Object& object) {
  return object.labels().find("app.kubernetes.io/managed-by") == "tempo-operator";
}

// The values of these pod annotations change with tempo.yaml, so that a new file restarts the pods.
inline constexpr std::string_view chart_checksum_annotation = "checksum/config";
inline constexpr std::string_view operator_checksum_annotation = "tempo.grafana.com/config.hash";

// Returns the command that shows users the problems in their stored objects. The webhook's answer
// refers to this command, because the answer itself must not quote stored objects.
[[nodiscard]] inline ShellCommand scan_command(std::string_view namespace_name) {
  return {"tempo-admission", "scan", "-n", namespace_name};
}

inline constexpr std::string_view instance_label = "app.kubernetes.io/instance";

// Returns the name of the object's installation, which Helm calls a release:
// - for a ConfigMap, the instance label, or "" without that label;
// - for a workload, the instance label, or else the workload's name;
// - for a resource of tempo-operator, the resource's name.
// Messages quote the result, so a malformed name gives "".
[[nodiscard]] std::string_view release_name_of(const kube::AdmissionRequest& request);

// Returns whether this is a ConfigMap of the chart tempo-tenants. The chart's label cannot tell,
// because the ConfigMap with the quotas lacks it.
[[nodiscard]] bool is_config_map_of_tenants_chart(const kube::Object& object);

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

// Returns the index and mode of the first rule that selects this workload or operator resource.
// Always returns nullopt for the mutating phase, a deletion, a subresource, or a request that the
// policy exempts.
[[nodiscard]] std::optional<RuleHit> find_rollout_rule(const Policy& policy,
                                                       const Question& question);

// Turns the findings in `found` into the answer for the API server. Each finding must already
// have its final severity and mode. The result has the verdict, the denial message, the warnings
// and the audit annotations.
[[nodiscard]] Decision concluded(const Policy& policy, const Question& question,
                                 ReviewResult found);

// Returns whether the webhook reads the ConfigMaps that a workload mounts, and reports their
// problems to the user who writes the workload.
[[nodiscard]] bool webhook_checks_mounted_config_maps(const Model& model, const Question& question);

// Returns the mode in which the webhook checks the workloads of a namespace. If `namespace_name` is
// empty, `namespaceModes` is ignored.
[[nodiscard]] Mode workload_mode(const Policy& policy, std::string_view namespace_name);

// Returns whether the finding's rule only warns about an error that the stored object already has.
// The policy calls that a ratchet.
[[nodiscard]] bool rule_tolerates_preexisting_errors(const Policy& policy, const Finding& finding);

// Returns whether the policy restricts the values of Tempo's settings, such as the retention or a
// tenant's ingestion rate.
[[nodiscard]] bool has_limits_on_tempo_settings(const Policy& policy);
// Returns whether some rule checks a tempo.yaml in a Secret.
[[nodiscard]] bool checks_secrets(const Policy& policy);

// Limits the cost of checking the files of one request.
struct Budget {
  yaml::Limits limits;      // Limits on the size of the YAML that is parsed.
  std::uint64_t steps = 0;  // The limit on work, which is counted in steps rather than time.
};
[[nodiscard]] Budget budget_of(const Policy& policy);

// Returns a copy of the policy whose budget has this number of steps.
[[nodiscard]] Policy with_step_budget(const Policy& policy, std::uint64_t steps);

}  // namespace tempo_admission::policy
