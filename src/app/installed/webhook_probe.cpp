#include "app/installed/webhook_probe.hpp"

#include <algorithm>
#include <chrono>
#include <future>
#include <iterator>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/cluster_access.hpp"
#include "app/installed/installed_webhook.hpp"
#include "app/installed/unsent_rules.hpp"
#include "app/output.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/probe.hpp"
#include "tempo_admission/policy/webhooks.hpp"

namespace tempo_admission::app {
namespace {

constexpr const char* connectivity_advice =
    "Check the caBundle, the Service's endpoints, and any firewall or NetworkPolicy between the "
    "API server and the pods.";

ProbeResult not_tested(std::string reason, std::string next_step) {
  return {ProbeResult::Status::not_tested, std::move(reason), std::move(next_step)};
}

// Returns the registered webhooks with their complete selectors. `unsent.registered` lacks the
// requirements that all webhooks share, so this adds them back from `installed`.
policy::RegisteredWebhooks webhooks_with_complete_selectors(const InstalledPolicy& installed,
                                                            const UnsentRules& unsent) {
  const auto add = [](const kube::LabelSelector& common, kube::LabelSelector& selector) {
    std::ranges::copy(common.requirements, std::back_inserter(selector.requirements));
  };
  policy::RegisteredWebhooks registered = unsent.registered;
  for (auto* webhooks : {&registered.mutating, &registered.validating})
    for (policy::Webhook& webhook : *webhooks) {
      add(installed.webhook.namespaces, webhook.namespaces);
      add(installed.webhook.objects, webhook.objects);
    }
  return registered;
}

// Returns the JSON of each namespace that is not being deleted, by name. The map is empty if the
// namespaces cannot be listed.
std::map<std::string, std::string> fetch_active_namespaces_as_json(client::ApiServer& api,
                                                                   client::Deadline deadline) {
  std::map<std::string, std::string> by_name;
  kube::JsonReader reader;
  const auto visit = [&](std::string_view json) -> Result<void> {
    const kube::Object namespace_object(reader.read({json}).value_or(kube::JsonValue()));
    if (namespace_object.deletion_timestamp().empty())
      by_name.emplace(namespace_object.name(), json);
    return {};
  };
  if (!api.list("/api/v1/namespaces", visit, deadline)) by_name.clear();
  return by_name;
}

// Builds the dry-run request that tests the webhook, in the first namespace that the webhook's
// selectors match. Returns nullopt if there is none. Listing Namespaces needs an extra permission,
// so this first tries to decide from their names alone.
std::optional<policy::Probe> build_probe_in_matching_namespace(
    client::ApiServer& api, const policy::Policy& policy,
    const policy::RegisteredWebhooks& registered, ProbeNamespaces namespaces,
    client::Deadline deadline) {
  kube::JsonReader reader;
  const auto try_namespace = [&](const std::string& json) {
    return build_probe(policy, registered,
                       kube::Object(reader.read({json}).value_or(kube::JsonValue())).labels());
  };
  std::vector<std::string>& names = namespaces.preferred;
  if (namespaces.allows_others) names.emplace_back("default");
  if (!depends_on_namespace_labels(registered))
    for (const std::string& name : names)
      if (auto probe = try_namespace(minimal_namespace_json(name))) return probe;

  const auto json_by_namespace = fetch_active_namespaces_as_json(api, deadline);
  if (namespaces.allows_others)
    for (const auto& [name, json] : json_by_namespace) names.push_back(name);
  for (const std::string& name : names)
    if (auto probe = json_by_namespace.contains(name) ? try_namespace(json_by_namespace.at(name))
                                                      : std::nullopt)
      return probe;
  return std::nullopt;
}

Result<client::Response, client::Failure> send_probe(client::ApiServer& api,
                                                     const policy::Probe& probe,
                                                     client::Deadline deadline) {
  constexpr std::chrono::seconds delay_before_note{1};
  const std::string path = collection_path({"", {}, probe.resource}, probe.namespace_name);
  auto response = std::async(std::launch::async, [&] {
    return api.send({.method = "POST",
                     .target = path + "?dryRun=All",
                     .headers = {{"Content-Type", "application/json"}},
                     .body = probe.object},
                    deadline);
  });
  if (response.wait_for(delay_before_note) == std::future_status::timeout)
    print_notes({"waiting for the webhook to answer a dry run"});
  return response.get();
}

std::vector<policy::ProbeAnswer> parse_probe_answers(const client::Response& response) {
  std::vector<policy::ProbeAnswer> answers;
  for (const auto& [name, value] : response.headers)
    if (lower_case(name) == "warning")
      std::ranges::move(policy::probe_answers_in(value), std::back_inserter(answers));
  return answers;
}

// Distinguishes an unreachable webhook from other errors. If the API server cannot call a webhook
// that fails closed, its error contains `failed calling webhook "NAME": CAUSE`.
ProbeResult interpret_error_response(const client::Response& response, const policy::Probe& probe) {
  constexpr std::string_view failed_call = "failed calling webhook \"";
  const std::string error = client::describe_error_response(response);
  if (const auto start = error.find(failed_call); start != std::string::npos) {
    const auto end_of_name = error.find('"', start + failed_call.size());
    if (error.substr(0, end_of_name).ends_with(".tempo-admission.io"))
      return {ProbeResult::Status::unanswered, "the API server " + error.substr(start),
              connectivity_advice};
  }
  const std::string in_namespace = " in the namespace " + in_quotes(probe.namespace_name);
  if (response.status == 403 && error.find("cannot create resource") != std::string::npos)
    return not_tested(
        "its test is a dry run, and you may not create " + probe.resource + in_namespace,
        "Run this command as a user with that permission.");
  return not_tested("the dry run" + in_namespace + " failed with " + error,
                    "Remove that cause, or scan another namespace with -n.");
}

// Interprets a dry run that succeeded without the webhook's answer in some admission `phases`. The
// webhook counts as unreachable only if it is known to be registered for one of them.
ProbeResult interpret_unanswered_probe_phases(const std::vector<std::string>& phases,
                                              const UnsentRules& unsent) {
  const std::string silence = "a dry run passed without an answer to " + joined(phases, " or ");
  if (!unsent.is_complete && !is_one_of("/validate", phases))
    return not_tested(silence + ", and you may not see whether that is registered",
                      "Ask for the right to list mutatingwebhookconfigurations.");
  return {ProbeResult::Status::unanswered, silence, connectivity_advice};
}

ProbeResult interpret_probe_response(const client::Response& response, const policy::Probe& probe,
                                     const InstalledPolicy& installed, const UnsentRules& unsent) {
  // If a rule selects objects by name, the probe may have the name of an existing object. The
  // resulting 409 is harmless, because the API server reports it only after both admission phases.
  constexpr unsigned already_exists = 409;
  const bool is_refused = !response.is_success() && response.status != already_exists;
  const policy::Policy served_policy =
      capped_at(installed.webhook.mode.value_or(policy::Mode::enforce), installed.ready.policy);
  const std::vector<policy::ProbeAnswer> answers = parse_probe_answers(response);
  if (is_refused) {
    ProbeResult error_result = interpret_error_response(response, probe);
    if (answers.empty() || error_result.status == ProbeResult::Status::unanswered)
      return error_result;
  }
  ProbeResult result{ProbeResult::Status::answered};
  std::vector<std::string> silent_phases;
  for (const kube::Phase phase : probe.phases) {
    const policy::ProbeAnswer expected = answer_to_probe(served_policy, phase);
    if (std::ranges::count(answers, expected) > 0) continue;
    const auto actual = std::ranges::find(answers, expected.phase, &policy::ProbeAnswer::phase);
    if (actual == answers.end()) {
      silent_phases.push_back('/' + expected.phase);
      continue;
    }
    if (actual->mode != expected.mode) result.other_mode = actual->mode;
    result.has_other_policy |= actual->digest != expected.digest;
  }
  if (silent_phases.empty()) return result;
  if (!is_refused) return interpret_unanswered_probe_phases(silent_phases, unsent);
  // The dry run may have been refused before it reached these phases, so the missing answers do not
  // prove that the webhook is unreachable.
  result.reason =
      "another policy refused the dry run, so " + joined(silent_phases) + " was not tested";
  return result;
}

}  // namespace

ProbeResult probe_webhook(client::ApiServer& api, const InstalledPolicy& installed,
                          const UnsentRules& unsent, ProbeNamespaces namespaces,
                          client::Deadline deadline) {
  const auto probe = build_probe_in_matching_namespace(
      api, installed.ready.policy, webhooks_with_complete_selectors(installed, unsent),
      std::move(namespaces), deadline);
  if (!probe)
    return not_tested(
        "no harmless object was found that the API server would send it from these namespaces",
        "Apply an object that a rule selects with 'kubectl apply --dry-run=server', and look for "
        "it in the webhook's log.");
  const auto response = send_probe(api, *probe, deadline);
  if (!response) return not_tested(response.error().message, "Run this command again.");
  return interpret_probe_response(*response, *probe, installed, unsent);
}

}  // namespace tempo_admission::app
