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

check::CheckRun resolve_group(const policy::Policy& policy, const check::CheckOptions& options,
                              const Inputs& inputs, const check::Group& group) {
  std::vector<std::string> unread;
  auto texts = read(group.files, inputs, unread);
  auto run = check::resolve_all(policy, check::options_for_group(group, options), std::move(texts));
  run.failures.insert(run.failures.begin(), unread.begin(), unread.end());
  return run;
}

void note_unjudged(const check::CheckReport& report, ReadState& read) {
  for (const check::NotJudgedObject& one : report.not_judged) {
    if (!one.installation.empty()) continue;
    read.warnings.push_back(one.file + ": " + one.reason);
    read.state.unjudged.insert(one.file);
  }
}

}  // namespace

StateReader::StateReader(const check::Plan& plan) : plan_(plan) {
  for (const discovery::Installation& one : plan.installations)
    if (!one.is_rendered) parts_.push_back({one});
  note_unjudged(plan.report, read_);
}

void StateReader::add(check::CheckRun& run, const check::Group& group) {
  // What a chart has made of a Secret's values is as secret.
  const auto made = plan_.rendered.find(group.files.front());
  const bool has_secrets = made != plan_.rendered.end() && made->second.render.has_secrets;
  for (check::ResolvedInstallation& part : std::exchange(run.parts, {})) {
    for (policy::Text& text : part.setup.texts) text.is_secret |= has_secrets;
    parts_.push_back(std::move(part));
  }
  if (!run.failures.empty()) read_.state.unjudged.insert(group.files.begin(), group.files.end());
  std::ranges::copy(run.failures, std::back_inserter(read_.failures));
  note_unjudged(run.report, read_);
}

ReadState StateReader::finish(const policy::Policy& policy, const check::CheckOptions& options) && {
  read_.state.installed = check::join_parts(policy, options.tempo, std::move(parts_));
  return std::move(read_);
}

ReadState read_state(const policy::Policy& policy, const check::CheckOptions& options,
                     const Inputs& inputs, std::size_t threads) {
  StateReader state(inputs.plan);
  const auto& groups = inputs.plan.groups;
  auto group = groups.begin();
  work_in_order(
      groups.size(), threads,
      [&](std::size_t index) { return resolve_group(policy, options, inputs, groups[index]); },
      [&](check::CheckRun run) { state.add(run, *group++); });
  return std::move(state).finish(policy, options);
}

}  // namespace tempo_admission::app
