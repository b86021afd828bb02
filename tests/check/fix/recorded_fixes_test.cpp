// What `check --fix` promises, on all recorded files of Tempo's users.
#include <gtest/gtest.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>
#include <string>

#include "check/engine.hpp"
#include "check/fix/fix.hpp"
#include "draws.hpp"
#include "recorded_text.hpp"
#include "table.hpp"
#include "tempo_admission/policy/load_policy.hpp"

namespace tempo_admission::check::recorded_fixes_test {
namespace {

using Json = nlohmann::json;

CheckOptions options_for(InputKind input, const std::string& version) {
  CheckOptions options;
  options.input = input;
  options.tempo.version = tempo::parse_version(version).value();
  return options;
}

class Fixer {
 public:
  Fixer(InputKind input, const std::string& version)
      : options_(options_for(input, version)),
        policy_(policy::load_policy(*policy::preset("default")).value().policy) {}

  CheckRun judge(const std::vector<NamedText>& texts) {
    return check_texts(policy_, options_, texts);
  }

  Fixed fix(const std::string& text) {
    return check::fix({{"f", text}}, [this](const auto& texts) { return judge(texts); });
  }

 private:
  CheckOptions options_;
  policy::Policy policy_;
};

// In a file that Tempo refuses, errors of other kinds may be hidden.
std::multiset<std::string> error_codes(const CheckRun& judged, bool only_refusals) {
  std::multiset<std::string> codes;
  for (const CheckResult& result : judged.report.results)
    for (const ReportedFinding& found : result.findings)
      if (const auto& what = found.finding.what;
          only_refusals ? what.tempo_rejects : what.severity == Severity::error)
        codes.insert(what.code);
  return codes;
}

struct Recording {
  const char* name;
  const char* file;
  InputKind input;
  std::string version;
};

const std::string newest(to_string(tempo::known_versions.back()));

using RecordedFixes = TableTest<Recording>;

TEST_EACH_ROW(RecordedFixes, AreDoneOnceAndBreakNothing) {
  Fixer fixer(GetParam().input, GetParam().version);
  std::istringstream lines(recorded_text("tempo/data/" + std::string(GetParam().file)));
  std::size_t changed = 0;
  Sample sample(GetParam().version == newest ? 1 : 0);
  for (std::string line; std::getline(lines, line);) {
    if (sample.skips_next()) continue;
    const auto recorded = Json::parse(line);
    if (!recorded.contains("yaml")) continue;
    const auto text = recorded["yaml"].get<std::string>();
    const Fixed once = fixer.fix(text);
    const auto& fixed = once.texts.front().text;
    ASSERT_EQ(fixed != text, once.count > 0) << text;
    if (fixed == text) continue;
    ++changed;
    const Fixed twice = fixer.fix(fixed);
    ASSERT_EQ(twice.texts.front().text, fixed) << "from:\n" << text;
    const bool was_refused = recorded["tempo"][GetParam().version] != "accept";
    ASSERT_TRUE(std::ranges::includes(error_codes(fixer.judge({{"f", text}}), was_refused),
                                      error_codes(once.judged, was_refused)))
        << text << "became\n"
        << fixed;
  }
  EXPECT_GT(changed, draws(25U, 100U));
}

ROWS(Files, RecordedFixes,
     {Recording{"Overrides210", "cases.jsonl.gz", InputKind::overrides, "2.10"},
      Recording{"OverridesNewest", "cases.jsonl.gz", InputKind::overrides, newest},
      Recording{"Config210", "config_cases.jsonl.gz", InputKind::config, "2.10"},
      Recording{"ConfigNewest", "config_cases.jsonl.gz", InputKind::config, newest}},
     [](const auto& info) { return std::string(info.param.name); });

}  // namespace
}  // namespace tempo_admission::check::recorded_fixes_test
