#include "check/compare/hidden_errors.hpp"

#include <cstddef>
#include <tuple>

#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>
#include "check/engine.hpp"
#include "check/input/subject.hpp"
#include "check/judge/gaps.hpp"
#include "check/resolve/loose_file.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {
namespace {

// With this many errors, the report for the merged values may be truncated. The search for hidden
// errors is then skipped, because an error could be absent merely due to the truncation.
constexpr std::size_t truncation_threshold = 100;

// Identifies an error by its key in the Helm values, its code and its path.
using ErrorIdentity = std::tuple<std::string, std::string, std::string>;

ErrorIdentity error_identity(const CheckResult& result, const ReportedFinding& reported) {
  return {result.name, reported.finding.what.code, reported.finding.what.path};
}

// Checks the merged `values`, and returns the errors that are in the last file and not in
// `known_errors`. They are returned in their results, from which all other findings are removed.
std::vector<CheckResult> find_new_errors_in_last_values_file(
    const CheckOptions& options, std::span<const NamedText> values,
    const std::set<ErrorIdentity>& known_errors, const policy::Policy& policy) {
  CheckRun run = check_texts(policy, options, {values.begin(), values.end()});
  auto& results = run.report.results;
  for (CheckResult& result : results)
    std::erase_if(result.findings, [&](const ReportedFinding& reported) {
      const Diagnostic& diagnostic = reported.finding.what;
      const bool may_be_completed =
          (reported.finding.key == config_key &&
           (!diagnostic.tempo_rejects || diagnostic.code == code::config_dies_on_null.code)) ||
          catalog_row(diagnostic).needs_all_values;
      return diagnostic.severity != Severity::error || may_be_completed ||
             file_of(result, reported) != values.back().file ||
             known_errors.contains(error_identity(result, reported));
    });
  std::erase_if(results, [](const CheckResult& result) { return result.findings.empty(); });
  return std::move(results);
}

// Turns the error into a warning, because the merged values that Tempo reads do not have it.
ReportedFinding to_hidden_error_warning(ReportedFinding reported, const std::string& file) {
  downgrade_to_warning(reported);
  reported.finding.what.message.insert(0, "hidden by a later values file: ");
  reported.file = file;
  return reported;
}

}  // namespace

void report_hidden_errors(const policy::Policy& policy, const CheckOptions& options,
                          std::vector<NamedText> values, CheckReport& merged) {
  std::erase_if(values, [](const NamedText& file) { return is_encrypted(file.text); });
  if (summarize(merged).errors >= truncation_threshold) return;
  std::set<ErrorIdentity> known_errors;
  for (const CheckResult& result : merged.results)
    for (const ReportedFinding& reported : result.findings)
      if (reported.finding.what.severity == Severity::error)
        known_errors.insert(error_identity(result, reported));
  const std::size_t known_results = merged.results.size();
  const std::span files(values);
  for (std::size_t index = 0; index + 1 < files.size(); ++index) {
    auto hidden =
        find_new_errors_in_last_values_file(options, files.subspan(index, 1), known_errors, policy);
    // The file may rely on the files before it, so check that the errors remain with those.
    if (index > 0 && !hidden.empty())
      hidden = find_new_errors_in_last_values_file(options, files.first(index + 1), known_errors,
                                                   policy);
    for (CheckResult& earlier : hidden)
      for (ReportedFinding& reported : earlier.findings)
        find_or_add_result(earlier, &CheckResult::name, merged)
            .findings.push_back(to_hidden_error_warning(std::move(reported), files[index].file));
  }
  merged.objects += merged.results.size() - known_results;
}

}  // namespace tempo_admission::check
