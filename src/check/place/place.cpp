#include "check/place/place.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>
#include "check/input/annotation_place.hpp"
#include "check/judge/chart_config.hpp"
#include "check/judge/judged.hpp"
#include "check/place/chart_words.hpp"
#include "check/place/shared_files.hpp"
#include "check/place/source_map.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::check {
namespace {

// A source map keeps only the finding, and not what it was before a gap made it a warning.
void take_place(ReportedFinding located, ReportedFinding& found) {
  located.may_stop_tempo = found.may_stop_tempo;
  located.may_be_rejected = found.may_be_rejected;
  found = std::move(located);
}

// Gives the findings of one answer their lines in its source.
class AnswerPlacer {
 public:
  AnswerPlacer(Answer& answer, const View& view, const Source& source)
      : answer_(answer), view_(view), map_(subject_, origins_, source.lines) {
    if (form_ == nullptr) return;
    origins_.clear();
    if (form_->origin) origins_[std::get<LooseFile>(subject_.asked).key] = *form_->origin;
    advice_ = helm::advice_on_chart(form_->tempo.chart, answer.result.tempo_version);
  }

  void place(ReportedFinding& found) {
    policy::Finding& finding = found.finding;
    if (found.in_file) return;  // the rule has read the file itself
    if (finding.key.empty() && (finding.what.position.known() || !subject_.is_object()))
      take_place(map_.in_file(std::move(finding)), found);
    else if (form_ != nullptr)
      place_in_values(found);
    else
      take_place(map_.locate(finding, answer_.texts[finding.key]), found);
    if (answer_.result.kind == "Secret" && !found.finding.key.empty()) found.excerpt = {};
    if (view_.made != nullptr && !subject_.made.empty()) reword(found);
  }

 private:
  void place_in_values(ReportedFinding& found) {
    policy::Finding& finding = found.finding;
    if (is_in_users_text(finding.what, *form_)) {
      take_place(map_.locate(std::move(finding), form_->text), found);
    } else {
      move_to_key(found, *form_, advice_);
      take_place(map_.in_file(std::move(finding)), found);
    }
    adapt_hint(found, *form_);
  }

  void reword(ReportedFinding& found) const {
    const auto& configs = view_.made->configs;
    if (!subject_.made.back().config_map.empty()) word_for_limits(found);
    if (subject_.made.back().kind == helm::TenantFile::Kind::declared_tenants)
      word_for_declaration(found);
    if (view_.installations.empty()) return word_for_operator(found, subject_.made.back().kind);
    const bool has_keys = configs.size() == 1 && configs.front().back().key_of;
    if (form_ == nullptr && has_keys) name_keys(found.finding.what, configs.front().back());
  }

  Answer& answer_;
  const View& view_;
  const Subject& subject_ = *answer_.reading->subject;
  const helm::TenantFile* form_ = answer_.form;
  SourceMap::Origins origins_ = subject_.origins;
  SourceMap map_;
  std::string advice_;
};

// --fix leaves a Service that a ServiceMonitor selects.
void add_patch_edits(const Subject& subject, CheckResult& result) {
  bool is_scraped_twice = false;
  for_each_finding(result, [&](const ReportedFinding& found) {
    is_scraped_twice |= found.finding.what.code == code::manifest_scraped_twice.code;
  });
  if (!result.patch.empty() && subject.annotations && !is_scraped_twice)
    result.patch_edits = {edit_that_adds(annotations_in(result.patch), *subject.annotations)};
}

// The rules know only Tempo's files. A finding about a flag or a probe, which is its path, moves to
// the first workload or service that has it: to the line of the probe, if it is one.
void move_to_container(const View& view, ReportedFinding& found) {
  const Diagnostic& what = found.finding.what;
  const bool is_about_container = what.code == code::manifest_unknown_flag.code ||
                                  what.code == code::manifest_health_check.code;
  if (!is_about_container || view.installations.empty()) return;
  const auto is_the_flag = [&](std::string_view argument) {
    const auto name = go_flag_name(argument);
    return !name.empty() && name.substr(0, name.find(' ')) == go_flag_name(what.path);
  };
  for (const discovery::WorkloadContainer& reader : view.installations.front()->readers) {
    const auto probe = reader.probe_places.find(what.path);
    const bool has_probe = probe != reader.probe_places.end();
    if (!has_probe && std::ranges::none_of(reader.process.arguments, is_the_flag)) continue;
    const Place& at = has_probe ? probe->second : reader.place;
    found.file = at.file;
    found.in_file = Position{at.line, 1};
    found.excerpt = {};
    return;
  }
}

void move_to_files(const Source& source, CheckResult& result) {
  result.file = source.file;
  if (source.parts) source.parts->locate(result);
  for_each_finding(result, [&](ReportedFinding& found) {
    if (!source.sealed.contains(file_of(result, found))) return;
    found.excerpt = {};
    found.edits_in_file.clear();
  });
}

// One line of `tenantsByName` makes two tokens and two access policies, which share its problems.
// So do the tenants that inherit a common limit.
void merge_equal_findings(CheckResult& result) {
  std::set<std::tuple<Position, std::string, std::string, Severity>> known;
  std::erase_if(result.findings, [&](const ReportedFinding& found) {
    const Diagnostic& what = found.finding.what;
    return found.in_file &&
           !known.emplace(*found.in_file, what.code, what.message, what.severity).second;
  });
}

// A file that any installation makes a Secret of is a secret for all.
bool is_secret(const Batch& batch, const View& view) {
  return batch.of == Batch::Of::values ? view.is_secret
                                       : std::ranges::any_of(batch.views, &View::is_secret);
}

CheckResult placed(Answer answer, const View& view, const Batch& batch) {
  CheckResult& result = answer.result;
  AnswerPlacer placer(answer, view, *batch.source);
  for_each_finding(result, [&](ReportedFinding& found) { placer.place(found); });
  if (answer.form != nullptr)
    std::ranges::stable_sort(result.findings, {}, &ReportedFinding::in_file);
  const auto made = answer.reading->subject->made;
  if (!made.empty() && (made.back().kind == helm::TenantFile::Kind::declared_tenants ||
                        !made.back().config_map.empty()))
    merge_equal_findings(result);
  add_patch_edits(*answer.reading->subject, result);
  move_to_files(*batch.source, result);
  for_each_finding(result, [&](ReportedFinding& found) { move_to_container(view, found); });
  if (is_secret(batch, view)) hide_values(result);
  return std::move(result);
}

std::vector<CheckResult> results_in_files(Verdict verdict) {
  const Batch& batch = *verdict.batch;
  std::vector<PlacedView> views;
  for (Judgement& judgement : verdict.judgements) {
    if (judgement.answers.empty() && batch.of == Batch::Of::object) continue;
    PlacedView& own = views.emplace_back(PlacedView{.view = judgement.view});
    for (Answer& answer : judgement.answers)
      own.results.push_back(placed(std::move(answer), *judgement.view, batch));
  }
  if (batch.of != Batch::Of::object || views.size() < 2) return combined(std::move(views));
  return {as_one_result(std::move(views))};
}

}  // namespace

CheckRun place(Judged judged) {
  CheckReport& report = judged.run.report;
  for (Verdict& verdict : judged.verdicts) {
    const bool are_objects = verdict.batch->of == Batch::Of::values;
    std::vector<CheckResult> results = results_in_files(std::move(verdict));
    if (are_objects) report.objects += results.size();
    std::ranges::move(results, std::back_inserter(report.results));
  }
  return std::move(judged.run);
}

}  // namespace tempo_admission::check
