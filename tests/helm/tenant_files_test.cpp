#include "tempo_admission/helm/tenant_files.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "helm/rendered.hpp"

namespace tempo_admission::helm::tenant_files_test {
namespace {

TEST(TenantFiles, AreMergedAsHelmMerges) {
  const std::vector<std::string> files{
      "per_tenant_overrides:\n  a: {x: 1, y1: {z: 1}}\n  b: {}\n  c: {}\n",
      "per_tenant_overrides:\n  a: {x: 2, y1: {w: 2}}\n  b: null\n"};
  const auto all = rendered(files);
  // Helm 3.22 and 4.3 keep a null unless the chart's own values have the key.
  EXPECT_EQ(all->files.at(0).text,
            "overrides:\n  a:\n    x: 2\n    y1:\n      w: 2\n      z: 1\n  b: null\n  c: {}\n");
  const auto& origin = *all->files[0].origin;
  EXPECT_EQ(origin.in_file({3, 5}), (Position{6, 7}));
  EXPECT_EQ(origin.in_file({6, 7}), (Position{2, 18}));
  EXPECT_EQ(origin.in_file({7, 3}), (Position{7, 3}));
}

TEST(TenantFiles, WarnOnceOfDocumentsThatHelm3Ignores) {
  const std::vector<std::string> files{
      "per_tenant_overrides: {a: {}}\nprovisioner: {additionalTenants: [{name: a}]}\n"
      "---\nper_tenant_overrides: {b: null}\n"};
  const auto all = rendered(files);
  EXPECT_EQ(all->files.at(0).text, "overrides:\n  a: {}\n  b: null\n");
  EXPECT_EQ(changes_of(all->files[0]), (std::vector<std::string>{"values/second-document 3:1"}));
  EXPECT_TRUE(all->files.at(1).changes.empty());
}

TEST(TenantFiles, DoNotWarnOfTheDocumentsOfAHelmfile) {
  const std::vector<std::string> files{
      "environments: {default: {}}\n---\nreleases:\n- {chart: grafana/tempo-distributed, "
      "version: 1.61.3, values: [{per_tenant_overrides: {a: {}}}]}\n"};
  const auto all = rendered(files);
  EXPECT_TRUE(all->files.at(0).changes.empty());
}

TEST(TenantFiles, SayWhichFileCannotBeRead) {
  const std::vector<std::string> files{"a: 1\n", "b: [\n"};
  const auto all = rendered(files);
  ASSERT_FALSE(all.has_value());
  EXPECT_TRUE(all.error().message.starts_with("1:")) << all.error().message;
}

TEST(TenantFiles, HaveOneStringWhereTheValueIsOne) {
  const std::vector<std::string> files{"per_tenant_overrides: |\n  overrides:\n    a: {}\n"};
  const auto all = rendered(files);
  EXPECT_EQ(all->files.at(0).text, "overrides:\n  |\n    overrides:\n      a: {}\n");
  EXPECT_EQ(changes_of(all->files[0]), (std::vector<std::string>{"values/one-string 1:1"}));
}

TEST(TenantFiles, AreTheConfigThatTheChartPassesToTpl) {
  const std::vector<std::string> files{"config: |\n  compactor: {}\n"};
  const auto all = rendered(files, {"tempo", "1.24.4"});
  const TenantFile& file = all->configs.at(0).at(0);
  EXPECT_EQ(file.kind, TenantFile::Kind::config);
  EXPECT_EQ(file.text, "compactor: {}\n");
  EXPECT_EQ(file.origin->in_file({1, 1}), (Position{2, 3}));
}

TEST(TenantFiles, AreNotTheConfigOfAnotherChart) {
  const std::vector<std::string> files{"config: |\n  compactor: {}\n",
                                       "loki:\n  config: |\n    a: 1\n"};
  EXPECT_TRUE(rendered(files)->configs.empty());
}

TEST(TenantFiles, AreUnknownWhereTheConfigIsATemplate) {
  const std::vector<std::string> files{"config: |\n  compactor: {{ .Values.compactor }}\n"};
  const auto all = rendered(files, {"tempo-distributed", "2.0.0"});
  EXPECT_EQ(all->configs.at(0).at(0).text, "{}\n");
  EXPECT_EQ(all->unread.at(0).path, "config");
  EXPECT_EQ(all->unread[0].reason, "is a template; check what helm template prints");
}

constexpr const char* as_string = "overrides: |\n  overrides:\n    a: {}\n";

TEST(TenantFiles, AreTheStringItselfInOldCharts) {
  const std::vector<std::string> files{as_string};
  const auto all = rendered(files, {"tempo-distributed", "1.15.1"});
  EXPECT_EQ(all->files.at(0).text, "overrides:\n  a: {}\n");
  EXPECT_EQ(all->files[0].origin->in_file({2, 3}), (Position{3, 5}));
  EXPECT_TRUE(all->files[0].changes.empty());
}

TEST(TenantFiles, WarnOfTheStringWhereNobodySaysTheVersion) {
  const std::vector<std::string> files{as_string};
  const auto all = rendered(files);
  EXPECT_EQ(all->files.at(0).text, "overrides:\n  a: {}\n");
  EXPECT_EQ(changes_of(all->files[0]), (std::vector<std::string>{"values/one-string 1:1"}));
}

TEST(TenantFiles, AreUnknownWhereTheyAreATemplate) {
  const std::vector<std::string> files{"overrides: |\n  overrides: {{ .Values.x }}\n"};
  const auto all = rendered(files);
  EXPECT_TRUE(all->files.empty());
  EXPECT_EQ(all->unread.size(), 1U);
}

TEST(TenantFiles, NeedAStringInOldCharts) {
  const std::vector<std::string> files{"overrides: {a: {}}\n"};
  const auto all = rendered(files, {"tempo-distributed", "1.15.1"});
  EXPECT_EQ(changes_of(all->files.at(0)), (std::vector<std::string>{"values/not-rendered 1:1"}));
}

TEST(TenantFiles, AreEmptyWhereTheChartDoesNotLook) {
  const std::vector<std::string> files{"per_tenant_overrides: {a: {}}\n"};
  const auto all = rendered(files, {"tempo", "1.24.4"});
  EXPECT_EQ(all->files.at(0).text, "overrides: {}\n");
  EXPECT_EQ(changes_of(all->files[0]), (std::vector<std::string>{"values/ignored-key 1:1"}));
  EXPECT_EQ(all->files[0].changes[0].hint, "write the tenants as tempo.per_tenant_overrides");
}

TEST(TenantFiles, HaveAPlaceInASubchart) {
  const std::vector<std::string> files{
      "a: {tempo: {distributor: {}, tempo: {per_tenant_overrides: {a: {}}}}}\n"};
  const auto all = rendered(files);
  EXPECT_EQ(all->files.at(0).changes.at(0).hint,
            "write the tenants as a.tempo.per_tenant_overrides");
}

TEST(TenantFiles, AreTheSameOfFilesDocumentsAndTheListOfAHelmfile) {
  std::vector<std::string> files;
  std::string documents;
  std::string helmfile = "chart: grafana/tempo-distributed\nvalues:\n- more.yaml\n";
  for (const std::string tenants :
       {"a: {k: 1}", "a: {l: 2}, b: {k: 1}", "a: null", "a: {m: 3}", "a: {o: 4}, b: {l: 2}"}) {
    files.push_back("per_tenant_overrides: {" + tenants + "}\n");
    documents += "---\n" + files.back();
    helmfile += "- " + files.back();
  }
  for (const auto& all : {rendered(files), rendered({documents}), rendered({helmfile})}) {
    ASSERT_EQ(all->files.size(), 1U);
    EXPECT_EQ(all->files[0].text,
              "overrides:\n  a:\n    m: 3\n    o: 4\n  b:\n    k: 1\n    l: 2\n");
  }
}

}  // namespace
}  // namespace tempo_admission::helm::tenant_files_test
