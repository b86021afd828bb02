#include "tempo_admission/tempo/config_contents.hpp"

#include <gmock/gmock.h>

#include <map>

#include "tempo/schema/tempo_fields.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo::config_contents_test {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::Not;
using testing::Pair;

std::map<std::string, std::string> shown(const std::string& text, Version version = Version::v3_0) {
  ConfigSettings settings;
  settings.version = version;
  std::map<std::string, std::string> fields;
  for (const auto& field : config_contents(text, settings).fields)
    fields.emplace(field.path, field.value.text);
  return fields;
}

TEST(ConfigContents, AreWhatTheFileSetsByPath) {
  EXPECT_THAT(
      shown("multitenancy_enabled: true\nserver: {http_listen_port: 3200}\n"
            "storage: {trace: {blocklist_poll: 5m}}\n"),
      ElementsAre(Pair("multitenancy_enabled", "true"), Pair("server.http_listen_port", "3200"),
                  Pair("storage.trace.blocklist_poll", "5m")));
}

TEST(ConfigContents, HaveAValueThatOnlyAnOlderVersionTakes) {
  ConfigSettings settings;
  settings.version = Version::v2_10_0;
  const auto contents =
      config_contents("memberlist: {join_members: gossip}\n", settings, {Version::v2_9});
  EXPECT_EQ(contents.version, Version::v2_9);
  EXPECT_EQ(contents.fields.size(), 1U);
}

TEST(ConfigContents, ShowNoTextButWhatTempoHasANameFor) {
  const auto fields = shown(
      "storage: {trace: {backend: s3, s3: {bucket: marker, secret_key: marker}}}\n"
      "server: {log_level: warn}\nmemberlist: {join_members: [marker]}\n"
      "distributor: {receivers: {otlp: {auth: marker}}}\n");
  EXPECT_THAT(fields, Contains(Pair("storage.trace.backend", "s3")));
  EXPECT_THAT(fields, Contains(Pair("server.log_level", "warn")));
  EXPECT_THAT(fields, Contains(Pair("storage.trace.s3.bucket", "<redacted>")));
  EXPECT_THAT(fields, Contains(Pair("distributor.receivers", "<redacted>")));
  for (const auto& [path, text] : fields) EXPECT_THAT(text, Not(testing::HasSubstr("marker")));
}

TEST(ConfigContents, NameTheCredentialsInListsToo) {
  ConfigSettings settings;
  const auto contents = config_contents(
      "metrics_generator: {storage: {remote_write: [{url: http://a, http_headers: {X-Key: "
      "{secrets: "
      "[hunter2]}}, proxy_connect_header: {Proxy-Authorization: [Basic]}}]}}\n",
      settings);
  EXPECT_EQ(contents.credentials.size(), 2U);
}

// But "key": what it holds is a private key, which is known by its looks.
TEST(CredentialNames, HaveEverySecretFieldOfTempo) {
  for (const FieldRow& row : config_fields().root().rows) {
    const bool is_secret = config_fields().type_of(row).name.ends_with(".Secret");
    if (!is_secret || row.name == "key") continue;
    EXPECT_TRUE(has_credential_word(row.name, WordUse::field)) << row.name;
  }
}

TEST(ConfigContents, OfFlatOverridesHaveThePathsOfTheScopedOnes) {
  EXPECT_THAT(shown("overrides: {ingestion_rate_limit_bytes: 5}\n", Version::v2_10),
              ElementsAre(Pair("overrides.defaults.ingestion.rate_limit_bytes", "5")));
}

TEST(ConfigContents, AreEqualOnlyForEqualValues) {
  const auto value = [](const std::string& text) {
    return config_contents(text, {}).fields.at(0).value;
  };
  const auto one = value("distributor: {receivers: {otlp: {protocols: {grpc: }}}}\n");
  EXPECT_EQ(one.value,
            value("distributor:\n  receivers: {'otlp': {protocols: {grpc: ~}}}\n").value);
  EXPECT_NE(one.value, value("distributor: {receivers: {otlp: {protocols: {http: }}}}\n").value);
}

TEST(ConfigContents, AreNothingWhereTheFileCannotBeRead) {
  for (const std::string text : {"", "a: [", "~", "[]", "\t"}) EXPECT_THAT(shown(text), IsEmpty());
}

TEST(ConfigContents, NameTheForwarders) {
  EXPECT_THAT(
      config_contents("distributor: {forwarders: [{name: a}, {backend: otlpgrpc}, {name: b}]}", {})
          .forwarders,
      ElementsAre("a", "b"));
}

// Following its aliases would leave nothing for the other files of the object.
TEST(ConfigContents, OfAnAliasBombCostNoMoreThanItsDecoding) {
  std::string bomb = "distributor:\n  receivers:\n    a: &a [x, x, x, x, x, x, x, x, x]\n";
  for (char name = 'b'; name < 'k'; ++name) {
    bomb += std::string("    ") + name + ": &" + name + " [";
    for (int i = 0; i < 9; ++i) bomb += std::string("*") + static_cast<char>(name - 1) + ", ";
    bomb += "]\n";
  }
  Effort effort(1'000'000);
  ConfigSettings settings;
  settings.yaml.effort = &effort;
  EXPECT_THAT(config_contents(bomb, settings).fields, IsEmpty());
  EXPECT_FALSE(effort.is_spent());
}

TEST(ConfigContents, EndWithTheEffort) {
  Effort effort(100);
  ConfigSettings settings;
  settings.yaml.effort = &effort;
  (void)config_contents("distributor: {receivers: {a: " + std::string(100'000, 'x') + "}}",
                        settings);
  EXPECT_TRUE(effort.is_spent());
}

ConfigContents expanded(const std::string& text) {
  ConfigSettings settings;
  settings.expand_env = true;
  return config_contents(text, settings);
}

TEST(ConfigContents, AreThoseOfTheExpandedFile) {
  std::map<std::string, FieldValue> found;
  for (const auto& field :
       expanded(
           "server: {http_path_prefix: 'a$$b', http_listen_port: ${PORT}, log_level: '$${L}'}\n")
           .fields)
    found.emplace(field.path, field.value);
  const auto& port = found["server.http_listen_port"];
  EXPECT_EQ(std::get<std::string>(port.value), "${PORT}");
  EXPECT_TRUE(port.has_placeholder);
  EXPECT_EQ(port.text, "<redacted>");
  EXPECT_EQ(port.position, (Position{1, 54}));
  EXPECT_EQ(std::get<std::string>(found["server.http_path_prefix"].value), "a$b");
  EXPECT_EQ(std::get<std::string>(found["server.log_level"].value), "$${L}");
  EXPECT_FALSE(found["server.log_level"].has_placeholder);
}

std::string open_paths(const std::string& text) {
  std::string paths;
  for (const auto& open : expanded(text).placeholders) paths += "'" + open.path + "' ";
  return paths;
}

TEST(ConfigContents, SayWhichBlocksTheEnvironmentMayFill) {
  EXPECT_EQ(open_paths("server: ${S}\nstorage: {trace: {'${K}': 1, s3: {<<: ${M}}}}\n"),
            "'server' 'storage.trace' 'storage.trace.s3' ");
  EXPECT_EQ(open_paths("${K}: 1\n"), "'' ");
  EXPECT_EQ(open_paths("target: ${T:-\"}\n"), "'' ");
  EXPECT_EQ(open_paths("server: {log_level: ${L:-info, http_listen_port: 1}}\n"), "'' ");
  EXPECT_EQ(open_paths("memberlist: {join_members: ${M}}\ndistributor: {receivers: {<<: ${R}}, "
                       "forwarders: [{'${K}': 1}]}\n"),
            "");
}

TEST(ConfigDefault, IsWhatTempoHoldsWithoutTheFile) {
  EXPECT_EQ(config_default("server.log_format", Version::v3_0)->value.text, "logfmt");
  EXPECT_EQ(
      config_default("overrides.defaults.ingestion.rate_limit_bytes", Version::v2_10)->value.text,
      "15000000");
  EXPECT_EQ(config_default("compactor.disabled", Version::v3_0), std::nullopt);
}

TEST(ReadConfigText, ReadsAValueAsTempoDoes) {
  EXPECT_EQ(std::get<std::int64_t>(read_config_text("storage.trace.blocklist_poll", "5m")->value),
            300'000'000'000);
  EXPECT_TRUE(read_config_text("server.log_level", "warn").has_value());
  EXPECT_FALSE(read_config_text("multitenancy_enabled", "maybe").has_value());
  EXPECT_FALSE(read_config_text("distributor.receivers", "5").has_value());
  EXPECT_FALSE(read_config_text("no.such_field", "5").has_value());
}

TEST(IsConfigField, IsFalseForSectionsAndForWhatIsInLists) {
  EXPECT_TRUE(is_config_field("storage.trace.backend"));
  EXPECT_TRUE(is_config_field("distributor.forwarders"));
  EXPECT_FALSE(is_config_field("distributor.forwarders.name"));
  EXPECT_FALSE(is_config_field("storage.trace"));
  EXPECT_TRUE(is_config_section("storage.trace"));
  EXPECT_FALSE(is_config_section("storage.trace.backend"));
  for (const auto& path : config_paths()) EXPECT_TRUE(is_config_field(path)) << path;
}

TEST(ConfigContents, NameACredentialBesideAReferenceOrInItsDefault) {
  const auto credentials = [](const std::string& entry) {
    return expanded("distributor: {receivers: {kafka: {" + entry + "}}}\n").credentials.size();
  };
  for (const char* entry : {"url: 'http://u:hunter2@${HOST}/x'", "url: 'http://u:${P:-hunter2}@h'",
                            "password: '${P:-hunter2}'", "password: '${P:=${Q:-hunter2}}'"})
    EXPECT_EQ(credentials(entry), 1U) << entry;
  for (const char* entry : {"url: 'http://${U:-u}:${P}@h'", "password: '${P}'",
                            "password: '${P:-}'", "password: '${P:-${Q}}'", "password: '${P/a/b}'",
                            "password: '$${P}'", "authorization: 'Bearer ${T}'"})
    EXPECT_EQ(credentials(entry), 0U) << entry;
}

}  // namespace
}  // namespace tempo_admission::tempo::config_contents_test
