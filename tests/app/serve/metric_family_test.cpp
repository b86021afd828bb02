#include "app/serve/metric_family.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tempo_admission::app::metric_family_test {
namespace {

TEST(MetricFamily, PutsAValueWhereItsTypeIsRead) {
  MetricsPage page;
  add(page.counter("a_total", "A."), {{"rule", "r"}}, 2);
  add(page.gauge("b", "B."), {}, 3);
  EXPECT_THAT(page.text(), testing::HasSubstr("# TYPE a_total counter\na_total{rule=\"r\"} 2\n"));
  EXPECT_THAT(page.text(), testing::HasSubstr("# TYPE b gauge\nb 3\n"));
}

TEST(MetricFamily, SumsHistogramsIntoCumulativeBucketsOfSeconds) {
  Histogram a;
  Histogram b;
  a.observe(std::chrono::microseconds(50));
  b.observe(std::chrono::microseconds(60));
  b.observe(std::chrono::seconds(2));
  MetricsPage page;
  auto& family = page.histogram("c_seconds", "C.");
  add_sum(family, {}, {&a, &b});
  const auto& histogram = family.metric.front().histogram;
  EXPECT_EQ(histogram.bucket.front().cumulative_count, 1U);
  EXPECT_EQ(histogram.bucket[1].cumulative_count, 2U);
  EXPECT_EQ(histogram.bucket.back().cumulative_count, 3U);
  EXPECT_DOUBLE_EQ(histogram.bucket.front().upper_bound, 50e-6);
  EXPECT_NEAR(histogram.sample_sum, 2.00011, 1e-9);
}

}  // namespace
}  // namespace tempo_admission::app::metric_family_test
