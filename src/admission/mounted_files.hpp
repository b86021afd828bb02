// What the engine says about a workload together with the ConfigMaps that it mounts. No finding
// holds a key or a value of theirs, so a caller cannot quote one by mistake.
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
  std::string_view file;   // "tempo.yaml" or "overrides", whatever its key is; may be empty
  std::uint32_t line = 0;  // 0: the whole file
  std::string_view code;   // of the catalog
  std::string_view meaning = {};
  Detail detail = Detail::none;
  policy::Mode mode = policy::Mode::enforce;  // A demand of the policy may have a lower one.

  // "ConfigMap 'tempo-config' (tempo.yaml, line 12)"
  [[nodiscard]] std::string place() const;

  friend std::strong_ordering operator<=>(const MountedFinding&, const MountedFinding&) = default;
};

// A finding about a setting that a flag may decide.
struct MountedBreach {
  MountedFinding finding;
  policy::BrokenLimit limit;
  // It differs if the tenant or the value does. It is compared, and never shown.
  std::string identity;
  policy::EvidenceSet evidence;
};

struct MountedVerdict {
  std::set<MountedFinding> stop_tempo = {};  // before it is ready
  std::set<MountedFinding> others = {};
  std::vector<MountedBreach> breaches = {};
  // Why a ConfigMap with one of Tempo's files was not read, by its name.
  std::map<std::string, std::string> unread = {};
  std::set<std::string> absent = {};     // those of them that do not exist
  std::set<std::string> too_large = {};  // and those that are beyond a limit
  std::set<std::string> secrets = {};    // the names of those that hold one of Tempo's files
  std::string with_config = {};  // the name of the ConfigMap that has tempo.yaml, if it was read
  // For the rule about losses, which knows what it must not quote: one for each Tempo of the pod.
  std::vector<policy::Setup> setups = {};

  [[nodiscard]] bool loads_all_files() const {
    return stop_tempo.empty() && unread.empty() && secrets.empty();
  }
};

// The stored ConfigMaps of one review. Each is decoded once, and each of their files parsed once.
// Borrows the rollout.
class MountedFiles {
 public:
  explicit MountedFiles(const Rollout& rollout);

  // Each call has the budget that the review of a ConfigMap has for its new files. If the server
  // may read no ConfigMap, the verdict has only what the pod shows.
  [[nodiscard]] MountedVerdict judge(const Workload& workload);
  [[nodiscard]] policy::SharedWork for_comparing() { return {&for_comparing_, &cache_}; }

  // The error completes "was not checked, because ".
  [[nodiscard]] Result<kube::Object> read(const std::string& name);

 private:
  [[nodiscard]] MountedVerdict judge_with_files(const Workload& workload);

  const Rollout& rollout_;
  std::map<std::string, policy::FetchedObject> decoded_;
  tempo::ParseCache cache_;
  Effort for_comparing_;
};

}  // namespace tempo_admission::admission
