#include "check/engine.hpp"

#include <gtest/gtest.h>

#include "tempo_admission/policy/load_policy.hpp"

namespace tempo_admission::check::config_file_test {
namespace {

CheckResult checked(const std::string& text, CheckOptions options = {}) {
  options.input = InputKind::config;
  const auto loaded = policy::load_policy(*policy::preset("default"));
  return check_texts(loaded.value().policy, options, {{"tempo.yaml", text}}).report.results.at(0);
}

TEST(ConfigFile, IsRefusedForWhatTempoRefuses) {
  const auto result = checked("server:\n  http_listen_prot: 3200\n");
  EXPECT_FALSE(result.allowed());
  EXPECT_EQ(result.tempo_accepts, false);
  ASSERT_FALSE(result.findings.empty());
  EXPECT_EQ(result.findings.front().finding.what.code, "config/unknown-field");
  EXPECT_EQ(result.findings.front().in_file, (Position{2, 3}));
  EXPECT_EQ(result.findings.front().excerpt.text(), "  http_listen_prot: 3200");
}

TEST(ConfigFile, IsOnlyReportedOnUnderALowerMode) {
  CheckOptions options;
  options.ceiling = policy::Mode::audit;
  EXPECT_TRUE(checked("server:\n  http_listen_prot: 3200\n", options).allowed());
}

TEST(ConfigFile, IsJudgedForTheGivenVersion) {
  CheckOptions options;
  options.tempo.version = tempo::ParsedVersion{.version = tempo::Version::v2_10};
  EXPECT_EQ(checked("server: {}\n", options).tempo_version, "2.10");
  EXPECT_EQ(checked("server: {}\n", options).tempo_version_from, policy::VersionSource::flag);
}

TEST(ConfigFile, IsJudgedForEveryVersionWithoutOne) {
  const auto result = checked("ingester: {}\n");
  EXPECT_EQ(result.tempo_version_from, policy::VersionSource::unknown);
  EXPECT_TRUE(result.allowed());
  EXPECT_EQ(result.findings.size(), 1U);
  EXPECT_FALSE(checked("ingster: {}\n").allowed());
}

}  // namespace
}  // namespace tempo_admission::check::config_file_test
