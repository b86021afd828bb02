// Runs one test of a policy without a cluster. It builds the requests that an API server would
// send, applies the webhook's patch, and collects the findings.
#include "tempo_admission/admission/test_run.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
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
#include "tempo_admission/policy/service_annotations.hpp"

namespace tempo_admission::admission {
namespace {

using nlohmann::json;

// Parses an object, or returns null for an empty string. Like the API server, this sets the
// namespace to `namespace_name` if the object has none.
json parse_object(const std::string& namespace_name, const std::string& object_json) {
  if (object_json.empty()) return nullptr;
  json object = json::parse(object_json);
  object.at("metadata").emplace("namespace", namespace_name);
  return object;
}

// Returns the groups of the test's user, including those that Kubernetes adds implicitly: for every
// authenticated user, and for a service account.
std::vector<std::string> list_user_groups(const policy::PolicyTest& test) {
  constexpr std::string_view prefix = "system:serviceaccount:";
  std::vector<std::string> groups = test.groups;
  groups.emplace_back("system:authenticated");
  if (!test.user.starts_with(prefix)) return groups;
  const std::string account = test.user.substr(prefix.size());
  groups.emplace_back("system:serviceaccounts");
  groups.push_back("system:serviceaccounts:" + account.substr(0, account.find(':')));
  return groups;
}

// Returns the `request` of the AdmissionReview for the test's write.
json build_test_request(const policy::PolicyTest& test) {
  const json subject = parse_object("default", test.object.empty() ? test.old_object : test.object);
  const std::string namespace_name = subject.at("metadata").at("namespace");
  const std::string api_version = subject.at("apiVersion");
  const std::string kind = subject.at("kind");
  const auto slash = api_version.find('/');
  const std::string group = slash == std::string::npos ? "" : api_version.substr(0, slash);
  const std::string version = api_version.substr(slash + 1);
  const char* write_operation = test.old_object.empty() ? "CREATE" : "UPDATE";
  return {
      {"uid", "test"},
      {"kind", {{"group", group}, {"version", version}, {"kind", kind}}},
      {"resource", {{"group", group}, {"version", version}, {"resource", lower_case(kind) + 's'}}},
      {"name", subject.at("metadata").value("name", "")},
      {"namespace", namespace_name},
      {"operation", test.object.empty() ? "DELETE" : write_operation},
      {"userInfo", {{"username", test.user}, {"groups", list_user_groups(test)}}},
      {"object", parse_object(namespace_name, test.object)},
      {"oldObject", parse_object(namespace_name, test.old_object)}};
}

// Simulates fetching a ConfigMap. `config_maps` has the JSON of each ConfigMap that the test
// declares to be in the cluster.
policy::FetchedConfigMap fetch_test_config_map(const std::vector<std::string>& config_maps,
                                               const std::string& namespace_name,
                                               const std::string& name) {
  for (const std::string& object_json : config_maps) {
    const json stored = parse_object(namespace_name, object_json);
    const json& metadata = stored.at("metadata");
    if (metadata.value("name", "") == name && metadata.at("namespace") == namespace_name)
      return {.json = stored.dump()};
  }
  return {.failure = "it does not exist", .is_absent = true};
}

using Annotations = std::map<std::string, std::string>;

Annotations annotations_of(const json& object) {
  const json annotations =
      object.is_null() ? json() : object.at("metadata").value("annotations", json());
  return annotations.is_null() ? Annotations() : annotations.get<Annotations>();
}

json apply_patch(const json& object, const policy::Decision& decision) {
  return object.patch(json::parse(kube::encode_patch(decision.patch)));
}

// Adds managedFields to the Service as an API server would, so that the user owns every annotation
// except `webhook_annotations`. The webhook needs them to distinguish the user's annotations from
// its own. If the test supplies managedFields, they are kept.
void add_user_managed_fields(const Annotations& webhook_annotations, json& service) {
  json owned_fields = json::object();
  for (const auto& annotation : annotations_of(service))
    if (std::ranges::count(webhook_annotations, annotation) == 0)
      owned_fields["f:" + annotation.first] = json::object();
  json manager;
  manager["fieldsV1"]["f:metadata"]["f:annotations"] = owned_fields;
  service.at("metadata").emplace("managedFields", json::array({manager}));
}

// Simulates the API server for one test. Borrows the policy and the test.
class TestRun {
 public:
  TestRun(const policy::Policy& policy, const policy::PolicyTest& test,
          std::chrono::sys_seconds now)
      : policy_(policy), test_(test), now_(now) {}

  Result<TestOutcome> run() {
    json request = build_test_request(test_);
    const std::string kind = request.at("kind").at("kind");
    // Like a real API server, send Secrets to the webhook only if a rule sets `secrets: true`.
    if (kind == "Secret" && !policy::checks_secrets(policy_))
      return TestOutcome{.not_selected_reason =
                             "a Secret is sent only to a rule with secrets: true"};
    if (kind == "Service" && request.at("operation") == "UPDATE") {
      const Annotations webhook_annotations = find_annotations_added_by_webhook(request);
      add_user_managed_fields(webhook_annotations, request.at("oldObject"));
      add_user_managed_fields(webhook_annotations, request.at("object"));
    }
    return run_mutating_and_validating_phases(std::move(request));
  }

 private:
  // Sends one review to the webhook. If the webhook needs stored ConfigMaps, sends the review again
  // with the test's ConfigMaps. The views in the result are valid until the next call.
  Admission send_review(const json& request, kube::Phase phase) {
    body_ = json{{"apiVersion", "admission.k8s.io/v1"},
                 {"kind", "AdmissionReview"},
                 {"request", request}}
                .dump();
    policy::Fetched fetched{.may_read_config_maps = test_.config_maps.has_value()};
    Admission admission = admitter_.admit(policy_, phase, {body_}, nullptr, now_, fetched);
    if (!test_.config_maps || admission.wanted.empty()) return admission;
    for (const std::string& name : admission.wanted)
      fetched.config_maps[name] =
          fetch_test_config_map(*test_.config_maps, request.at("namespace"), name);
    return admitter_.admit(policy_, phase, {body_}, nullptr, now_, fetched);
  }

  // Returns the stored Service's annotations that count as added by the webhook:
  // - tempo-admission.io/added, in which the webhook records its additions;
  // - the annotations that this record lists;
  // - the annotations that the Service would get if it were created without any.
  Annotations find_annotations_added_by_webhook(json request) {
    Annotations stored = annotations_of(request.at("oldObject"));
    request["operation"] = "CREATE";
    request["object"] = std::exchange(request.at("oldObject"), nullptr);
    request["object"]["metadata"].erase("annotations");
    const Annotations added = annotations_of(
        apply_patch(request.at("object"), send_review(request, kube::Phase::mutate).decision));
    const auto record = stored.find(std::string(policy::added_annotation));
    const std::string record_text = record == stored.end() ? "" : record->second;
    std::erase_if(stored, [&](const auto& annotation) {
      return annotation.first != policy::added_annotation &&
             std::ranges::count(added, annotation) == 0 &&
             !policy::is_annotation_recorded(record_text, annotation.first, annotation.second);
    });
    return stored;
  }

  Result<TestOutcome> run_mutating_and_validating_phases(json request) {
    TestOutcome outcome;
    for (const kube::Phase phase : {kube::Phase::mutate, kube::Phase::validate}) {
      const Admission admission = send_review(request, phase);
      if (!admission.error.empty()) return failure(admission.error);
      for (const policy::RuleHit& hit : admission.decision.rules)
        // Skip a rule that does not select the object. With `is_unlabelled`, the rule only checked
        // the object because its files look like Tempo's.
        if (!hit.is_unlabelled) outcome.rules.insert(policy_.rules().at(hit.rule).name);
      outcome.not_selected_reason =
          outcome.rules.empty() ? policy::explain_why_not_selected(policy_, admission.request) : "";
      for (const policy::Finding& finding : admission.decision.findings)
        outcome.findings.push_back({.code = finding.what.code,
                                    .path = finding.what.path,
                                    .message = finding.what.message,
                                    .denies = denies(finding)});
      if (!admission.decision.allowed) return outcome;
      request["object"] = apply_patch(request.at("object"), admission.decision);
    }
    outcome.annotations = annotations_of(request.at("object"));
    return outcome;
  }

  const policy::Policy& policy_;
  const policy::PolicyTest& test_;
  std::chrono::sys_seconds now_;
  std::string body_;
  Admitter admitter_;
};

}  // namespace

Result<TestOutcome> run_test(const policy::Policy& policy, const policy::PolicyTest& test,
                             std::chrono::sys_seconds now) {
  try {
    return TestRun(policy, test, test.date ? *test.date : now).run();
  } catch (const json::exception& error) {
    return failure(std::string("not a valid object: ") + error.what());
  }
}

}  // namespace tempo_admission::admission
