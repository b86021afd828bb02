#include "app/report/report.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "app/report/one_typo.hpp"
#include "app/report/whole_report.hpp"

namespace tempo_admission::app {
namespace {

using testing::HasSubstr;
using testing::Not;

TEST(TextReport, PutsTheCaretBelowTheColumn) {
  EXPECT_THAT(write_text(one_typo(), Colour::never),
              HasSubstr("    12 |     b [31m: 1\n       |       ^\n"));
}

TEST(TextReport, NamesThePath) {
  EXPECT_THAT(write_text(one_typo(), Colour::never),
              HasSubstr("       = rule overrides (enforce), overrides.yaml a.b\n"));
}

TEST(TextReport, KeepsAPathWithLineEndsOnOneLine) {
  CheckReport report = one_typo();
  report.results[0].findings[0].finding.what.path = "a\nb";
  EXPECT_THAT(write_text(report, Colour::never), HasSubstr("overrides.yaml a b\n"));
}

TEST(TextReport, LetsNothingThroughThatATerminalWouldObey) {
  EXPECT_THAT(write_text(one_typo(), Colour::never), Not(HasSubstr("\x1b")));
}

TEST(TextReport, ShowsAWindowOfALongLine) {
  CheckReport report = one_typo();
  report.results[0].findings[0].excerpt =
      Excerpt(std::string(5'000, 'x') + "HERE" + std::string(5'000, 'y'));
  report.results[0].findings[0].in_file = Position{12, 5'001};
  const std::string text = write_text(report, Colour::never);
  EXPECT_THAT(text, HasSubstr("xxHEREyy"));
  EXPECT_LT(text.size(), 1'000U);
}

TEST(TextReport, ShowsWhereALongLineIsCut) {
  CheckReport report = one_typo();
  report.results[0].findings[0].excerpt =
      Excerpt(std::string(100, 'x') + "HERE" + std::string(100, 'y'));
  report.results[0].findings[0].in_file = Position{12, 101};
  EXPECT_THAT(write_text(report, Colour::never),
              HasSubstr("    12 | ..." + std::string(57, 'x') + "HERE" + std::string(36, 'y') +
                        "...\n       | " + std::string(60, ' ') + "^\n"));
}

TEST(TextReport, PutsNothingButSpacesBeforeABlockToPaste) {
  CheckReport report = one_typo();
  report.results[0].findings[0].finding.what.hint = "write:\na:\n  b: 1\n";
  EXPECT_THAT(write_text(report, Colour::never),
              HasSubstr("= hint: write:\n         a:\n           b: 1\n       = rule"));
}

TEST(TextReport, PointsAtTheObjectWhereTheFileHidesTheSpot) {
  CheckReport report = one_typo();
  report.results[0].findings[0].in_file.reset();
  EXPECT_THAT(write_text(report, Colour::never), HasSubstr("a dir/m.yaml:4: error: "));
}

TEST(TextReport, SaysThatTempoDiesOfWhatItLoads) {
  CheckReport report = one_typo();
  report.results[0].tempo_accepts = true;
  EXPECT_THAT(write_text(report, Colour::never),
              HasSubstr("refused, Tempo 3.0 (label) loads it and crashes later\n"));
}

TEST(TextReport, ListsOnlyObjectsWithFindingsOfMany) {
  CheckReport report = one_typo();
  report.results.push_back(report.results[0]);
  report.results[1].name = "silent";
  report.results[1].findings.clear();
  const auto writer = text_writer(Colour::never, Listed::of_cluster);
  const std::string text = writer->add(report) + writer->end();
  EXPECT_THAT(text, HasSubstr("ConfigMap tempo/runtime"));
  EXPECT_THAT(text, Not(HasSubstr("silent")));
}

CheckReport two_installations() {
  CheckReport report = one_typo();
  report.installations = {{{"a.yaml", 1}, discovery::Tool::flux, {"tempo", "2.2.4"}, "2.10.8"},
                          {{"b.yaml", 2}, discovery::Tool::compose}};
  report.results[0].installation = "b.yaml:2";
  return report;
}

std::string search_text(const CheckReport& report) {
  return written_by(text_writer(Colour::never, Listed::by_installation), report);
}

TEST(TextReport, OfASearchHasEachInstallationThenItsFindingsThenTheCounts) {
  EXPECT_EQ(search_text(two_installations()),
            "Tempo 2.10.8 at a.yaml:1 (Flux, chart tempo 2.2.4): no findings\n\n"
            "Tempo of unknown version at b.yaml:2 (Compose): does not start\n"
            "  a dir/m.yaml:12:7: error: unknown field <b> [overrides/unknown-field]\n"
            "    12 |     b [31m: 1\n       |       ^\n"
            "       = hint: did you mean 'c'?\n"
            "       = at overrides.yaml a.b\n\n"
            "2 Tempo installations: 1 error, 0 warnings\n");
}

TEST(TextReport, CountsASharedFindingForEachInstallationAndPrintsItOnce) {
  CheckReport report = two_installations();
  report.results[0].findings[0].installations = {"b.yaml:2", "a.yaml:1"};
  const std::string text = search_text(report);
  EXPECT_THAT(text, HasSubstr("2.2.4): does not start\n  shares findings with b.yaml:2,"));
  EXPECT_EQ(text.find("unknown field"), text.rfind("unknown field"));
}

TEST(TextReport, LosesNoFindingWhoseInstallationIsNotListed) {
  CheckReport report = two_installations();
  report.installations.pop_back();
  EXPECT_THAT(search_text(report), HasSubstr("Other files:\n  a dir/m.yaml:12:7: error: "));
}

TEST(TextReport, CountsWhatWasSkippedByReason) {
  CheckReport report = one_typo();
  report.skipped = {.hidden = 2, .other = 3};
  EXPECT_THAT(write_text(report, Colour::never),
              HasSubstr("\nskipped: 2 hidden, 3 with another extension\n"));
}

TEST(TextReport, CutsALongListOfWhatIsNotJudged) {
  CheckReport report = one_typo();
  report.not_judged.resize(53);
  EXPECT_THAT(write_text(report, Colour::never), HasSubstr("\n  and 3 more"));
}

TEST(TextReport, NamesAnAddedAnnotationAsItIsWritten) {
  CheckReport report = one_typo();
  report.results[0].patch = {{"/metadata/annotations/prometheus.io~1port", "3200"}};
  EXPECT_THAT(write_text(report, Colour::never), HasSubstr("  + prometheus.io/port: \"3200\"\n"));
}

}  // namespace
}  // namespace tempo_admission::app
