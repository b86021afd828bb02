// Prints whether rules allow an update with references to environment variables, and what Tempo may
// make of it, for the comparison of both (tests/go_yaml). Input: one question after the other, each
// as a decimal length, a newline and the bytes: the number of a rule, the stored file, the new one,
// and the new one as Tempo expands it in several environments, separated by byte 0x1E. Output, one
// line each, a word for each new file: "allowed", "denied", or "refused" where Tempo refuses it.
#include <array>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "answer_texts.hpp"
#include "tempo_admission/admission/admitter.hpp"
#include "tempo_admission/policy/load_policy.hpp"

namespace {

using namespace tempo_admission;
using Json = nlohmann::json;

constexpr std::array<std::string_view, 11> rules = {
    "limits: [{path: ingestion.tenant_shard_size, max: 5}]",
    "limits: [{path: ingestion.max_traces_per_user, max: 100, required: true}]",
    "limits: [{path: metrics_generator.processors, allowed: [span-metrics]}]",
    "limits: [{path: metrics_generator, forbidden: true}]",
    "changes: {immutable: [ingestion.tenant_shard_size]}",
    "changes: {maxChange: [{path: ingestion.rate_limit_bytes, percent: 10}]}",
    "changes: {removalAnnotation: tempo.io/remove}",
    "deleteProtection: true",
    "tenantIds: {deny: [admin]}",
    "tenantIds: {wildcard: forbidden}",
    "maxTenants: 3",
};

policy::Policy policy_for(std::string_view rule, bool expand_env) {
  const std::string text =
      "apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\nmode: enforce\n"
      "severity: {change/loses-traces: warning}\n"  // Only the rule is under test.
      "tempo: {version: \"2.10\", expandEnv: " +
      std::string(expand_env ? "true" : "false") +
      "}\ntenants:\n- name: overrides\n  selector: {matchLabels: {app.kubernetes.io/name: tempo}}\n"
      "  key: overrides.yaml\n  format: overrides\n  ratchet: false\n  " +
      std::string(rule) + "\n";
  return policy::load_policy(text, {})->policy;
}

Json config_map(const std::string& text) {
  return {{"apiVersion", "v1"},
          {"kind", "ConfigMap"},
          {"metadata",
           {{"name", "tempo"},
            {"namespace", "tempo"},
            {"labels", {{"app.kubernetes.io/name", "tempo"}}}}},
          {"data", {{"overrides.yaml", text}}}};
}

std::string word(const policy::Policy& policy, const std::string& before,
                 const std::string& after) {
  const Json request = {
      {"uid", "1"},
      {"kind", {{"group", ""}, {"version", "v1"}, {"kind", "ConfigMap"}}},
      {"resource", {{"group", ""}, {"version", "v1"}, {"resource", "configmaps"}}},
      {"name", "tempo"},
      {"namespace", "tempo"},
      {"operation", "UPDATE"},
      {"userInfo", {{"username", "jane"}}},
      {"object", config_map(after)},
      {"oldObject", config_map(before)}};
  const Json review = {
      {"kind", "AdmissionReview"}, {"apiVersion", "admission.k8s.io/v1"}, {"request", request}};
  const auto body = review.dump();
  admission::Admitter admitter;
  const auto admission = admitter.admit(policy, kube::Phase::validate, {.bytes = body, .slack = 0});
  if (admission.decision.tempo_accepts == false) return "refused";
  return admission.decision.allowed ? "allowed" : "denied";
}

std::vector<std::string> split(const std::string& text) {
  std::vector<std::string> parts(1);
  for (const char c : text)
    if (c == '\x1E')
      parts.emplace_back();
    else
      parts.back() += c;
  return parts;
}

}  // namespace

int main() {
  std::vector<policy::Policy> expanding;
  std::vector<policy::Policy> plain;
  for (const auto rule : rules) {
    expanding.push_back(policy_for(rule, true));
    plain.push_back(policy_for(rule, false));
  }
  answer_texts([&](const std::string& text) {
    const auto parts = split(text);
    const auto rule = std::stoul(parts.at(0)) % rules.size();
    auto words = word(expanding[rule], parts.at(1), parts.at(2));
    for (std::size_t i = 3; i < parts.size(); ++i)
      words += ' ' + word(plain[rule], parts[1], parts[i]);
    return words;
  });
}
