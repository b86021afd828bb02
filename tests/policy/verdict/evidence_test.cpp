#include "tempo_admission/policy/evidence.hpp"

#include <gtest/gtest.h>

#include <string>

#include "policy/review.hpp"

namespace tempo_admission::policy {
namespace {

Enforcement enforced(const std::string& preset, EvidenceSet evidence, Write write = Write::stored) {
  const std::string head = "apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\nextends: ";
  return enforcement_of(evidence, policy_of(head + preset).model(), write);
}

TEST(Evidence, ADryRunIsRefusedOnlyForWhatItsRequestShows) {
  EXPECT_EQ(enforced("recommended", {}, Write::dry_run), Enforcement::by_severity);
  EXPECT_EQ(enforced("recommended", {Evidence::unverifiable}, Write::dry_run),
            Enforcement::confirm);
  EXPECT_EQ(enforced("recommended", {Evidence::workload}, Write::dry_run), Enforcement::warn);
  EXPECT_EQ(enforced("recommended", {Evidence::neighbour}, Write::dry_run), Enforcement::warn);
}

TEST(Evidence, AConfirmationIsNeededOnlyWithStrictUpdatesThatRefuseLosses) {
  const EvidenceSet evidence{Evidence::unverifiable};
  EXPECT_EQ(enforced("recommended", evidence), Enforcement::confirm);
  EXPECT_EQ(enforced("recommended\nstrictUpdates: false", evidence), Enforcement::by_severity);
  EXPECT_EQ(enforced("default\nstrictUpdates: true", evidence), Enforcement::by_severity);
}

TEST(Evidence, WithoutStrictUpdatesTheNeighbourCountsLikeAnUnknownChange) {
  EXPECT_EQ(enforced("default", {Evidence::neighbour}), Enforcement::warn);
  EXPECT_EQ(enforced("default\nseverity: {change/not-known: error}", {Evidence::neighbour}),
            Enforcement::by_severity);
}

TEST(Evidence, AReasonToWarnWinsOverAReasonToConfirm) {
  EXPECT_EQ(enforced("recommended", {Evidence::unverifiable, Evidence::undo}), Enforcement::warn);
}

}  // namespace
}  // namespace tempo_admission::policy
