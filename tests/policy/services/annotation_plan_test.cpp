#include "policy/services/annotation_plan.hpp"

#include <gmock/gmock.h>

#include <optional>
#include <string>
#include <utility>

#include "policy/judge/review.hpp"
#include "policy/review.hpp"
#include "policy/services/service_write.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy::annotation_plan_test {
namespace {

using testing::IsEmpty;
using testing::SizeIs;

// The creation of a Service with these annotations, under one rule with these keys.
class Planned {
 public:
  Planned(const std::string& rule, const Json& annotations)
      : policy_(policy_of(
            policy_text("mode: enforce\nservices: [{name: r, selector: {}, " + rule + "}]\n"))) {
    Json object = service("querier");
    object["metadata"]["annotations"] = annotations;
    body_ = object.dump();
    request_.operation = kube::Operation::create;
    request_.namespace_name = "tracing";
    request_.object = kube::Object(*reader_.read({.bytes = body_, .slack = 0}));
    plan.emplace(write_.emplace(review_));
  }

  Decision handed_out() {
    Decision decision;
    decision.rules.emplace_back();
    std::move(*plan).move_patches_into(decision);
    return decision;
  }

 private:
  Policy policy_;
  std::string body_;
  kube::JsonReader reader_;
  kube::AdmissionRequest request_;
  Review review_{{.request = request_, .phase = kube::Phase::mutate}, policy_.model()};
  std::optional<ServiceWrite> write_;

 public:
  std::optional<AnnotationPlan> plan;
};

TEST(AnnotationPlan, AddsWhatIsMissingWithItsTemplateFilledIn) {
  Planned planned("annotations: {owner: '{{ namespace }}', kept: a}", {{"kept", "a"}});
  ASSERT_THAT(planned.plan->additions(), SizeIs(1));
  EXPECT_EQ(planned.plan->value_after_patch("owner"), "tracing");
  EXPECT_THAT(planned.plan->deviations(), IsEmpty());
  EXPECT_THAT(planned.handed_out().would_patch, IsEmpty());
}

TEST(AnnotationPlan, LeavesAClientsValueAndSaysThatItDiffers) {
  Planned planned("annotations: {owner: tracing}", {{"owner", "search"}});
  ASSERT_THAT(planned.plan->deviations(), SizeIs(1));
  EXPECT_EQ(planned.plan->deviations().front().value, "search");
  EXPECT_EQ(planned.plan->value_after_patch("owner"), "search");
  EXPECT_THAT(planned.handed_out().patch, IsEmpty());
}

TEST(AnnotationPlan, LeavesOutATemplateThatCannotBeFilledIn) {
  const Planned planned(R"(annotations: {owner: '{{ label "team" }}'})", Json::object());
  EXPECT_THAT(planned.plan->additions(), IsEmpty());
  ASSERT_THAT(planned.plan->deviations(), SizeIs(1));
  EXPECT_FALSE(planned.plan->deviations().front().desired_value.has_value());
}

TEST(AnnotationPlan, HoldsBackThePatchOfARuleThatOnlyAudits) {
  const Decision decision =
      Planned("mode: audit, annotations: {owner: a}", Json::object()).handed_out();
  EXPECT_THAT(decision.patch, IsEmpty());
  EXPECT_THAT(decision.would_patch, SizeIs(1));
}

TEST(AnnotationPlan, AddsNothingThatTheApiServerWouldRefuseAsTooLarge) {
  const Planned planned("annotations: {owner: tracing}", {{"a", std::string(262'140, 'x')}});
  EXPECT_THAT(planned.plan->additions(), IsEmpty());
  EXPECT_TRUE(planned.plan->overflow().has_value());
}

}  // namespace
}  // namespace tempo_admission::policy::annotation_plan_test
