// chart_config/rendered.jsonl has the tempo.yaml that `helm template release CHART --values FILE`
// printed with Helm 3 and the real charts.
#include <gtest/gtest.h>

#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include "helm/rendered.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/value.hpp"
#include "tempo_admission/yaml/written_value.hpp"
#include "test_data.hpp"

namespace tempo_admission::helm::chart_config_test {
namespace {

std::ifstream recorded(const std::string& name) {
  return std::ifstream(test_data() / "helm/chart_config" / name);
}

TEST(ChartConfig, IsWhatHelmRenders) {
  auto lines = recorded("rendered.jsonl");
  int count = 0;
  for (std::string line; std::getline(lines, line); ++count) {
    const auto document = yaml::read(line);
    const auto helms = yaml::to_value(document->root()).value();
    auto file = recorded(text_at(helms, "values"));
    const std::vector<std::string> values{{std::istreambuf_iterator<char>(file), {}}};
    const std::string chart = text_at(helms, "chart");
    const auto dash = chart.rfind('-');
    const auto all = rendered(values, {chart.substr(0, dash), chart.substr(dash + 1)});
    EXPECT_EQ(all->configs.at(0).at(0).text, yaml::write_as_go(*find_path(helms, "config")).text)
        << chart;
  }
  EXPECT_EQ(count, 9);
}

}  // namespace
}  // namespace tempo_admission::helm::chart_config_test
