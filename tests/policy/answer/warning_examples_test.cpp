// The bad examples of the findings, as warnings to the caller.
#include <gmock/gmock.h>

#include "finding_example.hpp"
#include "policy/answer/answer.hpp"
#include "policy/answer/sentences.hpp"
#include "policy/review.hpp"
#include "table.hpp"
#include "tempo_admission/kube/status.hpp"
#include "tempo_admission/tempo/findings.hpp"

namespace tempo_admission::policy::warning_examples {
namespace {

using testing::HasSubstr;

struct Page {
  std::string prefix;  // of the codes
  std::string key;
  std::string format;
};

std::vector<std::string> bad_examples(const std::string& prefix) {
  std::vector<std::string> examples;
  for (const auto* info : findings_of({prefix})) examples.push_back(bad_example(*info).text);
  return examples;
}

// Everything that its examples may depend on is set to what gives the most findings.
Policy policy_for(const Page& page) {
  return policy_of(policy_text(
      "mode: warn\ntempo: {replicationFactor: 3, forwarders: [kafka]}\n"
      "tenants:\n- name: examples\n  selector: {matchLabels: {app.kubernetes.io/name: tempo}}\n"
      "  key: " +
      page.key + "\n  format: " + page.format + "\n"));
}

using WarningExamples = TableTest<Page>;

TEST_EACH_ROW(WarningExamples, NameTheObjectAndSayAllThatIsWrong) {
  const auto policy = policy_for(GetParam());
  const auto examples = bad_examples(GetParam().prefix);
  EXPECT_GE(examples.size(), 20);
  for (const std::string version : {"3.0.3", "2.10.1"})
    for (const auto& example : examples) {
      const auto decision =
          validate(policy, create(config_map({{GetParam().key, example}}, version)));
      for (const auto& finding : decision.findings) {
        const auto warning = caller_warnings({finding}, "traces-runtime").at(0);
        for (const std::string& clause : clauses_of(kube::clean_warning(finding.what.message)))
          EXPECT_THAT(warning, HasSubstr(clause.substr(1))) << example;  // It may get a capital.
        EXPECT_THAT(warning, HasSubstr(" traces-runtime: ")) << example;
      }
    }
}

ROWS(Pages, WarningExamples,
     {Page{"overrides/", "overrides.yaml", "overrides"},
      Page{"declared/", "tenants.yaml", "tenants"}},
     [](const auto& page) { return page.param.format; });

}  // namespace
}  // namespace tempo_admission::policy::warning_examples
