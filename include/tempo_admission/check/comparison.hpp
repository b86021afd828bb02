// Compares two states of the same files: a pull request and its base, or today and an upgrade.
// Knows nothing of file systems.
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

// The files at one time. The functions take names below its top directory.
struct State {
  ResolvedInstallations installed;
  std::set<std::string> unjudged = {};  // files with something of Tempo's that was not judged
  // The name of a file below the top directory, which is the same in both states.
  std::function<std::string(const std::string&)> name_of = [](const auto& file) { return file; };
  std::function<std::optional<std::string>(const std::string&)> read = {};
  std::function<bool(const std::string&)> has_directory = {};
};

// One of them is null for an installation that is new, or gone. Borrows from the states.
struct InstallationPair {
  const ResolvedInstallation* before = nullptr;
  const ResolvedInstallation* after = nullptr;
};

// Follows each installation through moved files and renamed folders, in time linear in their
// number. One that an overlay has split off is paired with the one that it was a part of.
[[nodiscard]] std::vector<InstallationPair> pair_installations(const State& before,
                                                               const State& after);

// Whether the caller also reports the errors of the new files.
enum class Errors : bool { reported, hidden };

// By code and tenant, the places of the installations that have such an error.
using PlacesByError = std::map<std::pair<std::string, std::string>, std::set<std::string>>;

struct Comparison {
  CheckReport report;
  // The webhook refuses an update for these. An error that the base had too still blocks the
  // update of its own tenant.
  PlacesByError refusals;
  // The webhook lets these pass, because their tenant only improves.
  PlacesByError improvements = {};
  std::vector<std::string> notes = {};
  std::vector<std::pair<std::string, std::string>> access_changes = {};     // each after its place
  std::vector<std::pair<std::string, tempo::ClientRestart>> restarts = {};  // likewise
};

// Reports lost traces, and what the policy's rules about changes refuse. There is one result for
// each installation that has a finding.
[[nodiscard]] Comparison compare(const policy::Policy& policy, const CheckOptions& options,
                                 const State& before, const State& after,
                                 const std::vector<InstallationPair>& pairs, Errors errors);

// Reports the traces that the upgrade of the options loses. `after` was resolved with these
// options, and `before` without an upgrade.
[[nodiscard]] CheckReport compare_upgrade(const policy::Policy& policy, const CheckOptions& options,
                                          const State& before, const State& after);

}  // namespace tempo_admission::check
