#include <gmock/gmock.h>

#include "policy/review.hpp"
#include "tempo_admission/policy/suppression.hpp"

namespace tempo_admission::policy::load_findings_test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

std::vector<std::string> errors_of(std::string_view rest) {
  const auto loaded = load_policy(policy_text(rest));
  std::vector<std::string> errors;
  if (!loaded)
    for (const auto& error : loaded.error()) errors.push_back(error.message);
  return errors;
}

std::vector<std::string> errors_of_one(const std::string& keys) {
  return errors_of("suppressions: [{" + keys + "}]\n");
}

TEST(LoadSuppressions, ReadsADateAsHelmWritesItToo) {
  for (const std::string until : {"2027-03-31", "\"2027-03-31\"", "2027-03-31T00:00:00Z"}) {
    const auto policy = policy_of(policy_text(
        "suppressions: [{code: overrides/no-rate-limit, reason: x, until: " + until + "}]\n"));
    ASSERT_EQ(suppressions(policy).size(), 1);
    EXPECT_EQ(suppressions(policy).front().until,
              std::chrono::sys_days(std::chrono::year{2027} / 3 / 31));
  }
}

TEST(LoadSuppressions, RefusesWhatStopsTempoOrCouldNotBeJudged) {
  EXPECT_THAT(errors_of_one("code: overrides/null-tenant, reason: x"),
              ElementsAre(HasSubstr("cannot be turned off: Tempo refuses such a file")));
  EXPECT_THAT(errors_of_one("code: yaml/too-costly, reason: x"),
              ElementsAre(HasSubstr("could not be judged")));
}

TEST(LoadSuppressions, WantsACodeThatExistsAndAReason) {
  EXPECT_THAT(errors_of_one("code: overrides/no-rate-limits, reason: x"),
              ElementsAre(HasSubstr("did you mean 'overrides/no-rate-limit'?")));
  EXPECT_THAT(errors_of_one("code: overrides/no-rate-limit"), ElementsAre("missing key 'reason'"));
  EXPECT_THAT(errors_of_one("code: overrides/no-rate-limit, reason: ''"),
              ElementsAre("'reason' must say why"));
  EXPECT_THAT(errors_of_one("code: overrides/no-rate-limit, reason: x, until: soon"),
              ElementsAre("'until' must be a date"));
}

TEST(LoadSeverities, SendsOffToTheSuppressions) {
  EXPECT_THAT(errors_of("severity: {overrides/no-rate-limit: off}\n"),
              ElementsAre("a finding is turned off under suppressions"));
}

}  // namespace
}  // namespace tempo_admission::policy::load_findings_test
