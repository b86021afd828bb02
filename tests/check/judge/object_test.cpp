#include "check/engine.hpp"

#include <gmock/gmock.h>

#include "check/installations.hpp"
#include "tempo_admission/policy/load_policy.hpp"

namespace tempo_admission::check::object_test {
namespace {

enum class RunningVersion : bool { given, stated };

using testing::IsEmpty;
using testing::SizeIs;

const std::string service =
    "apiVersion: v1\nkind: Service\nmetadata:\n  name: tempo-distributor\n"
    "  labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/component: distributor}\n"
    "spec:\n  ports: [{name: http-metrics, port: 3200}]\n";

struct Checked {
  std::optional<CheckResult> result;
  std::vector<Endpoint> endpoints;
};

Checked checked(const std::string& text, std::optional<kube::Phase> phase = std::nullopt) {
  const CheckRun run = check_texts(policy::load_policy(*policy::preset("default")).value().policy,
                                   {.phase = phase, .namespace_name = "tempo"}, {{"file", text}});
  const auto& results = run.report.results;
  return {results.empty() ? std::nullopt : std::optional(results.front()), run.endpoints};
}

TEST(JudgedObject, ValidatesTheServiceAsItWasPatched) {
  const auto found = checked(service);
  ASSERT_TRUE(found.result);
  EXPECT_FALSE(found.result->patch.empty());
  EXPECT_THAT(found.result->findings, IsEmpty());
  EXPECT_THAT(found.endpoints.at(0).scraped_by, testing::ElementsAre("annotations"));
}

TEST(JudgedObject, ValidatesTheServiceAsItIsInOnePhaseAlone) {
  const auto found = checked(service, kube::Phase::validate);
  ASSERT_TRUE(found.result);
  EXPECT_THAT(found.result->patch, IsEmpty());
  EXPECT_FALSE(found.result->findings.empty());
}

TEST(JudgedObject, ReportsOnceWhatBothPhasesFind) {
  auto text = service;
  text.insert(text.find("spec:"), "  annotations: {prometheus.io/port: http-metrics}\n");
  EXPECT_THAT(checked(text).result->findings, SizeIs(1));
}

TEST(JudgedObject, HasNoResultForWhatNoRuleSelects) {
  EXPECT_FALSE(checked("apiVersion: v1\nkind: Service\nmetadata: {name: a}\n").result);
}

TEST(JudgedObject, HasAResultForWhatTheApiServerWouldRefuse) {
  const auto found = checked(
      "apiVersion: v1\nkind: Service\n"
      "metadata: {name: a, annotations: {prometheus.io/scrape: true}}\n");
  ASSERT_TRUE(found.result);
  EXPECT_EQ(found.result->name, "a");
  EXPECT_FALSE(found.result->allowed());
  EXPECT_EQ(found.result->findings.front().finding.what.code, "manifest/not-a-string");
}

// What `check --upgrade 3.0` takes for the version that runs now, of a ConfigMap with this label.
std::optional<tempo::Version> upgraded_from(const std::string& label, RunningVersion running) {
  const std::string text =
      "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n  labels: {app.kubernetes.io/name: "
      "tempo, app.kubernetes.io/version: \"" +
      label + "\"}\ndata: {overrides.yaml: 'overrides: {}'}\n";
  const std::string pod =
      "apiVersion: v1\nkind: Pod\nmetadata: {name: b}\nspec:\n  volumes: [{name: c, configMap: "
      "{name: a}}]\n  containers:\n  - {image: 'grafana/tempo:2.9.1', args: [-config.file=/c], "
      "volumeMounts: [{name: c}]}\n";
  const InstallationsIn installations({{"map", text}, {"pod", pod}});
  const CheckRun run =
      check_texts(policy::load_policy(*policy::preset("default")).value().policy,
                  {.namespace_name = "tempo",
                   .tempo = {.version = tempo::ParsedVersion{.version = tempo::Version::v3_0},
                             .upgraded_from = tempo::Version::v2_10},
                   .names_running_version = running == RunningVersion::given,
                   .installations = installations.all},
                  {{"map", text}});
  return run.report.results.at(0).upgraded_from;
}

TEST(JudgedObject, UpgradesFromTheVersionOfTheImage) {
  EXPECT_EQ(upgraded_from("2.9.0", RunningVersion::stated), tempo::Version::v2_9_1);
  EXPECT_EQ(upgraded_from("main", RunningVersion::stated), tempo::Version::v2_9_1);
  EXPECT_EQ(upgraded_from("2.10.1", RunningVersion::stated), tempo::Version::v2_9_1);
  EXPECT_EQ(upgraded_from("3.0.3", RunningVersion::stated), tempo::Version::v2_9_1);
  EXPECT_EQ(upgraded_from("2.9.0", RunningVersion::given), tempo::Version::v2_10);
}

TEST(JudgedObject, MapsPositionsToTheManifest) {
  const auto found = checked(
      "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n"
      "  labels: {app.kubernetes.io/name: tempo}\ndata:\n  overrides.yaml: |\n"
      "    overrides:\n      a: 5\n");
  ASSERT_TRUE(found.result);
  EXPECT_FALSE(found.result->allowed());
  EXPECT_EQ(found.result->findings.front().in_file, (Position{9, 10}));
}

}  // namespace
}  // namespace tempo_admission::check::object_test
