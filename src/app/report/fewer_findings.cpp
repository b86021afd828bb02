#include "app/report/fewer_findings.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "app/report/report.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/shared_causes.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::app {
namespace {

constexpr std::size_t max_merged_names = 20;

const std::string& path_as_spelled_in_file(const ReportedFinding& reported) {
  return reported.written_path.empty() ? reported.finding.what.path : reported.written_path;
}

bool is_warning_that_some_tempo_versions_reject(const ReportedFinding& reported) {
  const Diagnostic& diagnostic = reported.finding.what;
  return diagnostic.is_of_some_versions && diagnostic.severity == Severity::warning &&
         diagnostic.code.starts_with("config/") && catalog_row(diagnostic).stops_tempo();
}

// If only Tempo 2 loads the file, merges the warnings about fields that other versions reject.
// Their separate hints would advise removing settings that the running Tempo may need.
void merge_tempo_2_field_warnings(CheckResult& result) {
  const auto tempo_3 = tempo::VersionSet::since(tempo::Version::v3_0);
  if (result.loaded_by.empty() || !(result.loaded_by & tempo_3).empty()) return;
  auto& findings = result.findings;
  const auto first = std::ranges::find_if(findings, is_warning_that_some_tempo_versions_reject);
  if (first == findings.end()) return;
  const auto is_mergeable = [&](const ReportedFinding& reported) {
    return is_warning_that_some_tempo_versions_reject(reported) &&
           reported.installations == first->installations;
  };
  std::vector<std::string> fields;
  for (const ReportedFinding& reported : findings)
    if (is_mergeable(reported)) add_once(fields, in_quotes(path_as_spelled_in_file(reported)));
  Diagnostic& merged = first->finding.what;
  if (fields.size() > 1)
    merged.message = "this file is for Tempo " + list_of(result.loaded_by) +
                     ": other versions refuse " + first_few(fields, max_merged_names);
  merged.hint = "name your Tempo with --tempo-version; --upgrade 3.1 lists what Tempo 3 needs";
  findings.erase(std::remove_if(first + 1, findings.end(), is_mergeable), findings.end());
}

void merge_findings_shared_by_tenants(CheckResult& result) {
  std::vector<const policy::Finding*> findings;
  findings.reserve(result.findings.size());
  for (const ReportedFinding& reported : result.findings) findings.push_back(&reported.finding);
  std::vector<ReportedFinding> merged;
  auto current = result.findings.begin();
  for (const policy::SharedCause& cause : policy::by_cause(findings)) {
    while (&current->finding != cause.first) ++current;
    Diagnostic& diagnostic = merged.emplace_back(*current).finding.what;
    if (!cause.other_tenants.empty())
      diagnostic.message += "; likewise " + first_few(cause.other_tenants, max_merged_names);
  }
  result.findings = std::move(merged);
}

}  // namespace

void merge_causes(CheckResult& result, Listed listing) {
  std::erase_if(result.findings,
                [](const ReportedFinding& reported) { return reported.is_covered_by_another; });
  merge_tempo_2_field_warnings(result);
  if (listing == Listed::of_cluster) merge_findings_shared_by_tenants(result);
}

void MinorNote::add(const ReportedFinding& reported) {
  std::vector<std::string>& keys = keys_by_code_[reported.finding.what.code];
  if (!path_as_spelled_in_file(reported).empty()) add_once(keys, path_as_spelled_in_file(reported));
}

void MinorNote::take_from(CheckResult& result) {
  const auto is_minor = [](const ReportedFinding& reported) {
    return reported.finding.what.is_minor();
  };
  for (const ReportedFinding& reported : result.findings)
    if (is_minor(reported)) add(reported);
  std::erase_if(result.findings, is_minor);
}

std::string MinorNote::text() const {
  std::string line = "note: minor: ";
  for (const auto& [finding_code, keys] : keys_by_code_)
    line += first_few(keys, max_merged_names) + (keys.empty() ? "[" : " [") + finding_code + "]; ";
  return line + "--fail-on warning shows more";
}

}  // namespace tempo_admission::app
