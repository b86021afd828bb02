#include <gtest/gtest.h>

#include "tempo/config/rules/warned.hpp"

namespace tempo_admission::tempo::start_lists_test {
namespace {

TEST(StartLists, NameReceiversByTheirType) {
  EXPECT_EQ(warned("distributor: {receivers: {kafka: ~, kafka/2: {}}}\n"), "");
  EXPECT_EQ(warned("distributor: {receivers: {otpl: {}}}\n"),
            "1:27 config/unknown-value distributor.receivers.otpl: unknown receiver 'otpl': the "
            "distributor would not start; did you mean 'otlp'?\n");
}

TEST(StartLists, CountWhereTheDistributorRuns) {
  EXPECT_EQ(warned("target: querier\nquerier: {frontend_worker: {frontend_address: a:1}}\n"
                   "distributor: {receivers: {otpl: {}}}\n"),
            "");
}

TEST(StartLists, WantNameAndBackendOfAForwarder) {
  EXPECT_EQ(warned("distributor: {forwarders: [{name: a, backend: otlpgrpc}]}\n"), "");
  EXPECT_EQ(warned("distributor: {forwarders: [{backend: otlphttp}]}\n"),
            "1:28 config/empty-value distributor.forwarders[0]: forwarder without a name: the "
            "distributor would not start; add the name that tenants use in 'forwarders', for "
            "example name: collector\n"
            "1:38 config/unknown-value distributor.forwarders[0]: unknown backend 'otlphttp' of a "
            "forwarder: the distributor would not start; write backend: otlpgrpc\n");
}

TEST(StartLists, FollowMergeKeys) {
  for (const auto* text :
       {"distributor: {receivers: {<<: {opencensus: {}}}}",
        "distributor: {receivers: {<<: [{otlp: {}}, {opencensus: {}}]}}",
        "distributor: {<<: {receivers: {opencensus: {}}}, receivers: {otlp: {}}}",
        "distributor: {forwarders: [{name: a, <<: {backend: otlphttp}}]}"})
    EXPECT_NE(warned(text).find("config/unknown-value"), std::string::npos) << text;
  EXPECT_EQ(warned("distributor: {forwarders: [{<<: {name: a, backend: otlpgrpc}}]}"), "");
}

TEST(StartLists, FollowMergeKeysAsDeepAsTheDecoder) {
  std::string map = "{opencensus: {}}";
  for (int i = 0; i < 40; ++i) map.insert(0, "{<<: ").append("}");
  EXPECT_NE(warned("distributor: {receivers: " + map + "}").find("no receiver"), std::string::npos);
}

TEST(StartLists, DoNotFollowAMergeKeyIntoItself) {
  ConfigSettings settings;
  settings.upgraded_from = Version::v2_10;  // so that a refused file is judged, too
  for (const auto* text : {"distributor: {receivers: &a {<<: [*a, *a]}}",
                           "distributor: {receivers: &a {<<: [*a, *a, 1]}}",
                           "distributor: {forwarders: [&a {<<: [*a, *a, 1]}]}"})
    EXPECT_EQ(judge_config(text, settings).tempo_accepts, false) << text;
}

}  // namespace
}  // namespace tempo_admission::tempo::start_lists_test
