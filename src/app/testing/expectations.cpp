#include "app/testing/expectations.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "app/policy_source.hpp"
#include "tempo_admission/admission/test_run.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/policy_tests.hpp"

namespace tempo_admission::app {
namespace {

using ActualError = admission::TestOutcome::Finding;

// Expected errors with a path are matched first, because one without a path can match any remaining
// error with its code.
bool errors_match_expected(std::vector<policy::ExpectedError> expected,
                           std::vector<ActualError> actual) {
  std::ranges::stable_partition(
      expected, [](const auto& expected_error) { return expected_error.path.has_value(); });
  for (const policy::ExpectedError& expected_error : expected) {
    const auto match = std::ranges::find_if(actual, [&](const ActualError& error) {
      return error.code == expected_error.code &&
             error.path == expected_error.path.value_or(error.path);
    });
    if (match == actual.end()) return false;
    actual.erase(match);
  }
  return actual.empty();
}

std::string format_denial(const std::string& code, const std::string& path) {
  return "denied with " + code + (path.empty() ? "" : " at " + path);
}

Lines format_expected_and_actual(const policy::PolicyTest& test,
                                 const std::vector<ActualError>& errors) {
  Lines lines;
  if (test.denied.empty()) lines.emplace_back("expected: allowed");
  for (const policy::ExpectedError& expected_error : test.denied)
    lines.push_back("expected: " +
                    format_denial(expected_error.code, expected_error.path.value_or("")));
  if (errors.empty()) lines.emplace_back("got:      allowed");
  for (const ActualError& error : errors)
    lines.push_back("got:      " + format_denial(error.code, error.path) + ": " + error.message);
  return lines;
}

std::string format_annotation(const std::string& key, const std::optional<std::string>& value,
                              const ReadyPolicy& policy) {
  if (!value) return "no annotation " + key;
  const auto file = policy.file_of_value.find(*value);
  return key + ": " +
         (file == policy.file_of_value.end() ? in_quotes(*value, '"')
                                             : "<from file " + file->second + '>');
}

}  // namespace

Lines unmet_expectations(const policy::PolicyTest& test, const admission::TestOutcome& outcome,
                         const ReadyPolicy& policy) {
  if (test.is_selected && outcome.rules.empty())
    return {"expected: a rule selects this write",
            "got:      no rule selects it; " + outcome.not_selected_reason,
            "if that is meant, write selected: false"};
  if (!test.is_selected && !outcome.rules.empty())
    return {"expected: no rule selects this write",
            "got:      selected by " + joined(outcome.rules)};
  std::vector<ActualError> errors = outcome.findings;
  std::erase_if(errors, [](const ActualError& error) { return !error.denies; });
  if (!errors_match_expected(test.denied, errors)) return format_expected_and_actual(test, errors);
  Lines lines;
  for (const auto& [key, expected] : test.annotations) {
    const auto stored = outcome.annotations.find(key);
    const auto value =
        stored == outcome.annotations.end() ? std::nullopt : std::optional(stored->second);
    if (value == expected) continue;
    lines.push_back("expected: " + format_annotation(key, expected, policy));
    lines.push_back("got:      " + format_annotation(key, value, policy));
  }
  return lines;
}

}  // namespace tempo_admission::app
