#include "check/judge/unfinished_fixes.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>
#include "check/engine.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/policy/load_policy.hpp"

namespace tempo_admission::check::unfinished_fixes_test {
namespace {

TEST(UnfinishedFixes, BelongToTheObjectAbove) {
  const std::string head =
      "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, labels: {app.kubernetes.io/name: "
      "tempo}}\n"
      "data:\n  overrides.yaml: |\n    overrides: {}\n";
  const std::string text = head + "---\n" + head + "    # tempo-admission: remove it\n";
  const auto results = check_texts(policy::load_policy(*policy::preset("default")).value().policy,
                                   {}, {{"file", text}})
                           .report.results;
  EXPECT_TRUE(results.at(0).findings.empty());
  ASSERT_EQ(results.at(1).findings.size(), 1U);
  EXPECT_EQ(results[1].findings[0].in_file, (Position{14, 5}));
}

TEST(UnfinishedFixes, StartTheirLine) {
  EXPECT_TRUE(unfinished_fixes(LineIndex("a: 1  # tempo-admission: asks for this\n")).empty());
}

}  // namespace
}  // namespace tempo_admission::check::unfinished_fixes_test
