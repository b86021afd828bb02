#include <gtest/gtest.h>

#include "tempo/config/rules/warned.hpp"

namespace tempo_admission::tempo::component_rules_test {
namespace {

TEST(ConfigComponentRules, ComparePruneAgeWithTwoPolls) {
  EXPECT_EQ(warned("backend_scheduler: {work: {prune_age: 11m}}\n"), "");
  EXPECT_EQ(warned("backend_scheduler: {work: {prune_age: 9m}}\n", Version::v2_8), "");
  EXPECT_EQ(warned("backend_scheduler: {work: {prune_age: 9m}}\n"),
            "1:39 config/prune-age backend_scheduler.work.prune_age: "
            "'backend_scheduler.work.prune_age' (9m) is not above twice "
            "'storage.trace.blocklist_poll' (5m): the scheduler may plan work for blocks that are "
            "already compacted; write more than 10m\n");
}

TEST(ConfigComponentRules, CompareShardsWithTheDefault) {
  EXPECT_EQ(warned("query_frontend: {trace_by_id: {concurrent_shards: 50}}\n"), "");
  EXPECT_EQ(warned("query_frontend: {trace_by_id: {query_shards: 5, concurrent_shards: 6}}\n"),
            "1:68 config/concurrent-shards query_frontend.trace_by_id.concurrent_shards: "
            "'concurrent_shards' (6) is above 'query_shards' (5): Tempo uses the lower number for "
            "both; write "
            "at most 5, or remove the line\n");
}

TEST(ConfigComponentRules, ReportEachUnknownTransformation) {
  EXPECT_EQ(warned("query_frontend: {skip_ast_transformations: [all, or_to_ni, x]}\n"),
            "1:50 config/ast-transformation query_frontend.skip_ast_transformations[1]: unknown "
            "AST transformation 'or_to_ni'; did you mean 'or_to_in'?\n"
            "1:60 config/ast-transformation query_frontend.skip_ast_transformations[2]: unknown "
            "AST transformation 'x'; supported values: or_to_in, all\n");
}

TEST(ConfigComponentRules, ReportBlocksAndWalOfDifferentVersions) {
  EXPECT_NE(warned("block_builder: {wal: {version: vParquet3}}\n", Version::v2_10), "");
  EXPECT_EQ(warned("block_builder: {wal: {version: vParquet4}}\n", Version::v2_10), "");
}

TEST(ConfigComponentRules, AllowOneAssignmentOfPartitions) {
  EXPECT_EQ(warned("block_builder: {partitions_per_instance: 2, assigned_partitions: {}}\n"), "");
  EXPECT_EQ(warned("block_builder: {partitions_per_instance: 0, assigned_partitions: {a: [1]}}\n"),
            "");
}

}  // namespace
}  // namespace tempo_admission::tempo::component_rules_test
