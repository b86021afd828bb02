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

// Checks one group of files. Any thread may call this, except with --fix, which prints and so needs
// the main thread.
check::CheckRun check_group(const CheckCommand& command, const policy::Policy& policy,
                            const Inputs& inputs, const check::Group& group, GitIgnore& git) {
  std::vector<std::string> read_failures;
  auto texts = read(group.files, inputs, read_failures);
  const auto options = check::options_for_group(group, command.options);
  check::CheckRun run;
  if (command.plans_upgrade) {
    run = check::plan_upgrade(policy, options, texts);
  } else if (command.fix != FixMode::none && !group.is_rendered) {
    run = fix_files(command, git, policy, options, std::move(texts));
  } else if (command.format != ReportFormat::text || group.is_rendered) {
    run = check::check_all(policy, options, std::move(texts));
  } else {  // Only the text report says what --fix would do.
    run = check::check_all(policy, options, texts);
    predict_fixes(command, policy, options, std::move(texts), run.report);
  }
  if (group.is_rendered && command.fix != FixMode::none && summarize(run.report).errors > 0)
    run.fix_notes.push_back(group.files.front() +
                            ": not fixed: --fix edits nothing that --render reads or makes");
  run.failures.insert(run.failures.begin(), read_failures.begin(), read_failures.end());
  run.report.files = std::min(run.report.files, group.new_files);
  return run;
}

std::size_t count_files_with_tempo_addresses(const Inputs& inputs,
                                             std::span<const discovery::Link> links) {
  std::set<std::string> unlinked_files = inputs.possible_clients;
  for (const discovery::Link& link : links) unlinked_files.erase(link.reference.place.file);
  return inputs.possible_clients.size() - unlinked_files.size();
}

}  // namespace

CheckedLinks check_inputs(const CheckCommand& command, const policy::Policy& policy,
                          const Inputs& inputs, const RunConsumer& consume, StateReader* state) {
  CheckCommand group_command = command;
  const check::Plan& plan = inputs.plan;
  // Some checks need the results of several groups, so collect those in `parts`. For example, Tempo
  // and its declared tenants may be in different groups, and so may two installations that share a
  // bucket.
  std::vector<check::ResolvedInstallation> parts;
  for (const discovery::Installation& installation : plan.installations)
    if (installation.provisioning.is_used() && !command.plans_upgrade)
      parts.push_back({installation});
  const bool joins_groups =
      !parts.empty() || (plan.installations.size() > 1 && !command.plans_upgrade);
  group_command.options.include_installation_parts = state != nullptr || joins_groups;
  GitIgnore git;
  check::ServicesByRelease release_services;
  auto group = plan.groups.begin();
  work_in_order(
      plan.groups.size(), threads_of(command),
      [&](std::size_t index) {
        return check_group(group_command, policy, inputs, plan.groups[index], git);
      },
      [&](check::CheckRun run) {
        release_services.merge(run.exposed_services);
        if (joins_groups) parts.insert(parts.end(), run.parts.begin(), run.parts.end());
        if (state != nullptr) state->add(run, *group);
        if (group->is_rendered) check::map_findings_to_sources(plan, reader_of(inputs), run);
        consume(std::move(run), *group++);
      });
  const auto links = check::links_in({.installations = plan.installations,
                                      .external_references = plan.surroundings,
                                      .of_releases = release_services});
  check::CheckReport report = check::check_links(policy, command.options, links);
  check::check_failure_policies(policy, command.options, plan.installations, report);
  check::check_installations(policy, command.options, std::move(parts), report);
  return {in_users_files(std::move(report), inputs),
          count_files_with_tempo_addresses(inputs, links)};
}

check::CheckReport in_users_files(check::CheckReport report, const Inputs& inputs) {
  if (inputs.plan.rendered.empty()) return report;
  check::CheckRun run;
  run.report = std::move(report);
  check::map_findings_to_sources(inputs.plan, reader_of(inputs), run);
  return std::move(run.report);
}

std::size_t threads_of(const CheckCommand& command) {
  if (command.fix != FixMode::none) return 1;  // --fix writes and reports files in order
  return command.jobs > 0 ? command.jobs : std::max(1U, std::thread::hardware_concurrency());
}

}  // namespace tempo_admission::app
