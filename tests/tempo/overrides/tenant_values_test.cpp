#include "tempo/overrides/tenant_values.hpp"

#include <gtest/gtest.h>

#include <variant>

#include "tempo/judged.hpp"

namespace tempo_admission::tempo {
namespace {

TEST(TenantValues, HoldFieldsInSchemaOrder) {
  const auto judgement = judge_overrides(
      "overrides:\n  t:\n    global: {max_bytes_per_trace: 5}\n"
      "    ingestion: {burst_size_bytes: 0x10, rate_limit_bytes: 15e6}\n",
      {});
  EXPECT_EQ(fields_of(judgement.tenants.at(0)),
            "ingestion.rate_limit_bytes=15000000\ningestion.burst_size_bytes=16\n"
            "global.max_bytes_per_trace=5\n");
}

TEST(TenantValues, HoldTypedValuesWithUnits) {
  const auto judgement = judge_overrides(
      "overrides: {t: {ingestion: {rate_limit_bytes: 5}, compaction: {block_retention: 14d}}}", {});
  const auto& tenant = judgement.tenants.at(0);
  const auto* rate = tenant.field("ingestion.rate_limit_bytes");
  ASSERT_NE(rate, nullptr);
  EXPECT_EQ(rate->value.unit, FieldValue::Unit::bytes);
  EXPECT_EQ(std::get<std::int64_t>(rate->value.value), 5);
  EXPECT_EQ(rate->value.position, (Position{1, 47}));
  const auto* retention = tenant.field("compaction.block_retention");
  ASSERT_NE(retention, nullptr);
  EXPECT_EQ(retention->value.unit, FieldValue::Unit::duration);
  EXPECT_EQ(std::get<std::int64_t>(retention->value.value), 14LL * 24 * 3600 * 1'000'000'000);
  EXPECT_EQ(retention->value.text, "14d");
}

TEST(TenantValues, HoldMapsByTheirKeysAndEachEntry) {
  const auto judgement =
      judge_overrides("overrides: {t: {cost_attribution: {dimensions: {b: x, a.b: y}}}}", {});
  EXPECT_EQ(fields_of(judgement.tenants.at(0)),
            "cost_attribution.dimensions=b,a.b\ncost_attribution.dimensions.b=x\n"
            "cost_attribution.dimensions.a.b=y\n");
}

TEST(TenantValues, RedactHeaders) {
  const auto judgement = judge_overrides(
      "overrides: {t: {metrics_generator: {remote_write_headers: {A: sesame}}}}", {});
  const auto* header = judgement.tenants.at(0).field("metrics_generator.remote_write_headers.A");
  ASSERT_NE(header, nullptr);
  EXPECT_TRUE(header->value.secret);
  EXPECT_EQ(header->value.text, "<redacted>");
}

}  // namespace
}  // namespace tempo_admission::tempo
