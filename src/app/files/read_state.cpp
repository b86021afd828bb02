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
#include "tempo_admission/check/installed.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/plan.hpp"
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
  auto run = check::resolve_all(policy, check::options_for(group, options), std::move(texts));
  run.failures.insert(run.failures.begin(), unread.begin(), unread.end());
  // What a chart has made of a Secret's values is as secret.
  const auto made = inputs.plan.rendered.find(group.files.front());
  if (made != inputs.plan.rendered.end() && made->second.render.has_secrets)
    for (check::Installed& part : run.parts)
      for (policy::Text& text : part.setup.texts) text.is_secret = true;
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

ReadState read_state(const policy::Policy& policy, const check::CheckOptions& options,
                     const Inputs& inputs, std::size_t threads) {
  ReadState read;
  std::vector<check::Installed> parts;
  for (const discovery::Installation& one : inputs.plan.installations)
    if (!one.is_rendered) parts.push_back({one});
  note_unjudged(inputs.plan.report, read);
  const auto& groups = inputs.plan.groups;
  auto group = groups.begin();
  const auto take = [&](check::CheckRun run) {
    const auto& files = group++->files;
    if (!run.failures.empty()) read.state.unjudged.insert(files.begin(), files.end());
    std::ranges::move(run.failures, std::back_inserter(read.failures));
    std::ranges::move(run.parts, std::back_inserter(parts));
    note_unjudged(run.report, read);
  };
  work_in_order(
      groups.size(), threads,
      [&](std::size_t index) { return resolve_group(policy, options, inputs, groups[index]); },
      take);
  read.state.installed = check::assemble(policy, options.tempo, std::move(parts));
  return read;
}

}  // namespace tempo_admission::app
