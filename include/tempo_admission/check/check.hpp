// Entry points of the offline checker. They take the contents of files and return findings or fixed
// contents. The files of one call are checked together, as the objects of one cluster or the values
// of one Helm release. Calls share no state.
#pragma once

#include <vector>

#include <span>
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

[[nodiscard]] CheckRun check_all(const policy::Policy& policy, const CheckOptions& options,
                                 std::vector<NamedText> texts);

// Runs only the resolve step, without any rule. The returned run has no results. It contains the
// parts of the installations, and lists the input that could not be understood.
[[nodiscard]] CheckRun resolve_all(const policy::Policy& policy, const CheckOptions& options,
                                   std::vector<NamedText> texts);

// Applies the automatic fixes of all findings, and reports the findings that remain.
[[nodiscard]] CheckRun fix_all(const policy::Policy& policy, const CheckOptions& options,
                               std::vector<NamedText> texts, const FixTarget& target);

// Checks the files against the upgrade's target, `options.tempo.version`. Each finding also records
// whether the currently running version has it too, and what fix_all() would do about it.
[[nodiscard]] CheckRun plan_upgrade(const policy::Policy& policy, const CheckOptions& options,
                                    const std::vector<NamedText>& texts);

// The input of links_in(): the results of discovery, and the Services of each Helm release, which
// are known only after the release has been checked.
struct LinkSources {
  std::span<const discovery::Installation> installations;
  const discovery::ExternalReferences& external_references;
  const ServicesByRelease& of_releases;
};

// Returns the links of the installations: addresses that point to their Services, and memberlist
// rings that could merge with each other.
[[nodiscard]] std::vector<discovery::Link> links_in(const LinkSources& sources);

// Checks that each installation is compatible with its clients, its Services and other rings.
[[nodiscard]] CheckReport check_links(const policy::Policy& policy, const CheckOptions& options,
                                      std::span<const discovery::Link> links);

// Runs the checks that need whole installations, and adds their findings to `report`: declared
// tokens and limits that cannot take effect, and installations that delete each other's traces.
// `parts` must contain the installation parts from all groups of files.
void check_installations(const policy::Policy& policy, const CheckOptions& options,
                         std::vector<ResolvedInstallation> parts, CheckReport& report);

}  // namespace tempo_admission::check
