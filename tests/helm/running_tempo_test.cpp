#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "helm/installation.hpp"
#include "helm/rendered.hpp"

namespace tempo_admission::helm::running_tempo_test {
namespace {

RunningTempo of(const std::string& values) {
  return rendered({values})->configs.at(0).back().tempo;
}

RunningTempo distributed(const std::string& values) {
  return of("{per_tenant_overrides: {}, " + values + "}");
}

RunningTempo single(const std::string& values) {
  return of("tempo: {per_tenant_overrides: {}, " + values + "}");
}

const std::string expanding = ": {extraArgs: [-config.expand-env=true]}, ";

TEST(RunningTempo, HasTheTagThatItsChartReads) {
  EXPECT_EQ(distributed("tempo: {image: {tag: 3.0.0}}").image_tag, "3.0.0");
  EXPECT_EQ(distributed("tempo: {tag: 3.0.0}").image_tag, "");
  EXPECT_EQ(distributed("tempo: {image: {tag: 3.0.0}}, enterprise: {enabled: true}").image_tag, "");
  EXPECT_EQ(single("tag: '3.0.0@sha256:0'").image_tag, "3.0.0");
  EXPECT_EQ(single("tag: 2.10").image_tag, "");
  EXPECT_EQ(of("a: {tempo: {structuredConfig: {}, image: {tag: 3.0.0}}}").image_tag, "3.0.0");
}

TEST(RunningTempo, ReadsTheFlagAsGoDoes) {
  EXPECT_TRUE(distributed("global: {extraArgs: [--config.expand-env]}").expands_env);
  EXPECT_FALSE(
      distributed("global: {extraArgs: [-config.expand-env, -config.expand-env=0]}").expands_env);
  EXPECT_TRUE(single("extraArgs: {config.expand-env: true}").expands_env);
  EXPECT_FALSE(single("extraArgs: {config.expand-env: 'false'}").expands_env);
}

TEST(RunningTempo, ExpandsOnlyIfEveryComponentDoes) {
  const auto three =
      "distributor" + expanding + "querier" + expanding + "queryFrontend" + expanding;
  EXPECT_TRUE(distributed(three + "metricsGenerator: {enabled: false}").expands_env);
  EXPECT_FALSE(distributed(three + "ingester: {replicas: 3}").expands_env);
  EXPECT_FALSE(distributed("querier" + expanding).expands_env);
  EXPECT_TRUE(distributed("querier" + expanding).some_expand_env);
}

TEST(RunningTempo, HasACompactorUnlessTheSchedulerTakesItsPlace) {
  const auto compactors = [](const std::string& values) {
    const auto made = rendered({values}, {.name = "tempo-distributed", .version = "2.26.2"});
    return std::ranges::count(made->configs.at(0).back().tempo.targets, "compactor");
  };
  EXPECT_EQ(compactors("backendScheduler: {enabled: false}"), 1);
  EXPECT_EQ(compactors("backendScheduler: {enabled: true}"), 0);
}

TEST(RunningTempo, HasTheGlobalArgumentsOfAnUmbrellaButNotOfANeighbour) {
  EXPECT_TRUE(of("{global" + expanding + "a: {per_tenant_overrides: {}}}").expands_env);
  EXPECT_FALSE(of("{loki: {global" + expanding + "}, a: {per_tenant_overrides: {}}}").expands_env);
}

}  // namespace
}  // namespace tempo_admission::helm::running_tempo_test
