// The offline engine: texts in, results and corrected texts out. The texts of one call are judged
// together, as the objects of one cluster or the values of one release. Calls share no state.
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

// Only the first step: the run has the parts of the installations and what is not known, but no
// results.
[[nodiscard]] CheckRun resolve_all(const policy::Policy& policy, const CheckOptions& options,
                                   std::vector<NamedText> texts);

// Applies the edits of all findings, and reports what is left.
[[nodiscard]] CheckRun fix_all(const policy::Policy& policy, const CheckOptions& options,
                               std::vector<NamedText> texts, const FixTarget& target);

// Checks for options.tempo.version. Each finding also says whether the Tempo that runs before the
// upgrade has it, and what fix_all() would do about it.
[[nodiscard]] CheckRun plan_upgrade(const policy::Policy& policy, const CheckOptions& options,
                                    const std::vector<NamedText>& texts);

// All that a survey has found, and what the runs of its groups have added.
struct LinkSources {
  std::span<const discovery::Installation> installations;
  const discovery::ExternalReferences& external_references;
  const ServicesByRelease& of_releases;
};

// The addresses that lead to the installations, and the rings that may meet.
[[nodiscard]] std::vector<discovery::Link> links_in(const LinkSources& all);

// How installations fit their clients, their Services and other rings.
[[nodiscard]] CheckReport check_links(const policy::Policy& policy, const CheckOptions& options,
                                      std::span<const discovery::Link> links);

// Adds to the report what keeps declared tokens and limits from taking effect, and the Tempos that
// delete the traces of others. `parts` are those of all groups.
void check_installations(const policy::Policy& policy, const CheckOptions& options,
                         std::vector<ResolvedInstallation> parts, CheckReport& report);

}  // namespace tempo_admission::check
