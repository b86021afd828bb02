#include "tempo_admission/tempo/effective_config.hpp"

#include <gtest/gtest.h>
#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "parsed_tempo.hpp"
#include "tempo/effective/field_flags.hpp"
#include "tempo_admission/tempo/config.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/retentions.hpp"
#include "tempo_admission/tempo/setting.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo::effective_config_test {
namespace {

using Origin = Setting::Origin;

constexpr std::int64_t hours = 3'600'000'000'000;
constexpr std::int64_t not_known = -1;

struct Row {
  const char* name;
  WrittenTempo tempo;
  std::int64_t number;
  Origin origin;
  const char* field = "";
};

void expect_as_in(const Row& row, const Setting& setting) {
  EXPECT_EQ(setting.is_known() ? setting.number : not_known, row.number) << row.name;
  EXPECT_EQ(setting.origin, row.origin) << row.name;
}

TEST(EffectiveConfig, NamesTheRetentionOfATenant) {
  const std::string compactor = "compactor: {compaction: {block_retention: 10h}}\n";
  const std::string worker = "backend_worker: {compaction: {block_retention: 20h}}\n";
  const std::string defaults = "overrides: {defaults: {compaction: {block_retention: 30h}}}\n";
  const std::string flag = "-compactor.compaction.compaction.block-retention=40h";
  const std::string frozen = "a: {compaction: {compaction_disabled: true}}";
  const std::vector<Row> rows = {
      {"nothing", {}, 336 * hours, Origin::builtin},
      {"file", {compactor}, 10 * hours, Origin::file},
      {"flag", {compactor, "", {{flag}}}, 40 * hours, Origin::flag},
      {"flag of another module",
       {compactor, "", {{"-target=querier", flag}}},
       10 * hours,
       Origin::file},
      {"idle worker", {worker}, 336 * hours, Origin::builtin},
      {"worker by flag",
       {compactor + worker, "", {{"-target", "backend-worker"}}},
       20 * hours,
       Origin::file},
      {"worker by file", {compactor + worker + "target: all-3.0"}, 20 * hours, Origin::file},
      {"Tempo 3", {worker, "", {}, Version::v3_0}, 20 * hours, Origin::file},
      {"defaults", {compactor + defaults, "", {{flag}}}, 30 * hours, Origin::file},
      {"block without one", {compactor + defaults, "a: {}"}, 10 * hours, Origin::file},
      {"zero", {compactor, "a: {compaction: {block_retention: 0s}}"}, 10 * hours, Origin::file},
      {"wildcard",
       {defaults, "'*': {compaction: {block_retention: 5h}}"},
       5 * hours,
       Origin::tenant},
      {"compaction disabled", {compactor, frozen}, infinite_retention, Origin::tenant},
      {"the same before 2.8", {compactor, frozen, {}, Version::v2_7}, 10 * hours, Origin::file},
      {"compactor disabled",
       {defaults, "", {{"-compactor.disabled"}}},
       infinite_retention,
       Origin::flag},
      {"variable",
       {"compactor:\n  compaction:\n    block_retention: ${KEEP}"},
       not_known,
       Origin::file},
  };
  for (const Row& row : rows) {
    const ParsedTempo tempo(row.tempo);
    expect_as_in(row, EffectiveConfig(tempo.sources()).retentions().retention_of("a"));
  }
}

TEST(EffectiveConfig, NamesTheLimitOfATenant) {
  const char* size = "global.max_bytes_per_trace";
  const char* search = "read.max_search_duration";
  const char* retry = "ingestion.retry_info_enabled";
  const std::string defaults = "overrides: {defaults: {global: {max_bytes_per_trace: 7}}}";
  const std::string frontend = "query_frontend: {search: {max_duration: 2h}}";
  const std::vector<Row> rows = {
      {"no block", {defaults}, 7, Origin::file, size},
      {"own", {defaults, "a: {global: {max_bytes_per_trace: 8}}"}, 8, Origin::tenant, size},
      {"not inherited", {defaults, "a: {}"}, 0, Origin::unset, size},
      {"flag",
       {defaults, "", {{"-ingester.max-bytes-per-trace=9"}}},
       not_known,
       Origin::flag,
       size},
      {"fallback", {frontend, "a: {}"}, 2 * hours, Origin::file, search},
      {"zero", {frontend, "a: {read: {max_search_duration: 0s}}"}, 2 * hours, Origin::file, search},
      {"before 3.1", {"", "a: {}", {}, Version::v3_0}, 0, Origin::unset, retry},
      {"inherited", {"", "a: {}", {}, Version::v3_1}, 1, Origin::builtin, retry},
      {"of users",
       {"overrides: {user_configurable_overrides: {enabled: true}}"},
       not_known,
       Origin::unset,
       "forwarders"},
  };
  for (const Row& row : rows) {
    const ParsedTempo tempo(row.tempo);
    expect_as_in(row,
                 EffectiveConfig(tempo.sources()).limit(tempo.overrides.tenant_of(0), row.field));
  }
}

TEST(EffectiveConfig, SaysWhetherMultitenancyIsOn) {
  const std::vector<Row> rows = {
      {"nothing", {}, 0, Origin::builtin},
      {"old name", {"auth_enabled: true"}, 1, Origin::file},
      {"flag", {"", "", {{"--multitenancy.enabled", "-target=all"}}}, 1, Origin::flag},
      {"flag wins",
       {"multitenancy_enabled: true", "", {{"-multitenancy.enabled=0"}}},
       0,
       Origin::flag},
      {"variable", {"", "", {{"-multitenancy.enabled=$(ON)"}}}, not_known, Origin::flag},
  };
  for (const Row& row : rows) {
    const ParsedTempo tempo(row.tempo);
    expect_as_in(row, EffectiveConfig(tempo.sources()).multitenancy());
  }
}

TEST(EffectiveConfig, AllowsFlatTenantsOnlyIfEveryProcessDoes) {
  const std::string flag = "-config.enable-legacy-overrides";
  const auto allows = [](const char* config, std::vector<std::vector<std::string>> arguments) {
    const ParsedTempo tempo({config, "", std::move(arguments), Version::v3_0});
    return EffectiveConfig(tempo.sources()).allows_flat_tenants();
  };
  EXPECT_TRUE(allows("", {{flag}, {flag}}));
  EXPECT_FALSE(allows("", {{flag}, {}}));
  EXPECT_TRUE(allows("overrides: {enable_legacy_overrides: true}", {}));
  EXPECT_FALSE(allows("overrides: {enable_legacy_overrides: true}", {{flag + "=false"}}));
}

TEST(FieldFlags, NameOnlyRecordedFieldsAndFlags) {
  const auto is_recorded = [](std::string_view flag) {
    return std::ranges::any_of(known_versions, [&](Version version) {
      ConfigSettings settings;
      settings.version = version;
      settings.containers = {{.name = "a", .arguments = {'-' + std::string(flag) + "=0"}}};
      return judge_flags(settings).diagnostics.empty();
    });
  };
  EXPECT_FALSE(is_recorded("compactor.retention"));
  for (const FieldFlag& row : field_flags) {
    EXPECT_TRUE(is_config_field(row.field)) << row.field;
    EXPECT_TRUE(is_recorded(row.flag)) << row.flag;
    EXPECT_TRUE(row.flag_in_2_8.empty() || is_recorded(row.flag_in_2_8)) << row.flag_in_2_8;
  }
}

}  // namespace
}  // namespace tempo_admission::tempo::effective_config_test
