#include "policy/judge/rules_for_both/both_files.hpp"

#include <gmock/gmock.h>

#include "policy/review.hpp"

namespace tempo_admission::policy::both_files_test {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

constexpr const char* reads_tenants =
    "multitenancy_enabled: true\noverrides:\n  per_tenant_override_config: /conf/overrides.yaml\n";
constexpr const char* rates = "ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}";

Decision judged(const std::string& config, const std::string& tenant) {
  return validate(
      default_policy(),
      create(config_map({{"tempo.yaml", config}, {"overrides.yaml", "overrides:\n" + tenant}})));
}

std::string tenant(const std::string& name, const std::string& more = "") {
  return "  " + name + ": {" + rates + more + "}\n";
}

TEST(BothFiles, ThatGoTogetherHaveNoFinding) {
  EXPECT_THAT(codes_of(judged(reads_tenants, tenant("a"))), IsEmpty());
  EXPECT_THAT(codes_of(judged("target: all\n", "")), IsEmpty());
}

TEST(BothFiles, NameTheTenantThatNobodyIsWithoutMultitenancy) {
  const std::string off = "overrides: {per_tenant_override_config: /conf/overrides.yaml}\n";
  const auto decision = judged(off, tenant("'*'") + tenant("single-tenant") + tenant("a"));
  EXPECT_THAT(codes_of(decision), ElementsAre("configmap/single-tenant"));
  EXPECT_EQ(decision.findings.front().what.position.line, 4U);
  EXPECT_THAT(codes_of(judged(off, tenant("single-tenant"))), IsEmpty());
  EXPECT_THAT(codes_of(judged("auth_enabled: true\n" + off, tenant("a"))), IsEmpty());
}

TEST(BothFiles, MustBeConnected) {
  for (const std::string config :
       {"multitenancy_enabled: true\n",
        "multitenancy_enabled: true\noverrides: {per_tenant_override_config: /conf/other.yaml}\n"})
    EXPECT_THAT(codes_of(judged(config, tenant("a"))), ElementsAre("configmap/overrides-not-read"))
        << config;
}

TEST(BothFiles, SayWhatATenantDoesNotInherit) {
  const std::string defaults =
      "  defaults:\n    ingestion: {rate_limit_bytes: 5000, max_traces_per_user: 5}\n"
      "    metrics_generator: {processors: [span-metrics], disable_collection: false}\n"
      "    compaction: {block_retention: 48h}\n    cost_attribution: {dimensions: {team: ''}}\n"
      "metrics_generator: {storage: {path: /wal, remote_write: [{url: "
      "'http://prometheus/write'}]}}\n";
  const auto decision =
      judged(reads_tenants + defaults, tenant("a", ", cost_attribution: {dimensions: {team: x}}"));
  ASSERT_THAT(codes_of(decision), ElementsAre("configmap/defaults-lost"));
  EXPECT_THAT(decision.findings.front().what.message,
              HasSubstr("does not get these defaults: compaction.block_retention, "
                        "ingestion.max_traces_per_user, metrics_generator.processors"));
}

TEST(BothFiles, NameAForwarderThatIsNotThere) {
  const std::string forwarders =
      "distributor: {forwarders: [{name: b, backend: otlpgrpc, otlpgrpc: {endpoints: ['b:1']}}]}\n";
  EXPECT_THAT(codes_of(judged(reads_tenants + forwarders, tenant("a", ", forwarders: [b, c]"))),
              Contains("configmap/missing-forwarder"));
  EXPECT_THAT(codes_of(judged(reads_tenants + forwarders, tenant("a", ", forwarders: [b]"))),
              Not(Contains("configmap/missing-forwarder")));
}

TEST(BothFiles, AreNotComparedWhereTempoRefusesOne) {
  EXPECT_THAT(codes_of(judged("x: 1\n", tenant("a"))), ElementsAre("config/unknown-field"));
}

// 1,000 tenants and a long tempo.yaml, in one budget.
TEST(BothFiles, OfAThousandTenantsAreJudgedToTheEnd) {
  std::string tenants;
  for (int i = 0; i < 1000; ++i) tenants += tenant("t" + std::to_string(i));
  std::string config = reads_tenants;
  config += "  defaults: {global: {max_bytes_per_trace: 5000}}\ndistributor:\n  receivers:\n";
  for (int i = 0; i < 1000; ++i)
    config +=
        "    otlp/" + std::to_string(i) + ": {protocols: {grpc: {endpoint: '0.0.0.0:4317'}}}\n";
  const auto decision = judged(config, tenants);
  EXPECT_THAT(codes_of(decision), Not(Contains("yaml/too-costly")));
  EXPECT_EQ(decision.tempo_accepts, true);
}

Policy for_both_files(const std::string& tempo) {
  return policy_of(
      policy_text("mode: enforce\ntempo: {" + tempo +
                  "}\n"
                  "tenants: [{name: t, selector: {}, key: overrides.yaml, format: overrides}]\n"
                  "configs: [{name: c, selector: {}, key: tempo.yaml}]\n"));
}

bool misses_forwarder(const std::string& list, const std::string& name) {
  const auto object = config_map(
      {{"tempo.yaml", "distributor: {forwarders: " + list + "}\n" + reads_tenants},
       {"overrides.yaml", "overrides:\n" + tenant("a", ", forwarders: [" + name + "]")}});
  const auto decision = validate(for_both_files("expandEnv: true"), create(object));
  return find_code(decision, "configmap/missing-forwarder") != nullptr;
}

TEST(BothFiles, MissOnlyAForwarderThatCannotBeThere) {
  for (const char* list :
       {"[{<<: {name: x}}]", "[{name: '${N}'}]", "[{'${K}': x}]", "[${F}]", "${L}"})
    EXPECT_FALSE(misses_forwarder(list, "x")) << list;
  EXPECT_FALSE(misses_forwarder("[{name: b}]", "'${N}'"));
  for (const char* list : {"[{<<: {name: x}, name: b}]", "[{name: b, otlpgrpc: ${O}}]"})
    EXPECT_TRUE(misses_forwarder(list, "x")) << list;
}

Json flat_tenants_beside(const std::string& config) {
  return config_map({{"tempo.yaml", config},
                     {"overrides.yaml", "overrides: {a: {max_bytes_per_trace: 5000}}\n"}});
}

const std::string legacy_on = std::string(reads_tenants) + "  enable_legacy_overrides: true\n";

TEST(FlatTenants, PassWhileTheirConfigEnablesThem) {
  const auto policy = for_both_files("");
  const auto enabled = flat_tenants_beside(legacy_on);
  EXPECT_TRUE(validate(policy, create(enabled)).allowed);
  for (const auto& config : {std::string(reads_tenants),
                             std::string(reads_tenants) + "  enable_legacy_overrides: false\n",
                             std::string("overrides: {enable_legacy_overrides: true}\n")})
    EXPECT_FALSE(validate(policy, update(flat_tenants_beside(config), enabled)).allowed) << config;
}

TEST(FlatTenants, AreRefusedIfThePolicySaysSo) {
  EXPECT_FALSE(
      validate(for_both_files("legacyOverrides: false"), create(flat_tenants_beside(legacy_on)))
          .allowed);
}

}  // namespace
}  // namespace tempo_admission::policy::both_files_test
