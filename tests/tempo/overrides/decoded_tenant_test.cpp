#include "tempo/overrides/decoded_tenant.hpp"

#include <gtest/gtest.h>

#include <string>

#include "table.hpp"
#include "tempo/judged.hpp"

namespace tempo_admission::tempo {
namespace {

TEST(DecodedTenant, DoesNotHoldWhatIsNull) {
  EXPECT_EQ(judge_overrides("overrides: {t: {global: {max_bytes_per_trace: ~}}}", {})
                .tenants.at(0)
                .fields.size(),
            0U);
}

OverridesSettings with_env() {
  OverridesSettings settings;
  settings.expand_env = true;
  return settings;
}

struct EnvCase {
  const char* text;
};

using LeftToTheEnvironment = TableTest<EnvCase>;

TEST_EACH_ROW(LeftToTheEnvironment, IsRefusedOnlyWithoutExpansion) {
  EXPECT_EQ(judge_overrides(GetParam().text, with_env()).tempo_accepts, true)
      << findings(GetParam().text, with_env());
  EXPECT_EQ(judge_overrides(GetParam().text, {}).tempo_accepts, false);
}

ROWS(Table, LeftToTheEnvironment,
     {EnvCase{"overrides: {t: {ingestion: {rate_limit_bytes: \"${RATE}\"}}}"},
      EnvCase{"overrides: {t: {ingestion: \"${LIMITS}\"}}"},
      EnvCase{"overrides: {t: \"${BLOCK}\"}"}, EnvCase{"overrides: \"${ALL}\""},
      EnvCase{"overrides: {t: {\"${FIELD}\": 1}}"}, EnvCase{"\"${KEY}\": 1"},
      EnvCase{"overrides: {t: {metrics_generator: {processor: {span_metrics: "
              "{histogram_buckets: [\"${LEAST}\", 2]}}}}}"},
      EnvCase{"overrides: {t: {metrics_generator: {processor: {span_metrics: "
              "{intrinsic_dimensions: {service: \"${ON}\"}}}}}}"},
      EnvCase{"overrides: {t: {storage: {parquet_dedicated_columns: "
              "[{name: a, type: \"${TYPE}\", scope: span}]}}}"}});

TEST(Environment, ExcusesNoOtherError) {
  const std::string_view text = "overrides: {t: {ingestion: {rate_limit_bytes: \"${R}\", x: 1}}}";
  EXPECT_EQ(judge_overrides(text, with_env()).tempo_accepts, false);
}

// Blocks that a quoted "<<" merges. go-yaml v2 decodes the merged ones first, the last of a list
// before the others, into one struct: each row was checked against it.
struct MergeCase {
  std::string_view name;
  std::string_view tenants;
  bool is_accepted;
};

using QuotedMerge = TableTest<MergeCase>;

TEST_EACH_ROW(QuotedMerge, IsDecodedAsGoYamlDoes) {
  OverridesSettings settings;
  settings.version = Version::v2_10;
  const auto text = "overrides: " + std::string(GetParam().tenants);
  EXPECT_EQ(judge_overrides(text, settings).tempo_accepts, GetParam().is_accepted)
      << GetParam().name;
}

ROWS(Sources, QuotedMerge,
     {MergeCase{"the first of a list wins",
                "{t: {'<<': [{ingestion: {tenant_shard_size: 1}}, "
                "{ingestion: {tenant_shard_size: -1}}]}}",
                true},
      MergeCase{"and is judged",
                "{t: {'<<': [{ingestion: {tenant_shard_size: -1}}, "
                "{ingestion: {tenant_shard_size: 1}}]}}",
                false},
      MergeCase{"a null empties what is merged before it",
                "{t: {'<<': [{ingestion: ~}, {ingestion: {tenant_shard_size: -1}}]}}", true},
      MergeCase{"but not what comes after it",
                "{t: {'<<': [{ingestion: {tenant_shard_size: -1}}, {ingestion: ~}]}}", false},
      MergeCase{"what is emptied must have the right type",
                "{t: {ingestion: ~, '<<': {ingestion: {tenant_shard_size: x}}}}", false},
      MergeCase{"maps are filled together",
                "{t: {cost_attribution: {dimensions: {a: b}}, "
                "'<<': {cost_attribution: {dimensions: {c: b}}}}}",
                false},
      MergeCase{"no key of a map comes twice",
                "{t: {cost_attribution: {dimensions: {a: b}}, "
                "'<<': {cost_attribution: {dimensions: {a: c}}}}}",
                false},
      MergeCase{"an empty map keeps what is merged",
                "{t: {cost_attribution: {dimensions: {}}, "
                "'<<': {cost_attribution: {dimensions: {__a: __b}}}}}",
                false},
      MergeCase{"a null between two maps parts them",
                "{t: {cost_attribution: {dimensions: {a: b}}, '<<': [{cost_attribution: ~}, "
                "{cost_attribution: {dimensions: {a: b}}}]}}",
                true},
      MergeCase{"maps merge too", "{t: {cost_attribution: {dimensions: {'<<': {__a: __b}}}}}",
                false},
      MergeCase{"tenants merge too", "{t: {}, '<<': {u: ~}}", false},
      MergeCase{"at the root as well", "{t: {}}\n'<<': {overrides: {t: {}}}", false},
      MergeCase{"where a null empties them", "~\n'<<': {overrides: {t: ~}}", true},
      MergeCase{"if they can be decoded", "~\n'<<': {overrides: {t: {x: 1}}}", false},
      MergeCase{"and come once", "~\n'<<': [{overrides: {t: {}}}, {overrides: {t: {}}}]", false}},
     [](const auto& instance) { return "Number" + std::to_string(instance.index); });

// Since 3.0 unknown keys are collected in an inline map, which each merge starts anew.
TEST(DecodedTenant, ReadsWhatAQuotedMergeTakesOutOfTheInlineMapAndNoMore) {
  const auto accepts = [](std::string_view block, Version version) {
    OverridesSettings settings;
    settings.version = version;
    return judge_overrides("overrides: {t: " + std::string(block) + "}", settings).tempo_accepts;
  };
  EXPECT_EQ(accepts("{'-x': 1, '<<': {}}", Version::v3_0), true);
  EXPECT_EQ(accepts("{'-x': 1, '<<': {}}", Version::v2_10), false);
  EXPECT_EQ(accepts("{'-x': 1, '<<': []}", Version::v3_0), false);
  EXPECT_EQ(accepts("{x: 1, '<<': {}}", Version::v3_0), false);
  EXPECT_EQ(accepts("{'-x': {0: a, -0.0: b}, '<<': {}}", Version::v3_0), false);
}

TEST(DecodedTenant, HoldsTheWholeOfAMergedMap) {
  const auto judgement = judge_overrides(
      "overrides: {t: {cost_attribution: {dimensions: {a: x}}, "
      "'<<': {cost_attribution: {dimensions: {b: y}}}}}",
      {});
  EXPECT_EQ(fields_of(judgement.tenants.at(0)),
            "cost_attribution.dimensions=a,b\ncost_attribution.dimensions.a=x\n"
            "cost_attribution.dimensions.b=y\n");
}

}  // namespace
}  // namespace tempo_admission::tempo
