// `policy test`: holds a policy to the expected results of some writes.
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

// Prints each failure as it is found. Borrows the policy.
class TestSuite {
 public:
  TestSuite(const ChosenPolicy& chosen, const ReadyPolicy& ready, std::chrono::sys_seconds now)
      : chosen_(chosen), ready_(ready), now_(now) {}

  // Error: why the file cannot be run.
  Result<void, Lines> run_file(const std::string& file) {
    auto read = read_test_file(file);
    if (!read) return tl::unexpected(read.error());
    if (read->mode) require_mode(*read->mode, line_in(file, read->mode_position));
    for (policy::PolicyTest& test : read->tests) {
      const bool loses_config_maps = test.config_maps && !reads_config_maps_.value_or(true);
      if (loses_config_maps) test.config_maps.reset();
      if (!test.config_maps && reads_config_maps_.value_or(false)) test.config_maps.emplace();
      auto outcome = admission::run_test(policy_, test, now_);
      if (!outcome)
        return tl::unexpected(Lines{line_in(file, test.position) + outcome.error().message});
      Lines unmet = unmet_expectations(test, *outcome, ready_);
      if (!unmet.empty() && loses_config_maps)
        unmet.emplace_back("its configMaps were not read, because readConfigMaps.enabled is false");
      if (unmet.empty())
        ++passed_;
      else
        fail(line_in(file, test.position), test.name, unmet);
      runs_.push_back({.test = std::move(test), .outcome = *std::move(outcome)});
    }
    return {};
  }

  [[nodiscard]] Lines unexercised() const {
    return unexercised_parts(policy_, ready_, runs_, now_);
  }

  [[nodiscard]] std::size_t passed() const { return passed_; }
  [[nodiscard]] std::size_t failed() const { return failed_; }

 private:
  static std::string line_in(const std::string& file, Position position) {
    return file + ':' + std::to_string(position.line) + ": ";
  }

  // A policy file says nothing of the webhook's mode, and is tested as enforcing.
  void require_mode(policy::Mode wanted, const std::string& place) {
    const auto mode = webhook_mode(chosen_, ready_);
    const std::string actual(!mode && ready_.chart
                                 ? "no mode in the values"
                                 : to_string(mode.value_or(policy::Mode::enforce)));
    if (actual != to_string(wanted))
      fail(place, "the webhook's mode",
           {"expected: " + std::string(to_string(wanted)), "got:      " + actual});
  }

  void fail(const std::string& place, const std::string& name, const Lines& details) {
    ++failed_;
    print_line(place + "failed: " + name);
    for (const std::string& line : details) print_line("  " + line);
  }

  const ChosenPolicy& chosen_;
  const ReadyPolicy& ready_;
  policy::Policy policy_ = as_in_webhook(chosen_, ready_);
  std::optional<bool> reads_config_maps_ =
      ready_.chart.value_or(policy::ChartSettings()).reads_config_maps;
  std::chrono::sys_seconds now_;
  std::vector<FinishedTest> runs_;
  std::size_t passed_ = 0;
  std::size_t failed_ = 0;
};

void print_tested_mode(const ChosenPolicy& chosen, const ReadyPolicy& ready) {
  const auto mode = webhook_mode(chosen, ready);
  if (!mode && ready.chart)
    print_line(
        "These values set no mode, so they are tested as enforcing. The chart's default is audit.");
  if (mode && mode != policy::Mode::enforce)
    print_line("The mode is " + std::string(to_string(*mode)) +
               ", so nothing is patched or refused.");
}

}  // namespace

int run(const PolicyTestCommand& command) {
  const auto chosen = read_chosen_policy(command.policy);
  if (!chosen) return report_failure(chosen.error());
  const auto ready = compile_policy(chosen->text, chosen->choice);
  if (!ready) return report_failure(ready.error());
  if (const auto& chart = ready->chart; chart && chart->has_invalid_mode)
    return report_failure(ready->warnings);
  print_warnings(ready->warnings);
  print_tested_mode(*chosen, *ready);
  print_narrowing_selectors(*chosen, *ready);
  TestSuite suite(*chosen, *ready, command.now.value_or(now_in_seconds()));
  for (const std::string& file : command.files)
    if (const auto ran = suite.run_file(file); !ran) return report_failure(ran.error());
  const Lines unexercised = suite.unexercised();
  for (const std::string& part : unexercised) print_line("not exercised: " + part);
  print_line(
      std::to_string(suite.passed()) + " passed, " + std::to_string(suite.failed()) + " failed" +
      (unexercised.empty() ? "" : ", " + std::to_string(unexercised.size()) + " not exercised"));
  return suite.failed() > 0 || (command.requires_coverage && !unexercised.empty()) ? exit_findings
                                                                                   : exit_ok;
}

int run(const TestsSchemaCommand& /*command*/) {
  print_document(policy::policy_tests_schema());
  return exit_ok;
}

}  // namespace tempo_admission::app
