// Compares the sets of names that globs with '*' and '?' match. The comparison is approximate: when
// unsure, may_overlap() returns true and includes() returns false. An empty list of globs matches
// every name.
#include "policy/model/glob_sets.hpp"

#include <algorithm>
#include <string>
#include <string_view>

#include "policy/model/object_filter.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::string_view wildcards = "*?";

bool has_no_wildcards(std::string_view glob) {
  return glob.find_first_of(wildcards) == std::string_view::npos;
}

// Returns whether some name may match both globs. If both have wildcards, only their fixed starts
// and ends are compared: "a*" and "b*" share no name, but "a*" and "*b" may.
bool may_globs_match_same_name(std::string_view left, std::string_view right) {
  if (has_no_wildcards(left)) return matches_glob(right, left);
  if (has_no_wildcards(right)) return matches_glob(left, right);
  const auto literal_prefix = [](std::string_view glob) {
    return glob.substr(0, glob.find_first_of(wildcards));
  };
  const auto literal_suffix = [](std::string_view glob) {
    return glob.substr(glob.find_last_of(wildcards) + 1);
  };
  return (left.starts_with(literal_prefix(right)) || right.starts_with(literal_prefix(left))) &&
         (left.ends_with(literal_suffix(right)) || right.ends_with(literal_suffix(left)));
}

// Returns whether one of the outer globs matches every name that `inner` matches. The text of
// `inner` is matched as if it were a name, so "a*" includes "ab*".
bool includes_glob(const Globs& outer, const std::string& inner) {
  if (outer.empty()) return true;
  return std::ranges::any_of(outer, [&](const std::string& glob) {
    if (glob == inner) return true;
    // A '?' must not match a '*' in `inner`: "a?" matches the string "a*", but not the name "abc".
    const bool may_mislead =
        glob.find('?') != std::string::npos && inner.find('*') != std::string::npos;
    return !may_mislead && matches_glob(glob, inner);
  });
}

}  // namespace

bool may_overlap(const Globs& left, const Globs& right) {
  for (const std::string& left_glob : left)
    for (const std::string& right_glob : right)
      if (may_globs_match_same_name(left_glob, right_glob)) return true;
  return left.empty() || right.empty();
}

bool includes(const Globs& outer, const Globs& inner) {
  if (inner.empty()) return includes_glob(outer, "*");
  return std::ranges::all_of(inner,
                             [&](const std::string& glob) { return includes_glob(outer, glob); });
}

}  // namespace tempo_admission::policy
