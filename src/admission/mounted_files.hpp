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

#include "admission/rollout.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/policy/setup.hpp"

namespace tempo_admission::admission {

struct Workload {
  std::string manifest;
  std::vector<discovery::Container> containers;  // those that may run Tempo

  // The names of those that the containers mount.
  [[nodiscard]] std::vector<std::string> config_maps() const;
};

struct MountedFinding {
  std::string config_map;
  std::string_view file;   // "tempo.yaml" or "overrides", whatever its key is; may be empty
  std::uint32_t line = 0;  // 0: the whole file
  std::string_view code;   // of the catalog

  friend std::strong_ordering operator<=>(const MountedFinding&, const MountedFinding&) = default;
};

struct MountedVerdict {
  std::set<MountedFinding> stop_tempo = {};  // before it is ready
  std::set<MountedFinding> others = {};
  // Why a ConfigMap with one of Tempo's files was not read, by its name.
  std::map<std::string, std::string> unread = {};
  std::set<std::string> absent = {};   // those of them that do not exist
  std::set<std::string> secrets = {};  // the names of those that hold one of Tempo's files
  // For the rule about losses, which knows what it must not quote: one for each Tempo of the pod.
  std::vector<policy::Setup> setups = {};

  [[nodiscard]] bool loads_all_files() const {
    return stop_tempo.empty() && unread.empty() && secrets.empty();
  }
};

// Takes at most half of the review's budget, so that the stored workload can be judged too.
[[nodiscard]] MountedVerdict judge_mounted_files(const Rollout& rollout, const Workload& workload);

}  // namespace tempo_admission::admission
