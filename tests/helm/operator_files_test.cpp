#include "tempo_admission/helm/operator_files.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "helm/rendered.hpp"

namespace tempo_admission::helm::operator_files_test {
namespace {

const std::string head =
    "apiVersion: tempo.grafana.com/v1alpha1\nkind: TempoStack\nmetadata: {name: a}\nspec:\n";

TEST(OperatorFiles, HaveTheTenantsAsTheOperatorWritesThem) {
  const std::vector<std::string> files{
      head +
      "  limits:\n"
      "    perTenant:\n"
      "      team-a:\n"
      "        ingestion: {maxBytesPerTrace: 5, maxTracesPerUser: 0}\n"
      "        query: {maxSearchDuration: 1h}\n"
      "  retention:\n"
      "    perTenant: {team-b: {traces: 48h}}\n"};
  const auto all = rendered(files);
  ASSERT_EQ(all->files.size(), 1U);
  const auto& file = all->files.front();
  EXPECT_EQ(file.kind, TenantFile::Kind::overrides);
  EXPECT_EQ(file.path, "TempoStack/a");
  EXPECT_EQ(file.text,
            "overrides:\n"
            "  team-a:\n"
            "    ingestion:\n"
            "      max_bytes_per_trace: 5\n"
            "      max_traces_per_user: 0\n"
            "    read:\n"
            "      max_search_duration: 1h\n"
            "  team-b:\n"
            "    compaction:\n"
            "      block_retention: 48h\n"
            "    ingestion: null\n");
  EXPECT_EQ(file.origin->in_file({4, 7}), (Position{8, 21}));
}

TEST(OperatorFiles, HaveExtraConfigMergedIntoTempoYaml) {
  const std::vector<std::string> files{
      "apiVersion: tempo.grafana.com/v1alpha1\nkind: TempoMonolithic\nmetadata: {name: a}\n"
      "spec: {extraConfig: {tempo: {server: {log_level: warn}}}}\n"};
  const auto all = rendered(files);
  const TenantFile& config = all->configs.at(0).back();
  EXPECT_EQ(config.kind, TenantFile::Kind::config);
  EXPECT_NE(config.text.find("  http_server_write_timeout: 30s\n  log_level: warn\n"),
            std::string::npos);
}

TEST(OperatorFiles, StartWhereTheResourceDoes) {
  const std::vector<std::string> files{"---\n" + head +
                                       "  retention: {perTenant: {a: {traces: 48h}}}\n"};
  EXPECT_EQ(rendered(files)->files.front().position, (Position{2, 1}));
}

TEST(OperatorFiles, HaveFieldsWithOtherNamesInTheResource) {
  EXPECT_EQ(in_words_of_operator("'rate_limit_bytes' is 0; write rate_limit_bytes: 5"),
            "'ingestionRateLimitBytes' is 0; write ingestionRateLimitBytes: 5");
  EXPECT_EQ(in_words_of_operator("ingestion_rate_limit_bytes"), "ingestion_rate_limit_bytes");
}

TEST(OperatorFiles, AreNoneOfAResourceWithoutTenants) {
  const std::vector<std::string> files{head + "  storageSize: 1Gi\n"};
  EXPECT_TRUE(rendered(files)->files.empty());
}

TEST(OperatorFiles, AreTheSameInAList) {
  std::string object =
      "{apiVersion: tempo.grafana.com/v1alpha1, kind: TempoStack, spec: {"
      "retention: {perTenant: {a: {traces: 1h}}}, extraConfig: {tempo: {overrides: {defaults: "
      "{}}}}}}";
  const auto alone = rendered({object});
  for (const std::string kind : {"TempoStackList", "List"}) {
    object.insert(0, "{apiVersion: v1, kind: " + kind + ", items: [").append("]}");
    const auto listed = rendered({object});
    ASSERT_EQ(listed->files.size(), 1U) << object;
    EXPECT_EQ(listed->files[0].text, alone->files.at(0).text);
    EXPECT_EQ(listed->configs.at(0).back().text, alone->configs.at(0).back().text);
  }
}

TEST(OperatorFiles, KnowWhereATenantIsInALaterDocument) {
  const auto all = rendered({"a: 1\n---\n" + head + "  limits:\n    perTenant:\n      a: {}\n"});
  EXPECT_EQ(all->files.at(0).origin->in_file({2, 3}), (Position{9, 7}));
}

}  // namespace
}  // namespace tempo_admission::helm::operator_files_test
