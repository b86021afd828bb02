// Fills every text of a finding with a marker, hides or redacts the finding, and looks for the
// marker in each output.
#include "tempo_admission/policy/disclosure.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "app/command.hpp"
#include "app/fail_on.hpp"
#include "app/report/one_typo.hpp"
#include "app/report/report.hpp"
#include "app/report/whole_report.hpp"
#include "app/terminal_text.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/member_contents.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/load_policy.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/rollouts.hpp"

namespace tempo_admission::app::disclosure_test {
namespace {

using policy::Finding;
using testing::HasSubstr;
using testing::Not;

constexpr std::string_view marker = "zq7marker";

// Snippets and facts are meant to be shown, so they stay empty.
Finding finding_filled_with(const std::string& text, Severity severity) {
  Finding finding = one_typo().results.front().findings.front().finding;
  Diagnostic& diagnostic = finding.what;
  diagnostic.severity = severity;
  diagnostic.edits = {{{2, 3}, {2, 4}, text}};
  diagnostic.reasons = diagnostic.hint_paths = diagnostic.quoted_values = {text};
  finding.loss.losing_tenants = {text};
  for_each_text(finding, [&](std::string& member, Content content) {
    if (content != Content::fact && content != Content::snippet) member = text;
  });
  return finding;
}

using Outputs = std::map<std::string, std::string>;

Outputs webhook_outputs_of(const Finding& finding) {
  const policy::Policy policy = policy::load_policy(*policy::preset("default"), {}).value().policy;
  kube::AdmissionRequest request;
  request.kind.kind = "ConfigMap";
  request.name = "runtime";
  policy::Decision found;
  found.findings = {finding};
  found.rules = {{.rule = 0, .mode = finding.mode}};
  const policy::Decision decision = policy::concluded(policy, {.request = request}, found);
  Outputs outputs;
  if (decision.denial) {
    outputs["denial"] = decision.denial->message;
    for (const auto& cause : decision.denial->causes)
      outputs["causes"] += cause.field + cause.message;
  }
  for (const std::string& warning : decision.warnings) outputs["warnings"] += warning;
  for (const auto& [key, value] : decision.audit_annotations) outputs["audit"] += value;
  return outputs;
}

Outputs outputs_of(const Finding& finding) {
  CheckReport report = one_typo();
  CheckResult& result = report.results.front();
  result.findings.front().finding = finding;
  result.suppressed.push_back({result.findings.front(), "accepted"});
  ReportCommand command;
  command.options.now = std::chrono::sys_seconds();
  Outputs outputs = webhook_outputs_of(finding);
  outputs["text"] = write_text(report, Colour::never);
  outputs["json"] = write_json(report);
  outputs["sarif"] = write_sarif(report);
  outputs["junit"] = write_junit(report, {FailCause::error});
  outputs["code quality"] = write_code_quality(report);
  outputs["markdown"] = write_markdown(report);
  outputs["html"] = written_by(html_writer(command, {}), report);
  return outputs;
}

void expect_no_marker(const std::string& text, const std::function<Finding(Finding)>& hide) {
  for (const Severity severity : {Severity::error, Severity::warning})
    for (const auto& [name, output] : outputs_of(hide(finding_filled_with(text, severity))))
      EXPECT_THAT(output, Not(HasSubstr(marker))) << name;
}

TEST(Disclosure, EveryOutputShowsAFindingThatIsNotHidden) {
  Outputs outputs = outputs_of(finding_filled_with(std::string(marker), Severity::error));
  outputs["warnings"] =
      outputs_of(finding_filled_with(std::string(marker), Severity::warning)).at("warnings");
  for (const char* name : {"denial", "causes", "warnings", "audit", "text", "json", "sarif",
                           "junit", "code quality", "markdown", "html"})
    EXPECT_THAT(outputs[name], HasSubstr(marker)) << name;
}

TEST(Disclosure, ShowsNothingOfASecret) {
  expect_no_marker(std::string(marker), policy::hidden_for_secret);
}

TEST(Disclosure, ShowsNothingOfAFetchedOriginal) {
  expect_no_marker(std::string(marker), [](Finding finding) {
    finding.what.position = {};  // With a position, the path would be that of the copy.
    return policy::hidden_for_original(finding, "runtime");
  });
}

TEST(Disclosure, ShowsNothingOfFetchedOverrides) {
  expect_no_marker(std::string(marker), [](const Finding& finding) {
    return Finding{.rule = finding.rule,
                   .mode = finding.mode,
                   .key = finding.key,
                   .what = policy::hidden_for_fetched_overrides(finding.what, "runtime")};
  });
}

TEST(Disclosure, ShowsNoCredential) {
  expect_no_marker("https://user:" + std::string(marker) + "@example.test", [](Finding finding) {
    // An edit repeats the file exactly, so its rule marks it instead.
    finding.what.edits.front().may_have_secrets = true;
    finding.loss.confirmation = finding.loss.owners_entry = finding.what.message;
    finding.annotation.missing = finding.annotation.update = finding.what.message;
    policy::redact_credentials(finding);
    return finding;
  });
}

TEST(Disclosure, KeepsWhatSuppressionsAndTheRatchetCompare) {
  const Finding hidden = policy::hidden_for_secret(finding_filled_with("shop", Severity::error));
  EXPECT_EQ(hidden.what.tenant_name, "shop");
  EXPECT_EQ(hidden.what.offending_value, "shop");
}

}  // namespace
}  // namespace tempo_admission::app::disclosure_test
