#include "check/judge/judge.hpp"

#include <algorithm>
#include <cstddef>
#include <span>
#include <string>
#include <utility>
#include <vector>
#include "check/input/subject.hpp"
#include "check/judge/judged.hpp"
#include "check/judge/open_gateways.hpp"
#include "check/judge/reading.hpp"
#include "check/judge/scraped_twice.hpp"
#include "check/judge/tenants_twice.hpp"
#include "check/judge/unfinished_fixes.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {
namespace {

std::vector<CheckResult*> results_of(std::span<Verdict> verdicts) {
  std::vector<CheckResult*> results;
  for (Verdict& verdict : verdicts)
    for (Judgement& judgement : verdict.judgements)
      for (Answer& answer : judgement.answers) results.push_back(&answer.result);
  return results;
}

void add_failure(const Source& source, const Subject& subject, const Error& error,
                 std::vector<std::string>& failures) {
  const Place place = source.place_of(subject.line);
  std::string line = (subject.is_object() ? place.text() : place.file) + ": " + error.message;
  if (std::ranges::count(failures, line) == 0) failures.push_back(std::move(line));
}

Verdict judge_batch(const Batch& batch, ReadingJudge& judge, CheckRun& run) {
  Verdict verdict{.batch = &batch};
  const std::size_t failures_before = run.failures.size();
  for (const View& view : batch.views) {
    Judgement& judgement = verdict.judgements.emplace_back(Judgement{.view = &view});
    for (const Reading& reading : view.readings) {
      auto answer = judge.judge(reading, view);
      if (!answer)
        add_failure(*batch.source, *reading.subject, answer.error(), run.failures);
      else if (*answer)
        judgement.answers.push_back(**std::move(answer));
    }
  }
  const bool is_one_object = batch.of == Batch::Of::object || batch.of == Batch::Of::config;
  if (is_one_object && run.failures.size() == failures_before) ++run.report.objects;
  return verdict;
}

// Each comment belongs to the nearest result above it. `verdicts` are those of one file. It may
// be read both as objects and as values, and each reading reports its own comments.
void note_comments_of_file(const Batch& first, std::span<Verdict> verdicts,
                           const policy::FindingCollector& collector) {
  const Source& file = *first.source;
  const std::vector<CheckResult*> results = results_of(verdicts);
  if (results.empty()) return;
  for (const ReportedFinding& found : unfinished_fixes(file.lines)) {
    if (is_about_values(found, file.lines) != (first.of == Batch::Of::values)) continue;
    auto line = results.front()->line;
    for (const CheckResult* result : results)
      if (result->line <= found.in_file->line) line = std::max(line, result->line);
    for (CheckResult* result : results)
      if (result->line == line) collector.add(found, *result);
  }
}

// The resources of tempo-operator follow the objects of their file.
void note_unfinished_fixes(std::span<Verdict> verdicts, const policy::FindingCollector& collector) {
  while (!verdicts.empty()) {
    const Batch& first = *verdicts.front().batch;
    const auto end = std::ranges::find_if(verdicts, [&](const Verdict& one) {
      return one.batch->source != first.source && one.batch->of != Batch::Of::resources;
    });
    note_comments_of_file(first, {verdicts.begin(), end}, collector);
    verdicts = {end, verdicts.end()};
  }
}

}  // namespace

Judged judge(const policy::Policy& policy, const CheckOptions& options, const Resolved& resolved) {
  Judged judged{.verdicts = {}, .run = resolved.known};
  ReadingJudge readings(policy, options, OpenGateways(policy, options, resolved));
  for (const Batch& batch : resolved.batches)
    judged.verdicts.push_back(judge_batch(batch, readings, judged.run));

  const policy::FindingCollector collector(policy.model(), options.now);
  note_unfinished_fixes(judged.verdicts, collector);
  judged.run.endpoints = readings.stored().endpoints();
  note_double_scrapes(judged.run.endpoints, results_of(judged.verdicts), collector);
  for (const TenantTwice& twice : tenants_twice(policy, resolved.batches))
    for (CheckResult* result : results_of({&judged.verdicts[twice.batch], 1}))
      collector.add({twice.finding}, *result);
  return judged;
}

}  // namespace tempo_admission::check
