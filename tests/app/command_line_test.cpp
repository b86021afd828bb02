#include "app/command.hpp"

#include <gtest/gtest.h>

#include <vector>

#include "table.hpp"

namespace tempo_admission::app {
namespace {

using namespace std::chrono_literals;

Result<Command, CommandLineEnd> parse(std::vector<const char*> arguments) {
  arguments.insert(arguments.begin(), "tempo-admission");
  return parse_command_line(static_cast<int>(arguments.size()), arguments.data());
}

template <class T>
T parsed(const std::vector<const char*>& arguments) {
  return std::get<T>(parse(arguments).value());
}

TEST(CommandLine, ReadsDurationsAndBytesWithTheirUnits) {
  const auto serve =
      parsed<ServeCommand>({"serve", "--drain-delay", "1500ms", "--idle-timeout", "3m",
                            "--max-body-bytes", "8MiB", "--max-header-bytes", "20000"});
  EXPECT_EQ(serve.limits.drain_delay, 1500ms);
  EXPECT_EQ(serve.limits.idle_timeout, 3min);
  EXPECT_EQ(serve.limits.body_bytes, std::size_t{8} << 20);
  EXPECT_EQ(serve.limits.header_bytes, 20'000U);
}

TEST(CommandLine, TakesBothEndsOfARange) {
  EXPECT_EQ(parsed<ServeCommand>({"serve", "--workers", "1024"}).workers, 1024U);
  EXPECT_EQ(parsed<ServeCommand>({"serve", "--workers", "0"}).workers, 0U);
  EXPECT_EQ(parsed<ServeCommand>({"serve", "--poll-interval", "10ms"}).poll_interval, 10ms);
}

TEST(CommandLine, UsesTheNearestValueOfARangeAndReportsIt) {
  const auto serve = parsed<ServeCommand>({"serve", "--workers", "1025", "--body-timeout", "0s"});
  EXPECT_EQ(serve.workers, 1024U);
  EXPECT_EQ(serve.limits.body_timeout, 10ms);
  EXPECT_EQ(serve.adjusted_flags,
            (std::vector<std::string>{
                "--workers 1025 is outside the range 0 to 1024; using 1024",
                "--body-timeout 0s is outside the range 10ms to 576h; using 10ms"}));
}

TEST(CommandLine, ReadsCountsAsCWritesThem) {
  const auto connections = [](const char* text) {
    return parsed<ServeCommand>({"serve", "--max-connections", text}).limits.connections;
  };
  EXPECT_EQ(connections("0x10"), 16U);
  EXPECT_EQ(connections("+5"), 5U);
  EXPECT_EQ(connections("-1"), 1'000'000U);
}

TEST(CommandLine, TellsAFlagOfTempoThatIsOffFromOneThatIsNotGiven) {
  const auto expand_env = [](std::vector<const char*> flags) {
    flags.insert(flags.begin(), "check");
    flags.push_back("file.yaml");
    return parsed<CheckCommand>(flags).options.tempo.expand_env;
  };
  EXPECT_EQ(expand_env({}), std::nullopt);
  EXPECT_EQ(expand_env({"--expand-env"}), true);
  EXPECT_EQ(expand_env({"--expand-env=false"}), false);
}

TEST(CommandLine, TakesOneTargetAtATime) {
  const auto check = parsed<CheckCommand>(
      {"check", "--target", "querier", "--target", "distributor,compactor", "file.yaml"});
  EXPECT_EQ(check.options.tempo.targets,
            (std::vector<std::string>{"querier", "distributor", "compactor"}));
  EXPECT_EQ(check.files, std::vector<std::string>{"file.yaml"});
}

TEST(CommandLine, LeavesTheServersDefaultsAlone) {
  const auto serve = parsed<ServeCommand>({"serve"});
  EXPECT_EQ(serve.limits.idle_timeout, server::Limits{}.idle_timeout);
  EXPECT_EQ(serve.limits.in_flight_bytes, server::Limits{}.in_flight_bytes);
}

TEST(CommandLine, NeedsNoFileToExplainAFinding) {
  EXPECT_EQ(parsed<CheckCommand>({"check", "--explain", "yaml/syntax"}).explain, "yaml/syntax");
}

TEST(CommandLine, ChecksTheCurrentDirectoryWithoutAFile) {
  EXPECT_EQ(std::get<CheckCommand>(parse({"check"}).value()).files, std::vector<std::string>{"."});
}

TEST(CommandLine, ListsEachCommandInTheHelp) {
  const auto help = parse({"--help"}).error().text;
  for (const auto* name : {"serve", "check", "review", "policy", "health", "version"})
    EXPECT_NE(help.find(std::string("  ") + name), std::string::npos) << name;
}

TEST(CommandLine, ReadsWhatCheckIsAskedFor) {
  const auto check =
      parsed<CheckCommand>({"check", "--values", "--format", "sarif", "--fail-on", "warning",
                            "--phase", "mutate", "--mode", "audit", "a.yaml", "-"});
  EXPECT_EQ(check.options.input, InputKind::helm_values);
  EXPECT_EQ(check.format, ReportFormat::sarif);
  EXPECT_EQ(check.fail_on, FailOn({FailCause::error, FailCause::outage, FailCause::warning}));
  EXPECT_EQ(check.options.phase, kube::Phase::mutate);
  EXPECT_EQ(check.policy.ceiling, policy::Mode::audit);
  EXPECT_EQ(check.files, (std::vector<std::string>{"a.yaml", "-"}));
}

TEST(CommandLine, ReadsTheVersionAndHowItFits) {
  const auto check = parsed<CheckCommand>({"check", "--tempo-version", "v2.10.5", "-"});
  ASSERT_TRUE(check.policy.tempo_version.has_value());
  EXPECT_EQ(check.policy.tempo_version->version, tempo::Version::v2_10_5);
}

TEST(CommandLine, GivesHelpOnTheStandardOutput) {
  const auto end = parse({"check", "--help"});
  ASSERT_FALSE(end.has_value());
  EXPECT_EQ(end.error().exit_code, 0);
}

using Wrong = TableTest<std::vector<const char*>>;

TEST_EACH_ROW(Wrong, EndsWithCode2AndAReason) {
  const auto end = parse(GetParam());
  ASSERT_FALSE(end.has_value());
  EXPECT_EQ(end.error().exit_code, 2);
  EXPECT_FALSE(end.error().text.empty());
}

ROWS(Table, Wrong,
     {std::vector<const char*>{}, std::vector<const char*>{"serve", "--drain-delay", "-1s"},
      std::vector<const char*>{"serve", "--drain-delay", "99999999999999999h"},
      std::vector<const char*>{"serve", "--max-body-bytes", "1e3"},
      std::vector<const char*>{"serve", "--workers", "-1"},
      std::vector<const char*>{"serve", "--max-headers", "many"},
      std::vector<const char*>{"review", "-"}, std::vector<const char*>{"policy"},
      std::vector<const char*>{"check", "--no-such-flag", "-"}});

}  // namespace
}  // namespace tempo_admission::app
