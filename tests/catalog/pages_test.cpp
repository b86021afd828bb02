#include "tempo_admission/catalog/pages.hpp"
#include "tempo_admission/catalog/findings.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "finding_example.hpp"

namespace tempo_admission::pages_test {
namespace {

using testing::AllOf;
using testing::EndsWith;
using testing::HasSubstr;
using testing::Not;

TEST(Pages, HaveASectionForEachRowWithItsSeverityItsMeaningAReasonAndTwoExamples) {
  for (const FindingInfo* info : all_findings()) {
    const std::string head = "### " + std::string(info->code) + "\n\n*" + severity_words(*info) +
                             "*: " + std::string(info->meaning) + ".\n\n";
    const std::string_view section = page_section(*info).markdown;
    EXPECT_EQ(section.substr(0, head.size()), head);
    EXPECT_GT(section.find("\n\nBad"), head.size() + 20) << info->code;
    EXPECT_NE(bad_example(*info).text, "") << info->code;
    EXPECT_NE(good_example(*info).text, "") << info->code;
  }
}

TEST(Pages, ShowOneSectionWithoutWhatOnlyTestsNeed) {
  EXPECT_EQ(bad_example(code::overrides_apply_limit).options, "padded-to=300000");
  EXPECT_THAT(page_section(code::overrides_apply_limit).shown(),
              AllOf(HasSubstr("300,000 bytes:\n\n```yaml\n"), Not(HasSubstr("padded-to")),
                    Not(HasSubstr("\n##")), EndsWith("```\n")));
}

std::string shown(std::string_view markdown) {
  return PageSection{.page = "config.md", .group = {}, .markdown = markdown}.shown();
}

TEST(Pages, ShowALinkAsItsTextAndItsPathFromTheRoot) {
  EXPECT_EQ(shown("Use [the\nhook](../a.md#hook), or [`b`](../../charts/b.yaml)."),
            "Use the\nhook (see docs/a.md#hook), or `b` (see charts/b.yaml).");
  EXPECT_EQ(shown("[x](#configx)"), "x (see docs/findings/config.md#configx)");
  EXPECT_EQ(shown("[y](env.md)"), "y (see docs/findings/env.md)");
  EXPECT_EQ(shown("`[::]` in [z](https://z.example/)"), "`[::]` in z (see https://z.example/)");
}

TEST(Pages, LeaveExamplesAndIncompleteLinksAsTheyAre) {
  for (const char* text : {"Bad:\n\n```yaml\npattern: '[a-z](x)'\n```\n", "a](b)", "[a](b"})
    EXPECT_EQ(shown(text), text);
}

TEST(Pages, ShowNoRelativeLinkInAnyExplanation) {
  for (const FindingInfo* info : all_findings()) {
    const std::string text = page_section(*info).shown();
    EXPECT_THAT(text.substr(0, text.find("```")),
                AllOf(Not(HasSubstr("](")), Not(HasSubstr("(see ../"))))
        << info->code;
  }
}

TEST(Pages, NameWhatTempoDoes) {
  EXPECT_EQ(severity_words(code::overrides_unknown_field), "error, Tempo refuses");
  EXPECT_EQ(severity_words(code::overrides_null_tenant), "error, Tempo crashes");
  EXPECT_EQ(severity_words(code::declared_bad_name), "error");
}

TEST(Pages, AreLinkedAndGrouped) {
  EXPECT_EQ(page_link(code::declared_bad_name), "findings/declared.md#declaredbad-name");
  EXPECT_EQ(page_section(code::declared_bad_name).group, "Names");
}

}  // namespace
}  // namespace tempo_admission::pages_test
