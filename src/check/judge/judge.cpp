#include "check/judge/judge.hpp"

#include <algorithm>
#include <cstddef>
#include <span>
#include <string>
#include <utility>
#include <vector>
#include "check/input/subject.hpp"
#include "check/judge/deployed_inputs.hpp"
#include "check/judge/duplicate_tenants.hpp"
#include "check/judge/input_checker.hpp"
#include "check/judge/open_gateways.hpp"
#include "check/judge/scrape_findings.hpp"
#include "check/judge/unfinished_fixes.hpp"
#include "check/judge/unplaced_results.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {
namespace {

std::vector<CheckResult*> collect_results(std::span<BatchResult> batch_results) {
  std::vector<CheckResult*> results;
  for (BatchResult& batch_result : batch_results)
    for (GroupResult& group_result : batch_result.group_results)
      for (InputResult& input_result : group_result.input_results)
        results.push_back(&input_result.result);
  return results;
}

void add_failure(const SourceText& source, const Subject& subject, const Error& error,
                 std::vector<std::string>& failures) {
  const Place place = source.place_of(subject.line);
  std::string line = (subject.is_object() ? place.text() : place.file) + ": " + error.message;
  if (std::ranges::count(failures, line) == 0) failures.push_back(std::move(line));
}

void doubt_all_outages(CheckResult& result) {
  for_each_finding(result, [](ReportedFinding& reported) { doubt_outage(reported.finding.what); });
}

BatchResult judge_batch(const Batch& batch, InputChecker& judge, const DeployedInputs& deployed,
                        CheckRun& run) {
  BatchResult batch_result{.batch = &batch};
  const std::size_t failures_before = run.failures.size();
  for (const InputGroup& group : batch.groups) {
    GroupResult& group_result =
        batch_result.group_results.emplace_back(GroupResult{.group = &group});
    for (const CheckInput& input : group.inputs) {
      auto input_result = judge.judge(input, group);
      if (!input_result)
        add_failure(*batch.source, *input.subject, input_result.error(), run.failures);
      if (!input_result || !*input_result) continue;
      if (!deployed.is_certain(batch, group, input)) doubt_all_outages((*input_result)->result);
      group_result.input_results.push_back(**std::move(input_result));
    }
  }
  const bool is_one_object = batch.kind == Batch::Kind::object || batch.kind == Batch::Kind::config;
  if (is_one_object && run.failures.size() == failures_before) ++run.report.objects;
  return batch_result;
}

// Reports the marker comments that --fix left in one file where the user must finish a fix. Each is
// added to the nearest result that starts above it. A file may be checked twice, as manifests and
// as Helm values, and each pass reports only the comments of its own kind.
void report_leftover_fix_comments_in_file(const Batch& first, std::span<BatchResult> batch_results,
                                          const policy::FindingCollector& collector) {
  const SourceText& file = *first.source;
  const std::vector<CheckResult*> results = collect_results(batch_results);
  if (results.empty()) return;
  for (const ReportedFinding& reported : unfinished_fixes(file.lines)) {
    if (is_about_values(reported, file.lines) != (first.kind == Batch::Kind::values)) continue;
    auto line = results.front()->line;
    for (const CheckResult* result : results)
      if (result->line <= reported.in_file->line) line = std::max(line, result->line);
    for (CheckResult* result : results)
      if (result->line == line) collector.add(reported, *result);
  }
}

// Splits the results by file, and reports the marker comments that --fix left in each file. The
// results for a file's operator resources directly follow those for its other objects, and count as
// part of that file.
void report_leftover_fix_comments(std::span<BatchResult> batch_results,
                                  const policy::FindingCollector& collector) {
  while (!batch_results.empty()) {
    const Batch& first = *batch_results.front().batch;
    const auto end = std::ranges::find_if(batch_results, [&](const BatchResult& batch_result) {
      return batch_result.batch->source != first.source &&
             batch_result.batch->kind != Batch::Kind::resources;
    });
    report_leftover_fix_comments_in_file(first, {batch_results.begin(), end}, collector);
    batch_results = {end, batch_results.end()};
  }
}

}  // namespace

ResultsBeforeSourceMapping judge(const policy::Policy& policy, const CheckOptions& options,
                                 const ResolvedInputs& resolved) {
  ResultsBeforeSourceMapping unplaced{.batch_results = {}, .run = resolved.initial_run};
  InputChecker checker(policy, options, GatewayIsolationChecker(policy, options, resolved));
  const DeployedInputs deployed(options, resolved);
  for (const Batch& batch : resolved.batches)
    unplaced.batch_results.push_back(judge_batch(batch, checker, deployed, unplaced.run));

  const policy::FindingCollector collector(policy.model(), options.now);
  report_leftover_fix_comments(unplaced.batch_results, collector);
  unplaced.run.endpoints = checker.stored().endpoints();
  report_scrape_problems(policy, options, unplaced);
  for (const DuplicateTenant& duplicate : find_duplicate_tenants(policy, resolved.batches))
    for (CheckResult* result : collect_results({&unplaced.batch_results[duplicate.batch], 1}))
      collector.add({duplicate.finding}, *result);
  return unplaced;
}

}  // namespace tempo_admission::check
