// Any bytes as each layer of the Secret of a Helm release: its encoded value, its JSON and its
// manifest. The answer is a valid review that shows neither the values nor a stored ConfigMap.
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

#include "fuzz/invariant.hpp"
#include "policy/packed.hpp"
#include "policy/release_review.hpp"
#include "tempo_admission/admission/admitter.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/fetched.hpp"
#include "tempo_admission/policy/load_policy.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {
namespace {

using fuzz::expect;
using nlohmann::json;

constexpr std::string_view marker = "confidential";

const Policy& fuzzed_policy() {
  static const Policy policy =
      load_policy(
          "{apiVersion: tempo-admission.io/v1alpha1, kind: Policy, extends: default, "
          "ownersConfirm: true}",
          {})
          .value()
          .policy;
  return policy;
}

std::string stored_config_map(const std::string& name) {
  const json labels = {{"app.kubernetes.io/name", "tempo"}, {"app.kubernetes.io/version", "2.10"}};
  const json overrides = {
      {"overrides.yaml", "overrides: {confidential: {compaction: {block_retention: 720h}}}"}};
  const json config = {
      {"tempo.yaml", "storage: {trace: {backend: gcs, gcs: {bucket_name: confidential}}}"}};
  return json{{"kind", "ConfigMap"},
              {"metadata", {{"name", name}, {"labels", labels}}},
              {"data", name.ends_with("-runtime") ? overrides : config}}
      .dump();
}

// Returns the refusal, or "" if the release is allowed.
std::string check_answer(const std::string& encoded_release, bool may_show_marker) {
  static admission::Admitter admitter;
  const std::string body = release_review(encoded_release, "tracing");
  Fetched fetched{.may_read_config_maps = true};
  const auto admit = [&] {
    return admitter.admit(fuzzed_policy(), kube::Phase::validate, {.bytes = body}, nullptr,
                          std::chrono::sys_days(std::chrono::year(2027) / 1 / 1), fetched);
  };
  admission::Admission admission = admit();
  for (const std::string& name : admission.wanted)
    fetched.config_maps[name] = {.json = stored_config_map(name)};
  if (!admission.wanted.empty()) admission = admit();

  expect(admission.http_status == 200 && json::accept(admission.body), "the answer is a review");
  expect(may_show_marker || admission.body.find(marker) == std::string::npos,
         "the answer quotes only the manifest");
  const auto& denial = admission.decision.denial;
  expect(admission.decision.patch.empty(), "a release is never patched");
  expect(denial || admission.decision.findings.empty(), "an allowed release gets no findings");
  expect(denial || admission.decision.warnings.empty() || !admission.release_skipped.empty(),
         "only a skipped release gets a warning");
  return denial ? denial->message : "";
}

void check(const std::string& text) {
  const bool has_marker = text.find(marker) != std::string::npos;
  check_answer(base64(text), has_marker);
  check_answer(base64(packed(text)), has_marker);
  const json release = {{"config", {{"password", marker}}}, {"manifest", text}};
  const std::string refusal = check_answer(
      base64(packed(release.dump(-1, ' ', false, json::error_handler_t::replace))), has_marker);
  fuzz::reached_good_input(refusal.size());
  fuzz::planted_bug(refusal.find("[config/unknown-field]") != std::string::npos);
}

}  // namespace
}  // namespace tempo_admission::policy

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer calls it by this name.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  tempo_admission::policy::check(std::string(data, data + size));
  return 0;
}
