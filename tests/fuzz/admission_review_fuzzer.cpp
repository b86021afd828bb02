// Any bytes as the body of an admission request, both phases, under the built-in policy without a
// clock, and under `recommended` with limits, a clock and fetched ConfigMaps, which enforces or
// audits. nlohmann_json decides independently what is valid JSON, and applies the patches.
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "fuzz/invariant.hpp"
#include "tempo_admission/admission/admitter.hpp"
#include "tempo_admission/base/base64.hpp"
#include "tempo_admission/policy/fetched.hpp"
#include "tempo_admission/policy/load_policy.hpp"
#include "tempo_admission/policy/probe.hpp"

namespace tempo_admission::policy {
namespace {

using fuzz::expect;
using nlohmann::json;

constexpr std::string_view policy_with_limits = R"(
apiVersion: tempo-admission.io/v1alpha1
kind: Policy
extends: recommended
ownersConfirm: true
exempt: {users: [responder]}
retention: [{min: 2d, max: 90d}]
suppressions: [{code: tenants/above-maximum, tenants: [team-b], reason: agreed}]
tenants:
- name: overrides
  deleteProtection: true
  changes: {maxChange: [{path: ingestion.burst_size_bytes, percent: 50}]}
  limits:
  - {path: ingestion.rate_limit_bytes, max: 10MB}
  - {path: metrics_generator.max_active_series, max: 1000}
  - {path: global.max_bytes_per_trace, max: 5MB, mode: warn}
)";

std::string stored_config_map(const std::string& name) {
  const json labels = {{"app.kubernetes.io/name", "tempo"}};
  const json data = {
      {"tempo.yaml",
       "multitenancy_enabled: true\nstorage: {trace: {backend: gcs, gcs: {bucket_name: a}}}\n"
       "overrides: {per_tenant_override_config: /runtime-config/overrides.yaml}\n"},
      {"overrides.yaml", "overrides: {team-a: {compaction: {block_retention: 720h}}}\n"}};
  return json{{"apiVersion", "v1"},
              {"kind", "ConfigMap"},
              {"metadata", {{"name", name}, {"labels", labels}}},
              {"data", data}}
      .dump();
}

struct FuzzedWebhook {
  Policy policy;
  std::optional<std::chrono::sys_seconds> now = {};  // With a clock, it also reads ConfigMaps.
  Mode mode = Mode::enforce;

  admission::Admission admit(admission::Admitter& admitter, kube::Phase phase,
                             std::string_view text) const {
    Fetched fetched{.may_read_config_maps = now.has_value()};
    auto first = admitter.admit(policy, phase, {.bytes = text}, nullptr, now, fetched);
    if (first.wanted.empty()) return first;
    for (const std::string& name : first.wanted)
      fetched.config_maps[name] = {.json = stored_config_map(name)};
    return admitter.admit(policy, phase, {.bytes = text}, nullptr, now, fetched);
  }
};

FuzzedWebhook with_limits(Mode mode) {
  LoadOptions options;
  options.ceiling = mode;
  return {load_policy(policy_with_limits, options).value().policy,
          std::chrono::sys_days(std::chrono::year(2027) / 1 / 1), mode};
}

const std::array<FuzzedWebhook, 3>& webhooks() {
  static const std::array all{FuzzedWebhook{load_policy(*preset("default")).value().policy},
                              with_limits(Mode::enforce), with_limits(Mode::audit)};
  return all;
}

std::string text_of(const json& value, const char* key) {
  return value.contains(key) && value[key].is_string() ? value[key].get<std::string>() : "";
}

void check_refusal(const admission::Admission& admission) {
  const auto body = json::parse(admission.body, nullptr, false);
  expect(admission.http_status == 400, "an answer is 200 or 400");
  expect(body.is_object() && text_of(body, "kind") == "Status" &&
             text_of(body, "status") == "Failure" && !text_of(body, "message").empty(),
         "a refusal is a Status with a message");
}

void check_warnings(const json& response) {
  if (!response.contains("warnings")) return;
  for (const auto& warning : response["warnings"]) {
    const auto text = warning.get<std::string>();
    expect(!text.empty() && text.size() <= std::size_t{4} * 256, "a warning is short");
    for (const char c : text)
      expect(static_cast<unsigned char>(c) >= 0x20 && c != 0x7f,
             "a warning has no control characters");
  }
}

void check_denial(const json& request, const json& response) {
  if (response["allowed"].get<bool>()) return;
  const int code = response["status"]["code"].get<int>();
  expect(code == 403 || (code == 422 && text_of(request["request"], "operation") == "CREATE"),
         "a denial is 403, or 422 where nothing is stored");
  const auto status = response["status"].dump();
  expect(
      status.find("is immutable") == status.npos && status.find("immutable field") == status.npos,
      "a denial has no phrase that makes Flux delete the object");
  expect(!text_of(response["status"], "message").empty(), "a denial says why");
  expect(!response.contains("patch"), "a denial carries no patch");
}

// Returns the response; the API server must accept the answer for this request.
json checked_response(const json& request, kube::Phase phase, const std::string& body) {
  const auto answer = json::parse(body, nullptr, false);
  expect(answer.is_object(), "an answer is JSON");
  expect(text_of(answer, "kind") == "AdmissionReview" &&
             text_of(answer, "apiVersion") == text_of(request, "apiVersion"),
         "an answer has the request's version");
  const json& response = answer["response"];
  expect(response["uid"] == request["request"]["uid"], "an answer has the request's uid");
  expect(response["allowed"].is_boolean(), "an answer says yes or no");
  expect(response.contains("patch") == response.contains("patchType"),
         "patch and patchType come together");
  expect(phase == kube::Phase::mutate || !response.contains("patch"),
         "a validating answer carries no patch");
  check_denial(request, response);
  check_warnings(response);
  return response;
}

json patched(const json& object, const json& response) {
  const auto patch = decode_base64(text_of(response, "patch"));
  expect(patch.has_value() && text_of(response, "patchType") == "JSONPatch", "a patch is base64");
  try {
    return object.patch(json::parse(*patch));
  } catch (const json::exception&) {
    expect(false, "a patch applies");
    return {};
  }
}

void check_idempotent(const FuzzedWebhook& webhook, json request, const json& response) {
  if (!response.contains("patch")) return;
  request["request"]["object"] = patched(request["request"]["object"], response);
  const std::string again = request.dump();
  admission::Admitter admitter;
  const auto second = webhook.admit(admitter, kube::Phase::mutate, again);
  expect(second.http_status == 200 && second.decision.patch.empty(),
         "what was patched needs no patch");
}

void check_phase(const FuzzedWebhook& webhook, std::string_view text, kube::Phase phase) {
  admission::Admitter admitter;
  const auto admission = webhook.admit(admitter, phase, text);
  if (admission.http_status != 200) return check_refusal(admission);
  const auto request = json::parse(text, nullptr, false);
  expect(!request.is_discarded(), "what one reader takes the other takes");
  const auto response = checked_response(request, phase, admission.body);
  expect(
      webhook.mode != Mode::audit || (response["allowed"] == true && !response.contains("patch")),
      "audit mode neither refuses nor patches");
  expect(!is_probe(admission.request) ||
             (response.contains("warnings") &&
              probe_answers_in(response["warnings"][0].get<std::string>()) ==
                  std::vector{answer_to_probe(webhook.policy, phase)}),
         "a probe is answered in the first warning");
  check_idempotent(webhook, request, response);
  expect(webhook.admit(admitter, phase, text).body == admission.body,
         "the same bytes give the same answer");
  // Deep enough: a patch for a request whose uid is not as long as all are in the seeds.
  constexpr std::size_t seed_bytes = 36;
  fuzz::planted_bug(response.contains("patch") && text_of(response, "uid").size() != seed_bytes);
}

}  // namespace
}  // namespace tempo_admission::policy

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace tempo_admission;
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  for (const policy::FuzzedWebhook& webhook : policy::webhooks())
    for (const auto phase : {kube::Phase::mutate, kube::Phase::validate})
      check_phase(webhook, text, phase);
  return 0;
}
