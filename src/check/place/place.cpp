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
#include "check/place/chart_messages.hpp"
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

// Replaces `reported` with `located`, its copy with a location. It keeps `may_stop_tempo` and
// `may_be_rejected`, which a `SourceMap` does not copy.
void replace_with_located_finding(ReportedFinding located, ReportedFinding& reported) {
  located.may_stop_tempo = reported.may_stop_tempo;
  located.may_be_rejected = reported.may_be_rejected;
  reported = std::move(located);
}

// Maps the findings of one result to lines in its source file.
class FindingLocator {
 public:
  FindingLocator(InputResult& input_result, const InputGroup& group, const SourceText& source)
      : input_result_(input_result), group_(group), map_(subject_, origins_, source.lines) {
    if (rendered_config_ == nullptr) return;
    origins_.clear();
    if (rendered_config_->origin)
      origins_[std::get<LooseFile>(subject_.asked).key] = *rendered_config_->origin;
    advice_ =
        helm::advice_on_chart(rendered_config_->tempo.chart, input_result.result.tempo_version);
  }

  void place(ReportedFinding& reported) {
    policy::Finding& finding = reported.finding;
    if (reported.in_file) return;  // the rule has already set the location
    if (finding.key.empty() && (finding.what.position.known() || !subject_.is_object()))
      replace_with_located_finding(map_.wrap_finding_with_file_position(std::move(finding)),
                                   reported);
    else if (rendered_config_ != nullptr)
      locate_in_helm_values(reported);
    else
      replace_with_located_finding(map_.locate(finding, input_result_.texts[finding.key]),
                                   reported);
    if (input_result_.result.kind == "Secret" && !reported.finding.key.empty())
      reported.excerpt = {};
    if (group_.made != nullptr && !subject_.made.empty()) reword_for_generated_file(reported);
  }

 private:
  void locate_in_helm_values(ReportedFinding& reported) {
    policy::Finding& finding = reported.finding;
    if (is_in_user_written_text(finding.what, *rendered_config_)) {
      replace_with_located_finding(map_.locate(std::move(finding), rendered_config_->text),
                                   reported);
    } else {
      point_finding_at_helm_key(reported, *rendered_config_, advice_);
      replace_with_located_finding(map_.wrap_finding_with_file_position(std::move(finding)),
                                   reported);
    }
    adapt_hint_to_chart(reported, *rendered_config_);
  }

  void reword_for_generated_file(ReportedFinding& reported) const {
    const auto& configs = group_.made->configs;
    if (!subject_.made.back().config_map.empty()) reword_for_tenants_chart_limits(reported);
    if (subject_.made.back().kind == helm::TenantFile::Kind::declared_tenants)
      reword_for_declared_tenants(reported, subject_.made.back());
    if (subject_.made.back().is_of_operator) reword_for_operator(reported, subject_.made.back());
    const bool has_keys = configs.size() == 1 && configs.front().back().key_of;
    if (rendered_config_ == nullptr && has_keys)
      replace_hint_paths_with_keys(reported.finding.what, configs.front().back());
  }

  InputResult& input_result_;
  const InputGroup& group_;
  const Subject& subject_ = *input_result_.input->subject;
  const helm::TenantFile* rendered_config_ = input_result_.rendered_config;
  SourceMap::Origins origins_ = subject_.origins;
  SourceMap map_;
  std::string advice_;
};

void add_patch_edits(const Subject& subject, CheckResult& result) {
  if (!result.patch.empty() && subject.annotations && !is_wrongly_scraped(result))
    result.patch_edits = {edit_that_adds(annotations_in(result.patch), *subject.annotations)};
}

// Returns true if the finding about a flag applies to this container. Several containers may pass
// the same flag, although it does harm in only one.
bool container_has_reported_flag(const TempoContainer& container, const Diagnostic& diagnostic) {
  if (diagnostic.code == code::manifest_memory_ballast.code)
    return tempo::ballast_fills_memory_limit(container);
  if (diagnostic.code == code::manifest_flag_as_command.code) return container.has_flag_as_command;
  return std::ranges::any_of(parse_tempo_flags(container.arguments), [&](const PassedFlag& flag) {
    const bool is_misread = !flag.takes_effect() || !flag.stray_word.empty();
    return flag.name.substr(0, flag.name.find(' ')) == go_flag_name(diagnostic.path) &&
           (is_misread || diagnostic.code != code::manifest_swallowed_flag.code);
  });
}

// Moves a finding about a flag or a probe from Tempo's file to the first container that has that
// flag or probe. `Diagnostic::path` says which one it is. A finding about a probe points at the
// probe's own line.
void point_finding_at_container(const InputGroup& group, ReportedFinding& reported) {
  const Diagnostic& diagnostic = reported.finding.what;
  if (!catalog_row(diagnostic).is_about_container || group.installations.empty()) return;
  for (const discovery::WorkloadContainer& reader : group.installations.front()->readers) {
    const auto probe = reader.probe_places.find(diagnostic.path);
    const bool has_probe = probe != reader.probe_places.end();
    if (!has_probe && !container_has_reported_flag(reader.process, diagnostic)) continue;
    const Place& location = has_probe ? probe->second : reader.place;
    reported.file = location.file;
    reported.in_file = Position{location.line, 1};
    reported.excerpt = {};
    return;
  }
}

void assign_source_files(const SourceText& source, CheckResult& result) {
  result.file = source.file;
  if (source.parts) source.parts->locate(result);
  for_each_finding(result, [&](ReportedFinding& reported) {
    if (!source.protected_files.contains(file_of(result, reported))) return;
    reported.excerpt = {};
    reported.edits_in_file.clear();
  });
}

// Merges findings that are equal and have the same position. They arise because one entry of
// `tenantsByName` generates two tokens and two access policies, and because several tenants can
// inherit one limit.
void merge_equal_findings(CheckResult& result) {
  std::map<std::tuple<Position, std::string, std::string, Severity>, std::size_t> indexes;
  std::vector<ReportedFinding> merged;
  for (ReportedFinding& reported : result.findings) {
    const Diagnostic& diagnostic = reported.finding.what;
    const bool is_about_team_token =
        !reported.written_path.empty() && tempo::names_its_token(diagnostic);
    const auto [entry, is_new] = indexes.try_emplace(
        {reported.in_file.value_or(Position()), diagnostic.code,
         is_about_team_token ? diagnostic.tenant_name : diagnostic.message, diagnostic.severity},
        merged.size());
    if (is_new || !reported.in_file)
      merged.push_back(std::move(reported));
    else if (is_about_team_token)
      tempo::append_duplicate_token_to_message(merged[entry->second].finding.what, diagnostic);
  }
  result.findings = std::move(merged);
}

// Returns true if the report must hide the group's values because they are stored in a Secret. For
// Helm values, this is decided for each group. Any other file is secret for all installations as
// soon as one of them puts it into a Secret.
bool is_secret(const Batch& batch, const InputGroup& group) {
  return batch.kind == Batch::Kind::values
             ? group.is_secret
             : std::ranges::any_of(batch.groups, &InputGroup::is_secret);
}

CheckResult map_result_to_source_lines(InputResult input_result, const InputGroup& group,
                                       const Batch& batch) {
  CheckResult& result = input_result.result;
  FindingLocator placer(input_result, group, *batch.source);
  for_each_finding(result, [&](ReportedFinding& reported) { placer.place(reported); });
  if (input_result.rendered_config != nullptr)
    std::ranges::stable_sort(result.findings, {}, &ReportedFinding::in_file);
  const auto generated = input_result.input->subject->made;
  if (!generated.empty() && (generated.back().kind == helm::TenantFile::Kind::declared_tenants ||
                             !generated.back().config_map.empty()))
    merge_equal_findings(result);
  add_patch_edits(*input_result.input->subject, result);
  assign_source_files(*batch.source, result);
  for_each_finding(result,
                   [&](ReportedFinding& reported) { point_finding_at_container(group, reported); });
  if (is_secret(batch, group)) hide_secret_values(result);
  return std::move(result);
}

std::vector<CheckResult> map_batch_to_source_lines(BatchResult batch_result) {
  const Batch& batch = *batch_result.batch;
  std::vector<SourceMappedGroup> groups;
  for (GroupResult& group_result : batch_result.group_results) {
    if (group_result.input_results.empty() && batch.kind == Batch::Kind::object) continue;
    SourceMappedGroup& placed_group =
        groups.emplace_back(SourceMappedGroup{.group = group_result.group});
    for (InputResult& input_result : group_result.input_results)
      placed_group.results.push_back(
          map_result_to_source_lines(std::move(input_result), *group_result.group, batch));
  }
  if (batch.kind != Batch::Kind::object || groups.size() < 2)
    return merge_group_results(std::move(groups));
  return {merge_into_one_result(std::move(groups))};
}

}  // namespace

CheckRun place(ResultsBeforeSourceMapping unplaced) {
  CheckReport& report = unplaced.run.report;
  for (BatchResult& batch_result : unplaced.batch_results) {
    const bool counts_as_objects = batch_result.batch->kind == Batch::Kind::values;
    std::vector<CheckResult> results = map_batch_to_source_lines(std::move(batch_result));
    if (counts_as_objects) report.objects += results.size();
    std::ranges::move(results, std::back_inserter(report.results));
  }
  return std::move(unplaced.run);
}

}  // namespace tempo_admission::check
