// The examples of the findings about tempo.yaml, as the page shows them: each gives what its
// declaration says.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "cases.hpp"
#include "finding_example.hpp"
#include "table.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/config.hpp"
#include "tempo_admission/tempo/findings.hpp"

namespace tempo_admission::tempo::config_examples_test {
namespace {

FileResult judged(const FindingExample& example) {
  ConfigSettings settings;
  settings.expand_env = has_flag(example, "expand-env");
  if (const auto version = option(example, "version"); !version.empty()) {
    const auto parsed = parse_version(version);
    settings.version = parsed->version;
    settings.fit = parsed->fit;
  }
  if (const auto before = option(example, "upgrade-from"); !before.empty())
    settings.upgraded_from = parse_version(before)->version;
  if (const auto port = option(example, "exposed"); !port.empty())
    settings.containers = {{.name = "tempo", .ports = {{std::stoi(port), "a Service"}}}};
  if (has_flag(example, "container")) settings.containers = {{.name = "tempo"}};
  if (const auto path = option(example, "volume"); !path.empty())
    settings.containers = {{.name = "tempo",
                            .file_systems = {{.path = path, .volume = "volume 'traces'"}},
                            .has_released_image = true,
                            .user = ""}};
  if (const auto pods = option(example, "live-stores"); !pods.empty())
    settings.containers = {{"pods", {"-target=live-store"}, std::stoi(pods)}};
  return judge_config(example.text, settings);
}

const Diagnostic* find(const FileResult& judgement, std::string_view code) {
  const auto found = std::find_if(judgement.diagnostics.begin(), judgement.diagnostics.end(),
                                  [&](const Diagnostic& d) { return d.code == code; });
  return found == judgement.diagnostics.end() ? nullptr : &*found;
}

using ConfigExamples = TableTest<const FindingInfo*>;

TEST_EACH_ROW(ConfigExamples, TheBadOneGivesTheCodeWithTheDeclaredEffect) {
  const auto judgement = judged(bad_example(*GetParam()));
  const auto* found = find(judgement, GetParam()->code);
  ASSERT_NE(found, nullptr);
  EXPECT_EQ(found->severity, severity_of(GetParam()->effect));
  EXPECT_EQ(found->tempo_rejects, is_refused(GetParam()->effect));
  EXPECT_EQ(found->tempo_fatal, fatal_of(GetParam()->effect));
}

TEST_EACH_ROW(ConfigExamples, TheGoodOneIsLoadedAndDoesNot) {
  const auto judgement = judged(good_example(*GetParam()));
  EXPECT_EQ(judgement.tempo_accepts, true);
  EXPECT_EQ(find(judgement, GetParam()->code), nullptr);
}

TEST_EACH_ROW(ConfigExamples, TheGoodOneGetsNoFindingOrIsMarkedAsAFragment) {
  const auto good = good_example(*GetParam());
  EXPECT_NE(judged(good).diagnostics.empty(), good.is_fragment);
}

ROWS(All, ConfigExamples, findings_of({"config/"}), [](const auto& instance) {
  std::string name(instance.param->code);
  for (char& c : name)
    if (c == '/' || c == '-') c = '_';
  return name;
});

TEST(ConfigMessages, AreAsRecorded) {
  const std::string record = record_of(findings_of({"config/"}), [](const FindingExample& example) {
    return judged(example).diagnostics;
  });
  EXPECT_EQ(record, expected_output("messages/config", record));
}

}  // namespace
}  // namespace tempo_admission::tempo::config_examples_test
