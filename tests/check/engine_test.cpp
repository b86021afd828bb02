#include "check/engine.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "check/installations.hpp"
#include "tempo_admission/policy/load_policy.hpp"

namespace tempo_admission::check::engine_test {
namespace {

using testing::ElementsAre;
using testing::SizeIs;
using testing::StartsWith;

CheckRun checked(const CheckOptions& options, std::vector<NamedText> texts) {
  return check_texts(policy::load_policy(*policy::preset("default")).value().policy, options,
                     std::move(texts));
}

const std::string service =
    "apiVersion: v1\nkind: Service\nmetadata:\n  name: a\n  labels: {app.kubernetes.io/name: "
    "tempo, "
    "app.kubernetes.io/component: querier}\nspec:\n  ports: [{name: http-metrics, port: 3200}]\n";

TEST(CheckTexts, JudgesTheOthersWhereOneCannotBeRead) {
  const CheckRun judged = checked({}, {{"bad", "a: ["}, {"good", service}});
  EXPECT_THAT(judged.failures, ElementsAre(StartsWith("bad:")));
  EXPECT_THAT(judged.report.results, SizeIs(1));
  EXPECT_EQ(judged.report.files, 1U);
}

TEST(CheckTexts, ReadsATextAsAnyTempoInTheOthersDoes) {
  const std::string config =
      "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: c\n"
      "  labels: {app.kubernetes.io/name: tempo}\ndata:\n"
      "  tempo.yaml: \"server: {http_listen_port: '${PORT}'}\"\n";
  const std::string pod =
      "apiVersion: v1\nkind: Pod\nmetadata: {name: p}\nspec:\n  containers:\n"
      "  - args: [-config.file=/c/tempo.yaml, -config.expand-env=true]\n    name: tempo\n"
      "    volumeMounts: [{name: v, mountPath: /c}]\n"
      "  volumes: [{name: v, configMap: {name: c}}]\n";
  const auto accepted = [&](std::vector<NamedText> texts) {
    const InstallationsIn installations(texts);
    const CheckRun judged = checked({.installations = installations.all}, std::move(texts));
    return judged.report.results.at(0).tempo_accepts;
  };
  EXPECT_EQ(accepted({{"config", config}}), std::nullopt);
  EXPECT_EQ(accepted({{"config", config}, {"pod", pod}}), true);
}

TEST(CheckTexts, LeavesWhatIsEncryptedAndJudgesTheOthers) {
  const std::string encrypted =
      "per_tenant_overrides: {a: {ingestion: {rate_limit_bytes: "
      "'ENC[AES256_GCM,data:a,type:int]'}}}"
      "\nsops: {mac: 'ENC[AES256_GCM,data:a,type:str]'}\n";
  for (const auto input : {InputKind::helm_values, InputKind::overrides, InputKind::config}) {
    CheckOptions options;
    options.input = input;
    const CheckRun judged = checked(options, {{"secret", encrypted}, {"open", "a: ["}});
    EXPECT_THAT(judged.report.results, SizeIs(input == InputKind::helm_values ? 0 : 1));
    ASSERT_THAT(judged.report.not_judged, SizeIs(1));
    EXPECT_EQ(judged.report.not_judged[0].file, "secret");
    EXPECT_EQ(judged.report.not_judged[0].reason, "encrypted with SOPS; check the decrypted file");
  }
}

}  // namespace
}  // namespace tempo_admission::check::engine_test
