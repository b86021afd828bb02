// The examples of the findings about Services, ConfigMaps and manifests, as the page shows them:
// `check` reports what their declarations say.
#include <gtest/gtest.h>

#include <algorithm>
#include <memory>
#include <nlohmann/json.hpp>
#include <sstream>
#include <string>
#include <vector>

#include "check/input/subject.hpp"
#include "check/installations.hpp"
#include "check/run/checker.hpp"
#include "check/run/neighbours.hpp"
#include "check/run/release.hpp"
#include "check/run/scraped_twice.hpp"
#include "check/run/unfinished_fixes.hpp"
#include "finding_example.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/load_policy.hpp"

namespace tempo_admission::check::finding_examples_test {
namespace {

constexpr std::string_view object_before = "# the object before\n";

std::vector<const FindingInfo*> findings_of_manifests() {
  return findings_of({"service/", "annotation/", "configmap/", "tempo/", "manifest/"});
}

std::string text_limits(const FindingExample& example) {
  const auto bytes = option(example, "textLimits.bytes");
  return bytes.empty() ? "" : "textLimits: {bytes: " + bytes + "}\n";
}

// The rule that the example comes with, as a policy, or the head of a policy for every ConfigMap;
// else the default policy.
std::string policy_of(const FindingExample& example) {
  const auto documents = documents_of(example);
  const std::string head = "apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\nmode: enforce\n";
  if (documents.front().starts_with("# the policy\n"))
    return head + documents.front() +
           "tenants:\n- name: rule\n  selector: {}\n  key: overrides.yaml\n"
           "  format: overrides\n";
  if (!documents.front().starts_with("# the rule\n"))
    return std::string(*policy::preset("default")) + text_limits(example);
  std::string text = head + "services:\n- name: rule\n  selector: {}\n";
  std::istringstream lines(documents.front());
  for (std::string line; std::getline(lines, line);) text += "  " + line + "\n";
  return text;
}

// What `check` reads: all documents but those that say under which circumstances.
std::string manifest_of(const FindingExample& example) {
  std::string text;
  for (const auto& document : documents_of(example)) {
    const bool is_given = document.starts_with("# the rule\n") ||
                          document.starts_with("# the policy\n") ||
                          document.starts_with(object_before);
    if (!is_given) text += (text.empty() ? "" : "---\n") + document;
  }
  const std::string padding = "PADDING";
  if (const auto size = option(example, "padded-to"); !size.empty())
    text.replace(text.find(padding), padding.size(), std::string(std::stoul(size), 'x'));
  return text;
}

// The update that the last two documents are, if the first of them is the object before.
Subject updated(Subject after, const FindingExample& example) {
  const auto documents = documents_of(example);
  const auto& old_text = documents[std::max<std::size_t>(documents.size(), 2) - 2];
  if (!old_text.starts_with(object_before)) return after;
  const auto before = read_manifests(old_text, LineIndex(old_text), "default");
  const auto& object = std::get<Creation>(after.asked);
  const nlohmann::json request = {
      {"uid", "1"},
      {"operation", "UPDATE"},
      {"kind", {{"group", object.group}, {"version", object.version}, {"kind", object.kind}}},
      {"resource",
       {{"group", object.group}, {"version", object.version}, {"resource", object.resource}}},
      {"name", object.name},
      {"namespace", object.namespace_name},
      {"userInfo", {{"username", "jane@example.com"}}},
      {"object", nlohmann::json::parse(object.object)},
      {"oldObject", nlohmann::json::parse(std::get<Creation>(before->front().asked).object)}};
  after.asked = dump(
      {{"apiVersion", "admission.k8s.io/v1"}, {"kind", "AdmissionReview"}, {"request", request}});
  return after;
}

// One a line.
std::string codes_found(const FindingExample& example) {
  policy::LoadOptions options;
  if (option(example, "mode") == "audit") options.ceiling = policy::Mode::audit;
  auto loaded = policy::load_policy(policy_of(example), options);
  if (!loaded) return "no policy: " + loaded.error().front().message;
  const auto file = std::make_shared<const SourceFile>(manifest_of(example));
  const auto& [text, lines] = *file;
  auto subjects = read_manifests(text, lines, "default");
  if (!subjects) return subjects.error().code + "\n";
  const bool validates = option(example, "phase") == "validate";
  const InstallationsIn installations({{"example", text}});
  Checker checker(std::move(loaded->policy),
                  {.phase = validates ? std::optional(kube::Phase::validate) : std::nullopt,
                   .installations = installations.all});
  CheckReport report;
  RenderedObjects rendered;
  Releases releases;
  for (auto& subject : *subjects) {
    subject.file = "example";
    checker.note_gateway(subject);
  }
  for (const auto& subject : *subjects) {
    const auto checked = checker.check(updated(subject, example), lines);
    if (!checked) return checked.error().message;
    rendered.add(checked->monitoring_object);
    if (!checked->result) continue;
    releases.add(subject, file, report.results.size());
    report.results.push_back(*checked->result);
  }
  note_unfinished_fixes(lines, report.results);
  note_double_scrapes(rendered.endpoints(), report);
  releases.check(checker, report);
  judge_links(installations.links, "default", report);
  std::string codes;
  for (const auto& result : report.results)
    for (const auto& found : result.findings) codes += found.finding.what.code + "\n";
  return codes;
}

bool gives(const FindingExample& example, std::string_view code) {
  return ("\n" + codes_found(example)).find("\n" + std::string(code) + "\n") != std::string::npos;
}

class ManifestExamples : public testing::TestWithParam<const FindingInfo*> {};

TEST_P(ManifestExamples, TheBadOneGivesTheCode) {
  EXPECT_TRUE(gives(bad_example(*GetParam()), GetParam()->code))
      << codes_found(bad_example(*GetParam()));
}

TEST_P(ManifestExamples, TheGoodOneGivesNothing) {
  EXPECT_EQ(codes_found(good_example(*GetParam())), "");
}

std::string name_of(const testing::TestParamInfo<const FindingInfo*>& info) {
  std::string name(info.param->code);
  for (char& c : name)
    if (c == '/' || c == '-') c = '_';
  return name;
}

INSTANTIATE_TEST_SUITE_P(All, ManifestExamples, testing::ValuesIn(findings_of_manifests()),
                         name_of);

}  // namespace
}  // namespace tempo_admission::check::finding_examples_test
