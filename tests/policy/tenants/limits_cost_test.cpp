#include "policy/tenants/field_limits.hpp"

#include <gtest/gtest.h>

#include <vector>

namespace tempo_admission::policy::limits_cost_test {
namespace {

TEST(LimitsCost, IsNothingWithoutLimits) {
  EXPECT_EQ(steps_for_limits({}, std::vector<tempo::Tenant>(100)), 0U);
}

TEST(LimitsCost, CountsTheKeysThatAreSearchedForANull) {
  const std::vector<Limit> limits(10);
  tempo::Tenant tenant;
  const auto without_keys = steps_for_limits(limits, {&tenant, 1});
  tenant.written_keys.resize(50);
  EXPECT_GT(steps_for_limits(limits, {&tenant, 1}), without_keys);
}

}  // namespace
}  // namespace tempo_admission::policy::limits_cost_test
