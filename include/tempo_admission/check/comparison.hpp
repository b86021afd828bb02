// Compares two states of the same files: a pull request and its base, or the files before and after
// an upgrade of Tempo. It reads files only through the callbacks in `State`.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/tempo/access_changes.hpp"

namespace tempo_admission::check {

// A snapshot of the files. `read` and `has_directory` take paths relative to its root directory.
struct State {
  ResolvedInstallations installed;
  std::set<std::string> unjudged = {};  // files with Tempo content that was not checked
  // Returns a file's path relative to the root directory, so that the same file has the same name
  // in the old and the new snapshot.
  std::function<std::string(const std::string&)> name_of = [](const auto& file) { return file; };
  std::function<std::optional<std::string>(const std::string&)> read = {};
  std::function<bool(const std::string&)> has_directory = {};
};

// One installation in both states. `before` is null if it is new, and `after` is null if it was
// removed. The pointers refer into the states.
struct InstallationPair {
  const ResolvedInstallation* before = nullptr;
  const ResolvedInstallation* after = nullptr;
};

// Matches each installation in `before` with its counterpart in `after`, even if files were moved
// or folders renamed. An installation that a new overlay derives from an existing one is paired
// with that original. Takes linear time.
[[nodiscard]] std::vector<InstallationPair> pair_installations(const State& before,
                                                               const State& after);

// Whether the caller of compare() shows the errors in the new files to the user. If it hides them,
// a newly broken file is reported as a possible loss of traces.
enum class Errors : bool { reported, hidden };

// Maps an error's code and tenant to the locations of the installations that have the error.
using PlacesByError = std::map<std::pair<std::string, std::string>, std::set<std::string>>;

struct Comparison {
  CheckReport report;
  // The errors for which the webhook would refuse the update. This includes errors from before the
  // change, if the change edits the tenant that has the error.
  PlacesByError refusals;
  // The errors that the webhook would tolerate, because the change only improves the settings of
  // the tenant that has the error.
  PlacesByError improvements = {};
  std::vector<std::string> notes = {};
  // The changes to tenants' access, and the clients that must restart because of them. The first
  // member of each pair is the location of the file that declares the tenants.
  std::vector<std::pair<std::string, std::string>> access_changes = {};
  std::vector<std::pair<std::string, tempo::ClientRestart>> restarts = {};
};

// Reports the changes that lose traces or violate the policy's rules for updates. The report has
// one result for each installation with a finding.
[[nodiscard]] Comparison compare(const policy::Policy& policy, const CheckOptions& options,
                                 const State& before, const State& after,
                                 const std::vector<InstallationPair>& pairs, Errors errors);

// Reports the traces that the upgrade described in `options` would lose. `after` must have been
// resolved with these options, and `before` without an upgrade.
[[nodiscard]] CheckReport compare_upgrade(const policy::Policy& policy, const CheckOptions& options,
                                          const State& before, const State& after);

}  // namespace tempo_admission::check
