// Which files of a repository belong to different clusters, as far as their paths show.
#pragma once

#include <algorithm>
#include <string_view>
#include "discovery/text/file_names.hpp"
#include "discovery/text/trees.hpp"

namespace tempo_admission::discovery {

// Whether their paths part where people tell clusters apart: "clusters/a" and "clusters/b".
[[nodiscard]] inline bool are_in_different_clusters(std::string_view a, std::string_view b) {
  constexpr std::string_view lists = "clusters cluster envs env environments overlays examples";
  constexpr std::string_view stages = "dev development test stage staging prod production";
  const auto first = split(directory_of(a), '/');
  const auto second = split(directory_of(b), '/');
  const auto [one, other] = std::ranges::mismatch(first, second);
  if (one == first.end() || other == second.end()) return false;
  return (one != first.begin() && is_listed(one[-1], lists)) ||
         (is_listed(*one, stages) && is_listed(*other, stages));
}

}  // namespace tempo_admission::discovery
