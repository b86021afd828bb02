#include "app/report/tempo_verdict.hpp"

#include <algorithm>
#include <string>

#include "app/report/report.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::app {
namespace {

// Returns, for example, "Tempo 2.8 to 3.0 load it".
std::string describe_tempo_versions_that_load_file(const CheckResult& result) {
  const auto list = list_of(result.loaded_by);
  return "Tempo " + list + (list.find(' ') == list.npos ? " loads it" : " load it");
}

std::string explain_why_load_result_unknown(const CheckResult& result) {
  const auto has_any_code = [&result](const auto&... kinds) {
    return std::ranges::any_of(result.findings, [&](const ReportedFinding& reported) {
      return ((reported.finding.what.code == kinds.code) || ...);
    });
  };
  if (result.is_partial) return "no verdict: its installation is partial";
  if (has_any_code(code::yaml_too_large, code::yaml_too_many_nodes, code::yaml_too_deep,
                   code::yaml_too_costly))
    return "not read to the end";
  if (has_any_code(code::overrides_older_field, code::config_older_field))
    return "no verdict: this Tempo is older than " + result.tempo_version +
           ", and its fields are not known here";
  if (has_any_code(code::overrides_newer_field, code::config_newer_field))
    return "no verdict: this Tempo may have fields that are not known here";
  if (result.tempo_version_from == policy::VersionSource::unknown && only_some_load(result))
    return "not every version of Tempo loads it; " + describe_tempo_versions_that_load_file(result);
  return "cannot tell whether Tempo loads it";
}

}  // namespace

bool only_some_load(const CheckResult& result) {
  return !result.loaded_by.empty() && result.loaded_by != tempo::VersionSet::all();
}

std::string tempo_verdict(const CheckResult& result) {
  if (!result.tempo_accepts) return explain_why_load_result_unknown(result);
  if (only_some_load(result))
    return describe_tempo_versions_that_load_file(result) +
           (result.tempo_runs == false ? ", but none runs with it" : "");
  const std::string& version = result.judged_as.empty() ? result.tempo_version : result.judged_as;
  const bool is_from_chart =
      result.tempo_version_from == policy::VersionSource::label && !result.becomes.empty();
  const std::string source(is_from_chart ? "chart" : to_string(result.tempo_version_from));
  const std::string tempo = result.tempo_version_from == policy::VersionSource::unknown
                                ? "every known Tempo"
                                : "Tempo " + version + " (" + source + ")";
  if (!*result.tempo_accepts) return tempo + " refuses it";
  if (result.tempo_runs != false) return tempo + " loads it";
  const bool starts = std::ranges::none_of(result.findings, [](const ReportedFinding& reported) {
    return reported.finding.what.tempo_fatal == Fatal::start;
  });
  return tempo + (starts ? " loads it and crashes later" : " loads it but does not start");
}

}  // namespace tempo_admission::app
