#include "tempo_admission/admission/test_run.hpp"

#include <chrono>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include <vector>

#include "tempo_admission/admission/admitter.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_patch.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/fetched.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/policy_tests.hpp"
#include "tempo_admission/policy/rollouts.hpp"

namespace tempo_admission::admission {
namespace {

using nlohmann::json;

// Null for an empty text. The API server gives each object the namespace of its request.
json object_in(const std::string& namespace_name, const std::string& text) {
  if (text.empty()) return nullptr;
  json object = json::parse(text);
  object.at("metadata").emplace("namespace", namespace_name);
  return object;
}

json request_of_test(const policy::PolicyTest& test) {
  const json subject = object_in("default", test.object.empty() ? test.old_object : test.object);
  const std::string namespace_name = subject.at("metadata").at("namespace");
  const std::string api_version = subject.at("apiVersion");
  const std::string kind = subject.at("kind");
  const auto slash = api_version.find('/');
  const std::string group = slash == std::string::npos ? "" : api_version.substr(0, slash);
  const std::string version = api_version.substr(slash + 1);
  json groups = test.groups;
  groups.push_back("system:authenticated");
  const char* write = test.old_object.empty() ? "CREATE" : "UPDATE";
  return {
      {"uid", "test"},
      {"kind", {{"group", group}, {"version", version}, {"kind", kind}}},
      {"resource", {{"group", group}, {"version", version}, {"resource", lower_case(kind) + 's'}}},
      {"name", subject.at("metadata").value("name", "")},
      {"namespace", namespace_name},
      {"operation", test.object.empty() ? "DELETE" : write},
      {"userInfo", {{"username", test.user}, {"groups", groups}}},
      {"object", object_in(namespace_name, test.object)},
      {"oldObject", object_in(namespace_name, test.old_object)}};
}

policy::FetchedConfigMap stored_in_test(const std::vector<std::string>& config_maps,
                                        const std::string& namespace_name,
                                        const std::string& name) {
  for (const std::string& text : config_maps) {
    const json stored = object_in(namespace_name, text);
    const json& metadata = stored.at("metadata");
    if (metadata.value("name", "") == name && metadata.at("namespace") == namespace_name)
      return {.json = stored.dump()};
  }
  return {.failure = "it does not exist", .is_absent = true};
}

Result<policy::Decision> decide_phase(const policy::Policy& policy, const policy::PolicyTest& test,
                                      const json& request, kube::Phase phase,
                                      std::chrono::sys_seconds now) {
  const std::string body = json{
      {"apiVersion", "admission.k8s.io/v1"},
      {"kind", "AdmissionReview"},
      {"request", request}}.dump();
  Admitter admitter;
  policy::Fetched fetched{.is_allowed = test.config_maps.has_value()};
  Admission admission = admitter.admit(policy, phase, {body}, nullptr, now, fetched);
  if (test.config_maps && !admission.wanted.empty()) {
    for (const std::string& name : admission.wanted)
      fetched.config_maps[name] = stored_in_test(*test.config_maps, request.at("namespace"), name);
    admission = admitter.admit(policy, phase, {body}, nullptr, now, fetched);
  }
  if (!admission.error.empty()) return failure(admission.error);
  return std::move(admission.decision);
}

Result<TestOutcome> through_both_phases(const policy::Policy& policy,
                                        const policy::PolicyTest& test,
                                        std::chrono::sys_seconds now) {
  TestOutcome outcome;
  json request = request_of_test(test);
  // The rules would judge a Secret, but the API server sends one only if a rule asks for that.
  if (request.at("kind").at("kind") == "Secret" && !policy::checks_secrets(policy)) return outcome;
  json& object = request["object"];
  for (const kube::Phase phase : {kube::Phase::mutate, kube::Phase::validate}) {
    const auto decision = decide_phase(policy, test, request, phase, now);
    if (!decision) return tl::unexpected(decision.error());
    for (const policy::RuleHit& hit : decision->rules)
      if (!hit.is_unlabelled) outcome.rules.insert(policy.rules().at(hit.rule).name);
    for (const policy::Finding& one : decision->findings)
      outcome.findings.push_back({one.what.code, one.what.path, one.what.message, denies(one)});
    if (!decision->allowed) return outcome;
    object = object.patch(json::parse(kube::encode_patch(decision->patch)));
  }
  if (const json& annotations = object["metadata"]["annotations"]; !annotations.is_null())
    annotations.get_to(outcome.annotations);
  return outcome;
}

}  // namespace

Result<TestOutcome> run_test(const policy::Policy& policy, const policy::PolicyTest& test,
                             std::chrono::sys_seconds now) {
  try {
    return through_both_phases(policy, test, test.date ? *test.date : now);
  } catch (const json::exception& error) {
    return failure(std::string("not a valid object: ") + error.what());
  }
}

}  // namespace tempo_admission::admission
