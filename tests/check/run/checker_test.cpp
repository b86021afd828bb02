#include "check/run/checker.hpp"

#include <gmock/gmock.h>

#include "check/installations.hpp"
#include "tempo_admission/policy/load_policy.hpp"

namespace tempo_admission::check::checker_test {
namespace {

enum class RunningVersion : bool { given, stated };

using testing::IsEmpty;
using testing::SizeIs;

const std::string service =
    "apiVersion: v1\nkind: Service\nmetadata:\n  name: tempo-distributor\n"
    "  labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/component: distributor}\n"
    "spec:\n  ports: [{name: http-metrics, port: 3200}]\n";

Checked checked(const std::string& text, std::optional<kube::Phase> phase = std::nullopt) {
  const LineIndex lines(text);
  Checker checker(policy::load_policy(*policy::preset("default")).value().policy, {.phase = phase});
  return checker.check(read_manifests(text, lines, "tempo")->front(), lines).value();
}

TEST(Checker, ValidatesTheServiceAsItWasPatched) {
  const auto found = checked(service);
  ASSERT_TRUE(found.result);
  EXPECT_FALSE(found.result->patch.empty());
  EXPECT_THAT(found.result->findings, IsEmpty());
  EXPECT_THAT(found.monitoring_object, testing::HasSubstr("prometheus.io/scrape"));
}

TEST(Checker, ValidatesTheServiceAsItIsInOnePhaseAlone) {
  const auto found = checked(service, kube::Phase::validate);
  ASSERT_TRUE(found.result);
  EXPECT_THAT(found.result->patch, IsEmpty());
  EXPECT_FALSE(found.result->findings.empty());
}

TEST(Checker, ReportsOnceWhatBothPhasesFind) {
  auto text = service;
  text.insert(text.find("spec:"), "  annotations: {prometheus.io/port: http-metrics}\n");
  EXPECT_THAT(checked(text).result->findings, SizeIs(1));
}

TEST(Checker, HasNoResultForWhatNoRuleSelects) {
  EXPECT_FALSE(checked("apiVersion: v1\nkind: Service\nmetadata: {name: a}\n").result);
}

TEST(Checker, HasAResultForWhatTheApiServerWouldRefuse) {
  const auto found = checked(
      "apiVersion: v1\nkind: Service\n"
      "metadata: {name: a, annotations: {prometheus.io/scrape: true}}\n");
  ASSERT_TRUE(found.result);
  EXPECT_EQ(found.result->name, "a");
  EXPECT_FALSE(found.result->allowed);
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
  const LineIndex lines(text);
  const InstallationsIn installations({{"map", text}, {"pod", pod}});
  Checker checker(policy::load_policy(*policy::preset("default")).value().policy,
                  {.namespace_name = "tempo",
                   .tempo = {.upgraded_from = tempo::Version::v2_10,
                             .version = tempo::ParsedVersion{.version = tempo::Version::v3_0}},
                   .names_running_version = running == RunningVersion::given,
                   .installations = installations.all});
  auto subjects = read_manifests(text, lines, "tempo");
  subjects->front().file = "map";
  return checker.check(subjects->front(), lines)->result->upgraded_from;
}

TEST(Checker, UpgradesFromTheVersionOfTheImage) {
  EXPECT_EQ(upgraded_from("2.9.0", RunningVersion::stated), tempo::Version::v2_9_1);
  EXPECT_EQ(upgraded_from("main", RunningVersion::stated), tempo::Version::v2_9_1);
  EXPECT_EQ(upgraded_from("2.10.1", RunningVersion::stated), tempo::Version::v2_9_1);
  EXPECT_EQ(upgraded_from("3.0.3", RunningVersion::stated), tempo::Version::v2_9_1);
  EXPECT_EQ(upgraded_from("2.9.0", RunningVersion::given), tempo::Version::v2_10);
}

TEST(Checker, MapsPositionsToTheManifest) {
  const auto found = checked(
      "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n"
      "  labels: {app.kubernetes.io/name: tempo}\ndata:\n  overrides.yaml: |\n"
      "    overrides:\n      a: 5\n");
  ASSERT_TRUE(found.result);
  EXPECT_FALSE(found.result->allowed);
  EXPECT_EQ(found.result->findings.front().in_file, (Position{9, 10}));
}

}  // namespace
}  // namespace tempo_admission::check::checker_test
