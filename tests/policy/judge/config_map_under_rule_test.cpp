#include "policy/judge/config_map_under_rule.hpp"

#include <gtest/gtest.h>

#include "policy/review.hpp"

namespace tempo_admission::policy::config_map_under_rule_test {
namespace {

// What the rule is told about an object that it selected before.
class NoLongerSelected : public testing::Test {
 protected:
  ConfigMapUnderRule after(const Json& review) {
    json_ = review.dump();
    request_ = *kube::decode_review(*reader_.read({json_, 0}));
    readings_.emplace(policy_.model(), request_, effort_, Variables::literal);
    return {.model = policy_.model(),
            .rule = rule_,
            .request = request_,
            .readings = *readings_,
            .now = {},
            .was_selected = true,
            .is_selected = false};
  }

  Policy policy_ = default_policy();
  TextEffort effort_{policy_.model()};
  TextRule rule_;
  std::string json_;
  kube::JsonReader reader_;
  kube::AdmissionRequest request_;
  std::optional<ReviewReadings> readings_;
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

}  // namespace
}  // namespace tempo_admission::policy::config_map_under_rule_test
