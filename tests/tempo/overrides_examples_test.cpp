// The examples of the findings about overrides files, as the pages show them: each gives what its
// declaration says.
#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cases.hpp"
#include "finding_example.hpp"
#include "table.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/findings.hpp"
#include "tempo_admission/tempo/overrides.hpp"

namespace tempo_admission::tempo::overrides_examples_test {
namespace {

std::vector<const FindingInfo*> findings_with_examples() {
  auto found = findings_of({"yaml/", "env/", "overrides/"});
  // These come from a declaration, and from the size of a ConfigMap.
  for (const auto* other :
       {&code::yaml_duplicate_key, &code::overrides_apply_limit, &code::overrides_configmap_limit})
    std::erase(found, other);
  return found;
}

std::size_t number_option(const FindingExample& example, const std::string& name,
                          std::size_t otherwise) {
  const auto number = option(example, name);
  return number.empty() ? otherwise : std::stoul(number);
}

OverridesSettings settings_of(const FindingExample& example) {
  OverridesSettings settings;
  if (const auto parsed = parse_version(option(example, "version"))) {
    settings.version = parsed->version;
    settings.fit = parsed->fit;
  }
  if (const auto factor = option(example, "replication-factor"); !factor.empty())
    settings.replication_factor = std::stoi(factor);
  settings.expand_env = has_flag(example, "expand-env");
  settings.forwarders = list_option(example, "forwarders");
  settings.yaml.max_bytes = number_option(example, "textLimits.bytes", settings.yaml.max_bytes);
  settings.yaml.max_nodes = number_option(example, "textLimits.nodes", settings.yaml.max_nodes);
  settings.yaml.max_depth = number_option(example, "textLimits.depth", settings.yaml.max_depth);
  return settings;
}

// Replaces "\\xFF" by that byte.
std::string unescaped(const std::string& text) {
  std::string bytes;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const bool escape = text.compare(i, 2, "\\x") == 0;
    bytes += escape ? static_cast<char>(std::stoi(text.substr(i + 2, 2), nullptr, 16)) : text[i];
    if (escape) i += 3;
  }
  return bytes;
}

std::string text_of(const FindingExample& example) {
  return has_flag(example, "escaped") ? unescaped(example.text) : example.text;
}

struct Judged {
  Diagnostics diagnostics;
  std::optional<bool> tempo_accepts;
};

Judged judge(const FindingExample& example) {
  const auto text = text_of(example);
  auto settings = settings_of(example);
  Effort effort(number_option(example, "textLimits.steps", 100'000'000));
  settings.yaml.effort = &effort;
  auto judgement = judge_overrides(text, settings);
  return {std::move(judgement.diagnostics), judgement.tempo_accepts};
}

std::string codes_found(const FindingExample& example) {
  std::string codes;
  for (const auto& diagnostic : judge(example).diagnostics) codes += diagnostic.code + "\n";
  return codes;
}

bool gives(const FindingExample& example, std::string_view code) {
  return ("\n" + codes_found(example)).find("\n" + std::string(code) + "\n") != std::string::npos;
}

using OverridesExamples = TableTest<const FindingInfo*>;

TEST_EACH_ROW(OverridesExamples, TheBadOneGivesTheCode) {
  EXPECT_TRUE(gives(bad_example(*GetParam()), GetParam()->code))
      << codes_found(bad_example(*GetParam()));
}

TEST_EACH_ROW(OverridesExamples, TheGoodOneDoesNot) {
  EXPECT_FALSE(gives(good_example(*GetParam()), GetParam()->code))
      << codes_found(good_example(*GetParam()));
}

TEST_EACH_ROW(OverridesExamples, TempoLoadsTheGoodOne) {
  EXPECT_EQ(judge(good_example(*GetParam())).tempo_accepts, true);
}

TEST_EACH_ROW(OverridesExamples, TheBadOneHasTheDeclaredEffect) {
  for (const auto& found : judge(bad_example(*GetParam())).diagnostics) {
    if (found.code != GetParam()->code) continue;
    EXPECT_EQ(found.severity, severity_of(GetParam()->effect));
    EXPECT_EQ(found.tempo_rejects, is_refused(GetParam()->effect));
    EXPECT_EQ(found.tempo_fatal, fatal_of(GetParam()->effect));
  }
}

std::string name_of(const testing::TestParamInfo<const FindingInfo*>& info) {
  std::string name(info.param->code);
  for (char& c : name)
    if (c == '/' || c == '-') c = '_';
  return name;
}

TEST_EACH_ROW(OverridesExamples, TheGoodOneGetsNoFindingOrIsMarkedAsAFragment) {
  const auto good = good_example(*GetParam());
  EXPECT_NE(codes_found(good).empty(), good.is_fragment);
}

ROWS(All, OverridesExamples, findings_with_examples(), name_of);

TEST(OverridesMessages, AreAsRecorded) {
  const std::string record = record_of(findings_with_examples(), [](const FindingExample& example) {
    return judge(example).diagnostics;
  });
  EXPECT_EQ(record, expected_output("messages/overrides", record));
}

}  // namespace
}  // namespace tempo_admission::tempo::overrides_examples_test
