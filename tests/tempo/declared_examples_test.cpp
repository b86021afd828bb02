// The examples of the findings about declared tenants, as the page shows them: each gives what its
// declaration says.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "cases.hpp"
#include "finding_example.hpp"
#include "table.hpp"
#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/declared_tenants.hpp"
#include "tempo_admission/tempo/findings.hpp"

namespace tempo_admission::tempo::declared_examples_test {
namespace {

DeclaredTenantsSettings settings_of(const FindingExample& example) {
  DeclaredTenantsSettings settings;
  settings.backend = option(example, "backend");
  settings.allowed_admin_policies = list_option(example, "admin");
  settings.allowed_wildcard_policies = list_option(example, "wildcard");
  settings.secret_namespaces = list_option(example, "secret-namespaces");
  settings.now = parse_rfc3339(option(example, "now"));
  if (const auto days = option(example, "max-lifetime-days"); !days.empty())
    settings.max_lifetime = std::chrono::days(std::stoi(days));
  return settings;
}

// With a line break after each.
std::string codes_found(const FindingExample& example) {
  std::string codes;
  const auto text = example.text;
  for (const auto& found :
       judge_declared_tenants({{"tenants.yaml", text}}, settings_of(example)).diagnostics)
    codes += found.code + "\n";
  return codes;
}

using DeclaredExamples = TableTest<const FindingInfo*>;

TEST_EACH_ROW(DeclaredExamples, TheBadOneGivesTheCode) {
  EXPECT_NE(codes_found(bad_example(*GetParam())).find(std::string(GetParam()->code) + "\n"),
            std::string::npos);
}

TEST_EACH_ROW(DeclaredExamples, TheGoodOneDoesNot) {
  EXPECT_EQ(codes_found(good_example(*GetParam())).find(std::string(GetParam()->code) + "\n"),
            std::string::npos);
}

TEST_EACH_ROW(DeclaredExamples, TheBadOneHasTheDeclaredSeverity) {
  const auto text = bad_example(*GetParam()).text;
  const auto settings = settings_of(bad_example(*GetParam()));
  for (const auto& found : judge_declared_tenants({{"tenants.yaml", text}}, settings).diagnostics) {
    if (found.code != GetParam()->code) continue;
    EXPECT_EQ(found.severity, severity_of(GetParam()->effect));
  }
}

std::string name_of(const testing::TestParamInfo<const FindingInfo*>& info) {
  std::string name(info.param->code);
  for (char& c : name)
    if (c == '/' || c == '-') c = '_';
  return name;
}

TEST_EACH_ROW(DeclaredExamples, TheGoodOneGetsNoFindingOrIsMarkedAsAFragment) {
  const auto good = good_example(*GetParam());
  EXPECT_NE(codes_found(good).empty(), good.is_fragment);
}

ROWS(All, DeclaredExamples, findings_of({"declared/", "yaml/duplicate-key"}), name_of);

TEST(DeclaredMessages, AreAsRecorded) {
  const std::string record = record_of(
      findings_of({"declared/", "yaml/duplicate-key"}), [](const FindingExample& example) {
        return judge_declared_tenants({{"tenants.yaml", example.text}}, settings_of(example))
            .diagnostics;
      });
  EXPECT_EQ(record, expected_output("messages/declared", record));
}

}  // namespace
}  // namespace tempo_admission::tempo::declared_examples_test
