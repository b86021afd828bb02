#include "app/serve/worker_metrics.hpp"

#include <gtest/gtest.h>

#include <set>

namespace tempo_admission::app {
namespace {

TEST(LabelledCounters, GiveEveryCombinationACellOfItsOwn) {
  using Requests = LabelledCounters<request_labels>;
  std::set<Labels> seen;
  for (std::size_t index = 0; index < Requests::size; ++index)
    seen.insert(Requests::labels_of(index));
  EXPECT_EQ(seen.size(), Requests::size);
}

TEST(Histogram, PutsADurationIntoTheBucketThatHoldsIt) {
  Histogram histogram;
  histogram.observe(std::chrono::microseconds(50));
  histogram.observe(std::chrono::microseconds(51));
  histogram.observe(std::chrono::hours(1));
  EXPECT_EQ(histogram.in_bucket(0), 1U);
  EXPECT_EQ(histogram.in_bucket(1), 1U);
  EXPECT_EQ(histogram.in_bucket(Histogram::bounds.size()), 1U);
}

}  // namespace
}  // namespace tempo_admission::app
