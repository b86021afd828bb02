#include "policy/judge/config_map_under_rule.hpp"

#include <gtest/gtest.h>

#include "policy/judge/files/files_of_write.hpp"
#include "policy/review.hpp"

namespace tempo_admission::policy::config_map_under_rule_test {
namespace {

// What the rule is told about an object that it selected before.
class NoLongerSelected : public testing::Test {
 protected:
  ConfigMapUnderRule after(const Json& review) {
    json_ = review.dump();
    request_ = *kube::decode_review(*reader_.read({json_, 0}));
    readings_.emplace(review_, effort_, Variables::literal);
    return {.review = review_,
            .rule = rule_,
            .request = request_,
            .readings = *readings_,
            .files = files_.emplace(review_, *readings_),
            .was_selected = true,
            .is_selected = false};
  }

  Policy policy_ = default_policy();
  TextRule rule_;
  std::string json_;
  kube::JsonReader reader_;
  kube::AdmissionRequest request_;
  Review review_{{request_}, policy_.model()};
  TextEffort effort_{review_};
  std::optional<ReviewReadings> readings_;
  std::optional<FilesOfWrite> files_;
};

TEST_F(NoLongerSelected, AfterAnUpdateItLeavesTheRuleAndIsStillJudged) {
  const auto object = config_map({{"a", "b"}});
  const auto config_map = after(update(object, object));
  EXPECT_TRUE(config_map.is_removed());
  EXPECT_TRUE(config_map.is_left());
  EXPECT_TRUE(config_map.judges_new());
  EXPECT_EQ(&config_map.announced(), &readings_->announced_after);
}

TEST_F(NoLongerSelected, AfterADeletionThereIsNothingNewToJudge) {
  const auto config_map = after(removal(policy::config_map({{"a", "b"}})));
  EXPECT_TRUE(config_map.is_removed());
  EXPECT_FALSE(config_map.is_left());
  EXPECT_FALSE(config_map.judges_new());
  EXPECT_EQ(&config_map.announced(), &readings_->announced_before);
}

std::optional<bool> joint(std::initializer_list<std::optional<bool>> answers) {
  TempoVerdict verdict;
  for (const auto answer : answers) verdict.add(answer, answer);
  return verdict.accepts;
}

TEST(TempoVerdict, IsTheWorstOfAll) {
  EXPECT_EQ(joint({true, true}), true);
  EXPECT_EQ(joint({true, std::nullopt}), std::nullopt);
  EXPECT_EQ(joint({false, std::nullopt, true}), false);
}

constexpr const char* good =
    "overrides:\n  a: {ingestion: {rate_limit_bytes: 1, burst_size_bytes: 1}}\n";

Policy only_3_0(const std::string& more = "") {
  return policy_of(
      policy_text("mode: enforce\ntempo: {versions: [\"3.0\"]}\ntenants:\n- name: r\n"
                  "  selector: {}\n  key: overrides.yaml\n  format: overrides\n" +
                  more));
}

bool is_allowed(const Policy& policy, const std::string& label, const std::string& label_before) {
  return validate(policy, update(overrides_map(good, label), overrides_map(good, label_before)))
      .allowed;
}

TEST(VersionsUnderRule, MayStayWhatTheyWere) {
  EXPECT_TRUE(is_allowed(only_3_0(), "2.9.0", "2.9.0"));
  EXPECT_FALSE(is_allowed(only_3_0(), "2.10.0", "2.9.0"));
}

TEST(VersionsUnderRule, MayNotStayWithoutTheRatchet) {
  EXPECT_FALSE(is_allowed(only_3_0("  ratchet: false\n"), "2.9.0", "2.9.0"));
}

TEST(VersionsUnderRule, OfADeletionAreThoseOfTheStoredObject) {
  const auto policy = policy_of(
      policy_text("mode: enforce\ntenants:\n- name: r\n  selector: {}\n  key: overrides.yaml\n"
                  "  format: overrides\n  deleteProtection: true\n"));
  const auto decision = validate(policy, removal(overrides_map(good, "2.10.1")));
  EXPECT_EQ(decision.tempo_version, tempo::Version::v2_10_1);
  EXPECT_EQ(decision.tempo_version_from, VersionSource::label);
}

}  // namespace
}  // namespace tempo_admission::policy::config_map_under_rule_test
