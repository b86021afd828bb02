#include "app/files/checked_inputs.hpp"

#include <algorithm>
#include <cstddef>
#include <set>
#include <span>
#include <string>
#include <thread>
#include <utility>
#include <vector>
#include "app/command.hpp"
#include "app/files/file_fixer.hpp"
#include "app/files/git_ignore.hpp"
#include "app/files/input_groups.hpp"
#include "app/files/ordered_work.hpp"
#include "app/files/read_state.hpp"
#include "tempo_admission/check/check.hpp"
#include "tempo_admission/check/plan.hpp"
#include "tempo_admission/check/rendered.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::app {
namespace {

// Any thread may call it, but with --fix, which prints, only the main one.
check::CheckRun check_group(const CheckCommand& command, const policy::Policy& policy,
                            const Inputs& inputs, const check::Group& group, GitIgnore& git) {
  std::vector<std::string> unread;
  auto texts = read(group.files, inputs, unread);
  const auto options = check::options_for_group(group, command.options);
  check::CheckRun run;
  if (command.plans_upgrade)
    run = check::plan_upgrade(policy, options, texts);
  else if (command.fix == FixMode::none || group.is_rendered)
    run = check::check_all(policy, options, std::move(texts));
  else
    run = fix_files(command, git, policy, options, std::move(texts));
  if (group.is_rendered && command.fix != FixMode::none && summarize(run.report).errors > 0)
    run.fix_notes.push_back(group.files.front() +
                            ": not fixed: --fix edits nothing that --render reads or makes");
  run.failures.insert(run.failures.begin(), unread.begin(), unread.end());
  run.report.files = std::min(run.report.files, group.new_files);
  return run;
}

std::size_t count_clients(const Inputs& inputs, std::span<const discovery::Link> links) {
  std::set<std::string> waiting = inputs.possible_clients;
  for (const discovery::Link& link : links) waiting.erase(link.reference.place.file);
  return inputs.possible_clients.size() - waiting.size();
}

}  // namespace

CheckedLinks check_inputs(const CheckCommand& command, const policy::Policy& policy,
                          const Inputs& inputs, const RunConsumer& take, StateReader* state) {
  CheckCommand asked = command;
  const check::Plan& plan = inputs.plan;
  // A Tempo and its declaration, or two Tempos on one bucket, may be in different groups.
  std::vector<check::ResolvedInstallation> parts;
  for (const discovery::Installation& one : plan.installations)
    if (one.provisioning.is_used() && !command.plans_upgrade) parts.push_back({one});
  const bool joins_groups =
      !parts.empty() || (plan.installations.size() > 1 && !command.plans_upgrade);
  asked.options.include_installation_parts = state != nullptr || joins_groups;
  GitIgnore git;
  check::ServicesByRelease of_releases;
  auto group = plan.groups.begin();
  work_in_order(
      plan.groups.size(), threads_of(command),
      [&](std::size_t index) {
        return check_group(asked, policy, inputs, plan.groups[index], git);
      },
      [&](check::CheckRun run) {
        of_releases.merge(run.exposed_services);
        if (joins_groups) parts.insert(parts.end(), run.parts.begin(), run.parts.end());
        if (state != nullptr) state->add(run, *group);
        if (group->is_rendered) check::map_findings_to_sources(plan, reader_of(inputs), run);
        take(std::move(run), *group++);
      });
  const auto links = check::links_in({.installations = plan.installations,
                                      .external_references = plan.surroundings,
                                      .of_releases = of_releases});
  check::CheckReport report = check::check_links(policy, command.options, links);
  check::check_installations(policy, command.options, std::move(parts), report);
  return {in_users_files(std::move(report), inputs), count_clients(inputs, links)};
}

check::CheckReport in_users_files(check::CheckReport report, const Inputs& inputs) {
  if (inputs.plan.rendered.empty()) return report;
  check::CheckRun run;
  run.report = std::move(report);
  check::map_findings_to_sources(inputs.plan, reader_of(inputs), run);
  return std::move(run.report);
}

std::size_t threads_of(const CheckCommand& command) {
  if (command.fix != FixMode::none) return 1;  // files are written and named in their order
  return command.jobs > 0 ? command.jobs : std::max(1U, std::thread::hardware_concurrency());
}

}  // namespace tempo_admission::app
