#include "policy/judge/files/readings.hpp"

#include <gtest/gtest.h>

#include "policy/review.hpp"

namespace tempo_admission::policy::readings_test {
namespace {

constexpr const char* tenant =
    "overrides:\n  a: {ingestion: {rate_limit_bytes: 1, burst_size_bytes: 1}}\n";

class ReadingsTest : public testing::Test {
 protected:
  void use(const Json& data, const std::string& policy = "") {
    policy_ = policy_of(policy_text(policy));
    json_ = config_map(data).dump();
    object_ = kube::Object(*reader_.read({json_, 0}));
    readings_.emplace(Review{{request_}, policy_.model()}, object_, effort_);
  }
  const tempo::OverridesJudgement& judged(const std::string& key, tempo::Version version) {
    return readings_->overrides(readings_->texts(key).front(), rule_, {.version = version});
  }

  Policy policy_{nullptr};
  std::string json_;
  kube::JsonReader reader_;
  kube::AdmissionRequest request_;
  kube::Object object_;
  Effort effort_{10'000'000};
  TextRule rule_;
  std::optional<Readings> readings_;
};

TEST_F(ReadingsTest, JudgeATextOnceForEachVersion) {
  use({{"a", tenant}});
  const auto& first = judged("a", tempo::Version::v3_0);
  EXPECT_EQ(&judged("a", tempo::Version::v3_0), &first);
  EXPECT_NE(&judged("a", tempo::Version::v2_10), &first);
}

TEST_F(ReadingsTest, ShareTheBytesOfThePolicyAmongAllTexts) {
  use({{"a", tenant}, {"b", tenant}}, "textLimits: {bytes: 100}\n");
  EXPECT_TRUE(judged("a", tempo::Version::v3_0).is_complete);
  EXPECT_FALSE(judged("b", tempo::Version::v3_0).is_complete);
}

TEST_F(ReadingsTest, SayThatAFileHasNoTenantsOnlyIfItWasRead) {
  use({{"empty", "overrides:\n"}, {"broken", "overrides: [\n"}, {"full", tenant}});
  const auto may_hold = [&](const std::string& key) {
    return may_hold_tenants(readings_->overrides(readings_->texts(key).front(), rule_, {}));
  };
  EXPECT_FALSE(may_hold("empty"));
  EXPECT_TRUE(may_hold("broken"));
  EXPECT_TRUE(may_hold("full"));
}

TEST_F(ReadingsTest, FindCredentialsInEncodedValuesToo) {
  use({{"a", tenant}});
  // Assembled here, so that secret scanners do not report this file.
  const std::string secret = std::string("glc") + "_AbCdEfGh12345678IjKlMnOp";
  EXPECT_EQ(readings_->secrets("plain", "x\ntoken = " + secret, false).size(), 1U);
  const char* encoded = "dG9rZW4gPSBnbGNfQWJDZEVmR2gxMjM0NTY3OElqS2xNbk9w";
  EXPECT_EQ(readings_->secrets("encoded", encoded, true).size(), 1U);
  EXPECT_TRUE(readings_->secrets("harmless", "x", false).empty());
}

}  // namespace
}  // namespace tempo_admission::policy::readings_test
