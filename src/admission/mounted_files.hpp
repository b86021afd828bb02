// Checks a workload together with the ConfigMaps that it mounts, to learn for example that a new
// image of Tempo would not start with the stored tempo.yaml.
//
// Any pod can send the webhook a review, even without the right to read those ConfigMaps. So an
// answer must not quote them, and the findings here leave out their keys and values.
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

// Says where a mounted file has a problem, and of what kind the problem is.
struct MountedFinding {
  std::string config_map;
  // This is the role of the file, "tempo.yaml" or "overrides", and not its key in the ConfigMap. It
  // is "" if there is no file to point at, as when the file is missing.
  std::string_view file;
  std::uint32_t line = 0;  // Line 0 stands for the whole file.
  std::string_view code;   // This is a static string such as "scan/missing-file".
  // This fixed sentence describes the problem in place of a message, which might quote the file.
  std::string_view description = {};
  // If the code covers several cases, this names the case, so that a fitting hint can be chosen.
  Detail detail = Detail::none;
  // A violation of the user's policy has the mode of the violated rule, such as `warn`. Any other
  // problem has the mode `enforce`.
  policy::Mode mode = policy::Mode::enforce;

  // Returns a text such as "ConfigMap 'tempo-config' (tempo.yaml, line 12)".
  [[nodiscard]] std::string format_location() const;

  friend std::strong_ordering operator<=>(const MountedFinding&, const MountedFinding&) = default;
};

// A breach is a setting that breaks a limit of the policy, such as "the retention must be at least
// 10d". The setting comes from tempo.yaml, or from a flag on Tempo's command line.
struct MountedViolation {
  MountedFinding finding;
  policy::BrokenLimit limit;
  // This key recognizes the same breach in the old and the new workload. It contains the tenant and
  // the value, so it must never be shown.
  std::string identity;
  // These facts, such as "a file was not seen", decide whether the breach refuses or only warns.
  policy::EvidenceSet evidence;
};

// Says where one of Tempo's files is stored. The key must never be shown.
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

  // Tempo needs a file from each of these ConfigMaps, but the webhook could not read them. The map
  // gives the reason for each name.
  std::map<std::string, std::string> unread_config_maps = {};
  std::set<std::string> absent_config_maps = {};  // These unread ConfigMaps do not exist.
  std::set<std::string> oversized_config_maps =
      {};  // These unread ConfigMaps are too large to check.
  // Tempo needs a file from each of these Secrets, which the webhook never fetches.
  std::set<std::string> secrets = {};

  // These files were read. Each is listed under its role, "tempo.yaml" or "overrides".
  std::map<std::string_view, MountedFileLocation> files = {};
  // This is the name of the ConfigMap with tempo.yaml, or "" if no tempo.yaml was read.
  std::string tempo_config_map_name = {};
  // Each Tempo of the pod has a setup: its version, flags and files. The setups serve the check for
  // lost traces, and their files must never be quoted.
  std::vector<policy::Setup> setups = {};

  [[nodiscard]] bool has_read_tempo_yaml() const { return !tempo_config_map_name.empty(); }
  [[nodiscard]] bool runs_tempo() const { return !setups.empty(); }
  [[nodiscard]] bool loads_all_files() const {
    return fatal_findings.empty() && unread_config_maps.empty() && secrets.empty();
  }
};

// Checks the old and the new workload of one review against the fetched ConfigMaps. Both checks
// share the decoded ConfigMaps and the parsed files. The class borrows `rollout`, the review.
class MountedFiles {
 public:
  explicit MountedFiles(const Rollout& rollout);

  // Checks the workload with its files. Each call gets a fresh budget of work. If the webhook has
  // no right to read ConfigMaps, the verdict rests on the pod template alone.
  [[nodiscard]] MountedVerdict judge(const Workload& workload);
  // Returns the budget of work and the parsed files for comparing the old workload with the new.
  [[nodiscard]] policy::SharedWork comparison_budget_and_cache() {
    return {.effort = &comparison_effort_, .cache = &cache_};
  }

  // Returns the fetched ConfigMap, or the reason why it cannot be checked, such as "it does not
  // exist".
  [[nodiscard]] Result<kube::Object> read_config_map(const std::string& name);

 private:
  [[nodiscard]] MountedVerdict judge_with_files(const Workload& workload);

  const Rollout& rollout_;
  std::map<std::string, policy::FetchedObject> decoded_;
  tempo::ParseCache cache_;
  Effort comparison_effort_;
};

}  // namespace tempo_admission::admission
