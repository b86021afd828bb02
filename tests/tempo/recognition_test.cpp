#include "tempo_admission/tempo/recognition.hpp"

#include <gtest/gtest.h>

#include <initializer_list>
#include <random>
#include <string>
#include <string_view>

namespace tempo_admission::tempo::recognition_test {
namespace {

using enum Recognition::Kind;

void expect_all(Recognition expected, std::initializer_list<std::string_view> texts) {
  for (const auto text : texts) EXPECT_EQ(recognize(text), expected) << text;
}

TEST(Recognize, AConfigIsEvidentByKeysThatOnlyTempoHas) {
  expect_all({config, true},
             {"storage:\n  trace:\n    backend: local\n", "storage: {trace: {backend: local}}",
              R"({"server": {"log_level": "a, b: {"}, "storage": {"trace": {}}})",
              "{\n  \"storage\": {\n    \"trace\": {}\n  }\n}\n",
              "\xEF\xBB\xBF# mine\r\n---\r\n\"distributor\":\r\n    receivers:\r\n",
              "server: {}\noverrides:\n  per_tenant_override_config: /o.yaml\n"});
}

TEST(Recognize, MistakesDoNotHideAFile) {
  expect_all({config, true},
             {"server: {http_listen_port: 1\nstorage:\n\ttrace:\n", "sever: {}\nlive_store: {}\n",
              "metricsGenerator: {}\nstorage: {trace: {}}\ndistributor: {receivers: {}}\n"});
  expect_all({overrides, true},
             {"overrides:\n  a:\n    ingestion: [\n  b:\n",
              "overrides:\n  a:\n    ingestion_rate_mb: 4\n    max_bytes_per_trace: 1\n",
              "overrides:\n  defaults:\n    global: {}\n  a: {}\n",
              "overrides: {}\noverrides:\n  a: {read: {}}\n"});
}

TEST(Recognize, OverridesAreEvidentInBothFormats) {
  expect_all({overrides, true}, {"overrides:\n  Team-A:\n    ingestion:\n      burst: 1\n",
                                 "overrides:\n  '*':\n    max_traces_per_user: 1\n",
                                 R"({"overrides":{"a":{"global":{}}}})"});
}

TEST(Recognize, OverridesAreEvidentHoweverTheyAreWritten) {
  const std::string behind_comment =
      std::string(max_recognition_bytes, '#') + "\noverrides:\n  a:\n    read: {}\n";
  expect_all(
      {overrides, true},
      {behind_comment, "overrides:\r  a:\r    read: {}\r",
       "  'overrides' :\n    \"a\" :\n      read: {}\n", "overrides:\n  team a:\n    read: {}\n",
       "--- {overrides: {a: {read: {}}}}", "overrides:\n  a: &a {read: {}}\n",
       "overides:\n  a:\n    read: {}\n", "overrides:\n  a:\n    ingestoin: {}\n",
       "overrides:\n  a:\n    limits: {rate_limit_bytes: 1}\n"});
}

TEST(Recognize, DefaultsAloneAreNotATenant) {
  EXPECT_EQ(recognize("overrides: {defaults: {read: {}}}", overrides).kind, overrides);
  expect_all({config, true},
             {"overrides:\n  defaults:\n    global: {}\n",
              "overrides:\n  per_tenant_override_period: 1s\n  defaults: {read: {}}\n"});
}

TEST(Recognize, TheFormAloneIsNotEvidence) {
  expect_all({config, false}, {"server:\n  http_listen_port: 3200\n"});
  expect_all({overrides, false}, {"overrides:\n  a:\n", "overrides: {}\n",
                                  "overrides:\n  a:\n    ingestion_tenant_shard_size: 3\n"});
}

TEST(Recognize, FilesOfOtherProgramsAreNotTempos) {
  expect_all({other, false},
             {"", "# storage:\n#   trace:\n", "- storage:\n    trace: {}\n",
              "overrides:\n  a:\n    ingestion_rate_mb: 4\n    ingestion_rate_strategy: local\n",
              "overrides:\n  a: {ingestion_rate: 1, ingestion_tenant_shard_size: 3}\n",
              "overrides: {}\nmulti_kv_config: {primary: consul}\n",
              "auth_enabled: false\nserver: {}\ningester: {}\nschema_config: {}\n",
              "multitenancy_enabled: true\nserver: {}\nblocks_storage: {}\n",
              "apiVersion: 1\ndatasources:\n- name: Tempo\n  type: tempo\n",
              "apiVersion: v1\ndata:\n  tempo.yaml: |\n    storage:\n      trace: {}\n",
              "name: a\n---\nstorage: {trace: {}}\n"});
}

TEST(Recognize, ValuesOfTemposChartsAreNotItsFiles) {
  expect_all({other, false},
             {"tempo:\n  storage:\n    trace: {}\n", "storage:\n  trace: {}\ntraces:\n  otlp: {}\n",
              "storage:\n  trace: {}\ningester:\n  replicas: 3\n",
              "overrides:\n  a: {global: {}}\nmultitenancyEnabled: true\n"});
}

TEST(Recognize, PunctuationIsNeverTempos) {
  constexpr std::string_view letters = "a \n\r\t:,{}[]\"'#-";
  std::mt19937 random(1);
  for (int i = 0; i < 2000; ++i) {
    std::string text(random() % 24, ' ');
    for (char& c : text) c = letters[random() % letters.size()];
    EXPECT_EQ(recognize(text).kind, other) << text;
  }
}

}  // namespace
}  // namespace tempo_admission::tempo::recognition_test
