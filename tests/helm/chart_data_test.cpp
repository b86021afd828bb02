#include "helm/chart_data.hpp"

#include <gtest/gtest.h>

#include <string_view>
#include <tuple>

namespace tempo_admission::helm::chart_data_test {
namespace {

TEST(ChartData, KnowsWhichTempoAChartInstalls) {
  using Row = std::tuple<std::string_view, std::string_view, bool>;
  for (const auto& [label, tempo, is_known] :
       {Row{"tempo-1.7.3", "older than 2.4", false}, Row{"tempo-1.8.0", "2.4.2", true},
        Row{"tempo-1.23.3", "2.8.2", true}, Row{"tempo-distributed-1.61.3", "2.9.0", true},
        Row{"tempo-distributed-1.61.77", "2.9.0", false}, Row{"tempo-2.2.1", "2.10.6", true}}) {
    EXPECT_EQ(nearest_release(label)->tempo, tempo) << label;
    EXPECT_EQ(is_recorded(label), is_known) << label;
  }
}

}  // namespace
}  // namespace tempo_admission::helm::chart_data_test
