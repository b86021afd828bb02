// The examples of the findings about values, as the page shows them.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "cases.hpp"
#include "finding_example.hpp"
#include "helm/rendered.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::helm::finding_examples_test {
namespace {

Diagnostics changes_in(const FindingExample& example) {
  const std::vector<std::string> files{example.text};
  const auto chart = option(example, "chart");
  const auto at = chart.find('@');
  const auto all =
      rendered(files, chart.empty() ? ChartVersion{}
                                    : ChartVersion{chart.substr(0, at), chart.substr(at + 1)});
  EXPECT_TRUE(all.has_value()) << example.text;
  auto made = all->files;
  for (const PossibleConfigs& possible : all->configs) made.push_back(possible.back());
  Diagnostics changes;
  for (const TenantFile& file : made)
    changes.insert(changes.end(), file.changes.begin(), file.changes.end());
  return changes;
}

bool is_found(const FindingInfo& info, const FindingExample& example) {
  return std::ranges::count(changes_in(example), info.code, &Diagnostic::code) > 0;
}

TEST(Examples, ShowTheFindingAndItsAbsence) {
  for (const FindingInfo* info : findings_of({"values/"})) {
    EXPECT_TRUE(is_found(*info, bad_example(*info))) << info->code;
    EXPECT_FALSE(is_found(*info, good_example(*info))) << info->code;
  }
}

TEST(ValuesMessages, AreAsRecorded) {
  const std::string record = record_of(findings_of({"values/"}), changes_in);
  EXPECT_EQ(record, expected_output("messages/values", record));
}

}  // namespace
}  // namespace tempo_admission::helm::finding_examples_test
