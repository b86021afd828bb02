#include "app/serve/repeated_warnings.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::app {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::SizeIs;

class RepeatedWarningsTest : public testing::Test {
 protected:
  // Returns the warnings that remain of one for the object with this name.
  std::vector<std::string> warn(std::string_view name, const std::string& text = "a mistake") {
    request_.name = name;
    std::vector<std::string> warnings{std::string(name) + ": " + text};
    repeated_.drop_from(warnings, request_, now_);
    return warnings;
  }

  void SetUp() override {
    request_.kind.group = "apps";
    request_.username = "alice";
    request_.object = kube::Object(reader_.read({json_}).value_or(kube::JsonValue()));
    ASSERT_THAT(warn("querier"), ElementsAre("querier: a mistake"));
  }

  std::string json_ = R"({"metadata": {"labels": {"app.kubernetes.io/instance": "lake"}}})";
  kube::JsonReader reader_;
  kube::AdmissionRequest request_;
  std::chrono::sys_seconds now_{std::chrono::days(20'000)};
  RepeatedWarnings repeated_;
};

TEST_F(RepeatedWarningsTest, DropsOnlyTheSameText) {
  EXPECT_THAT(warn("distributor"), IsEmpty());
  EXPECT_THAT(warn("distributor", "another mistake"), SizeIs(1));
}

TEST_F(RepeatedWarningsTest, WarnsALaterUpgradeAgain) {
  now_ += RepeatedWarnings::upgrade_duration - std::chrono::seconds(1);
  EXPECT_THAT(warn("distributor"), IsEmpty());
  now_ += std::chrono::seconds(1);
  EXPECT_THAT(warn("distributor"), SizeIs(1));
}

TEST_F(RepeatedWarningsTest, WarnsEachUser) {
  request_.username = "bob";
  EXPECT_THAT(warn("distributor"), SizeIs(1));
}

TEST_F(RepeatedWarningsTest, KeepsTheWarningsOfOtherKinds) {
  request_.kind.group = "";
  EXPECT_THAT(warn("distributor"), SizeIs(1));
}

}  // namespace
}  // namespace tempo_admission::app
