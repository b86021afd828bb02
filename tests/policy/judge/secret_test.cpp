#include <gmock/gmock.h>

#include "policy/review.hpp"
#include "tempo_admission/policy/webhooks.hpp"

namespace tempo_admission::policy::secret_test {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

// storage: {trace: {s3: {secret_key: hunter2, bukket: traces}}}
constexpr const char* with_a_typo =
    "c3RvcmFnZToge3RyYWNlOiB7czM6IHtzZWNyZXRfa2V5OiBodW50ZXIyLCBidWtrZXQ6IHRyYWNlc319fQ==";

Json secret(const char* field, const std::string& text) {
  auto object = config_map({}, "3.0.3");
  object["kind"] = "Secret";
  object.erase("data");
  object[field] = {{"tempo.yaml", text}};
  return object;
}

TEST(JudgeSecret, HasCodePathAndLineAndNothingOfTheFile) {
  const auto decision = validate(default_policy(), create(secret("data", with_a_typo)));
  EXPECT_EQ(decision.tempo_accepts, false);
  ASSERT_THAT(codes_of(decision), ElementsAre("config/unknown-field"));
  const auto& what = decision.findings.front().what;
  EXPECT_EQ(what.path, "storage.trace.s3.<redacted>");
  EXPECT_EQ(what.position.line, 1U);
  EXPECT_EQ(what.message, "an unknown field in tempo.yaml");
  EXPECT_EQ(what.hint, "");
  EXPECT_THAT(what.edits, IsEmpty());
  EXPECT_EQ(what.no_edits_because, "a Secret is never edited");
  EXPECT_THAT(decision.changes, IsEmpty());
}

TEST(JudgeSecret, HasNoWarningOfCredentials) {
  const auto good =
      "storage: {trace: {backend: s3, s3: {bucket: b, endpoint: e, secret_key: hunter2}}}";
  EXPECT_THAT(codes_of(validate(default_policy(), create(secret("stringData", good)))), IsEmpty());
}

TEST(JudgeSecret, KnowsNoTenants) {
  auto object = secret("stringData", "a: 1");
  object["stringData"] = {{"overrides.yaml", "overrides: {a: }"}};
  EXPECT_THAT(validate(default_policy(), create(object)).rules, IsEmpty());
}

std::vector<std::string> webhook_names(const std::string& rule_more) {
  const auto policy = policy_of(
      policy_text("configs:\n- name: config\n  selector: {}\n  key: tempo.yaml\n" + rule_more));
  std::vector<std::string> names;
  for (const auto& webhook : webhooks_for(policy).validating) names.push_back(webhook.name);
  return names;
}

TEST(JudgeSecret, IsSentWhereARuleAsksForIt) {
  EXPECT_THAT(webhook_names(""), ElementsAre("config.rule.tempo-admission.io"));
  EXPECT_THAT(webhook_names("  secrets: true\n"),
              ElementsAre("config.rule.tempo-admission.io", "config.secrets.tempo-admission.io"));
}

}  // namespace
}  // namespace tempo_admission::policy::secret_test
