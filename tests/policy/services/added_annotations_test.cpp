#include "policy/services/added_annotations.hpp"

#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "policy/review.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/service_annotations.hpp"

namespace tempo_admission::policy::added_annotations_test {
namespace {

std::string record_of_two_keys() {
  const Policy policy = policy_of(policy_text(
      "mode: enforce\nservices: [{name: r, selector: {}, annotations: {owner: a, zone: b}}]\n"));
  Json object = service("querier");
  object["metadata"]["managedFields"] = Json::parse(R"([{"manager": "helm", "fieldsV1": {}}])");
  return patched(object, mutate(policy, create(object)).patch)["metadata"]["annotations"].at(
      std::string(added_annotation));
}

TEST(AddedAnnotations, NameTheRuleOnlyForTheValueThatItAdded) {
  const AddedAnnotations record(record_of_two_keys());
  EXPECT_EQ(record.rule_of("owner", "a"), "r");
  EXPECT_EQ(record.rule_of("owner", "b"), "");
  EXPECT_EQ(record.rule_of("other", "a"), "");
}

TEST(AddedAnnotations, DropLinesThatAreNotTheirs) {
  const std::string text = record_of_two_keys();
  EXPECT_EQ(AddedAnnotations("edited\n" + text + "\n\n").text(), text);
}

TEST(AddedAnnotations, ForgetAKeyThatIsGone) {
  AddedAnnotations record(record_of_two_keys());
  record.keep_if([](std::string_view key) { return key == "zone"; });
  EXPECT_FALSE(record.has("owner"));
  EXPECT_EQ(AddedAnnotations(record.text()).rule_of("zone", "b"), "r");
}

}  // namespace
}  // namespace tempo_admission::policy::added_annotations_test
