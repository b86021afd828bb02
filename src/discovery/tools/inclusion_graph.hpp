// Counts the inclusions that the kustomize builds of a repository need, without reading any object.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace tempo_admission::discovery {

inline constexpr std::size_t max_inclusion_depth = 100;
inline constexpr std::size_t max_inclusions = 100'000;  // in all builds together

// Lists what each kustomization includes, the directories that each Flux or Argo CD file deploys,
// and the files in those directories.
struct InclusionGraph {
  std::map<std::string, std::vector<std::string>> included = {};
  std::set<std::string> directories = {};

  // Returns whether the builds need more than `max_inclusions` together. Each of `roots` is built
  // unless an earlier one includes it. Directories without any of `roots` are not built.
  [[nodiscard]] bool has_too_many_inclusions(const std::vector<std::string>& roots) const;
};

}  // namespace tempo_admission::discovery
