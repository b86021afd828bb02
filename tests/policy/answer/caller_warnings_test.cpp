#include "policy/answer/answer.hpp"

#include <gmock/gmock.h>

namespace tempo_admission::policy {
namespace {

using testing::ElementsAre;

Finding finding(Mode mode, Severity severity, std::string message = "is odd") {
  return {.rule = "r",
          .mode = mode,
          .key = "overrides.yaml",
          .what = {.code = "overrides/x",
                   .severity = severity,
                   .message = std::move(message),
                   .path = "a",
                   .position = {2, 3},
                   .hint = {}}};
}

TEST(CallerWarnings, Case118AreOfWarnAndEnforceOnly) {
  EXPECT_THAT(caller_warnings(
                  {finding(Mode::audit, Severity::error), finding(Mode::audit, Severity::warning)}),
              testing::IsEmpty());
  EXPECT_THAT(caller_warnings({finding(Mode::enforce, Severity::warning)}),
              ElementsAre("Is odd (overrides.yaml:2:3, in a). [overrides/x]"));
  EXPECT_THAT(caller_warnings({finding(Mode::warn, Severity::warning)}),
              ElementsAre("[warn] Is odd (overrides.yaml:2:3, in a). [overrides/x]"));
}

TEST(CallerWarnings, SayWhatWouldBeDenied) {
  EXPECT_THAT(
      caller_warnings({finding(Mode::warn, Severity::error)}),
      ElementsAre("[warn] would be refused: Is odd (overrides.yaml:2:3, in a). [overrides/x]"));
}

TEST(CallerWarnings, DoNotRepeatADenial) {
  EXPECT_THAT(caller_warnings({finding(Mode::enforce, Severity::error)}), testing::IsEmpty());
}

TEST(CallerWarnings, NameTheObjectAndCarryTheHint) {
  auto hinted = finding(Mode::enforce, Severity::warning);
  hinted.what.hint = "make it even";
  EXPECT_THAT(
      caller_warnings({hinted}, "limits"),
      ElementsAre("limits: Is odd (overrides.yaml:2:3, in a). Make it even. [overrides/x]"));
  hinted.what.hint = std::string(250, 'h');
  EXPECT_THAT(caller_warnings({hinted}, "limits"),
              ElementsAre("limits: Is odd (overrides.yaml:2:3, in a). [overrides/x]"));
}

TEST(CallerWarnings, NameAServiceOnce) {
  auto service = finding(Mode::enforce, Severity::warning, "the port is odd");
  service.key = "";
  EXPECT_THAT(caller_warnings({service}, "web"), ElementsAre("web: The port is odd (rule r)."));
  service.what.message = "Service web: the port is odd";
  EXPECT_THAT(caller_warnings({service}, "web"),
              ElementsAre("Service web: the port is odd (rule r)."));
}

TEST(CallerWarnings, Case118EndWithAWholeClause) {
  const std::string point = "This field is not read by any Tempo that is known here";
  EXPECT_THAT(caller_warnings(
                  {finding(Mode::warn, Severity::warning, point + ": " + std::string(300, 'x'))}),
              ElementsAre("[warn] " + point + " (overrides.yaml:2:3, in a). [overrides/x]"));
}

TEST(CallerWarnings, Case118SayWhatTheCodeMeansIfNoClauseFits) {
  auto endless = finding(Mode::warn, Severity::warning, std::string(500, 'x') + "\n\x07");
  endless.what.code = "tenants/more-findings";
  EXPECT_THAT(caller_warnings({endless}),
              ElementsAre("[warn] More findings than are reported (overrides.yaml:2:3, in a). "
                          "[tenants/more-findings]"));
}

TEST(CallerWarnings, KeepTheTenantWhereThePathIsTooLong) {
  const std::string tenant(125, 't');
  auto long_path = finding(Mode::enforce, Severity::warning, "unknown field 'rate' in 'ingestion'");
  long_path.what.path = tenant + ".ingestion.rate";
  long_path.what.tenant_name = tenant;
  const std::string name(50, 'n');
  EXPECT_THAT(caller_warnings({long_path}, name),
              ElementsAre(name + ": Tenant '" + tenant +
                          "': unknown field 'rate' in 'ingestion' (line 2). [overrides/x]"));
}

TEST(CallerWarnings, CutLongNamesBeforeTheMessage) {
  const auto warning =
      caller_warnings({finding(Mode::enforce, Severity::warning)}, std::string(253, 'n')).at(0);
  EXPECT_EQ(warning, std::string(45, 'n') + "...: Is odd (line 2). [overrides/x]");
}

TEST(CallerWarnings, Case118AreFew) {
  std::vector<Finding> many;
  for (int i = 0; i < 50; ++i)
    many.push_back(finding(Mode::warn, Severity::warning, std::to_string(i)));
  const auto warnings = caller_warnings(many, "limits");
  EXPECT_EQ(warnings.size(), 11);
  EXPECT_EQ(warnings.back(), "limits has 40 more findings. Run tempo-admission check to see all.");
}

TEST(CallerWarnings, TellFirstWhatWouldBeDenied) {
  const auto warnings = caller_warnings(
      {finding(Mode::warn, Severity::warning), finding(Mode::warn, Severity::error)});
  EXPECT_THAT(warnings.at(0), testing::HasSubstr("would be refused"));
}

TEST(CallerWarnings, AreNotDoubled) {
  EXPECT_EQ(caller_warnings(
                {finding(Mode::warn, Severity::warning), finding(Mode::warn, Severity::warning)})
                .size(),
            1);
}

}  // namespace
}  // namespace tempo_admission::policy
