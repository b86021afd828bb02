#include "check/engine.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tempo_admission/policy/load_policy.hpp"

namespace tempo_admission::check::values_test {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::Pair;
using testing::SizeIs;
using testing::StartsWith;
using testing::UnorderedElementsAre;

CheckRun check(const std::string& values) {
  return check_texts(policy::load_policy(*policy::preset("default")).value().policy,
                     {.input = InputKind::helm_values}, {{"values.yaml", values}});
}

TEST(HelmValues, AreJudgedAsTheFileThatTheChartRenders) {
  const auto judged = check(
      "per_tenant_overrides:\n  team-a:\n    ingestion:\n      rate_limit_bytes: 1000\n"
      "      burst_size_bytes: 1000\n      max_trace: 5\n");
  ASSERT_EQ(judged.report.results.size(), 1U);
  const auto& result = judged.report.results.front();
  EXPECT_FALSE(result.allowed());
  EXPECT_EQ(result.file, "values.yaml");
  EXPECT_EQ(result.findings.front().finding.what.code, "overrides/unknown-field");
  EXPECT_EQ(result.findings.front().in_file, (Position{6, 7}));
}

TEST(HelmValues, ThatAreNotYamlFailTheRun) {
  const auto judged = check("a: [\n");
  EXPECT_THAT(judged.failures, ElementsAre(StartsWith("values.yaml:")));
  EXPECT_THAT(judged.report.results, IsEmpty());
}

std::vector<std::pair<std::string, Position>> findings_in(const std::string& values) {
  std::vector<std::pair<std::string, Position>> all;
  for (const auto& result : check(values).report.results) {
    for (const auto& found : result.findings)
      all.emplace_back(found.finding.what.code, found.in_file.value_or(Position()));
  }
  return all;
}

TEST(HelmValues, HavePartsOfTempoYamlWithUnknownFieldsAndWrongTypes) {
  using Found = std::pair<std::string, Position>;
  EXPECT_THAT(findings_in("tempo:\n  structuredConfig:\n    storage:\n      trace: {backends: s3}\n"
                          "    server: {http_listen_port: many}\n"),
              UnorderedElementsAre(Found("config/unknown-field", {4, 15}),
                                   Found("config/wrong-type", {5, 32})));
}

TEST(HelmValues, MayBeEscapedSoThatNoPlaceInTheFileIsKnown) {
  EXPECT_THAT(
      findings_in("tempo:\n  structuredConfig: {}\nconfig: \"multitenancy_enabeld: true\\n\"\n"),
      Contains(Pair("config/unknown-field", Position())));
}

TEST(HelmValues, MayHoldTheTextOfTempoYaml) {
  using Found = std::pair<std::string, Position>;
  const std::string config = "config: |\n  server: {http_listen_prt: 3200}\n";
  for (const char* chart : {"ingester: {replicas: 3}\n", "tempo: {storage: {}}\n"})
    EXPECT_THAT(findings_in(config + chart),
                UnorderedElementsAre(Found("config/unknown-field", {2, 12})));
}

TEST(HelmValues, HaveHintsAboutTheirOwnKeys) {
  const auto judged = check("tempo: {global_overrides: {ingestion_rate_limit_bytes: 5}}\n");
  EXPECT_EQ(judged.report.results.at(0).findings.at(0).finding.what.hint,
            "write them below 'tempo.global_overrides.defaults' in the scoped format, in sections "
            "such as 'ingestion'");
}

TEST(HelmValues, InASecretAreJudged) {
  const auto judged = check(
      "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData:\n  values.yaml: |\n"
      "    per_tenant_overrides: {team-a: {ingestion: {rate_limit_bytes: hunter2}}}\n"
      "    overrides: {defaults: {ingestion: {rate_limit_bytes: hunter2}}}\n");
  EXPECT_THAT(judged.report.results, SizeIs(2));
  for (const CheckResult& result : judged.report.results) {
    EXPECT_FALSE(result.allowed());
    EXPECT_EQ(result.kind, "Secret");
    EXPECT_TRUE(result.findings.at(0).in_file.has_value());
  }
}

TEST(HelmValues, HavePartsThatTheChartsOwnTempoRefuses) {
  using Found = std::pair<std::string, Position>;
  const std::string values = "chart: {name: tempo-distributed, version: ";
  const std::string part =
      "}\nvalues: {tempo: {structuredConfig: {compactor: {}}},\n"
      "  traces: {otlp: {grpc: {enabled: true}}},\n"
      "  storage: {trace: {backend: gcs, gcs: {bucket_name: spans}}}}\n";
  EXPECT_THAT(findings_in(values + "3.3.0" + part),
              UnorderedElementsAre(Found("config/unknown-field", {2, 37})));
  EXPECT_THAT(findings_in(values + "2.26.2" + part), IsEmpty());
}

// 3.0 has another reason than the versions before.
TEST(HelmValues, HavePartsThatEveryTempoRefuses) {
  using Found = std::pair<std::string, Position>;
  EXPECT_THAT(findings_in("tempo: {structuredConfig: {ingester: {foo: 1}}}\n"),
              UnorderedElementsAre(Found("config/unknown-field", {1, 39})));
}

TEST(HelmValues, AreNotBlamedForWhatTheChartAddsToAPart) {
  EXPECT_THAT(findings_in("tempo:\n  structuredConfig: {storage: {trace: {backend: s3}}}\n"),
              IsEmpty());
  EXPECT_THAT(findings_in("tempo:\n  structuredConfig:\n    server:\n"
                          "      http_listen_port: '{{ .Values.port }}'\n"),
              IsEmpty());
}

CheckRun check_release(const std::string& version, const std::string& values) {
  return check("chart: {name: tempo-distributed, version: " + version + "}\nvalues: {" + values +
               "}\n");
}

const std::string flat_tenant =
    "per_tenant_overrides: {a: {ingestion_rate_limit_bytes: 1, ingestion_burst_size_bytes: 1}}";

TEST(HelmValues, AreDeniedIfTheirImageRefusesThem) {
  const auto judged = check_release(
      "2.26.2", flat_tenant + ", tempo: {image: {tag: 3.0.0}, structuredConfig: {compactor: {}}}");
  ASSERT_THAT(judged.report.results, SizeIs(2));
  EXPECT_EQ(judged.report.results[0].tempo_version_from, policy::VersionSource::image);
  for (const CheckResult& result : judged.report.results) EXPECT_FALSE(result.allowed());
}

TEST(HelmValues, AreJudgedForTheirImageWhateverTheLabel) {
  const auto judged = check_release("3.3.0", flat_tenant + ", tempo: {image: {tag: 2.10.1}}");
  const CheckResult& result = judged.report.results.at(0);
  EXPECT_EQ(result.tempo_accepts, true);
  EXPECT_FALSE(result.allowed());  // the webhook goes by the label
  EXPECT_EQ(result.findings.back().finding.what.code, "manifest/webhook-refuses");
}

TEST(HelmValues, MayHaveVariablesIfTheirTempoExpandsThem) {
  const auto judged =
      check_release("2.26.2",
                    "global: {extraArgs: [-config.expand-env=true]}, "
                    "tempo: {structuredConfig: {server: {http_listen_port: '${PORT}'}}}, "
                    "per_tenant_overrides: {a: {ingestion: {rate_limit_bytes: '${RATE}'}}}");
  ASSERT_THAT(judged.report.results, SizeIs(2));
  for (const CheckResult& result : judged.report.results) EXPECT_TRUE(result.allowed());
}

}  // namespace
}  // namespace tempo_admission::check::values_test
