#include "check/judge/deployed_inputs.hpp"

#include <algorithm>
#include <vector>

#include "check/resolve/resolved.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/installation.hpp"

namespace tempo_admission::check {

DeployedInputs::DeployedInputs(const CheckOptions& options, const ResolvedInputs& resolved)
    : options_(options) {
  // Only resolving a release's values shows some reasons why it is partial, such as a guessed
  // chart.
  for (const ListedInstallation& release : resolved.initial_run.report.installations)
    if (release.may_hide_settings) partial_releases_.insert(release.place.text());
}

bool DeployedInputs::is_certain(const discovery::Installation& installation) const {
  const bool may_be_one_layer = options_.is_search &&
                                installation.tool == discovery::Tool::values &&
                                installation.release && !installation.release->is_only_values_file;
  return installation.gaps.empty() && !may_be_one_layer &&
         !partial_releases_.contains(installation.place.text()) &&
         !options_.undeployed_files.contains(installation.place.file);
}

bool DeployedInputs::is_certain(const Batch& batch, const InputGroup& group,
                                const CheckInput& input) const {
  if (!group.gaps.empty() ||
      options_.undeployed_files.contains(batch.source->place_of(input.subject->line).file))
    return false;
  std::vector<const discovery::Installation*> readers = group.installations;
  if (!group.resource_name.empty())
    for (const discovery::Installation* installation : options_.installations)
      if (!installation->resource_kind.empty() && installation->name == group.resource_name)
        readers.push_back(installation);
  return readers.empty() ||
         std::ranges::any_of(readers, [this](const auto* reader) { return is_certain(*reader); });
}

}  // namespace tempo_admission::check
