#include "tempo_admission/policy/not_judged.hpp"

#include <gtest/gtest.h>

#include "policy/review.hpp"

namespace tempo_admission::policy::not_judged_test {
namespace {

// "key: reason", one on a line.
std::string reasons(const Json& object, const Policy& policy = default_policy()) {
  const std::string json = create(object).dump();
  kube::JsonReader reader;
  const auto value = reader.read({json, 0});
  EXPECT_TRUE(value);
  const auto request = kube::decode_review(*value);
  EXPECT_TRUE(request);
  std::string text;
  for (const auto& part : not_judged(policy, {*request}))
    text += part.key + ": " + part.reason + '\n';
  return text;
}

Json without_labels(Json object) {
  object["metadata"].erase("labels");
  return object;
}

Json in_namespace(Json object, const std::string& name) {
  object["metadata"]["namespace"] = name;
  return object;
}

TEST(NotJudged, IsEmptyForWhatARuleSelects) {
  EXPECT_EQ(reasons(overrides_map("overrides: {}")), "");
  EXPECT_EQ(reasons(service("distributor")), "");
  EXPECT_EQ(reasons(gossip_ring()), "");
  EXPECT_EQ(reasons(service("gateway")), "");
}

TEST(NotJudged, IsEmptyForWhatIsNotTempos) {
  EXPECT_EQ(reasons(without_labels(config_map({{"nginx.conf", ""}}))), "");
  auto other = without_labels(service("x"));
  other["metadata"]["name"] = "loki";
  EXPECT_EQ(reasons(other), "");
}

TEST(NotJudged, NamesTheLabelThatARuleNeeds) {
  auto made = without_labels(overrides_map("overrides: {}"));
  made["metadata"]["name"] = "runtime";
  EXPECT_EQ(reasons(made),
            "overrides.yaml: rule 'overrides' needs the label app.kubernetes.io/name: tempo\n");
}

TEST(NotJudged, NamesKeysThatNoRuleIsFor) {
  EXPECT_EQ(reasons(config_map({{"tempo.yml", ""}, {"overrides.yaml", ""}})),
            "tempo.yml: no rule covers this key\n");
}

TEST(NotJudged, KnowsTheKeysOfThePolicyAndTheirGzip) {
  auto packed = without_labels(config_map(Json::object()));
  packed["binaryData"] = {{"tenants.yaml.gz", ""}};
  EXPECT_EQ(reasons(packed),
            "tenants.yaml.gz: rule 'declared-tenants' needs the label "
            "tempo-admission.io/tenants: true\n");
}

TEST(NotJudged, SaysWhatIsExempt) {
  const std::string why = ": the policy exempts this namespace or user\n";
  EXPECT_EQ(reasons(in_namespace(overrides_map(""), "kube-system")), "overrides.yaml" + why);
}

TEST(NotJudged, SaysWhichRuleIsOffOrForOtherObjects) {
  const auto policy_with = [](const std::string& rest) {
    return policy_of(
        policy_text("mode: enforce\ntenants: [{name: a, key: overrides.yaml, format: "
                    "overrides, " +
                    rest + "}]\n"));
  };
  const std::string all = "selector: {matchLabels: {app.kubernetes.io/name: tempo}}";
  const auto object = overrides_map("");
  EXPECT_EQ(reasons(object, policy_with(all + ", mode: 'off'")),
            "overrides.yaml: rule 'a' is off\n");
  EXPECT_EQ(reasons(object, policy_with(all + ", namespaces: [x]")),
            "overrides.yaml: rule 'a' is for other namespaces\n");
  EXPECT_EQ(reasons(object, policy_with(all + ", names: [x]")),
            "overrides.yaml: rule 'a' is for other names\n");
}

TEST(NotJudged, IsEmptyForServicesBecauseTheyHoldNoSettings) {
  EXPECT_EQ(reasons(service("querier", Json::array({port("grpc", 9095)}))), "");
  EXPECT_EQ(reasons(without_labels(service("querier"))), "");
  EXPECT_EQ(reasons(in_namespace(gossip_ring(), "kube-system")), "");
}

}  // namespace
}  // namespace tempo_admission::policy::not_judged_test
