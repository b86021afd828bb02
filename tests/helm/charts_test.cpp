#include "tempo_admission/helm/charts.hpp"

#include <gtest/gtest.h>

#include <optional>
#include <string>

#include "helm/chart_data.hpp"
#include "table.hpp"
#include "tempo_admission/helm/tenant_files.hpp"

namespace tempo_admission::helm::charts_test {
namespace {

struct Constraint {
  ChartVersion chart;
  std::optional<std::string> label;
};

using NewestVersion = TableTest<Constraint>;

TEST_EACH_ROW(NewestVersion, IsWhatTheConstraintAllows) {
  EXPECT_EQ(label_of(GetParam().chart), GetParam().label);
}

ROWS(Table, NewestVersion,
     {Constraint{{"tempo-distributed", "1.61.3"}, "tempo-distributed-1.61.3"},
      Constraint{{"grafana/tempo", "v1.19.0"}, "tempo-1.19.0"},
      Constraint{{"oci://ghcr.io/charts/tempo", "1.19.0"}, "tempo-1.19.0"},
      Constraint{{"https://example.com/tempo-1.2.3.tgz", "1.2.3"}, "tempo-1.2.3"},
      Constraint{{"https://example.com/tempo-1.2.3.tgz", ""}, "tempo-1.2.3"},
      Constraint{{"tempo", "1.19.0-rc.1"}, std::nullopt},
      Constraint{{"tempo", "1.18.x"}, "tempo-1.18.3"},
      Constraint{{"tempo", "~1.18.2"}, "tempo-1.18.3"},
      Constraint{{"tempo", "~> 1.10.1"}, "tempo-1.10.3"},
      Constraint{{"tempo", "1.10 - 1.23"}, "tempo-1.23.3"},
      Constraint{{"tempo", "^1.18"}, "tempo-1.26.7"},
      Constraint{{"tempo", "^1.18 >=1.20, !=1.26.x"}, "tempo-1.25.0"},
      Constraint{{"tempo", "1"}, "tempo-1.26.7"},
      Constraint{{"tempo", ">=1.0.0 <1.19.0"}, "tempo-1.18.3"},
      Constraint{{"tempo", "~1.4"}, "tempo-1.4.0"},
      Constraint{{"tempo", ">=30.0.0, <40"}, "tempo-30.0.0"},
      Constraint{{"tempo", "*", "https://grafana.github.io/helm-charts/"}, "tempo-1.24.4"},
      Constraint{{"tempo-distributed", ">=1.50", "https://grafana.github.io/helm-charts"},
                 "tempo-distributed-1.61.3"},
      Constraint{{"tempo-distributed", "^1.50", "https://grafana-community.github.io/helm-charts"},
                 "tempo-distributed-1.64.0"},
      Constraint{{"tempo", "<= 1.18.3"}, "tempo-1.18.3"},
      Constraint{{"tempo", "<0"}, std::nullopt},
      Constraint{{"tempo", "1.0.0 || 2.0.0"}, "tempo-2.0.0"},
      Constraint{{"tempo", "~>"}, std::nullopt},
      Constraint{{"tempo", "{{version}}"}, std::nullopt},
      Constraint{{"tempo", ""}, std::nullopt},
      Constraint{{"loki", "6.0.0"}, std::nullopt},
      Constraint{{"", "1.0.0"}, std::nullopt}});

TEST(Constraints, OneThatALaterReleaseMayMeetIsNotExact) {
  const auto newest = known_releases("tempo").back();
  for (const std::string& version : {std::string("*"), '~' + std::string(newest.version)}) {
    const std::string label = label_of({"tempo", version}).value_or("");
    EXPECT_EQ(nearest_release(label)->label(), newest.label());
    EXPECT_FALSE(is_recorded(label)) << label;
  }
  EXPECT_EQ(label_of({"tempo", std::string(newest.version)}), newest.label());
}

TEST(Constraints, AreKnownIfARecordIsNearest) {
  for (const char* version : {"1.24.4", "~1.18", ">=1", "1.24.77", "^30", "30.0.0-rc.1"})
    EXPECT_TRUE(chosen_release({"grafana/tempo", version})) << version;
  for (const char* version : {"", "1.7.3", "${VERSION}", "latest"})
    EXPECT_FALSE(chosen_release({"grafana/tempo", version})) << version;
  EXPECT_FALSE(chosen_release({"tempo", "2.0.0", "https://grafana.github.io/helm-charts"}));
}

struct Row {
  const char* label;
  const char* holder;
  const char* key;
  std::optional<Meaning> meaning;
};

using EachVersion = TableTest<Row>;

TEST_EACH_ROW(EachVersion, ReadsItsOwnKeys) {
  const auto* row = find_key(GetParam().label, GetParam().holder, GetParam().key);
  EXPECT_EQ(row == nullptr ? std::nullopt : std::optional(row->meaning), GetParam().meaning);
}

ROWS(Table, EachVersion,
     {Row{"tempo-distributed-1.15.1", "", "overrides", Meaning::file},
      Row{"tempo-distributed-1.15.2", "", "overrides", Meaning::tenants},
      Row{"tempo-distributed-1.32.7", "", "overrides", Meaning::tenants},
      Row{"tempo-distributed-1.33.0", "", "overrides", Meaning::config},
      Row{"tempo-distributed-1.32.7", "", "per_tenant_overrides", std::nullopt},
      Row{"tempo-distributed-3.3.0", "", "per_tenant_overrides", Meaning::tenants},
      Row{"tempo-distributed-3.3.0", "", "global_overrides", std::nullopt},
      Row{"tempo-1.18.3", "tempo", "overrides", Meaning::tenants},
      Row{"tempo-1.19.0", "tempo", "per_tenant_overrides", Meaning::tenants},
      Row{"tempo-1.19.0", "", "per_tenant_overrides", std::nullopt},
      Row{"tempo-distributed-2.26.2", "provisioner", "additionalTenants", Meaning::declared},
      Row{"tempo-distributed-3.0.0", "provisioner", "additionalTenants", std::nullopt}});

}  // namespace
}  // namespace tempo_admission::helm::charts_test
