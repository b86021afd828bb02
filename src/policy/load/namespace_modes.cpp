// Reads the policy's `namespaceModes`, and warns of entries that change nothing. The list lets a
// user enforce a policy in a few namespaces first:
//
//   - {namespaces: [staging], mode: enforce}
//   - {namespaces: ["*"], mode: audit}
//
// The first entry that matches a namespace decides. An entry can only lower the policy's mode, so
// under_ceiling() takes the weaker of the two.
#include <algorithm>
#include <cstddef>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "policy/load/name_globs.hpp"
#include "policy/load/rule_readers.hpp"
#include "policy/model/glob_sets.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/policy_reader.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::size_t max_namespace_globs = 1000;

NamespaceMode read_namespace_mode(const Location& location) {
  const Section section(location, {"namespaces", "mode"});
  NamespaceMode entry;
  if (const Location* names = section.require("namespaces")) {
    entry.namespaces = read_name_globs(*names, NameOf::namespace_name);
    if (names->is_empty_list())
      names->bad_value("must name at least one namespace", "write [\"*\"] for all");
  }
  if (section.require("mode") != nullptr) section.read("mode", entry.mode, read_mode);
  return entry;
}

// Returns whether the namespaces that match `glob` would keep `mode` if their entry were removed
// from `namespaceModes`. They would then get the mode of the first matching entry in `later` (the
// rest of the list), or else `policy_mode`.
bool would_keep_mode_if_entry_removed(const std::string& glob, Mode mode,
                                      std::span<const NamespaceMode> later, Mode policy_mode) {
  for (const NamespaceMode& entry : later) {
    if (!may_overlap(entry.namespaces, {glob})) continue;
    if (under_ceiling(entry.mode, policy_mode) != mode) return false;
    if (includes(entry.namespaces, {glob})) return true;
  }
  return mode == policy_mode;
}

// Warns if removing `entry` from `namespaceModes` would change no namespace's mode. `later` is the
// rest of the list. `shadowed` holds the namespaces that are exempt or match an earlier entry.
void warn_if_entry_changes_nothing(const Location& location, const NamespaceMode& entry,
                                   std::span<const NamespaceMode> later, const Globs& shadowed,
                                   Mode policy_mode) {
  const Mode mode = under_ceiling(entry.mode, policy_mode);
  const auto is_shadowed = [&](const std::string& glob) {
    return !shadowed.empty() && includes(shadowed, {glob});
  };
  const auto is_unaffected = [&](const std::string& glob) {
    return is_shadowed(glob) || would_keep_mode_if_entry_removed(glob, mode, later, policy_mode);
  };
  const auto warn = [&](const std::string& reason, const char* hint) {
    location.warning(code::policy_no_effect, "this entry changes nothing: " + reason, hint);
  };
  if (std::ranges::all_of(entry.namespaces, is_shadowed))
    warn("its namespaces are exempt, or match an earlier entry",
         "the first match decides, so put \"*\" last");
  else if (std::ranges::all_of(entry.namespaces, is_unaffected))
    warn("its namespaces are in " + std::string(to_string(mode)) + " without it",
         "an entry only lowers modes; to enforce in some namespaces, set mode: enforce and end the "
         "list with \"*\" in audit");
}

}  // namespace

// Reads the list `namespaceModes`. `strictest` is the strictest mode used anywhere in the policy.
// `exempt` has the namespaces that the policy never checks. Returns no entries if the policy file
// has an error.
std::vector<NamespaceMode> read_namespace_modes(const Location& location, Mode strictest,
                                                Globs exempt) {
  const std::vector<Location> items = read_list(location);
  std::vector<NamespaceMode> entries;
  std::size_t glob_count = 0;
  for (const Location& item : items)
    glob_count += entries.emplace_back(read_namespace_mode(item)).namespaces.size();
  if (glob_count > max_namespace_globs)
    location.bad_value("must have at most " + std::to_string(max_namespace_globs) +
                       " names or globs");
  if (!location.report->errors.empty()) return std::vector<NamespaceMode>();
  Globs shadowed = std::move(exempt);
  for (std::size_t i = 0; i < entries.size(); ++i) {
    warn_if_entry_changes_nothing(items[i], entries[i], std::span(entries).subspan(i + 1), shadowed,
                                  strictest);
    shadowed.insert(shadowed.end(), entries[i].namespaces.begin(), entries[i].namespaces.end());
  }
  return entries;
}

}  // namespace tempo_admission::policy
