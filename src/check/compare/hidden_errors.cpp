#include "check/compare/hidden_errors.hpp"

#include <cstddef>
#include <tuple>

#include <algorithm>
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

// A report may be cut after this many errors, so one that it lacks need not be hidden.
constexpr std::size_t surely_listed_errors = 100;

// The key of the values, the finding's code, and its path.
using ErrorName = std::tuple<std::string, std::string, std::string>;

ErrorName error_name(const CheckResult& result, const ReportedFinding& found) {
  return {result.name, found.finding.what.code, found.finding.what.path};
}

// Judges the files merged. Returns the results that have errors in the last file which are not
// `known`, with only those findings.
std::vector<CheckResult> unknown_errors(const CheckOptions& options,
                                        std::span<const NamedText> values,
                                        const std::set<ErrorName>& known,
                                        const policy::Policy& policy) {
  CheckRun judged = check_texts(policy, options, {values.begin(), values.end()});
  auto& results = judged.report.results;
  for (CheckResult& result : results)
    std::erase_if(result.findings, [&](const ReportedFinding& found) {
      const Diagnostic& what = found.finding.what;
      const bool may_be_completed =
          (found.finding.key == config_key &&
           (!what.tempo_rejects || what.code == code::config_dies_on_null.code)) ||
          catalog_row(what).needs_all_values;
      return what.severity != Severity::error || may_be_completed ||
             file_of(result, found) != values.back().file ||
             known.contains(error_name(result, found));
    });
  std::erase_if(results, [](const CheckResult& result) { return result.findings.empty(); });
  return std::move(results);
}

// The verdict is about the merged values, which Tempo reads without this error.
ReportedFinding as_hidden(ReportedFinding found, const std::string& file) {
  downgrade_to_warning(found);
  found.finding.what.message.insert(0, "hidden by a later values file: ");
  found.file = file;
  return found;
}

// The result in `merged` for the same key of the values; a new one if it has none.
CheckResult& result_like(const CheckResult& earlier, CheckReport& merged) {
  const auto same = std::ranges::find(merged.results, earlier.name, &CheckResult::name);
  if (same != merged.results.end()) return *same;
  ++merged.objects;
  CheckResult& result = merged.results.emplace_back();
  result.file = earlier.file;
  result.line = earlier.line;
  result.kind = earlier.kind;
  result.namespace_name = earlier.namespace_name;
  result.name = earlier.name;
  result.written = earlier.written;
  return result;
}

}  // namespace

void report_hidden_errors(const policy::Policy& policy, const CheckOptions& options,
                          std::vector<NamedText> values, CheckReport& merged) {
  std::erase_if(values, [](const NamedText& one) { return is_encrypted(one.text); });
  if (summarize(merged).errors >= surely_listed_errors) return;
  std::set<ErrorName> known;
  for (const CheckResult& result : merged.results)
    for (const ReportedFinding& found : result.findings)
      if (found.finding.what.severity == Severity::error) known.insert(error_name(result, found));
  const std::span files(values);
  for (std::size_t index = 0; index + 1 < files.size(); ++index) {
    auto hidden = unknown_errors(options, files.subspan(index, 1), known, policy);
    // An overlay may rely on the files before it.
    if (index > 0 && !hidden.empty())
      hidden = unknown_errors(options, files.first(index + 1), known, policy);
    for (CheckResult& earlier : hidden)
      for (ReportedFinding& found : earlier.findings)
        result_like(earlier, merged)
            .findings.push_back(as_hidden(std::move(found), files[index].file));
  }
}

}  // namespace tempo_admission::check
