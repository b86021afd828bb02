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

// Works out which Tempo installations the files describe, without checking any rule. The returned
// run has no results. It has the installations in `parts`, and lists the input that could not be
// understood.
[[nodiscard]] CheckRun resolve_all(const policy::Policy& policy, const CheckOptions& options,
                                   std::vector<NamedText> texts);

// Applies the automatic fixes of all findings, and reports the findings that remain.
[[nodiscard]] CheckRun apply_automatic_fixes(const policy::Policy& policy,
                                             const CheckOptions& options,
                                             std::vector<NamedText> texts, const FixTarget& target);

// Records in each finding of `report`, which check_all() returned for `texts`, what
// apply_automatic_fixes() does about it. Whether an edit is safe shows only when it is tried, so
// this fixes the texts for `target`, which should write nothing.
void predict_fixes(const policy::Policy& policy, const CheckOptions& options,
                   std::vector<NamedText> texts, const FixTarget& target, CheckReport& report);

// Checks the files against the upgrade's target, `options.tempo.version`. Each finding also records
// whether the currently running version has it too, and what apply_automatic_fixes() would do about
// it.
[[nodiscard]] CheckRun plan_upgrade(const policy::Policy& policy, const CheckOptions& options,
                                    const std::vector<NamedText>& texts);

// The input of links_in(): the results of discovery, and the Services of each Helm release, which
// are known only after the release has been checked.
struct LinkSources {
  std::span<const discovery::Installation> installations;
  const discovery::ExternalReferences& external_references;
  const ServicesByRelease& of_releases;
};

// Returns the network links of the installations: each address that points to one of their
// Services, and each pair of memberlist rings that could merge by accident.
[[nodiscard]] std::vector<discovery::Link> links_in(const LinkSources& sources);

// Checks both ends of each link, for example that a client uses the port on which Tempo listens,
// and that two memberlist rings cannot merge.
[[nodiscard]] CheckReport check_links(const policy::Policy& policy, const CheckOptions& options,
                                      std::span<const discovery::Link> links);

// Adds a warning to `report` for each object that makes k3s uninstall a release that has failed.
void check_failure_policies(const policy::Policy& policy, const CheckOptions& options,
                            std::span<const discovery::Installation> installations,
                            CheckReport& report);

// Runs the checks that need all files of an installation at once, and adds their findings to
// `report`. They find declared tokens and tenant limits that cannot take effect, and installations
// that delete each other's traces. `parts` must combine the `CheckRun::parts` of all earlier runs.
void check_installations(const policy::Policy& policy, const CheckOptions& options,
                         std::vector<ResolvedInstallation> parts, CheckReport& report);

}  // namespace tempo_admission::check
