// Guesses from their paths whether two files belong to different clusters.
#pragma once

#include <algorithm>
#include <string_view>
#include "discovery/text/file_names.hpp"
#include "discovery/text/trees.hpp"

namespace tempo_admission::discovery {

// Returns whether the paths diverge at a directory that usually identifies a cluster, as in
// "clusters/a" and "clusters/b", or "dev" and "prod".
[[nodiscard]] inline bool are_in_different_clusters(std::string_view a, std::string_view b) {
  constexpr std::string_view cluster_parents =
      "clusters cluster envs env environments overlays examples";
  constexpr std::string_view stages = "dev development test stage staging prod production";
  const auto first = split(directory_of(a), '/');
  const auto second = split(directory_of(b), '/');
  const auto [first_diff, second_diff] = std::ranges::mismatch(first, second);
  if (first_diff == first.end() || second_diff == second.end()) return false;
  return (first_diff != first.begin() && is_listed(first_diff[-1], cluster_parents)) ||
         (is_listed(*first_diff, stages) && is_listed(*second_diff, stages));
}

}  // namespace tempo_admission::discovery
