// The examples of the findings about Services, ConfigMaps and manifests, as the page shows them:
// `check` reports what their declarations say.
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <memory>
#include <nlohmann/json.hpp>
#include <sstream>
#include <stdexcept>
#include <string>
#include <vector>

#include "cases.hpp"
#include "check/engine.hpp"
#include "check/input/subject.hpp"
#include "check/installations.hpp"
#include "finding_example.hpp"
#include "table.hpp"
#include "tempo_admission/admission/admitter.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/check.hpp"
#include "tempo_admission/policy/fetched.hpp"
#include "tempo_admission/policy/load_policy.hpp"

namespace tempo_admission::check::finding_examples_test {
namespace {

constexpr std::string_view object_before = "# the object before\n";
constexpr std::string_view object_of_review = "# sent to a webhook that reads ConfigMaps\n";

// An example that is a part of some values is tested in test_ways_around_tokens.py.
std::vector<const FindingInfo*> findings_of_manifests() {
  auto all =
      findings_of({"service/", "annotation/", "configmap/", "tempo/", "manifest/", "change/"});
  std::erase_if(
      all, [](const FindingInfo* info) { return !option(bad_example(*info), "part-of").empty(); });
  return all;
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
  if (documents.front().starts_with("# the policy\nextends:")) return head + documents.front();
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

// `old` is null for a new object.
std::string review_of(const Creation& object, const nlohmann::json& old) {
  const nlohmann::json request = {
      {"uid", "1"},
      {"operation", old.is_null() ? "CREATE" : "UPDATE"},
      {"kind", {{"group", object.group}, {"version", object.version}, {"kind", object.kind}}},
      {"resource",
       {{"group", object.group}, {"version", object.version}, {"resource", object.resource}}},
      {"name", object.name},
      {"namespace", object.namespace_name},
      {"userInfo", {{"username", "jane@example.com"}}},
      {"object", nlohmann::json::parse(object.object)},
      {"oldObject", old}};
  return dump(
      {{"apiVersion", "admission.k8s.io/v1"}, {"kind", "AdmissionReview"}, {"request", request}});
}

// The manifests; or the update that the last two documents are, if the first of them is the object
// before.
std::string input_of(const FindingExample& example) {
  std::string text = manifest_of(example);
  const auto documents = documents_of(example);
  const auto& old_text = documents[std::max<std::size_t>(documents.size(), 2) - 2];
  if (!old_text.starts_with(object_before)) return text;
  const auto after = read_manifests(text, LineIndex(text), "default");
  const auto before = read_manifests(old_text, LineIndex(old_text), "default");
  return review_of(std::get<Creation>(after->front().asked),
                   nlohmann::json::parse(std::get<Creation>(before->front().asked).object));
}

// The last document is written, and the others are stored.
Diagnostics diagnostics_of_review(const policy::Policy& policy, const FindingExample& example) {
  const std::string text = manifest_of(example);
  const auto subjects = read_manifests(text, LineIndex(text), "default");
  policy::Fetched fetched{.may_read_config_maps = true};
  for (const Subject& subject : *subjects) {
    const auto& object = std::get<Creation>(subject.asked);
    fetched.config_maps[object.name] = {.json = object.object};
  }
  const auto& written = std::get<Creation>(subjects->back().asked);
  nlohmann::json old;
  if (const std::string checksum = option(example, "stored-checksum"); !checksum.empty()) {
    old = nlohmann::json::parse(written.object);
    old["spec"]["template"]["metadata"]["annotations"].front() = checksum;
  }
  if (const std::string mounted = option(example, "stored-mount"); !mounted.empty()) {
    old = nlohmann::json::parse(written.object);
    old["spec"]["template"]["spec"]["volumes"][0]["configMap"]["name"] = mounted;
  }
  const std::string body = review_of(written, old);
  admission::Admitter admitter;
  const auto admission = admitter.admit(policy, kube::Phase::validate, {body}, nullptr,
                                        std::chrono::sys_seconds(), fetched);
  Diagnostics all;
  for (const auto& found : admission.decision.findings) all.push_back(found.what);
  return all;
}

Diagnostics diagnostics_found(const FindingExample& example) {
  policy::LoadOptions options;
  if (option(example, "mode") == "audit") options.ceiling = policy::Mode::audit;
  auto loaded = policy::load_policy(policy_of(example), options);
  if (!loaded) return loaded.error();
  if (documents_of(example).back().starts_with(object_of_review))
    return diagnostics_of_review(loaded->policy, example);
  const std::string text = input_of(example);
  if (const auto subjects = read_manifests(text, LineIndex(text), "default"); !subjects)
    return {subjects.error()};
  const bool validates = option(example, "phase") == "validate";
  const InstallationsIn installations({{"example", text}});
  const CheckOptions how{.phase = validates ? std::optional(kube::Phase::validate) : std::nullopt,
                         .installations = installations.all};
  const CheckRun run = check_texts(loaded->policy, how, {{"example", text}});
  if (!run.failures.empty()) throw std::runtime_error(run.failures.front());
  CheckReport report = run.report;
  const auto links = links_in({.installations = installations.survey().installations,
                               .external_references = installations.survey().external_references,
                               .of_releases = run.exposed_services});
  for (CheckResult& result : check_links(loaded->policy, how, links).results)
    report.results.push_back(std::move(result));
  check_failure_policies(loaded->policy, how, installations.survey().installations, report);
  check_installations(loaded->policy, how,
                      resolve_all(loaded->policy, how, {{"example", text}}).parts, report);
  Diagnostics all;
  for (const auto& result : report.results)
    for (const auto& found : result.findings) all.push_back(found.finding.what);
  return all;
}

// One a line.
std::string codes_found(const FindingExample& example) {
  std::string codes;
  for (const Diagnostic& found : diagnostics_found(example)) codes += found.code + "\n";
  return codes;
}

bool gives(const FindingExample& example, std::string_view code) {
  return ("\n" + codes_found(example)).find("\n" + std::string(code) + "\n") != std::string::npos;
}

using ManifestExamples = TableTest<const FindingInfo*>;

TEST_EACH_ROW(ManifestExamples, TheBadOneGivesTheCode) {
  EXPECT_TRUE(gives(bad_example(*GetParam()), GetParam()->code))
      << codes_found(bad_example(*GetParam()));
}

TEST_EACH_ROW(ManifestExamples, TheGoodOneGivesNothing) {
  EXPECT_EQ(codes_found(good_example(*GetParam())), "");
}

std::string name_of(const testing::TestParamInfo<const FindingInfo*>& info) {
  std::string name(info.param->code);
  for (char& c : name)
    if (c == '/' || c == '-') c = '_';
  return name;
}

ROWS(All, ManifestExamples, findings_of_manifests(), name_of);

TEST(ManifestMessages, AreAsRecorded) {
  const std::string record = record_of(findings_of_manifests(), diagnostics_found);
  EXPECT_EQ(record, expected_output("messages/manifest", record));
}

}  // namespace
}  // namespace tempo_admission::check::finding_examples_test
