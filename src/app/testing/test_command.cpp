// `policy test`: checks that a policy gives the expected results for example writes.
#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/chosen_policy.hpp"
#include "app/command.hpp"
#include "app/commands.hpp"
#include "app/input_file.hpp"
#include "app/output.hpp"
#include "app/policy_source.hpp"
#include "app/testing/coverage.hpp"
#include "app/testing/expectations.hpp"
#include "app/testing/test_files.hpp"
#include "tempo_admission/admission/test_run.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/policy/load_policy.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/policy_tests.hpp"

namespace tempo_admission::app {
namespace {

// Runs test files, and prints each failure as it occurs. `chosen_policy` and `ready` must outlive
// it.
class TestSuite {
 public:
  TestSuite(const ChosenPolicy& chosen_policy, const ReadyPolicy& ready,
            std::chrono::sys_seconds now)
      : chosen_policy_(chosen_policy), ready_(ready), now_(now) {}

  // Returns an error if the file cannot be loaded or one of its tests cannot be run.
  Result<void, Lines> run_file(const std::string& file) {
    auto test_file = read_test_file(file);
    if (!test_file) return tl::unexpected(test_file.error());
    if (test_file->mode)
      expect_webhook_mode(*test_file->mode, location_prefix(file, test_file->mode_position));
    for (policy::PolicyTest& test : test_file->tests) {
      const bool ignores_config_maps = test.config_maps && !reads_config_maps_.value_or(true);
      if (ignores_config_maps) test.config_maps.reset();
      if (!test.config_maps && reads_config_maps_.value_or(false)) test.config_maps.emplace();
      auto outcome = admission::run_test(policy_, test, now_);
      if (!outcome)
        return tl::unexpected(
            Lines{location_prefix(file, test.position) + outcome.error().message});
      Lines unmet = unmet_expectations(test, *outcome, ready_);
      if (!unmet.empty() && ignores_config_maps)
        unmet.emplace_back(
            "its configMaps were not read, because these values turn readConfigMaps off");
      if (unmet.empty())
        ++passed_;
      else
        fail(location_prefix(file, test.position), test.name, unmet);
      runs_.push_back({.test = std::move(test), .outcome = *std::move(outcome)});
    }
    return {};
  }

  [[nodiscard]] Lines untested_policy_parts() const {
    return list_untested_policy_parts(policy_, ready_, runs_, now_);
  }

  [[nodiscard]] std::size_t passed() const { return passed_; }
  [[nodiscard]] std::size_t failed() const { return failed_; }

 private:
  static std::string location_prefix(const std::string& file, Position position) {
    return file + ':' + std::to_string(position.line) + ": ";
  }

  // Records a test failure unless the webhook's mode is `expected_mode`. A plain policy file does
  // not set that mode, and counts as `enforce`.
  void expect_webhook_mode(policy::Mode expected_mode, const std::string& location) {
    const auto mode = webhook_mode(chosen_policy_, ready_);
    const std::string actual(!mode && ready_.chart
                                 ? "no mode in the values"
                                 : to_string(mode.value_or(policy::Mode::enforce)));
    if (actual != to_string(expected_mode))
      fail(location, "the webhook's mode",
           {"expected: " + std::string(to_string(expected_mode)), "got:      " + actual});
  }

  void fail(const std::string& location, const std::string& name, const Lines& details) {
    ++failed_;
    print_line(location + "failed: " + name);
    for (const std::string& line : details) print_line("  " + line);
  }

  const ChosenPolicy& chosen_policy_;
  const ReadyPolicy& ready_;
  policy::Policy policy_ = as_in_webhook(chosen_policy_, ready_);
  std::optional<bool> reads_config_maps_ =
      ready_.chart ? std::optional(ready_.chart->reads_config_maps) : std::nullopt;
  std::chrono::sys_seconds now_;
  std::vector<FinishedTest> runs_;
  std::size_t passed_ = 0;
  std::size_t failed_ = 0;
};

void print_tested_mode(const ChosenPolicy& chosen_policy, const ReadyPolicy& ready) {
  const auto mode = webhook_mode(chosen_policy, ready);
  if (!mode && ready.chart)
    print_line(
        "These values set no mode, so they are tested as enforcing. The chart's default is audit.");
  if (mode && mode != policy::Mode::enforce)
    print_line("The mode is " + std::string(to_string(*mode)) +
               ", so nothing is patched or refused.");
}

}  // namespace

int run(const PolicyTestCommand& command) {
  const auto chosen_policy = read_chosen_policy(command.policy);
  if (!chosen_policy) return report_failure(chosen_policy.error());
  const auto ready = compile_policy(chosen_policy->text, chosen_policy->choice);
  if (!ready) return report_failure(ready.error());
  if (const auto& chart = ready->chart; chart && chart->has_invalid_mode)
    return report_failure(ready->warnings);
  print_warnings(ready->warnings);
  print_tested_mode(*chosen_policy, *ready);
  print_narrowing_selectors(*chosen_policy, *ready);
  TestSuite suite(*chosen_policy, *ready, command.now.value_or(now_in_seconds()));
  for (const std::string& file : command.files)
    if (const auto run_result = suite.run_file(file); !run_result)
      return report_failure(run_result.error());
  const Lines untested_policy_parts = suite.untested_policy_parts();
  for (const std::string& part : untested_policy_parts) print_line("not exercised: " + part);
  print_line(std::to_string(suite.passed()) + " passed, " + std::to_string(suite.failed()) +
             " failed" +
             (untested_policy_parts.empty()
                  ? ""
                  : ", " + std::to_string(untested_policy_parts.size()) + " not exercised"));
  return suite.failed() > 0 || (command.requires_coverage && !untested_policy_parts.empty())
             ? exit_findings
             : exit_ok;
}

int run(const TestsSchemaCommand& /*command*/) {
  print_document(policy::policy_tests_schema());
  return exit_ok;
}

}  // namespace tempo_admission::app
