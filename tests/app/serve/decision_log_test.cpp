#include "app/serve/decision_log.hpp"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tempo_admission/policy/load_policy.hpp"

namespace tempo_admission::app::decision_log_test {
namespace {

class Lines final : public LogChannel {
 public:
  void append(std::string_view lines) override { text += lines; }
  std::string text;
};

class DecisionLogTest : public testing::Test {
 protected:
  nlohmann::json logged(const admission::Admission& admission) {
    lines_->text.clear();
    DecisionLog(lines_, true).write(policy_, kube::Phase::mutate, admission, {});
    return nlohmann::json::parse(lines_->text);
  }

  policy::Policy policy_ = policy::load_policy(*policy::preset("default")).value().policy;
  std::shared_ptr<Lines> lines_ = std::make_shared<Lines>();
};

TEST_F(DecisionLogTest, NamesPatchedKeysButNeverTheirValues) {
  admission::Admission admission;
  admission.decision.patch = {
      {"/metadata/annotations", std::map<std::string, std::string>{{"a.example/key", "value"}}}};
  EXPECT_EQ(logged(admission)["patchKeys"], nlohmann::json::array({"a.example/key"}));
  EXPECT_EQ(lines_->text.find("value"), std::string::npos);
}

TEST_F(DecisionLogTest, ListsTwentyFindingsAndCountsAll) {
  admission::Admission admission;
  admission.decision.findings.resize(50);
  const auto line = logged(admission);
  EXPECT_EQ(line["findings"].size(), 20U);
  EXPECT_EQ(line["findingCount"], 50);
}

TEST_F(DecisionLogTest, SaysWhyARequestWasNotDecided) {
  admission::Admission admission;
  admission.http_status = 400;
  admission.error = "not a review";
  const auto line = logged(admission);
  EXPECT_EQ(line["status"], 400);
  EXPECT_EQ(line["error"], "not a review");
  EXPECT_FALSE(line.contains("outcome"));
}

TEST_F(DecisionLogTest, IsEmptyWhereDecisionsAreNotWantedButForErrorsOfOurs) {
  DecisionLog log(lines_, false);
  log.write(policy_, kube::Phase::mutate, {}, {});
  EXPECT_EQ(lines_->text, "");
  log.write_fault(kube::Phase::mutate);
  EXPECT_EQ(nlohmann::json::parse(lines_->text)["level"], "error");
}

}  // namespace
}  // namespace tempo_admission::app::decision_log_test
