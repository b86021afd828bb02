#include "app/commands.hpp"
#include "tempo_admission/check/check.hpp"
#include "tempo_admission/tempo/secret.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "app/chosen_policy.hpp"
#include "app/files/base_tree.hpp"
#include "app/files/checked_inputs.hpp"
#include "app/files/input_groups.hpp"
#include "app/files/progress.hpp"
#include "app/files/read_state.hpp"
#include "app/files/unused_policies.hpp"
#include "app/input_file.hpp"
#include "app/output.hpp"
#include "app/policy_source.hpp"
#include "app/report/newer_notices.hpp"
#include "app/report/old_findings.hpp"
#include "app/settings/apply_settings.hpp"
#include "app/settings/settings_report.hpp"
#include "tempo_admission/check/comparison.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/tempo/fixing.hpp"

namespace tempo_admission::app {
namespace {

using check::CheckRun;

// Standard output has a text or its changes, so the report goes to standard error.
bool prints_texts(const CheckCommand& command) {
  const bool reads_input = std::ranges::find(command.files, "-") != command.files.end();
  return command.fix == FixMode::diff || (command.fix == FixMode::write && reads_input);
}

Listed listed_by(const CheckCommand& command, const Inputs& inputs) {
  if (command.is_quiet) return Listed::quiet;
  return inputs.is_search ? Listed::by_installation : Listed::all;
}

bool has_only_manifests(const check::Plan& plan) {
  return !plan.groups.empty() && std::ranges::all_of(plan.groups, [](const check::Group& group) {
    return group.kind == InputKind::manifests;
  });
}

// What is known without judging. A file that cannot be read is an error of the group that has it;
// of any other, nobody knows whether it is Tempo's.
CheckReport known_in(const check::Plan& plan) {
  CheckReport report = plan.report;
  auto unread = std::exchange(report.skipped.unread, {});
  for (const check::Group& group : plan.groups)
    for (const std::string& file : group.files) unread.erase(file);
  report.skipped.no_object -= std::min(report.skipped.no_object, unread.size());
  for (const auto& [file, why] : unread)
    report.not_judged.push_back(
        {file, 1, "File", {}, file, {}, "cannot be read: " + why, Written::file});
  return report;
}

std::vector<std::string> without_urls(std::vector<std::string> lines) {
  for (std::string& line : lines) tempo::redact_urls(line);
  return lines;
}

// A failure is written "FILE: why" or "FILE:LINE:COLUMN: why". Empty if it is of none of the files.
std::string file_of_failure(const std::string& message, std::span<const std::string> files) {
  for (const std::string& file : files)
    if (message.starts_with(file + ':')) return file;
  return {};
}

// A named file that gives no line of the report would look as if it had passed.
void note_unchecked_files(const check::Group& group, CheckRun& run) {
  if (!run.failures.empty() || !group.installations.empty()) return;
  std::set<std::string> reported;
  for (const CheckResult& result : run.report.results) reported.insert(result.file);
  for (const NotJudgedObject& object : run.report.not_judged) reported.insert(object.file);
  for (const check::UnselectedService& one : run.report.unselected) reported.insert(one.file);
  for (const std::string& file : group.files)
    if (!reported.contains(file))
      run.notes.push_back(
          file + ": nothing in it was checked, because no rule selects any of its objects");
}

// The cluster may still run an older release.
std::vector<std::string> notes_on_unpinned_charts(const check::Plan& plan) {
  std::vector<std::string> notes;
  for (const auto& tempo : plan.installations)
    if (tempo.release && helm::is_unpinned_in_former_repository(tempo.release->chart))
      notes.push_back(tempo.place.text() + ": the chart has no version, so it is read as " +
                      helm::chosen_release(tempo.release->chart).value_or("") +
                      ", the last release in its closed repository");
  return notes;
}

int show_render(const std::string& place, const check::Plan& plan) {
  for (const auto& [name, one] : plan.rendered) {
    if (one.render.address != place && "./" + one.render.address != place) continue;
    print_text(one.text);
    return exit_ok;
  }
  return report_failure(Error{place + ": nothing was rendered; give the FILE:LINE of an "
                                      "installation as 'check --render' lists it"});
}

// The errors that a comparison has reported. An update can make an error of what the check of the
// new files alone calls a warning, and that mistake is printed only as the error.
class ReportedChanges {
 public:
  void add(const CheckReport& changes) {
    for (const CheckResult& result : changes.results)
      for (const ReportedFinding& reported : result.findings)
        if (reported.in_file && reported.finding.what.severity == Severity::error)
          installations_[key_of(result, reported)].insert(result.installation);
  }

  void drop_repeats(CheckReport& report) const {
    if (installations_.empty()) return;
    for (CheckResult& result : std::exchange(report.results, {})) {
      const bool had_findings = !result.findings.empty();
      for (ReportedFinding& reported : std::exchange(result.findings, {}))
        if (!is_repeat(result, reported)) result.findings.push_back(std::move(reported));
      if (!had_findings || !result.findings.empty()) report.results.push_back(std::move(result));
    }
  }

 private:
  using Key = std::tuple<std::string, std::optional<Position>, std::string, std::string>;

  static Key key_of(const CheckResult& result, const ReportedFinding& reported) {
    const Diagnostic& problem = reported.finding.what;
    return {file_of(result, reported), reported.in_file, problem.code, problem.path};
  }

  // If installations share the file, this narrows the finding to those that lack the error.
  bool is_repeat(const CheckResult& result, ReportedFinding& reported) const {
    const auto with_error = installations_.find(key_of(result, reported));
    if (with_error == installations_.end() || reported.finding.what.severity == Severity::error)
      return false;
    std::erase_if(reported.installations,
                  [&](const std::string& place) { return with_error->second.contains(place); });
    return reported.installations.empty();
  }

  std::map<Key, std::set<std::string>> installations_;
};

// Prints what is found, group by group. URLs are redacted here, whichever message has them.
class Output {
 public:
  Output(const CheckCommand& command, const Inputs& inputs, OldFindings* old)
      : command_(command),
        old_(old),
        writer_(writer_of(command, listed_by(command, inputs), settings_for_report(command))),
        progress_(inputs.files),
        known_(known_in(inputs.plan)),
        is_search_(inputs.is_search),
        needs_object_(!inputs.is_search && has_only_manifests(inputs.plan)) {
    if (command.policy.source == PolicyChoice().source && !command.is_quiet)
      print_notes(note_on_unused_policies(inputs.possible_policies));
    if (!command.is_quiet) print_notes(notes_on_unpinned_charts(inputs.plan));
    fail(inputs.failures);
  }

  void add(CheckRun group, const check::Group& planned) {
    if (!is_search_ && planned.kind == InputKind::manifests && group.report.objects > 0)
      note_unchecked_files(planned, group);
    if (command_.is_quiet) group.notes = group.fix_notes = {};
    print_notes(without_urls(group.fix_notes));
    fail(group.failures, planned.files);
    if (!group.notes.empty()) progress_.clear();
    print_warnings(without_urls(group.notes));
    leave_out(group.report);
    summary_ += group.report;
    if (command_.lists_endpoints)
      std::ranges::move(group.endpoints, std::back_inserter(endpoints_));
    std::ranges::move(std::exchange(group.report.installations, {}),
                      std::back_inserter(known_.installations));
    redact_urls(group.report);
    print(writer_->add(std::move(group.report)));
    progress_.add(planned.new_files);
  }

  // What a comparison has found is never old. It comes first, because lost traces are the one harm
  // that cannot be undone.
  void add_changes(CheckReport changes) {
    if (changes.results.empty()) return;
    summary_ += changes;
    changes_.add(changes);
    redact_urls(changes);
    print(writer_->add(std::move(changes)));
  }

  void add_links(CheckedLinks links) {
    known_.results = std::move(links.report.results);
    known_.skipped.no_object -= std::min(known_.skipped.no_object, links.client_files);
  }

  void add_limits(const policy::Policy& policy, const check::State& state) {
    writer_->add_limits(check::bounded_limits(policy, command_.options, state.installed.tempos));
  }

  int end() {
    progress_.clear();
    if (needs_object_ && summary_.objects == 0 && !has_failed_)
      fail({"no Kubernetes object in the input: nothing to check"});
    leave_out(known_);
    if (old_ != nullptr) known_.old = old_->count();
    summary_ += known_;
    std::ranges::stable_sort(known_.installations, {}, [](const auto& one) {
      return std::tie(one.place.file, one.place.line);
    });
    redact_urls(known_);
    print(writer_->add(known_));
    print_end();
    if (command_.lists_endpoints) print_document(write_endpoints(endpoints_, command_.format));
    if (has_failed_) return exit_cannot_run;
    const bool is_empty_plan = command_.plans_upgrade && summary_.tempo_verdicts == 0;
    if (is_empty_plan && !command_.fail_on.is_never()) return exit_findings;
    if (command_.lists_endpoints) return exit_ok;
    if (!command_.is_quiet) print_notes(note_on_failing_outages(summary_, command_.fail_on));
    return exit_code(summary_, command_.fail_on);
  }

 private:
  // What is old or repeated: installations may share what they lack.
  void leave_out(CheckReport& report) {
    newer_.drop_repeats(report);
    std::erase_if(report.not_judged, [this](const NotJudgedObject& one) {
      return one.written != Written::object &&
             !gaps_.emplace(one.file, one.line, one.name + one.reason).second;
    });
    if (old_ != nullptr) old_->leave_out(report);
    changes_.drop_repeats(report);
  }

  // `files` are those that the messages may be about.
  void fail(const std::vector<std::string>& messages, std::span<const std::string> files = {}) {
    if (messages.empty()) return;
    progress_.clear();
    const auto redacted = without_urls(messages);
    report_failure(redacted);
    for (const std::string& message : redacted)
      writer_->add_failure({.file = file_of_failure(message, files), .message = message});
    has_failed_ = true;
  }

  void print(std::string text) {
    if (text.empty() || command_.lists_endpoints) return;
    if (!std::exchange(has_printed_, true)) text.insert(0, settings_header(command_));
    progress_.clear();
    if (prints_texts(command_))
      print_beside(text);
    else
      print_document(text);
  }

  void print_end() {
    print(writer_->end());
    const bool has_named_settings = has_printed_ && command_.format != ReportFormat::code_quality;
    if (!has_named_settings) print_settings_beside(command_);
  }

  const CheckCommand& command_;
  ReportedChanges changes_;
  OldFindings* old_;  // null without a base
  std::unique_ptr<ReportWriter> writer_;
  Progress progress_;
  CheckReport known_;
  bool is_search_;
  bool needs_object_;  // as with kubectl, the manifests that were named must have one
  std::set<std::tuple<std::string, std::uint32_t, std::string>> gaps_;
  Summary summary_;
  std::vector<Endpoint> endpoints_;
  NewerNotices newer_;
  bool has_failed_ = false;
  bool has_printed_ = false;
};

int end_before_judging(const CheckCommand& command, const std::vector<std::string>& messages) {
  const bool prints_report =
      !prints_texts(command) && !command.lists_endpoints && command.shown_render.empty();
  return prints_report ? report_failed_run(command, messages) : report_failure(messages);
}

CheckReport losses_of_upgrade(const CheckCommand& command, const policy::Policy& policy,
                              const Inputs& inputs) {
  check::CheckOptions today = command.options;
  today.tempo.upgraded_from.reset();
  const std::size_t threads = threads_of(command);
  return check::compare_upgrade(policy, command.options,
                                read_state(policy, today, inputs, threads).state,
                                read_state(policy, command.options, inputs, threads).state);
}

int run_without_base(const CheckCommand& command, const policy::Policy& policy) {
  const Inputs inputs = find_inputs(command, threads_of(command));
  if (!command.shown_render.empty()) return show_render(command.shown_render, inputs.plan);
  Output output(command, inputs, nullptr);
  if (command.plans_upgrade)
    output.add_changes(in_users_files(losses_of_upgrade(command, policy, inputs), inputs));
  const auto print = [&](CheckRun run, const check::Group& group) {
    output.add(std::move(run), group);
  };
  std::optional<StateReader> state;
  if (command.format == ReportFormat::html) state.emplace(inputs.plan);
  output.add_links(check_inputs(command, policy, inputs, print, state ? &*state : nullptr));
  if (state) output.add_limits(policy, std::move(*state).finish(policy, command.options).state);
  return output.end();
}

check::State read_base(CheckCommand command, const policy::Policy& policy, OldFindings& old) {
  // The base's findings are never printed, so the text report's trial of --fix is not needed.
  command.format = ReportFormat::json;
  const Inputs inputs = find_inputs(command, threads_of(command));
  StateReader state(inputs.plan);
  const auto remember = [&](const CheckRun& run, const check::Group&) { old.add(run.report); };
  old.add(check_inputs(command, policy, inputs, remember, &state).report);
  old.add(known_in(inputs.plan));
  return std::move(state).finish(policy, command.options).state;
}

// Nothing is printed until all groups are checked, because the comparison says what is old.
int report_changes(const CheckCommand& command, const policy::Policy& policy, const BaseTree& tree,
                   check::State before, OldFindings& old) {
  const Inputs inputs = find_inputs(command, threads_of(command));
  StateReader state(inputs.plan);
  std::vector<CheckRun> runs;
  const auto keep = [&](CheckRun run, const check::Group&) { runs.push_back(std::move(run)); };
  CheckedLinks links = check_inputs(command, policy, inputs, keep, &state);
  check::State after = std::move(state).finish(policy, command.options).state;
  tree.attach(before, BaseTree::Side::base);
  tree.attach(after, BaseTree::Side::today);
  const auto pairs = check::pair_installations(before, after);
  auto comparison =
      check::compare(policy, command.options, before, after, pairs, check::Errors::reported);
  old.follow(pairs, std::move(comparison.refusals), std::move(comparison.improvements),
             check::guarded_probes(policy, command.options, pairs));

  if (!command.is_quiet) print_notes(comparison.notes);
  Output output(command, inputs, &old);
  output.add_changes(in_users_files(std::move(comparison.report), inputs));
  for (std::size_t i = 0; i < runs.size(); ++i)
    output.add(std::move(runs[i]), inputs.plan.groups[i]);
  output.add_links(std::move(links));
  if (command.format == ReportFormat::html) output.add_limits(policy, after);
  return output.end();
}

int run_with_base(CheckCommand command, const policy::Policy& policy) {
  command.lists_only_new = true;
  command.options.tempo.max_findings = tempo::no_findings_cap;  // counts cannot be compared
  const auto tree = BaseTree::open(command);
  if (!tree) return end_before_judging(command, {tree.error().message});
  const auto of_base = policy_for_base(command);
  if (!of_base) return end_before_judging(command, of_base.error());
  const policy::Policy& old_policy = of_base->has_value() ? (*of_base)->policy : policy;
  const bool fails_on_gaps = command.fail_on.has(FailCause::not_judged);
  OldFindings old(*tree, fails_on_gaps ? OldFindings::Gaps::left_out : OldFindings::Gaps::kept);
  check::State before;
  const auto visited = tree->visit([&](const CheckCommand& moved) {
    before = read_base(with_settings_of_base(moved), old_policy, old);
  });
  if (!visited) return end_before_judging(command, {visited.error().message});
  tree->reuse_guessed_charts(before, command.options);
  return report_changes(command, policy, *tree, std::move(before), old);
}

}  // namespace

int run(CheckCommand command) {
  if (!command.explain.empty()) return explain(command.explain, command.format);
  if (const auto applied = apply_settings(command, BaseTree::open); !applied)
    return end_before_judging(command, applied.error());
  if (command.shows_settings) {
    print_settings(command);
    return exit_ok;
  }
  const auto loaded = load_chosen_policy(command.policy);
  if (!loaded) return end_before_judging(command, loaded.error());
  print_warnings(command.adjusted_flags);
  print_warnings(loaded->warnings);
  command.options.now = command.now.value_or(now_in_seconds());
  command.options.ceiling = command.policy.ceiling;
  command.options.tempo.version = command.policy.tempo_version;
  command.options.file_of_value = loaded->file_of_value;

  return command.base.empty() || !command.shown_render.empty()
             ? run_without_base(command, loaded->policy)
             : run_with_base(std::move(command), loaded->policy);
}

}  // namespace tempo_admission::app
