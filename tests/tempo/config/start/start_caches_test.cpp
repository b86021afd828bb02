#include <gtest/gtest.h>

#include "tempo/config/rules/warned.hpp"

namespace tempo_admission::tempo::start_caches_test {
namespace {

TEST(StartCaches, NeedEachRoleOnce) {
  EXPECT_EQ(warned("cache: {caches: [{roles: [bloom], redis: {endpoint: a}},\n"
                   "  {roles: [parquet-page], memcached: {host: b}}]}\n"),
            "");
  EXPECT_EQ(
      warned("cache: {caches: [{roles: [bloom], redis: {}},\n"
             "  {roles: [bloom], memcached: {}}]}\n"),
      "2:12 config/contradiction cache.caches[1]: role 'bloom' of two caches: Tempo would not "
      "start; remove it from one of them\n");
}

TEST(StartCaches, NeedARoleThatTempoKnows) {
  EXPECT_EQ(
      warned("cache: {caches: [{roles: [blom], redis: {}}]}\n"),
      "1:27 config/unknown-value cache.caches[0]: unknown role 'blom' of a cache: Tempo would "
      "not start; did you mean 'bloom'?\n");
  EXPECT_EQ(warned("cache: {caches: [{redis: {}}]}\n"),
            "1:18 config/empty-value cache.caches[0]: cache without a role: Tempo would not start; "
            "name what it caches, for example roles: [bloom, frontend-search]\n");
}

TEST(StartCaches, NeedExactlyOneClient) {
  EXPECT_EQ(warned("cache: {caches: [{roles: [bloom], redis: {}, memcached: {}}]}\n"),
            "1:42 config/contradiction cache.caches[0]: cache with both 'memcached' and 'redis': "
            "Tempo would not start; keep one of them, or write a cache for each with roles of its "
            "own\n");
  EXPECT_EQ(warned("cache: {caches: [{roles: [bloom], redis: ~}]}\n"),
            "1:18 config/empty-value cache.caches[0]: cache without 'memcached' or 'redis': Tempo "
            "would not start; add one of them, for example memcached: {host: memcached}\n");
}

TEST(StartCaches, CountWhereBlocksAreRead) {
  EXPECT_EQ(
      warned("target: distributor\ningest: {kafka: {topic: a}}\ncache: {caches: [{redis: {}}]}\n"),
      "");
}

TEST(StartCaches, MayTakeWhatTheyLackFromAMerge) {
  EXPECT_EQ(warned("cache: {caches: [&a {roles: [bloom], redis: {}}]}\n"), "");
  EXPECT_EQ(warned("cache: {caches: [{<<: {redis: {}, roles: [bloom]}}]}\n"), "");
}

TEST(StartCaches, AreJudgedWithWhatTheyMerge) {
  for (const auto* text : {"cache: {caches: [&a {roles: [bloom], redis: {}}, {<<: *a}]}",
                           "cache: {caches: [{<<: {redis: {}}}]}",
                           "cache: {caches: [{<<: {redis: {}}, memcached: {}, roles: [bloom]}]}"})
    EXPECT_NE(warned(text).find("would not start"), std::string::npos) << text;
  EXPECT_EQ(
      warned("cache: {caches: [&a {roles: [bloom], redis: {}}, {<<: *a, roles: [parquet-page]}]}"),
      "");
}

}  // namespace
}  // namespace tempo_admission::tempo::start_caches_test
