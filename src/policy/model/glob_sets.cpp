#include "policy/model/glob_sets.hpp"

#include <algorithm>
#include <string>
#include <string_view>

#include "policy/model/object_filter.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::string_view wildcards = "*?";

bool is_plain_name(std::string_view glob) {
  return glob.find_first_of(wildcards) == std::string_view::npos;
}

// Two patterns can differ for certain only before their first wildcard and after their last.
bool may_share_name(std::string_view one, std::string_view other) {
  if (is_plain_name(one)) return matches_glob(other, one);
  if (is_plain_name(other)) return matches_glob(one, other);
  const auto head = [](std::string_view glob) {
    return glob.substr(0, glob.find_first_of(wildcards));
  };
  const auto tail = [](std::string_view glob) {
    return glob.substr(glob.find_last_of(wildcards) + 1);
  };
  return (one.starts_with(head(other)) || other.starts_with(head(one))) &&
         (one.ends_with(tail(other)) || other.ends_with(tail(one)));
}

// The inner glob is taken as a name. That is sound unless a '?' could stand for its '*'.
bool includes_glob(const Globs& outer, const std::string& inner) {
  return outer.empty() || std::ranges::any_of(outer, [&](const std::string& glob) {
           const bool is_sound =
               glob.find('?') == std::string::npos || inner.find('*') == std::string::npos;
           return glob == inner || (is_sound && matches_glob(glob, inner));
         });
}

}  // namespace

bool may_overlap(const Globs& one, const Globs& other) {
  for (const std::string& first : one)
    for (const std::string& second : other)
      if (may_share_name(first, second)) return true;
  return one.empty() || other.empty();
}

bool includes(const Globs& outer, const Globs& inner) {
  if (inner.empty()) return includes_glob(outer, "*");
  return std::ranges::all_of(inner,
                             [&](const std::string& glob) { return includes_glob(outer, glob); });
}

}  // namespace tempo_admission::policy
