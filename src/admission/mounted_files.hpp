// Checks a workload together with the ConfigMaps that it mounts, to learn for example that a new
// image of Tempo would not start with the stored tempo.yaml.
//
// Any pod can send the webhook an AdmissionReview, even without the right to read those ConfigMaps.
// So the response must not quote them, and the findings here leave out their keys and values.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "admission/pod_template.hpp"
#include "admission/rollout.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/fetched_object.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/tempo/parse_cache.hpp"

namespace tempo_admission::admission {

// The review of a Helm release presents each planned Secret as a ConfigMap whose name has this
// prefix. No real name has a colon.
inline constexpr std::string_view planned_secret_prefix = "Secret:";

// Records the location and the kind of a problem in a mounted file.
struct MountedFinding {
  std::string config_map;
  // The role of the file, "tempo.yaml" or "overrides", rather than its key in the ConfigMap. Empty
  // if there is no file to point at, for example because the file is missing.
  std::string_view file_role;
  std::uint32_t line = 0;  // 0 means the file as a whole.
  std::string_view code;   // A static string such as "scan/missing-file".
  // A fixed sentence that replaces the finding's message, because the message might quote the file.
  std::string_view description = {};
  // One code can cover several cases. This identifies the case, so that the hint fits it.
  Detail detail = Detail::none;
  // How strictly the finding is acted on. A violation of the user's policy has the mode of the
  // violated rule, such as `warn`. Any other problem has the mode `enforce`.
  policy::Mode mode = policy::Mode::enforce;
  Lift lift = Lift::impossible;
  Impact impact = Impact::ordinary;

  [[nodiscard]] bool is_in_secret() const { return config_map.starts_with(planned_secret_prefix); }
  // Returns, for example, "ConfigMap 'tempo-config' (tempo.yaml, line 12)".
  [[nodiscard]] std::string format_location() const;

  friend std::strong_ordering operator<=>(const MountedFinding&, const MountedFinding&) = default;
};

// A setting that violates a limit of the policy, such as "the retention must be at least 10d". The
// setting comes from tempo.yaml, or from a flag on Tempo's command line.
struct MountedViolation {
  MountedFinding finding;
  policy::BrokenLimit limit;
  // A key that matches a violation in the old workload with the same violation in the new one. It
  // contains the tenant and the value, so it must never be shown.
  std::string identity;
  // Facts, such as "a file could not be read", that decide whether the violation refuses the write
  // or only warns.
  policy::EvidenceSet evidence;
};

// The ConfigMap and key that hold one of Tempo's files. The key must never be shown to the user.
struct MountedFileLocation {
  std::string config_map;
  std::string key;

  friend bool operator==(const MountedFileLocation&, const MountedFileLocation&) = default;
};

// Holds the result of checking one workload with its files.
struct MountedVerdict {
  // Each finding is in one of these three groups.
  std::set<MountedFinding> fatal_findings = {};  // These findings keep Tempo from starting.
  std::vector<MountedViolation> violations = {};
  std::set<MountedFinding> nonfatal_findings = {};

  // The ConfigMaps that Tempo needs but the webhook could not read, each with the reason.
  std::map<std::string, std::string> unread_config_maps = {};
  std::set<std::string> absent_config_maps = {};  // The unread ConfigMaps that do not exist.
  // The unread ConfigMaps that are too large to check.
  std::set<std::string> oversized_config_maps = {};
  // Tempo needs a file from each of these Secrets, which the webhook never fetches.
  std::set<std::string> secrets = {};

  // The locations of the files that were read, by role: "tempo.yaml" or "overrides".
  std::map<std::string_view, MountedFileLocation> files = {};
  // The name of the ConfigMap that holds tempo.yaml, or "" if no tempo.yaml was read.
  std::string tempo_config_map_name = {};
  // Each `Setup` has the version, flags and files with which the pod runs Tempo. They are used to
  // check for lost traces. Messages must never quote these files.
  std::vector<policy::Setup> setups = {};

  [[nodiscard]] bool has_read_tempo_yaml() const { return !tempo_config_map_name.empty(); }
  [[nodiscard]] bool has_tempo_yaml_in_secret() const {
    return !has_read_tempo_yaml() && !secrets.empty();
  }
  [[nodiscard]] bool runs_tempo() const { return !setups.empty(); }
  [[nodiscard]] bool tempo_would_load_all_files() const {
    return fatal_findings.empty() && unread_config_maps.empty() && secrets.empty();
  }
};

// Checks a workload, before and after a write, against the ConfigMaps that were fetched for it.
// Both checks share the decoded ConfigMaps and the parsed files. `rollout` is the admission review
// in progress, and must outlive this object.
class MountedFiles {
 public:
  explicit MountedFiles(const Rollout& rollout);

  // Checks the workload together with its mounted files. Each call gets a fresh work budget. If the
  // webhook may not read ConfigMaps, the verdict is based on the pod template alone.
  [[nodiscard]] MountedVerdict judge(const Workload& workload);
  // Checks the workload's files within a budget that several workloads share. The webhook must have
  // the right to read ConfigMaps.
  [[nodiscard]] MountedVerdict check_workload_with_config_maps(const Workload& workload,
                                                               Effort& checking_effort);
  // Returns the work budget and the parsed files for comparing the old workload with the new one.
  [[nodiscard]] policy::SharedWork comparison_budget_and_cache() {
    return {.effort = &comparison_effort_, .cache = &cache_};
  }

  // Returns the fetched ConfigMap, or the reason why it cannot be checked, such as "it does not
  // exist".
  [[nodiscard]] Result<kube::Object> read_config_map(const std::string& name);

 private:
  const Rollout& rollout_;
  std::map<std::string, policy::FetchedObject> parsed_config_maps_;
  tempo::ParseCache cache_;
  Effort comparison_effort_;
};

}  // namespace tempo_admission::admission
