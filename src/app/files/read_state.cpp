#include "app/files/read_state.hpp"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <string>
#include <utility>
#include <vector>
#include "app/files/input_groups.hpp"
#include "app/files/ordered_work.hpp"
#include "tempo_admission/check/check.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/plan.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/setup.hpp"

namespace tempo_admission::app {
namespace {

check::CheckRun read_installations_in_group(const policy::Policy& policy,
                                            const check::CheckOptions& options,
                                            const Inputs& inputs, const check::Group& group) {
  std::vector<std::string> read_failures;
  auto texts = read(group.files, inputs, read_failures);
  auto run = check::resolve_all(policy, check::options_for_group(group, options), std::move(texts));
  run.failures.insert(run.failures.begin(), read_failures.begin(), read_failures.end());
  return run;
}

void record_unchecked_files(const check::CheckReport& report, LoadedInstallations& result) {
  for (const check::NotJudgedObject& object : report.not_judged) {
    if (!object.installation.empty()) continue;
    result.warnings.push_back(object.file + ": " + object.reason);
    result.state.unjudged.insert(object.file);
  }
}

}  // namespace

StateReader::StateReader(const check::Plan& plan) : plan_(plan) {
  for (const discovery::Installation& installation : plan.installations)
    if (!installation.is_rendered) parts_.push_back({installation});
  record_unchecked_files(plan.report, result_);
}

void StateReader::add(check::CheckRun& run, const check::Group& group) {
  // Output that a chart rendered from the values in a Secret is secret too.
  const auto rendered_file = plan_.rendered.find(group.files.front());
  const bool has_secrets =
      rendered_file != plan_.rendered.end() && rendered_file->second.render.has_secrets;
  for (check::ResolvedInstallation& part : std::exchange(run.parts, {})) {
    for (policy::Text& text : part.setup.texts) text.is_secret |= has_secrets;
    parts_.push_back(std::move(part));
  }
  if (!run.failures.empty()) result_.state.unjudged.insert(group.files.begin(), group.files.end());
  std::ranges::copy(run.failures, std::back_inserter(result_.failures));
  record_unchecked_files(run.report, result_);
}

LoadedInstallations StateReader::finish(const policy::Policy& policy,
                                        const check::CheckOptions& options) && {
  result_.state.installed =
      check::merge_partial_installations(policy, options.tempo, std::move(parts_));
  return std::move(result_);
}

LoadedInstallations read_state(const policy::Policy& policy, const check::CheckOptions& options,
                               const Inputs& inputs, std::size_t threads) {
  StateReader state(inputs.plan);
  const auto& groups = inputs.plan.groups;
  auto group = groups.begin();
  work_in_order(
      groups.size(), threads,
      [&](std::size_t index) {
        return read_installations_in_group(policy, options, inputs, groups[index]);
      },
      [&](check::CheckRun run) { state.add(run, *group++); });
  return std::move(state).finish(policy, options);
}

}  // namespace tempo_admission::app
