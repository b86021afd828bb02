#include "tempo/schema/field_value.hpp"

#include <gtest/gtest.h>

#include <string>

#include "tempo/judged.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {
namespace {

TEST(MergedEntries, VisitsWhatMergesAndAliasesBring) {
  const auto judgement = judge_overrides(
      "overrides:\n  a: &a {ingestion: {rate_limit_bytes: 5}}\n  b: {<<: *a, read: {}}\n  c: *a\n",
      {});
  ASSERT_EQ(judgement.tenants.size(), 3U);
  for (const auto& tenant : judgement.tenants)
    EXPECT_EQ(fields_of(tenant), "ingestion.rate_limit_bytes=5\n") << tenant.name;
}

TEST(MergedEntries, PrefersOwnKeysToAQuotedMerge) {
  const auto judgement = judge_overrides(
      "overrides: {t: {\"<<\": {ingestion: {rate_limit_bytes: 1, burst_size_bytes: 2}}, "
      "ingestion: {rate_limit_bytes: 3}}}",
      {});
  EXPECT_EQ(judgement.tempo_accepts, true);
  EXPECT_EQ(fields_of(judgement.tenants.at(0)),
            "ingestion.rate_limit_bytes=3\ningestion.burst_size_bytes=2\n");
}

// In "<<": [a, b] the earlier mapping wins, as in go-yaml v2, which applies them last to first.
TEST(MergedEntries, VisitsTheFirstOfSeveralQuotedMergesFirst) {
  const auto document = yaml::read_as_go("{own: 1, \"<<\": [{a: 1, \"<<\": {c: 1}}, {b: 1}]}");
  std::string visited;
  for (const auto& entry : entries_of(document.root()))
    visited += std::string(entry.key.as_string()) + " ";
  EXPECT_EQ(visited, "own a c b ");
}

TEST(MergedEntries, VisitsNothingInAnEmptyMapping) {
  const auto document = yaml::read_as_go("{}");
  EXPECT_TRUE(entries_of(document.root()).empty());
}

}  // namespace
}  // namespace tempo_admission::tempo
