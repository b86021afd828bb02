#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "app/report/one_typo.hpp"
#include "app/report/report.hpp"
#include "app/report/whole_report.hpp"

namespace tempo_admission::app {
namespace {

using testing::HasSubstr;

TEST(MarkdownReport, IsATableInWhichNothingIsMarkup) {
  EXPECT_EQ(write_markdown(one_typo()),
            "**Tempo cannot restart with ConfigMap tempo/runtime. Fix that first.**\n\n"
            "| where | | what | code |\n| --- | --- | --- | --- |\n"
            "| a dir/m.yaml:12 | **error** | unknown field \\<b\\><br>did you mean 'c'? "
            "| overrides/unknown-field |\n\n"
            "5 objects, 1 judged: 1 refused, 0 patched.\n");
}

TEST(MarkdownReport, FitsOnThePageOfAJob) {
  CheckReport report = one_typo();
  auto& findings = report.results[0].findings;
  findings.resize(510, findings[0]);
  EXPECT_THAT(write_markdown(report), HasSubstr("\n10 more.\n"));
}

}  // namespace
}  // namespace tempo_admission::app
