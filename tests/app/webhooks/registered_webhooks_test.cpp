#include <gmock/gmock.h>

#include "app/webhooks/configuration.hpp"
#include "tempo_admission/policy/load_policy.hpp"

namespace tempo_admission::app::registered_webhooks_test {
namespace {

using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;

std::string configuration(const std::string& name, const std::string& resource) {
  return "kind: ValidatingWebhookConfiguration\nwebhooks:\n- name: " + name +
         "\n  clientConfig: {service: {namespace: own}}\n  rules:\n"
         "  - {apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: ['" +
         resource + "']}\n";
}

TEST(RegisteredWebhooks, AreReadAsTheyAreWritten) {
  const auto policy = policy::load_policy(*policy::preset("default")).value().policy;
  const auto webhooks = policy::webhooks_for(policy).validating;
  const nlohmann::ordered_json written = {
      {"kind", "ValidatingWebhookConfiguration"},
      {"webhooks", webhook_list(webhooks, kube::Phase::validate, {"own", "s", "", {}})}};
  const auto read = parse_registered_webhooks(yaml_text(written));
  ASSERT_TRUE(read);
  EXPECT_EQ(read->own_namespace, "own");
  const auto of_core_kinds = std::ranges::count(webhooks, "", &policy::Webhook::group);
  EXPECT_THAT(read->webhooks.validating, SizeIs(of_core_kinds));
  for (const auto& unsent : policy::unsent_requests(policy, read->webhooks))
    EXPECT_EQ(unsent.phase, kube::Phase::mutate) << describe(unsent);
}

TEST(RegisteredWebhooks, OfAnotherProgramDoNotCount) {
  const auto found = parse_registered_webhooks(configuration("w.example.com", "services"));
  ASSERT_TRUE(found);
  EXPECT_THAT(found->webhooks.validating, IsEmpty());
  EXPECT_EQ(found->own_namespace, "");
}

TEST(RegisteredWebhooks, ForEveryResourceAreOneForEachOfOurs) {
  const auto found = parse_registered_webhooks(configuration("w.tempo-admission.io", "*"));
  ASSERT_TRUE(found);
  EXPECT_THAT(found->webhooks.validating, SizeIs(3));  // services, configmaps, secrets
}

TEST(RegisteredWebhooks, AreMissedInAFileWithoutAConfiguration) {
  const auto found = parse_registered_webhooks("kind: Service\n");
  ASSERT_FALSE(found);
  EXPECT_THAT(found.error().message, HasSubstr("found none"));
}

}  // namespace
}  // namespace tempo_admission::app::registered_webhooks_test
