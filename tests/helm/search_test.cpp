// Where tenants are found. What each place means for a version is in charts_test.cpp.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "helm/installation.hpp"
#include "helm/rendered.hpp"
#include "table.hpp"

namespace tempo_admission::helm::search_test {
namespace {

struct Wrapper {
  const char* text;
  std::vector<std::string> paths;
  std::vector<std::string> assumed = {};
};

using EachWrapper = TableTest<Wrapper>;

TEST_EACH_ROW(EachWrapper, IsLookedInto) {
  const std::vector<std::string> files{GetParam().text};
  const auto all = rendered(files);
  ASSERT_TRUE(all.has_value()) << all.error().message;
  std::vector<std::string> paths;
  for (const TenantFile& file : all->files) {
    if (file.kind == TenantFile::Kind::config) continue;
    paths.push_back(file.path);
    EXPECT_NE(file.text.find("team-a"), std::string::npos) << file.text;
  }
  EXPECT_EQ(paths, GetParam().paths);
  EXPECT_EQ(all->assumed, GetParam().assumed);
}

constexpr const char* argo_object = R"(
apiVersion: argoproj.io/v1alpha1
kind: Application
spec:
  source:
    chart: tempo
    targetRevision: 1.21.1
    helm:
      valuesObject: {tempo: {per_tenant_overrides: {team-a: {}}}}
)";
constexpr const char* argo_text = R"(
apiVersion: argoproj.io/v1alpha1
kind: Application
spec:
  sources:
  - chart: tempo-distributed
    targetRevision: 1.61.*
    helm:
      values: |
        per_tenant_overrides:
          team-a: {}
)";
constexpr const char* k3s = R"(
apiVersion: helm.cattle.io/v1
kind: HelmChart
spec:
  chart: tempo
  version: 1.18.2
  valuesContent: |-
    tempo:
      overrides:
        team-a: {}
)";
constexpr const char* flux = R"(
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
spec: {url: https://grafana.github.io/helm-charts}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
spec:
  chart: {spec: {chart: tempo-distributed, version: "~1.20.0"}}
  values:
    global_overrides: {}
    overrides: {team-a: {}}
)";
constexpr const char* values_from = R"(
apiVersion: v1
kind: ConfigMap
metadata: {name: tempo-values}
data:
  values.yaml: |
    per_tenant_overrides:
      team-a: {}
)";
constexpr const char* values_from_secrets = R"(
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Secret
  stringData: {values.yaml: "per_tenant_overrides: {team-a: {}}"}
- apiVersion: v1
  kind: Secret
  data: {values.yaml: cGVyX3RlbmFudF9vdmVycmlkZXM6IHt0ZWFtLWE6IHt9fQo=}
)";
constexpr const char* umbrella = R"(
apiVersion: argoproj.io/v1alpha1
kind: Application
spec:
  source:
    chart: lgtm-distributed
    targetRevision: 3.0.1
    helm:
      valuesObject:
        tempo:
          ingester: {replicas: 3}
          per_tenant_overrides: {team-a: {}}
)";
constexpr const char* kustomize = R"(
helmCharts:
- name: tempo-distributed
  version: 2.26.2
  valuesInline: {per_tenant_overrides: {team-a: {}}}
)";
constexpr const char* helmfile = R"(
releases:
- chart: grafana/tempo-distributed
  version: 1.33.0
  values:
  - more.yaml
  - per_tenant_overrides: {team-a: {}}
)";
constexpr const char* other_charts = R"(
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
spec:
  chart: {spec: {chart: loki, version: 6.0.0}}
  values: {overrides: {team-a: {}}}
)";

ROWS(Table, EachWrapper,
     {Wrapper{argo_object, {"spec.source.helm.valuesObject.tempo.per_tenant_overrides"}},
      Wrapper{argo_text, {"spec.sources.0.helm.values.per_tenant_overrides"}},
      Wrapper{k3s, {"spec.valuesContent.tempo.overrides"}},
      Wrapper{flux, {"spec.values.overrides"}},
      Wrapper{values_from, {"data.values.yaml.per_tenant_overrides"}, {"tempo-distributed >=1.33"}},
      Wrapper{values_from_secrets,
              {"items.0.stringData.values.yaml.per_tenant_overrides",
               "items.1.data.values.yaml.per_tenant_overrides"},
              {"tempo-distributed >=1.33"}},
      Wrapper{umbrella, {"spec.source.helm.valuesObject.tempo.per_tenant_overrides"}},
      Wrapper{kustomize, {"helmCharts.0.valuesInline.per_tenant_overrides"}},
      Wrapper{helmfile, {"releases.0.values.per_tenant_overrides"}}, Wrapper{other_charts, {}},
      Wrapper{"a: {b: {c: {d: {e: {per_tenant_overrides: {team-a: {}}}}}}}",
              {"a.b.c.d.e.per_tenant_overrides"},
              {"tempo-distributed >=1.33"}},
      Wrapper{"tempo: {overrides: {team-a: {}}}", {"tempo.overrides"}, {"tempo <1.19"}},
      Wrapper{"overrides: {team-a: {}}", {"overrides"}, {"tempo-distributed >=1.15.2 <1.33"}},
      Wrapper{"global_overrides: {}\noverrides: {defaults: {}, team-a: {}}",
              {},
              {"tempo-distributed >=1.33"}},
      Wrapper{"loki: {overrides: {team-a: {}}}", {}},
      Wrapper{"provisioner: {additionalTenants: [{name: team-a}]}",
              {"provisioner.additionalTenants"},
              {"tempo-distributed >=1.32.6 <3"}}});

// The paths that the chart does not read.
std::vector<std::string> ignored_in(const std::string& values, ChartVersion chart = {}) {
  const std::vector<std::string> files{values};
  const auto all = rendered(files, std::move(chart));
  std::vector<std::string> paths;
  for (const TenantFile& file : all->files)
    if (file.text == "overrides: {}\n") paths.push_back(file.path);
  return paths;
}

constexpr const char* block = "tempo: {per_tenant_overrides: {a: {}}}\n";
using Paths = std::vector<std::string>;

TEST(Search, KnowsTheBlockThatTempoDistributedDoesNotReadTenantsFrom) {
  const Paths ignored{"tempo.per_tenant_overrides"};
  EXPECT_EQ(ignored_in(block, {"tempo-distributed", "2.26.2"}), ignored);
  EXPECT_EQ(ignored_in(std::string(block) + "ingester: {replicas: 3}\n"), ignored);
  EXPECT_EQ(ignored_in("tempo: {structuredConfig: {}, per_tenant_overrides: {a: {}}}\n"), ignored);
  EXPECT_EQ(ignored_in(std::string(block) + "persistence: {enabled: true}\n"), Paths());
}

TEST(Search, KnowsThatASubchartCanHaveTheNameOfTheBlock) {
  const ChartVersion chart{"tempo-distributed", "2.26.2"};
  const std::string tenants = ", per_tenant_overrides: {a: {}}}\n";
  EXPECT_EQ(ignored_in("tempo: {distributor: {replicas: 3}" + tenants, chart), Paths());
  EXPECT_EQ(ignored_in("tempo: {tempo: {structuredConfig: {}}" + tenants, chart), Paths());
  EXPECT_EQ(ignored_in("tempo: {ingester: {max_block_duration: 5m}" + tenants, chart),
            Paths{"tempo.per_tenant_overrides"});
}

// A file that names its chart has no umbrella around it.
TEST(Search, BelievesAFileThatNamesItsChart) {
  EXPECT_EQ(ignored_in("chart: {name: tempo-distributed, version: 2.26.2}\n"
                       "values: {tempo: {distributor: {}, per_tenant_overrides: {a: {}}}}\n"),
            Paths{"values.tempo.per_tenant_overrides"});
}

TEST(Search, SaysThatItDoesNotKnowWhoseConfigItIs) {
  const std::vector<std::string> files{"config: |\n  server: {}\n"};
  const auto all = rendered(files);
  ASSERT_EQ(all->unread.size(), 1U);
  EXPECT_EQ(all->unread[0].position, (Position{1, 1}));
}

TEST(Search, ListsADuplicateKeyThatHidesAllOfTempo) {
  const std::vector<std::string> files{"tempo: {per_tenant_overrides: {a: {b: 1}}}\ntempo: {}\n"};
  const auto all = rendered(files);
  ASSERT_EQ(all->unread.size(), 1U);
  EXPECT_EQ(all->unread[0].position, (Position{2, 1}));
}

const ChartVersion given{"tempo-distributed", "1.30.0"};

void expect_files(const std::string& values, std::size_t count) {
  EXPECT_EQ(rendered({values})->files.size(), count) << values;
  EXPECT_EQ(rendered({values}, given)->files.size(), count) << values;
}

std::string release(const std::string& chart, const std::string& name = "a") {
  return "{apiVersion: v1, kind: A, metadata: {name: " + name + "}, spec: {" + chart +
         ", values: &v {overrides: {a: {}}}, helm: {values: *v}}}";
}

TEST(Search, KnowsASubchartUnderAnyAliasByItsSettings) {
  expect_files("a: {traces: {otlp: {grpc: {}}}, overrides: {b: {}}}", 1);
  expect_files("a: {storage: {trace: {}}, overrides: {b: {}}}", 1);
  expect_files("a: {overrides: {b: {ingestion: {rate_limit_bytes: 1}}}}", 1);
  expect_files("a: {b: {overrides: {c: {max_traces_per_user: 1}}}}", 1);
}

TEST(Search, IgnoresOtherSubcharts) {
  expect_files(
      "logs: {distributor: {}, ingester: {replicas: 3}, overrides: {a: {ingestion_rate_mb: 1}}}",
      0);
  expect_files("loki: {overrides: {a: {ingestion: {rate_limit_bytes: 1}}}}", 0);
  expect_files("mimir: {provisioner: {additionalTenants: [{name: a}]}}", 0);
  expect_files("a: {config: {storage: {trace: {}}, overrides: {max_traces_per_user: 1}}}", 0);
}

TEST(Search, IgnoresReleasesOfOtherChartsWithoutAVersion) {
  for (const char* chart : {"chart: {spec: {chart: shop}}", "chart: {spec: {chart: ./charts/shop}}",
                            "chart: {name: shop}", "chart_ref: shop", "chartRef: {name: shop}",
                            "repoURL: 'oci://a/shop'", "repoURL: 'https://a/b', path: shop"})
    expect_files(release(chart), 0);
  expect_files(
      "{apiVersion: v1, kind: HelmChartConfig, metadata: {name: shop}, spec: {valuesContent: "
      "'overrides: {a: {}}'}}",
      0);
}

TEST(Search, NamesOverridesOfAReleaseThatMayBeTempos) {
  EXPECT_EQ(rendered({release("chartRef: {name: traces}")})->unread.size(), 1U);
  EXPECT_EQ(rendered({release("chartRef: {name: loki}")})->unread.size(), 0U);
  EXPECT_EQ(rendered({release("chart: {spec: {chart: shop}}")})->unread.size(), 0U);
}

TEST(Search, TakesTheVersionFromTheCallerWhereAReleaseOfTempoHasNone) {
  for (const std::string& text :
       {release("chart: tempo-distributed"), release("chart: {spec: {chart: tempo-distributed}}"),
        release("chart: {spec: {chart: ./charts/tempo}}"), release("chartRef: {name: tempo}"),
        release("chartRef: {name: a}", "tempo"),
        release("repoURL: 'https://a/tempo-distributed', targetRevision: 1.0.0"),
        release("repoURL: 'oci://a/tempo-distributed', targetRevision: 'sha256:0'")})
    EXPECT_EQ(rendered({text}, given)->files.at(0).chart, "tempo-distributed-1.30.0") << text;
}

TEST(Search, ReadsChartAndVersionOfAnOciSource) {
  const auto text =
      release("repoURL: 'oci://a/tempo-distributed', path: ., targetRevision: 1.20.0");
  EXPECT_EQ(rendered({text})->files.at(0).chart, "tempo-distributed-1.20.0");
}

}  // namespace
}  // namespace tempo_admission::helm::search_test
