#include "check/place/excerpt.hpp"

#include <gtest/gtest.h>

namespace tempo_admission::check {
namespace {

policy::Finding finding_at(const char* code, const char* path) {
  policy::Finding finding;
  finding.what.code = code;
  finding.what.path = path;
  return finding;
}

std::string redacted_line(std::string_view line, const policy::Finding& finding) {
  return std::string(Excerpts(LineIndex(line)).of(1, finding).text());
}

TEST(Excerpts, ShareALongLineThatSeveralFindingsAreOn) {
  const std::string text = "a: " + std::string(1000, 'x');
  const LineIndex lines(text);
  Excerpts excerpts(lines);
  const auto finding = finding_at("overrides/unknown-field", "a");
  EXPECT_EQ(excerpts.of(1, finding).text().data(), excerpts.of(1, finding).text().data());
  EXPECT_EQ(excerpts.of(1, finding).text(), "a: <redacted>");
}

TEST(Excerpts, AreOfTheLineThatIsAskedFor) {
  const LineIndex lines("a: 1\nb: 2");
  Excerpts excerpts(lines);
  const auto finding = finding_at("overrides/unknown-field", "a");
  EXPECT_EQ(excerpts.of(1, finding).text(), "a: 1");
  EXPECT_EQ(excerpts.of(2, finding_at("overrides/literal-credential", "b")).text(), "");
  EXPECT_EQ(excerpts.of(2, finding).text(), "b: 2");
}

TEST(RedactedLine, ShowsAnOrdinaryLine) {
  const auto finding = finding_at("overrides/unknown-field", "team-a.ingestion.rate_limit_byte");
  EXPECT_EQ(redacted_line("rate_limit_byte: 1", finding), "rate_limit_byte: 1");
}

TEST(RedactedLine, HasKeysAndPlainValuesOnly) {
  const auto finding = finding_at("overrides/unknown-field", "x");
  const auto shown = [&](std::string_view line) { return redacted_line(line, finding); };
  EXPECT_EQ(shown("  - bucket: traces of, us  # mine"), "  - bucket: *********, **  <redacted>");
  EXPECT_EQ(shown("a: {b: 30MB, 'c': \"x, y\", d: [e, yes]}"),
            "a: {b: 30MB, 'c': ******, d: [*, yes]}");
  EXPECT_EQ(shown("a: {b: x,c: 1}"), "a: {b: ***: 1}");
  EXPECT_EQ(shown("a: [strict, mine]"), "a: [strict, ****]");
  EXPECT_EQ(shown("text: |-"), "text: |-");
  EXPECT_EQ(shown("<<: *limits"), "<<: *limits");
  EXPECT_EQ(shown("x: https://host:80/p"), "x: <redacted>");
  EXPECT_EQ(shown("x: 'it''s"), "x: <redacted>");
  EXPECT_EQ(shown("x: ab]12"), "x: **]<redacted>");
  EXPECT_EQ(shown(""), "");
}

TEST(RedactedLine, ShowsTheKeywordsOfDeclaredTenants) {
  const auto finding = finding_at("declared/missing-expiration", "x");
  for (const std::string line :
       {"tenantsByName: {maps: {write: {status: inactive}}}", "status: 'active'",
        "scopes: [traces:read, traces:write]", "backend: admin-api"})
    EXPECT_EQ(redacted_line(line, finding), line);
  EXPECT_EQ(redacted_line("{status: inactive7, login: admin}", finding),
            "{status: *********, login: *****}");
}

TEST(RedactedLine, KeepsItsColumnsAfterAValueThatIsNotAscii) {
  EXPECT_EQ(redacted_line("a: {b: Zürich東京, c: 1}", finding_at("overrides/unknown-field", "x")),
            "a: {b: ********, c: 1}");
}

TEST(RedactedLine, HasNoValueInFrontOfALineEndThatOnlyYamlKnows) {
  const auto finding = finding_at("overrides/unknown-field", "x");
  for (const std::string end : {"\r", "\xC2\x85", "\xE2\x80\xA8", "\xE2\x80\xA9"})
    EXPECT_EQ(redacted_line("mine" + end + "b: 1", finding).find("mine"), std::string::npos);
}

TEST(RedactedLine, HasOnlyTheValuesThatTheRuleListsAsQuoted) {
  auto finding = finding_at("config/unknown-value", "storage.trace.backend");
  finding.what.message = "unknown storage backend 's4' for the bucket 's5'";
  finding.what.quoted_values = {"s4"};
  EXPECT_EQ(redacted_line("trace: {backend: s4, bucket: s5}", finding),
            "trace: {backend: s4, bucket: **}");
}

TEST(Excerpts, AreEmptyInsideOfATextOfSeveralLines) {
  const auto finding = finding_at("overrides/unknown-field", "x");
  const LineIndex lines("a: {b: \"x\n  mine: 1\", c: 2}\npassword: |\n  mine: 1\nc: 2\n");
  Excerpts excerpts(lines);
  EXPECT_EQ(excerpts.of(2, finding).text(), "");
  EXPECT_EQ(excerpts.of(4, finding).text(), "");
  EXPECT_EQ(excerpts.of(5, finding).text(), "c: 2");
}

TEST(RedactedLine, HidesALineThatHoldsACredential) {
  const auto finding = finding_at("overrides/unknown-field", "team-a.x");
  EXPECT_EQ(redacted_line("  x: glc_eyJvIjoiMTIzNDU2Nzg5MCIsIm4iOiJ0b2tlbiJ9", finding), "");
  EXPECT_EQ(redacted_line("  Authorization: Basic eA==", finding), "");
}

TEST(RedactedLine, HidesALineWhoseFindingSpeaksOfCredentials) {
  EXPECT_EQ(redacted_line("x: y", finding_at("overrides/literal-credential", "team-a.x")), "");
  const auto header = finding_at("x/y", "team-a.metrics_generator.remote_write_headers.X-Key");
  EXPECT_EQ(redacted_line("X-Key: y", header), "");
}

TEST(RedactedLine, HidesALineWithAPasswordInAUrl) {
  const auto finding = finding_at("overrides/unknown-field", "team-a.x");
  EXPECT_EQ(redacted_line("  x: https://user:hunter2@example.com/p", finding), "");
  EXPECT_EQ(redacted_line("  x: [a, 'amqp://u:hun/ter2@example.com']", finding), "");
  EXPECT_NE(redacted_line("  x: https://example.com:443/p", finding), "");
}

}  // namespace
}  // namespace tempo_admission::check
