#include "check/place/place.hpp"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <map>
#include <string>
#include <tuple>
#include <utility>
#include <vector>
#include "check/input/annotation_place.hpp"
#include "check/judge/chart_config.hpp"
#include "check/judge/scrape_findings.hpp"
#include "check/judge/unplaced_results.hpp"
#include "check/place/chart_words.hpp"
#include "check/place/shared_files.hpp"
#include "check/place/source_map.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/tempo_flags.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/tempo/declared_tokens.hpp"
#include "tempo_admission/tempo/memory_ballast.hpp"

namespace tempo_admission::check {
namespace {

// A source map keeps only the finding, and not what it was before a gap made it a warning.
void take_place(ReportedFinding located, ReportedFinding& found) {
  located.may_stop_tempo = found.may_stop_tempo;
  located.may_be_rejected = found.may_be_rejected;
  found = std::move(located);
}

// Gives the findings of one result their lines in its source.
class FindingPlacer {
 public:
  FindingPlacer(InputResult& checked, const InputGroup& group, const SourceText& source)
      : checked_(checked), group_(group), map_(subject_, origins_, source.lines) {
    if (rendered_config_ == nullptr) return;
    origins_.clear();
    if (rendered_config_->origin)
      origins_[std::get<LooseFile>(subject_.asked).key] = *rendered_config_->origin;
    advice_ = helm::advice_on_chart(rendered_config_->tempo.chart, checked.result.tempo_version);
  }

  void place(ReportedFinding& found) {
    policy::Finding& finding = found.finding;
    if (found.in_file) return;  // the rule has read the file itself
    if (finding.key.empty() && (finding.what.position.known() || !subject_.is_object()))
      take_place(map_.in_file(std::move(finding)), found);
    else if (rendered_config_ != nullptr)
      place_in_values(found);
    else
      take_place(map_.locate(finding, checked_.texts[finding.key]), found);
    if (checked_.result.kind == "Secret" && !found.finding.key.empty()) found.excerpt = {};
    if (group_.made != nullptr && !subject_.made.empty()) reword(found);
  }

 private:
  void place_in_values(ReportedFinding& found) {
    policy::Finding& finding = found.finding;
    if (is_in_user_written_text(finding.what, *rendered_config_)) {
      take_place(map_.locate(std::move(finding), rendered_config_->text), found);
    } else {
      move_to_values_key(found, *rendered_config_, advice_);
      take_place(map_.in_file(std::move(finding)), found);
    }
    adapt_hint_to_chart(found, *rendered_config_);
  }

  void reword(ReportedFinding& found) const {
    const auto& configs = group_.made->configs;
    if (!subject_.made.back().config_map.empty()) reword_for_tenant_limits(found);
    if (subject_.made.back().kind == helm::TenantFile::Kind::declared_tenants)
      reword_for_declared_tenants(found, subject_.made.back());
    if (subject_.made.back().is_of_operator) reword_for_operator(found, subject_.made.back());
    const bool has_keys = configs.size() == 1 && configs.front().back().key_of;
    if (rendered_config_ == nullptr && has_keys)
      replace_hint_paths_with_keys(found.finding.what, configs.front().back());
  }

  InputResult& checked_;
  const InputGroup& group_;
  const Subject& subject_ = *checked_.input->subject;
  const helm::TenantFile* rendered_config_ = checked_.rendered_config;
  SourceMap::Origins origins_ = subject_.origins;
  SourceMap map_;
  std::string advice_;
};

void add_patch_edits(const Subject& subject, CheckResult& result) {
  if (!result.patch.empty() && subject.annotations && !is_wrongly_scraped(result))
    result.patch_edits = {edit_that_adds(annotations_in(result.patch), *subject.annotations)};
}

// Several containers may pass the flag, while it does harm in only one.
bool has_faulty_flag(const TempoContainer& container, const Diagnostic& finding) {
  if (finding.code == code::manifest_memory_ballast.code)
    return tempo::ballast_fills_memory_limit(container);
  if (finding.code == code::manifest_flag_as_command.code) return container.has_flag_as_command;
  return std::ranges::any_of(parse_tempo_flags(container.arguments), [&](const PassedFlag& flag) {
    const bool is_misread = !flag.takes_effect() || !flag.stray_word.empty();
    return flag.name.substr(0, flag.name.find(' ')) == go_flag_name(finding.path) &&
           (is_misread || finding.code != code::manifest_swallowed_flag.code);
  });
}

// The rules know only Tempo's files. A finding about a flag or a probe, which is its path, moves to
// the first workload or service that has it: to the line of the probe, if it is one.
void move_to_container(const InputGroup& group, ReportedFinding& found) {
  const Diagnostic& what = found.finding.what;
  if (!catalog_row(what).is_about_container || group.installations.empty()) return;
  for (const discovery::WorkloadContainer& reader : group.installations.front()->readers) {
    const auto probe = reader.probe_places.find(what.path);
    const bool has_probe = probe != reader.probe_places.end();
    if (!has_probe && !has_faulty_flag(reader.process, what)) continue;
    const Place& at = has_probe ? probe->second : reader.place;
    found.file = at.file;
    found.in_file = Position{at.line, 1};
    found.excerpt = {};
    return;
  }
}

void move_to_files(const SourceText& source, CheckResult& result) {
  result.file = source.file;
  if (source.parts) source.parts->locate(result);
  for_each_finding(result, [&](ReportedFinding& found) {
    if (!source.protected_files.contains(file_of(result, found))) return;
    found.excerpt = {};
    found.edits_in_file.clear();
  });
}

// One line of `tenantsByName` makes two tokens and two access policies, which share its problems.
// So do the tenants that inherit a common limit.
void merge_equal_findings(CheckResult& result) {
  std::map<std::tuple<Position, std::string, std::string, Severity>, std::size_t> indexes;
  std::vector<ReportedFinding> kept;
  for (ReportedFinding& found : result.findings) {
    const Diagnostic& what = found.finding.what;
    const bool is_of_team = !found.written_path.empty() && tempo::names_its_token(what);
    const auto [known, is_new] =
        indexes.try_emplace({found.in_file.value_or(Position()), what.code,
                             is_of_team ? what.tenant_name : what.message, what.severity},
                            kept.size());
    if (is_new || !found.in_file)
      kept.push_back(std::move(found));
    else if (is_of_team)
      tempo::merge_token_into_message(kept[known->second].finding.what, what);
  }
  result.findings = std::move(kept);
}

// A file that any installation makes a Secret of is a secret for all.
bool is_secret(const Batch& batch, const InputGroup& group) {
  return batch.kind == Batch::Kind::values
             ? group.is_secret
             : std::ranges::any_of(batch.groups, &InputGroup::is_secret);
}

CheckResult placed(InputResult checked, const InputGroup& group, const Batch& batch) {
  CheckResult& result = checked.result;
  FindingPlacer placer(checked, group, *batch.source);
  for_each_finding(result, [&](ReportedFinding& found) { placer.place(found); });
  if (checked.rendered_config != nullptr)
    std::ranges::stable_sort(result.findings, {}, &ReportedFinding::in_file);
  const auto made = checked.input->subject->made;
  if (!made.empty() && (made.back().kind == helm::TenantFile::Kind::declared_tenants ||
                        !made.back().config_map.empty()))
    merge_equal_findings(result);
  add_patch_edits(*checked.input->subject, result);
  move_to_files(*batch.source, result);
  for_each_finding(result, [&](ReportedFinding& found) { move_to_container(group, found); });
  if (is_secret(batch, group)) hide_secret_values(result);
  return std::move(result);
}

std::vector<CheckResult> results_in_files(BatchResult batch_result) {
  const Batch& batch = *batch_result.batch;
  std::vector<PlacedGroup> groups;
  for (GroupResult& group_result : batch_result.group_results) {
    if (group_result.input_results.empty() && batch.kind == Batch::Kind::object) continue;
    PlacedGroup& own = groups.emplace_back(PlacedGroup{.group = group_result.group});
    for (InputResult& checked : group_result.input_results)
      own.results.push_back(placed(std::move(checked), *group_result.group, batch));
  }
  if (batch.kind != Batch::Kind::object || groups.size() < 2)
    return merge_group_results(std::move(groups));
  return {merge_into_one_result(std::move(groups))};
}

}  // namespace

CheckRun place(UnplacedResults judged) {
  CheckReport& report = judged.run.report;
  for (BatchResult& batch_result : judged.batch_results) {
    const bool are_objects = batch_result.batch->kind == Batch::Kind::values;
    std::vector<CheckResult> results = results_in_files(std::move(batch_result));
    if (are_objects) report.objects += results.size();
    std::ranges::move(results, std::back_inserter(report.results));
  }
  return std::move(judged.run);
}

}  // namespace tempo_admission::check
