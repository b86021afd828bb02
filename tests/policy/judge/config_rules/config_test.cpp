#include "policy/judge/config_map_under_rule.hpp"

#include <gmock/gmock.h>

#include "policy/packed.hpp"
#include "policy/review.hpp"

namespace tempo_admission::policy::config_test {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

constexpr const char* good = "multitenancy_enabled: true\nserver: {http_listen_port: 3200}\n";
constexpr const char* of_2_10 = "compactor: {disabled: false}\n";

Json config(const std::string& text, const std::string& version = "3.0.3") {
  return config_map({{"tempo.yaml", text}}, version);
}

// Losses of traces have tests of their own.
Policy enforced(const std::string& more = "", const std::string& head = "") {
  return policy_of(policy_text("lossMode: audit\n" + head +
                               "configs:\n- name: config\n  mode: enforce\n  selector: "
                               "{matchLabels: {app.kubernetes.io/name: tempo}}\n"
                               "  key: tempo.yaml\n" +
                               more));
}

TEST(JudgeConfig, OfTheDefaultPolicyRefuses) {
  const auto decision = validate(default_policy(), create(config(of_2_10)));
  EXPECT_FALSE(decision.allowed);
  EXPECT_EQ(decision.tempo_accepts, false);
  EXPECT_THAT(codes_of(decision), ElementsAre("config/unknown-field"));
}

TEST(JudgeConfig, RefusesWhatTempoWouldWhereItIsEnforced) {
  const auto decision = validate(enforced(), create(config(of_2_10)));
  ASSERT_FALSE(decision.allowed);
  EXPECT_EQ(decision.denial->causes.front().field, "data[tempo.yaml].compactor");
  EXPECT_TRUE(validate(enforced(), create(config(of_2_10, "2.10.5"))).allowed);
  EXPECT_TRUE(validate(enforced(), create(config(good))).allowed);
}

TEST(JudgeConfig, WithoutAVersionRefusesOnlyWhatEveryVersionDoes) {
  auto object = config(of_2_10);
  object["metadata"]["labels"].erase("app.kubernetes.io/version");
  EXPECT_TRUE(validate(enforced(), create(object)).allowed);
  object["data"]["tempo.yaml"] = "no_such_field: 1\n";
  EXPECT_FALSE(validate(enforced(), create(object)).allowed);
}

TEST(JudgeConfig, SaysNothingOfAnEnterpriseBuild) {
  const auto decision = validate(enforced(), create(config("license: {path: /l}\nx: 1\n")));
  EXPECT_TRUE(decision.allowed);
  EXPECT_EQ(decision.tempo_accepts, std::nullopt);
  EXPECT_THAT(codes_of(decision), ElementsAre("config/not-open-source"));
}

TEST(JudgeConfig, KnowsTheFlagsOfTempo) {
  const auto policy = enforced("", "tempo: {expandEnv: true, legacyOverrides: true}\n");
  const auto port = create(config("server:\n  http_listen_port: ${PORT}\n"));
  EXPECT_FALSE(validate(enforced(), port).allowed);
  EXPECT_TRUE(validate(policy, port).allowed);
  const auto flat = create(config("overrides: {ingestion_rate_limit_bytes: 5000000}\n"));
  EXPECT_FALSE(validate(enforced(), flat).allowed);
  EXPECT_TRUE(validate(policy, flat).allowed);
}

TEST(JudgeConfig, JudgesBothFilesOfASingleBinary) {
  auto object = config(of_2_10);
  object["data"]["overrides.yaml"] = "overrides: {a: ~}\n";
  const auto decision = validate(default_policy(), create(object));
  EXPECT_THAT(codes_of(decision), ElementsAre("overrides/null-tenant", "config/unknown-field"));
  EXPECT_FALSE(decision.allowed);
}

TEST(ConfigRatchet, LeavesAStoredFileAloneUntilItChanges) {
  auto labelled = config(of_2_10);
  labelled["metadata"]["labels"]["team"] = "blue";
  EXPECT_TRUE(validate(enforced(), update(labelled, config(of_2_10))).allowed);
  EXPECT_FALSE(
      validate(enforced(), update(config(std::string(of_2_10) + "target: all\n"), config(of_2_10)))
          .allowed);
  EXPECT_FALSE(validate(enforced("  ratchet: false\n"), update(labelled, config(of_2_10))).allowed);
}

TEST(ConfigRatchet, DoesNotCoverANewVersion) {
  EXPECT_FALSE(validate(enforced(), update(config(of_2_10), config(of_2_10, "2.10.5"))).allowed);
}

// Chart and label come from one release, so going back is going back in both.
TEST(ConfigRatchet, LetsARollbackPass) {
  EXPECT_TRUE(validate(enforced(), update(config(of_2_10, "2.10.5"), config(good))).allowed);
}

const std::string limits =
    "  limits:\n  - {path: storage.trace.backend, allowed: [s3, gcs]}\n"
    "  - {path: multitenancy_enabled, allowed: [true]}\n"
    "  - {path: usage_report.reporting_enabled, required: true}\n"
    "  - {path: internal_server, forbidden: true}\n";
const std::string within_limits =
    "storage: {trace: {backend: s3, s3: {bucket: b, endpoint: e}}}\nmultitenancy_enabled: true\n"
    "usage_report: {reporting_enabled: false}\n";

std::vector<std::string> broken(const Decision& decision) {
  std::vector<std::string> lines;
  for (const auto& finding : decision.findings)
    if (finding.what.from_policy) lines.push_back(finding.what.path + ": " + finding.what.message);
  return lines;
}

TEST(ConfigLimits, JudgeWhatTempoHolds) {
  EXPECT_THAT(broken(validate(enforced(limits), create(config(within_limits)))), IsEmpty());
  EXPECT_THAT(
      broken(validate(enforced(limits), create(config("internal_server: {enable: true}\n")))),
      ElementsAre(
          "storage.trace.backend: storage.trace.backend is not set, but the policy allows only "
          "'s3', 'gcs'",
          "multitenancy_enabled: multitenancy_enabled is false (the default), but the policy "
          "allows "
          "only true",
          "usage_report.reporting_enabled: usage_report.reporting_enabled is not set, but the "
          "policy requires it",
          "internal_server.enable: internal_server.enable is set, but the policy forbids that "
          "field"));
}

TEST(ConfigLimits, CoverTheFlatFormOfOverrides) {
  const auto policy =
      enforced("  limits: [{path: overrides.defaults.ingestion.rate_limit_bytes, max: 100}]\n");
  for (const char* text : {"overrides: {ingestion_rate_limit_bytes: 101}\n",
                           "overrides: {defaults: {ingestion: {rate_limit_bytes: 101}}}\n"})
    EXPECT_FALSE(validate(policy, create(config(text, "2.10.5"))).allowed) << text;
}

TEST(ConfigLimits, ShowNoText) {
  const auto decision = validate(
      enforced("  limits: [{path: storage.trace.s3.bucket, allowed: [ours]}]\n"),
      create(config("storage: {trace: {backend: s3, s3: {bucket: marker, endpoint: e}}}\n")));
  ASSERT_FALSE(decision.allowed);
  EXPECT_THAT(decision.denial->message, Not(HasSubstr("marker")));
}

TEST(ConfigLimits, DoNotTrustTheEnvironment) {
  const std::string text = "storage: {trace: {backend: '${BACKEND}'}}\n";
  const auto policy = enforced("  limits: [{path: storage.trace.backend, allowed: [s3]}]\n",
                               "tempo: {expandEnv: true}\n");
  EXPECT_THAT(codes_of(validate(policy, create(config(text)))), Contains("tenants/placeholder"));
}

const std::string expanding = "tempo: {expandEnv: true}\n";

TEST(ConfigLimits, TakeAReferenceForARequiredStringButNotForANumber) {
  const auto passes = [](const std::string& path, const std::string& text) {
    const auto policy = enforced("  limits: [{path: " + path + ", required: true}]\n", expanding);
    return validate(policy, create(config(text))).allowed;
  };
  EXPECT_TRUE(
      passes("storage.trace.s3.secret_key", "storage: {trace: {s3: {secret_key: '${X}'}}}\n"));
  EXPECT_FALSE(passes("storage.trace.s3.secret_key", "storage:\n  trace:\n    s3: ${X}\n"));
  EXPECT_FALSE(passes("server.http_listen_port", "server:\n  http_listen_port: ${X}\n"));
}

TEST(ConfigLimits, SeeTheFileBesideAReference) {
  const std::string reference = "query_frontend: {max_retries: ${R:-2}}\n";
  const auto policy = enforced(limits, expanding);
  EXPECT_THAT(broken(validate(policy, create(config(within_limits + reference)))), IsEmpty());
  EXPECT_THAT(codes_of(validate(policy, create(config(within_limits + reference +
                                                      "internal_server: {enable: true}\n")))),
              ElementsAre("tenants/forbidden-field"));
}

// In each case the variable may be unset.
TEST(ConfigLimits, RefuseAReferenceThatMayBringTheField) {
  const auto policy = enforced(
      "  limits:\n  - {path: server.http_listen_port, max: 4000}\n  - {path: internal_server, "
      "forbidden: true}\n  - {path: multitenancy_enabled, allowed: [true]}\n",
      expanding);
  for (const std::string more :
       {"${X:-internal_server}: {enable: true}\n", "server: ${X:-{http_listen_port: 9999}}\n",
        "server: {'${X:-http_listen_port}': 9999}\n", "server:\n  ${X:-http_listen_port: 9999}\n",
        "${X:-<<}: {multitenancy_enabled: false}\n",
        "<<: ${X:-{internal_server: {enable: true}}}\n",
        "internal_server: {enable: '${X:-true}'}\n",
        "server: {log_level: ${X:-info, http_listen_port: 9999}}\n",
        "server: {log_level: '${X:-info', http_listen_port: 9999, http_path_prefix: '}'}\n",
        "target: ${X:-\"}\n"})
    EXPECT_FALSE(validate(policy, create(config("multitenancy_enabled: true\n" + more))).allowed)
        << more;
  for (const std::string more :
       {"usage_report: ${X}\n", "storage: {trace: {'${X}': 1}}\n", "server: {log_level: ${X}}\n",
        "memberlist: {join_members: ${X:-[a, b]}}\n"})
    EXPECT_TRUE(validate(policy, create(config("multitenancy_enabled: true\n" + more))).allowed)
        << more;
}

TEST(ConfigLimits, TellALiteralFromAReference) {
  const auto policy = enforced(
      "  limits: [{path: storage.trace.s3.secret_key, pattern: '\\$\\{.+\\}'}]\n", expanding);
  const auto with = [](const std::string& key) {
    return create(config("storage: {trace: {s3: {secret_key: '" + key + "'}}}\n"));
  };
  EXPECT_TRUE(validate(policy, with("${KEY}")).allowed);
  EXPECT_FALSE(validate(policy, with("$${KEY}")).allowed);
}

TEST(ConfigLimits, HoldForABuildThatIsNotKnown) {
  const auto text = "license: {path: /l}\n" + within_limits;
  EXPECT_TRUE(validate(enforced(limits), create(config(text))).allowed);
  EXPECT_THAT(codes_of(validate(enforced(limits),
                                create(config(text + "internal_server: {enable: true}\n")))),
              ElementsAre("config/not-open-source", "tenants/forbidden-field"));
}

// What a key brings along is a part of it.
TEST(ConfigRatchet, EndsWhereAReferenceMayBringSomethingElse) {
  const auto policy =
      enforced("  limits: [{path: multitenancy_enabled, allowed: [true]}]\n", expanding);
  const auto with = [](const std::string& value) {
    return config("${X:-<<}: {multitenancy_enabled: " + value + "}\n");
  };
  EXPECT_FALSE(validate(policy, update(with("false"), with("true"))).allowed);
  auto labelled = with("true");
  labelled["metadata"]["labels"]["team"] = "blue";
  EXPECT_TRUE(validate(policy, update(labelled, with("true"))).allowed);
}

// 15,000,000 bytes in 2.10, 30,000,000 in 3.0.
TEST(ConfigRatchet, DoesNotCoverADefaultOfANewVersion) {
  const auto path = std::string("overrides.defaults.ingestion.rate_limit_bytes");
  const auto policy = enforced("  limits: [{path: " + path + ", max: 20000000}]\n");
  const auto text = "target: all\n";
  EXPECT_TRUE(validate(policy, create(config(text, "2.10.5"))).allowed);
  EXPECT_FALSE(validate(policy, update(config(text), config(text, "2.10.5"))).allowed);
  EXPECT_TRUE(validate(policy, update(config("target: all\n# x\n"), config(text))).allowed);
}

TEST(ConfigLimits, AreOldWhereTheFieldIs) {
  const auto policy = enforced("  limits: [{path: multitenancy_enabled, allowed: [true]}]\n");
  const auto before = config("target: all\n");
  EXPECT_TRUE(validate(policy, update(config("server: {log_level: warn}\n"), before)).allowed);
  EXPECT_FALSE(validate(policy, update(before, config(good))).allowed);
}

TEST(ConfigChanges, AreRecordedWithoutText) {
  const auto decision =
      validate(default_policy(),
               update(config("storage: {trace: {backend: gcs, gcs: {bucket_name: marker}}}\n"),
                      config("storage: {trace: {backend: s3, gcs: {bucket_name: b}}}\n")));
  EXPECT_EQ(audit_value(decision, "tenant-changes"),
            "changed tempo.yaml storage.trace.backend: s3 -> gcs; changed tempo.yaml "
            "storage.trace.gcs.bucket_name: <redacted> -> <redacted>");
}

TEST(ConfigMapThatLeaves, IsRefusedWhileItKeepsTheFile) {
  auto unlabelled = config(good);
  unlabelled["metadata"]["labels"] = Json::object();
  EXPECT_THAT(codes_of(validate(enforced(), update(unlabelled, config(good)))),
              ElementsAre("configmap/leaves-rule"));
  unlabelled["data"] = Json::object();
  EXPECT_TRUE(validate(enforced(), update(unlabelled, config(good))).allowed);
}

TEST(ConfigFileThatLeaves, IsFoundUnderAnyOtherKey) {
  const auto codes = [](const Json& data, const Json& binary = Json::object()) {
    auto after = config_map(data);
    after["binaryData"] = binary;
    return codes_of(validate(enforced(), update(after, config(good))));
  };
  const auto leaves = ElementsAre("configmap/leaves-rule");
  const std::string changed = "server: {http_listen_port: 9999}\n";
  EXPECT_THAT(codes({{"t.yaml", good}}), leaves);
  EXPECT_THAT(codes({{"t.yaml", changed}}), leaves);
  EXPECT_THAT(codes({{"tempo.yaml.gz", changed}}), leaves);
  EXPECT_THAT(codes({{"tempo.yaml", ""}, {"t.yaml", good}}), leaves);
  EXPECT_THAT(codes({}, {{"t", base64(changed)}}), leaves);
  EXPECT_THAT(codes({}, {{"tempo.yaml.gz", base64(packed(good))}}), leaves);
}

TEST(ConfigFileThatLeaves, IsNoneThatTempoWouldNotLoad) {
  const Json others = {{"overrides.yaml", "overrides: {a: {ingestion: {rate_limit_bytes: 1}}}\n"},
                       {"empty.yaml", "overrides: {}\n"},
                       {"notes", "the file is in a Secret now"},
                       {"loki.yaml", "server: {http_listen_port: 3100}\nschema_config: {}\n"},
                       {"ca.crt", ""}};
  EXPECT_TRUE(validate(enforced(), update(config_map(others), config(good))).allowed);
  // Of a Tempo that is not known yet, nothing says which fields it refuses.
  const auto tenants = config_map({{"overrides.yaml", others["overrides.yaml"]}}, "9.0.0");
  EXPECT_TRUE(validate(enforced(), update(tenants, config(good, "9.0.0"))).allowed);
}

TEST(ConfigFileThatLeaves, IsNoneThatCannotBeUnpacked) {
  auto after = config_map(Json::object());
  after["binaryData"] = {{"dashboards.json.gz", base64(packed(std::string(8 << 20, ' ')))}};
  EXPECT_TRUE(validate(enforced(), update(after, config(good))).allowed);
}

TEST(ConfigFileThatLeaves, IsFoundInSecrets) {
  const auto secret = [](const std::string& key) {
    auto object = config_map({{key, base64(good)}});
    object["kind"] = "Secret";
    return object;
  };
  EXPECT_THAT(codes_of(validate(enforced(), update(secret("t.yaml"), secret("tempo.yaml")))),
              ElementsAre("configmap/leaves-rule"));
}

TEST(ConfigCredentials, AreNamedAndNeverShown) {
  const auto decision = validate(
      default_policy(),
      create(
          config("storage: {trace: {backend: s3, s3: {bucket: b, endpoint: e, secret_key: "
                 "marker}}}\ndistributor: {receivers: {otlp: {auth: {password: marker}}}}\n"
                 "cache: {caches: [{roles: [bloom], redis: {endpoint: 'e:1', password: marker}}]}\n"
                 "memberlist: {join_members: ['${PASSWORD}']}\n")));
  std::vector<std::string> paths;
  for (const auto& finding : decision.findings) {
    if (finding.what.code == "configmap/plaintext-credential") paths.push_back(finding.what.path);
    EXPECT_THAT(finding.what.message + finding.what.hint, Not(HasSubstr("marker")));
  }
  EXPECT_THAT(paths, testing::UnorderedElementsAre("storage.trace.s3.secret_key",
                                                   "distributor.receivers", "cache.caches"));
}

TEST(JudgeConfig, CannotReadWhatIsNotBase64) {
  auto object = config_map(Json::object());
  object["binaryData"] = {{"tempo.yaml", "%"}};
  EXPECT_THAT(codes_of(validate(enforced(), create(object))), ElementsAre("configmap/not-base64"));
}

// Of a release that is newer than those known here, so that its unknown fields are warnings.
Json after_warnings(int count, const std::string& last) {
  std::string text;
  for (int i = 0; i < count; ++i) text += "k" + std::to_string(i) + ": 1\n";
  return config(text + last, "99.0.0");
}

TEST(JudgeConfig, HasTheSameVerdictAfterAnyNumberOfWarnings) {
  const auto policy = enforced("", "severity: {config/zero-concurrency: error}\n");
  for (const int count : {0, 101, 1100, 5000}) {
    EXPECT_TRUE(validate(policy, create(after_warnings(count, good))).allowed) << count;
    for (const auto* error :
         {"server: {http_listen_port: x}", of_2_10, "overrides: {max_bytes_per_trace: x}",
          "storage: {trace: {blocklist_poll_concurrency: 0}}"})
      EXPECT_FALSE(validate(policy, create(after_warnings(count, error))).allowed)
          << count << error;
  }
}

// A mapping that merges others, 600 deep, though it is written flat.
std::string deep_merges() {
  std::string anchors = "distributor: {receivers: {otlp: [";
  for (int link = 0; link < 12; ++link) {
    std::string mapping = link == 0 ? "{}" : "*m" + std::to_string(link - 1);
    for (int i = 0; i < 50; ++i) mapping.insert(0, "{<<: ").append("}");
    anchors += "&m" + std::to_string(link) + " " + mapping + ", ";
  }
  return anchors + "]}}\n";
}

TEST(JudgeConfig, NeverAllowsAFileThatWasNotDecodedToItsEnd) {
  const auto policy = enforced();
  for (const std::string place :
       {"server: @", "compactor: @", "overrides: @", "overrides: {defaults: @}",
        "overrides: {max_traces_per_user: 1, cost_attribution: @}", "license: {}\nserver: @"})
    for (const char* value : {"&self {<<: *self}", "*m11"})
      for (const std::string version : {"2.9.5", "3.0.3", "99.0.0", ""}) {
        auto object =
            config(deep_merges() + std::string(place).replace(place.find('@'), 1, value), version);
        if (version.empty()) object["metadata"]["labels"].erase("app.kubernetes.io/version");
        EXPECT_FALSE(validate(policy, create(object)).allowed) << place << value << version;
      }
}

Policy limited_by(const std::string& limit) {
  return enforced("  limits: [{path: " + limit + "}]\n");
}

TEST(ConfigLimits, JudgeNullAsZeroAndNotAsTheDefault) {
  const auto policy = limited_by("overrides.defaults.global.max_bytes_per_trace, max: 5000000");
  for (const std::string block :
       {"{defaults: {global: {max_bytes_per_trace: null}}}", "{defaults: {global: ~}}",
        "{max_bytes_per_trace: }", "{defaults: {<<: {global: ~}, global: {}}}"}) {
    const auto emptied = config("overrides: " + block + "\n", "2.10.5");
    EXPECT_THAT(codes_of(validate(policy, create(emptied))), Contains("tenants/unlimited"))
        << block;
    EXPECT_FALSE(validate(policy, update(emptied, config(good, "2.10.5"))).allowed) << block;
  }
  const auto set_again =
      "overrides: {<<: {defaults: {global: ~}}, defaults: {global: {max_bytes_per_trace: 5}}}";
  EXPECT_THAT(broken(validate(policy, create(config(set_again)))), IsEmpty());
}

TEST(ConfigLimits, TakeNullForFalseButNotForSet) {
  const std::string path = "usage_report.reporting_enabled";
  const auto review = create(config("usage_report: {reporting_enabled: null}\n"));
  EXPECT_TRUE(validate(limited_by(path + ", allowed: [false]"), review).allowed);
  EXPECT_FALSE(validate(limited_by(path + ", required: true"), review).allowed);
}

TEST(ConfigLimits, WithoutAVersionAreThoseOfOneThatLoadsTheFile) {
  const auto policy = limited_by("compactor.compaction.block_retention, min: 400h, max: 500h");
  for (const std::string block :
       {"{block_retention: 450h}", "{block_retention: 999h}", "{}", "{block_retention: ~}"}) {
    auto object = config("compactor: {compaction: " + block + "}\n", "2.10.5");
    const auto with_label = broken(validate(policy, create(object)));
    object["metadata"]["labels"].erase("app.kubernetes.io/version");
    EXPECT_EQ(broken(validate(policy, create(object))), with_label) << block;
  }
}

TEST(JudgeConfig, WarnsOfALabelThatIsLoweredWithAChange) {
  const auto codes = [](const std::string& text) {
    return codes_of(validate(enforced(), update(config(text, "2.10.5"), config(good))));
  };
  EXPECT_THAT(codes(of_2_10), Contains("tempo/version-lowered"));
  EXPECT_THAT(codes(good), Not(Contains("tempo/version-lowered")));
}

TEST(ConfigBudget, HidesNoErrorAndInventsNoneWhereverItEnds) {
  const auto object = config("distributor: {receivers: {kafka: {x: " + std::string(2000, 'x') +
                             ", password: hunter2}}}\n");
  for (int steps = 1000; steps < 200'000; steps += steps / 20) {
    const auto policy = enforced("",
                                 "severity: {configmap/plaintext-credential: error}\n"
                                 "textLimits: {steps: " +
                                     std::to_string(steps) + "}\n");
    const auto decision = validate(policy, update(object, config(good)));
    EXPECT_FALSE(decision.allowed) << steps;
    EXPECT_THAT(codes_of(decision), Not(Contains("configmap/leaves-rule"))) << steps;
    EXPECT_TRUE(validate(policy, update(object, object)).allowed) << steps;
  }
}

}  // namespace
}  // namespace tempo_admission::policy::config_test
