// Checks a workload together with the ConfigMaps that it mounts. No finding holds a key or a value
// of theirs, so a caller cannot quote one by mistake.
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

struct MountedFinding {
  std::string config_map;
  // The file is "tempo.yaml", "overrides" or empty, whatever its key is.
  std::string_view file;
  std::uint32_t line = 0;  // Line 0 stands for the whole file.
  std::string_view code;   // It points into the catalog of findings.
  std::string_view meaning = {};
  Detail detail = Detail::none;
  policy::Mode mode = policy::Mode::enforce;  // The policy's own checks may be less strict.

  // Returns a text such as "ConfigMap 'tempo-config' (tempo.yaml, line 12)".
  [[nodiscard]] std::string place() const;

  friend std::strong_ordering operator<=>(const MountedFinding&, const MountedFinding&) = default;
};

// Describes a setting that breaks a limit of the policy, and that a flag may decide.
struct MountedBreach {
  MountedFinding finding;
  policy::BrokenLimit limit;
  // The identity differs if the tenant or the value does. It is compared, and never shown.
  std::string identity;
  policy::EvidenceSet evidence;
};

// Holds the result of checking one workload with its files.
struct MountedVerdict {
  // These findings stop Tempo before it is ready.
  std::set<MountedFinding> stop_tempo = {};
  std::set<MountedFinding> others = {};
  std::vector<MountedBreach> breaches = {};
  // Maps the name of each unread ConfigMap with one of Tempo's files to the reason.
  std::map<std::string, std::string> unread = {};
  std::set<std::string> absent = {};     // These unread ConfigMaps do not exist.
  std::set<std::string> too_large = {};  // These unread ConfigMaps exceed a limit.
  std::set<std::string> secrets = {};    // These Secrets hold one of Tempo's files.
  // Names the ConfigMap that has tempo.yaml, if it was read.
  std::string with_config = {};
  // Each Tempo of the pod has a setup: its version, flags and files. The setups serve the check for
  // lost traces, and their files must never be quoted.
  std::vector<policy::Setup> setups = {};

  [[nodiscard]] bool loads_all_files() const {
    return stop_tempo.empty() && unread.empty() && secrets.empty();
  }
};

// Reads the stored ConfigMaps of one review. Each is decoded once, and each of their files parsed
// once. The class borrows `rollout`, the review of the workload.
class MountedFiles {
 public:
  explicit MountedFiles(const Rollout& rollout);

  // Checks the workload with its files. Each call gets a fresh budget of work. If the webhook has
  // no right to read ConfigMaps, the verdict rests on the pod template alone.
  [[nodiscard]] MountedVerdict judge(const Workload& workload);
  // Returns the budget of work and the parsed files for comparing the old workload with the new.
  [[nodiscard]] policy::SharedWork for_comparing() {
    return {.effort = &comparison_effort_, .cache = &cache_};
  }

  // Returns the ConfigMap, or an error that completes "was not checked, because ".
  [[nodiscard]] Result<kube::Object> read(const std::string& name);

 private:
  [[nodiscard]] MountedVerdict judge_with_files(const Workload& workload);

  const Rollout& rollout_;
  std::map<std::string, policy::FetchedObject> decoded_;
  tempo::ParseCache cache_;
  Effort comparison_effort_;
};

}  // namespace tempo_admission::admission
