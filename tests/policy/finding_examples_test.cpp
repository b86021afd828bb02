// The examples of the findings about policy files and of tenants under a policy's rules, as the
// page shows them: each gives what its declaration says.
#include <gtest/gtest.h>

#include <sstream>
#include <string>
#include <vector>

#include "cases.hpp"
#include "finding_example.hpp"
#include "review.hpp"
#include "table.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::policy::finding_examples_test {
namespace {

std::string name_of(const testing::TestParamInfo<const FindingInfo*>& info) {
  std::string name(info.param->code);
  for (char& c : name)
    if (c == '/' || c == '-') c = '_';
  return name;
}

// Whether the codes, one a line, have this one.
bool has(const std::string& codes, std::string_view code) {
  return ("\n" + codes).find("\n" + std::string(code) + "\n") != std::string::npos;
}

std::string codes_of_policy(const FindingExample& example) {
  const auto loaded = load_policy(example.text, {});
  std::string codes;
  for (const auto& found : loaded ? loaded->warnings : loaded.error()) codes += found.code + "\n";
  return codes;
}

using PolicyExamples = TableTest<const FindingInfo*>;

TEST_EACH_ROW(PolicyExamples, TheBadOneGivesTheCode) {
  EXPECT_TRUE(has(codes_of_policy(bad_example(*GetParam())), GetParam()->code))
      << codes_of_policy(bad_example(*GetParam()));
}

TEST_EACH_ROW(PolicyExamples, TheGoodOneLoadsWithoutAnyFinding) {
  EXPECT_EQ(codes_of_policy(good_example(*GetParam())), "");
}

ROWS(All, PolicyExamples, findings_of({"policy/"}), name_of);

std::string indented(const std::string& text) {
  std::string result;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) result += "  " + line + "\n";
  return result;
}

// With "tenants=101", the last line is a tenant named N and stands for 101 of them.
std::string text_of(const FindingExample& example, const std::string& document) {
  const auto count = option(example, "tenants");
  if (count.empty()) return document;
  const auto last = document.rfind("\n", document.size() - 2) + 1;
  const auto number = document.find('N', last);
  std::string text = document.substr(0, last);
  for (int i = 1; i <= std::stoi(count); ++i)
    text += document.substr(last, number - last) + std::to_string(i) + document.substr(number + 1);
  return text;
}

Policy policy_for(const FindingExample& example, const std::string& rule) {
  std::string head = "mode: enforce\n";
  if (has_flag(example, "expand-env")) head += "tempo: {expandEnv: true}\n";
  if (const auto nodes = option(example, "textLimits.nodes"); !nodes.empty())
    head += "textLimits: {nodes: " + nodes + "}\n";
  return policy_of(policy_text(head +
                               "tenants:\n- name: r\n  selector: {}\n  key: overrides.yaml\n"
                               "  format: overrides\n" +
                               indented(rule)));
}

Json review_for(const FindingExample& example, const std::vector<std::string>& documents) {
  const auto object = overrides_map(text_of(example, documents.back()));
  if (option(example, "operation") == "DELETE") return removal(object);
  auto review =
      documents.size() == 3 ? update(object, overrides_map(documents[1])) : create(object);
  const auto user = option(example, "user");
  return user.empty() ? review : as_user(std::move(review), user);
}

// The first document is the part of the rule; the last one the file; one between them the file
// before.
std::string codes_of_tenants(const FindingExample& example) {
  const auto documents = documents_of(example);
  const auto policy = policy_for(example, documents.front());
  std::string codes;
  for (const auto& code : codes_of(validate(policy, review_for(example, documents))))
    codes += code + "\n";
  return codes;
}

using TenantExamples = TableTest<const FindingInfo*>;

TEST_EACH_ROW(TenantExamples, TheBadOneGivesTheCode) {
  EXPECT_TRUE(has(codes_of_tenants(bad_example(*GetParam())), GetParam()->code))
      << codes_of_tenants(bad_example(*GetParam()));
}

TEST_EACH_ROW(TenantExamples, TheGoodOneDoesNot) {
  EXPECT_FALSE(has(codes_of_tenants(good_example(*GetParam())), GetParam()->code));
}

TEST_EACH_ROW(TenantExamples, TheGoodOneGetsNoFindingOrIsMarkedAsAFragment) {
  const auto good = good_example(*GetParam());
  EXPECT_NE(codes_of_tenants(good).empty(), good.is_fragment);
}

ROWS(All, TenantExamples, findings_of({"tenants/"}), name_of);

Diagnostics diagnostics_in(const Decision& decision) {
  Diagnostics all;
  for (const Finding& finding : decision.findings) all.push_back(finding.what);
  return all;
}

Diagnostics diagnostics_of_size(const FindingExample& example) {
  auto text = example.text;
  while (text.size() < std::stoul(option(example, "padded-to"))) text += "# a comment that pads\n";
  const auto policy = policy_of(
      policy_text("mode: enforce\ntenants:\n- name: r\n  selector: {}\n  key: overrides.yaml\n"
                  "  format: overrides\n"));
  return diagnostics_in(validate(policy, create(overrides_map(text))));
}

std::string codes_of_size(const FindingExample& example) {
  std::string codes;
  for (const auto& found : diagnostics_of_size(example)) codes += found.code + "\n";
  return codes;
}

using SizeExamples = TableTest<const FindingInfo*>;

TEST_EACH_ROW(SizeExamples, TheBadOneGivesTheCodeAndTheGoodOneDoesNot) {
  EXPECT_TRUE(has(codes_of_size(bad_example(*GetParam())), GetParam()->code));
  EXPECT_FALSE(has(codes_of_size(good_example(*GetParam())), GetParam()->code));
}

ROWS(All, SizeExamples, findings_of({"overrides/apply-limit", "overrides/configmap-limit"}),
     name_of);

TEST(PolicyMessages, AreAsRecorded) {
  const std::string record = record_of(findings_of({"policy/"}), [](const FindingExample& example) {
    const auto loaded = load_policy(example.text, {});
    return loaded ? loaded->warnings : loaded.error();
  });
  EXPECT_EQ(record, expected_output("messages/policy", record));
}

TEST(TenantsMessages, AreAsRecorded) {
  const std::string record =
      record_of(findings_of({"tenants/"}), [](const FindingExample& example) {
        const auto documents = documents_of(example);
        return diagnostics_in(
            validate(policy_for(example, documents.front()), review_for(example, documents)));
      });
  EXPECT_EQ(record, expected_output("messages/tenants", record));
}

TEST(SizeMessages, AreAsRecorded) {
  const std::string record = record_of(
      findings_of({"overrides/apply-limit", "overrides/configmap-limit"}), diagnostics_of_size);
  EXPECT_EQ(record, expected_output("messages/size", record));
}

}  // namespace
}  // namespace tempo_admission::policy::finding_examples_test
