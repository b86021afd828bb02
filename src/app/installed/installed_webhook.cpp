#include "app/installed/installed_webhook.hpp"

#include <algorithm>
#include <cstddef>
#include <deque>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "app/cluster_access.hpp"
#include "app/command.hpp"
#include "app/policy_source.hpp"
#include "tempo_admission/base/base64.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/kube/status.hpp"
#include "tempo_admission/policy/helm_releases.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/service_annotations.hpp"
#include "tempo_admission/policy/webhooks.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::app {
namespace {

bool is_our_webhook_configuration(const kube::Object& configuration) {
  for (const auto& [i, webhook] : configuration.json()["webhooks"])
    if (webhook["name"].string_or_empty().ends_with(".tempo-admission.io")) return true;
  return false;
}

// Returns the selector requirements that all webhooks of the configuration share. `field` is
// "namespaceSelector" or "objectSelector". Requirements on app.kubernetes.io/name are left out,
// because they come from the policy's rules.
kube::LabelSelector selector_shared_by_all_webhooks(const kube::Object& configuration,
                                                    const char* field) {
  std::optional<kube::LabelSelector> common;
  for (const auto& [i, webhook] : configuration.json()["webhooks"]) {
    // Skip a webhook without rules, which is how the chart disables an obsolete webhook.
    if (webhook["rules"].size_hint() == 0) continue;
    const kube::LabelSelector selector = kube::read_label_selector(webhook[field]);
    if (!common) common = selector;
    std::erase_if(common->requirements, [&](const kube::SelectorRequirement& requirement) {
      return requirement.key == "app.kubernetes.io/name" ||
             std::ranges::count(selector.requirements, requirement) == 0;
    });
  }
  return common.value_or(kube::LabelSelector());
}

// Skips webhooks without rules. A missing failurePolicy means `Fail`, as in Kubernetes.
ActiveWebhooks read_active_webhooks(const kube::Object& configuration) {
  ActiveWebhooks called;
  for (const auto& [i, webhook] : configuration.json()["webhooks"]) {
    std::vector<std::string_view> resources;
    for (const auto& [j, rule] : webhook["rules"])
      for (const auto& [k, resource] : rule["resources"])
        resources.push_back(resource.string_or_empty());
    if (resources.empty()) continue;
    const std::string_view name = webhook["name"].string_or_empty();
    called.names.emplace(name);
    if (webhook["failurePolicy"].string() != "Ignore")
      called.failing_closed[joined(resources)].emplace_back(
          name.substr(0, name.rfind(".tempo-admission.io")));
  }
  return called;
}

// Removes the selector requirements that only exclude namespaces which the policy exempts anyway.
// If no requirement remains, the scan does not have to list Namespaces.
void drop_requirements_for_exempt_namespaces(const std::vector<std::string>& exempt,
                                             kube::LabelSelector& selector) {
  std::erase_if(selector.requirements, [&](const kube::SelectorRequirement& requirement) {
    return policy::excludes_namespaces_by_name(requirement) &&
           std::ranges::all_of(requirement.values,
                               [&](const std::string& name) { return is_one_of(name, exempt); });
  });
}

// A view of the container that runs `serve` in a Deployment. The Deployment must outlive it.
class WebhookContainer {
 public:
  explicit WebhookContainer(const kube::Object& deployment)
      : pod_(deployment.json()["spec"]["template"]["spec"]),
        namespace_name_(deployment.namespace_name()) {
    for (const auto& [i, container] : pod_["containers"])
      for (const auto& [j, argument] : container["args"])
        if (argument.string() == "serve") container_ = container;
  }

  [[nodiscard]] bool exists() const { return container_.is(kube::JsonType::object); }

  // Returns the value of `flag`, or else of the environment variable, or "" if neither is set.
  [[nodiscard]] std::string flag_or_env_value(const std::string& flag,
                                              std::string_view variable) const {
    std::string_view value;
    for (const auto& [i, env_entry] : container_["env"]) {
      if (env_entry["name"].string() != variable) continue;
      const bool is_namespace =
          env_entry["valueFrom"]["fieldRef"]["fieldPath"].string() == "metadata.namespace";
      value = is_namespace ? namespace_name_ : env_entry["value"].string_or_empty();
    }
    std::string_view previous;
    for (const auto& [i, argument_json] : container_["args"]) {
      const std::string_view argument = argument_json.string_or_empty();
      if (std::exchange(previous, argument) == flag) value = argument;
      if (argument.starts_with(flag + '=')) value = argument.substr(flag.size() + 1);
    }
    return std::string(value);
  }

  [[nodiscard]] bool is_boolean_flag_set(const std::string& flag, std::string_view variable) const {
    for (const auto& [i, argument] : container_["args"])
      if (argument.string() == flag) return true;
    return is_one_of(flag_or_env_value(flag, variable), {"true", "1", "yes", "on"});
  }

  // Returns the ConfigMap name and key that provide the file at `path`. The name is empty unless a
  // whole ConfigMap is mounted as the file's directory.
  [[nodiscard]] std::pair<std::string, std::string> find_config_map_source(
      const std::string& path) const {
    const auto slash = path.rfind('/');
    const kube::JsonValue source = volume_mounted_at(path.substr(0, slash))["configMap"];
    if (source["items"].size_hint() > 0) return {};
    return {std::string(source["name"].string_or_empty()), path.substr(slash + 1)};
  }

  [[nodiscard]] std::string api_path_of_values_dir_secret() const {
    const kube::JsonValue volume =
        volume_mounted_at(flag_or_env_value("--values-dir", "TEMPO_ADMISSION_VALUES_DIR"));
    const std::string_view name = volume["secret"]["secretName"].string_or_empty();
    if (name.empty()) return {};
    return collection_path({"", "Secret", "secrets"}, std::string(namespace_name_)) + '/' +
           client::percent_encoded(name);
  }

 private:
  [[nodiscard]] kube::JsonValue volume_mounted_at(std::string_view directory) const {
    for (const auto& [i, mount] : container_["volumeMounts"])
      for (const auto& [j, volume] : pod_["volumes"])
        if (mount["mountPath"].string() == directory &&
            mount["name"].string() == volume["name"].string())
          return volume;
    return {};
  }

  kube::JsonValue pod_;
  std::string_view namespace_name_;
  kube::JsonValue container_;
};

PolicyChoice read_webhook_policy_flags(const WebhookContainer& container, PolicyChoice choice) {
  const std::string source = container.flag_or_env_value("--policy", "TEMPO_ADMISSION_POLICY");
  choice.source = source.empty() ? PolicyChoice().source : source;
  choice.own_namespace =
      container.flag_or_env_value("--own-namespace", "TEMPO_ADMISSION_OWN_NAMESPACE");
  if (choice.values_dir.empty()) choice.values = ValueFiles::left_out;
  if (choice.tempo_version) return choice;
  choice.tempo_version_text =
      container.flag_or_env_value("--tempo-version", "TEMPO_ADMISSION_TEMPO_VERSION");
  if (const auto version = tempo::parse_version(choice.tempo_version_text))
    choice.tempo_version = *version;
  return choice;
}

policy::Mode read_webhook_mode(const WebhookContainer& container, const ReadyPolicy& ready) {
  using enum policy::Mode;
  for (const policy::Mode mode : {off, audit, warn, enforce})
    if (container.flag_or_env_value("--mode", "TEMPO_ADMISSION_MODE") == to_string(mode))
      return mode;
  return ready.chart ? ready.chart->mode.value_or(enforce) : enforce;
}

// A status without observedGeneration was not written by the controller, so it is ignored.
bool is_rollout_unfinished(const kube::Object& deployment) {
  const kube::JsonValue status = deployment.json()["status"];
  const auto observed = status["observedGeneration"].integer();
  if (!observed) return false;
  return observed < deployment.metadata()["generation"].integer() ||
         status["updatedReplicas"].integer().value_or(0) < status["replicas"].integer().value_or(0);
}

// Returns why the rollout fails, or nullopt if it does not. A Deployment that cannot create a pod
// eventually exceeds its progress deadline too. If both conditions are present, `FailedCreate`
// wins, because its message gives the cause.
std::optional<RolloutFailure> rollout_failure_of(const kube::JsonValue& status) {
  constexpr std::size_t limit_bytes = 500;
  std::optional<RolloutFailure> failure;
  for (const auto& [i, condition] : status["conditions"]) {
    const std::string_view type = condition["type"].string_or_empty();
    const std::string_view state = condition["status"].string_or_empty();
    std::string message = kube::clean_text(condition["message"].string_or_empty(), limit_bytes);
    if (type == "ReplicaFailure" && state == "True" &&
        condition["reason"].string() == "FailedCreate")
      return RolloutFailure{RolloutFailure::Cause::pods_not_created, std::move(message)};
    if (type == "Progressing" && state == "False")
      failure = {RolloutFailure::Cause::deadline_exceeded, std::move(message)};
  }
  return failure;
}

// `terminatingReplicas` needs the feature gate DeploymentReplicaSetTerminatingReplicas.
Replicas replicas_of(const kube::Object& deployment) {
  const kube::JsonValue status = deployment.json()["status"];
  return {.ready = status["readyReplicas"].integer().value_or(0),
          .desired = deployment.json()["spec"]["replicas"].integer().value_or(1),
          .is_reported = status.size_hint() > 0,
          .is_rollout_unfinished = is_rollout_unfinished(deployment),
          .has_terminating_pods = status["terminatingReplicas"].integer().value_or(0) > 0,
          .failure = rollout_failure_of(status)};
}

template <class T>
using Lookup = Result<T, PolicyLookupError>;

tl::unexpected<PolicyLookupError> unusable(std::string message) {
  return tl::unexpected(PolicyLookupError{std::move(message)});
}

// Looks up the webhook's objects. Like the rest of a scan, it needs only the `list` verb. The
// returned objects are valid as long as the finder exists.
class WebhookFinder {
 public:
  using Filter = std::function<bool(const kube::Object&)>;

  WebhookFinder(client::ApiServer& api, client::Deadline deadline)
      : api_(api), deadline_(deadline) {}

  // Returns the only object that `is_wanted` accepts, an absent object if there is none, or an
  // error if there are several.
  Lookup<kube::Object> find(const check::StoredKind& kind, const std::string& namespace_name,
                            const Filter& is_wanted) {
    std::map<std::string, kube::Object> matches;
    const auto visit = [&](std::string_view json) -> Result<void> {
      const kube::Object object(readers_.emplace_back().read({json}).value_or(kube::JsonValue()));
      if (is_wanted(object))
        matches.emplace(object.name(), object);
      else
        readers_.pop_back();
      return {};
    };
    const auto last_response = api_.list(collection_path(kind, namespace_name), visit, deadline_);
    const std::string resource(kind.resource);
    if (!last_response || !last_response->is_success()) {
      PolicyLookupError error{describe_list_failure(kind, last_response, deadline_),
                              PolicyLookupError::Cause::request_failed};
      if (last_response && last_response->status == 403) {
        error.cause = PolicyLookupError::Cause::forbidden;
        error.message +=
            "; with rights in only some namespaces, scan them with -n and a policy file";
      }
      return tl::unexpected(std::move(error));
    }
    if (matches.size() > 1)
      return unusable("several " + resource + " are the webhook's, such as " +
                      matches.begin()->first + " and " + matches.rbegin()->first);
    return matches.empty() ? kube::Object() : matches.begin()->second;
  }

  // Returns the validating configuration, or an absent object if the webhook is not registered.
  Lookup<kube::Object> find_validating_configuration(std::string_view name) {
    constexpr std::string_view group = "admissionregistration.k8s.io";
    const auto is_wanted = [&](const kube::Object& configuration) {
      return is_our_webhook_configuration(configuration) &&
             (name.empty() || configuration.name() == name);
    };
    auto validating = find({group, {}, "validatingwebhookconfigurations"}, "", is_wanted);
    if (!validating || validating->present()) return validating;
    const auto mutating = find({group, {}, "mutatingwebhookconfigurations"}, "", is_wanted);
    if (!mutating && mutating.error().cause != PolicyLookupError::Cause::forbidden)
      return tl::unexpected(mutating.error());
    if (!mutating || !mutating->present()) return validating;
    return unusable("the ValidatingWebhookConfiguration " + in_quotes(mutating->name()) +
                    " is missing, so only the mutating phase checks writes; upgrade its release to "
                    "register it again");
  }

  // Finds the Deployment behind the webhook's Service. A webhook that is called by URL has no
  // Service reference, so its namespace is taken from Helm's release-namespace annotation.
  Lookup<kube::Object> find_webhook_deployment(const kube::Object& configuration) {
    const auto& [first, webhook] = *configuration.json()["webhooks"].begin();
    const kube::JsonValue service_reference = webhook["clientConfig"]["service"];
    const std::string_view name = service_reference["name"].string().value_or(configuration.name());
    const std::string namespace_name(service_reference["namespace"].string().value_or(
        configuration.annotations().find("meta.helm.sh/release-namespace").value_or("")));
    if (namespace_name.empty())
      return unusable("the webhook is called by URL, so its policy is not known");
    auto service = find({"", "Service", "services"}, namespace_name,
                        [&](const kube::Object& candidate) { return candidate.name() == name; });
    if (!service) return service;
    const kube::JsonValue selector = service->json()["spec"]["selector"];
    auto deployment = find(
        {"apps", "Deployment", "deployments"}, namespace_name, [&](const kube::Object& candidate) {
          for (const auto& [key, value] : selector)
            if (kube::Object(candidate.json()["spec"]["template"]).labels().find(key) !=
                value.string())
              return false;
          return WebhookContainer(candidate).exists() &&
                 (selector.size_hint() > 0 || candidate.name() == name);
        });
    if (deployment && !deployment->present())
      return unusable("no Deployment serves " + namespace_name + '/' + std::string(name));
    return deployment;
  }

  Lookup<PolicyText> fetch_policy_text(const kube::Object& deployment, const std::string& source) {
    if (source.starts_with(preset_prefix))
      return read_policy_text(source).map_error(
          [](const Error& error) { return PolicyLookupError{error.message}; });
    const auto mount_source = WebhookContainer(deployment).find_config_map_source(source);
    const std::string namespace_name(deployment.namespace_name());
    const auto config_map =
        find({"", "ConfigMap", "configmaps"}, namespace_name,
             [&](const kube::Object& candidate) { return candidate.name() == mount_source.first; });
    if (!config_map) return tl::unexpected(config_map.error());
    const auto text = config_map->data().find(mount_source.second);
    if (!text)
      return unusable("the webhook's policy " + in_quotes(source) +
                      " is in no ConfigMap that it mounts as a whole");
    return PolicyText{
        namespace_name + "/configmap/" + mount_source.first + '/' + mount_source.second,
        std::string(*text)};
  }

 private:
  client::ApiServer& api_;
  client::Deadline deadline_;
  std::deque<kube::JsonReader> readers_;
};

Result<ReadyPolicy> compile_policy_with_webhook_secret(client::ApiServer& api,
                                                       const InstalledPolicy& installed,
                                                       client::Deadline deadline) {
  if (installed.values_secret.empty()) return failure("the webhook takes them from no Secret");
  const auto response = api.send({.target = installed.values_secret}, deadline);
  if (!response || !response->is_success())
    return failure(
        "cannot read the webhook's Secret: " +
        (response ? client::describe_error_response(*response) : response.error().message));
  PolicyChoice choice = installed.choice;
  choice.values = ValueFiles::read;
  kube::JsonReader reader;
  for (const auto& [file, value] :
       reader.read({response->body}).value_or(kube::JsonValue())["data"])
    choice.fetched_values.emplace(file, decode_base64(value.string_or_empty()).value_or(""));
  auto ready = compile_policy(installed.text, choice);
  if (!ready) return failure("the policy does not load with the webhook's Secret");
  return *std::move(ready);
}

}  // namespace

Result<std::optional<InstalledPolicy>, PolicyLookupError> find_installed_policy(
    client::ApiServer& api, std::string_view name, const PolicyChoice& user_choice,
    client::Deadline deadline) {
  WebhookFinder finder(api, deadline);
  const auto registration = finder.find_validating_configuration(name);
  if (!registration) return tl::unexpected(registration.error());
  if (!registration->present()) return std::nullopt;
  const auto deployment = finder.find_webhook_deployment(*registration);
  if (!deployment) return tl::unexpected(deployment.error());

  const WebhookContainer container(*deployment);
  PolicyChoice choice = read_webhook_policy_flags(container, user_choice);
  const auto text = finder.fetch_policy_text(*deployment, choice.source);
  if (!text) return tl::unexpected(text.error());
  auto ready = compile_policy(*text, choice);
  if (!ready) return unusable("the webhook's policy does not load: " + ready.error().front());

  check::InstalledWebhook webhook{
      .namespaces = selector_shared_by_all_webhooks(*registration, "namespaceSelector"),
      .objects = selector_shared_by_all_webhooks(*registration, "objectSelector"),
      .mode = read_webhook_mode(container, *ready)};
  if (container.is_boolean_flag_set("--read-configmaps", "TEMPO_ADMISSION_READ_CONFIGMAPS")) {
    const ActiveWebhooks active = read_active_webhooks(*registration);
    webhook.checks_workloads = active.names.contains("workloads.tempo-admission.io");
    webhook.checks_releases = active.names.contains(policy::releases_webhook);
  } else {
    webhook.checks_workloads = webhook.checks_releases = false;
  }
  drop_requirements_for_exempt_namespaces(ready->exempt_namespaces, webhook.namespaces);
  return InstalledPolicy{
      std::string(deployment->namespace_name()) + '/' + std::string(deployment->name()),
      std::string(registration->name()),
      *text,
      *std::move(ready),
      std::move(choice),
      std::move(webhook),
      read_active_webhooks(*registration),
      container.api_path_of_values_dir_secret(),
      replicas_of(*deployment),
      container.is_boolean_flag_set("--events", "TEMPO_ADMISSION_EVENTS")};
}

// If a file with a name such as "installed" exists, `source` means that file.
std::optional<std::string> parse_installed_policy_argument(const std::string& source) {
  constexpr std::string_view prefix = "installed:";
  std::error_code ignored;
  if (!(source + ':').starts_with(prefix) || std::filesystem::is_regular_file(source, ignored))
    return std::nullopt;
  return source.substr(std::min(source.size(), prefix.size()));
}

Result<InstalledPolicy> require_installed_policy(client::ApiServer& api, std::string_view name,
                                                 const PolicyChoice& user_choice,
                                                 client::Deadline deadline) {
  auto installed = find_installed_policy(api, name, user_choice, deadline);
  if (installed && *installed) return **std::move(installed);
  if (installed && name.empty())
    return failure(
        "no such webhook is registered, so writes pass unchecked; upgrade its release to register "
        "it again, or name your policy file or your Helm values");
  const std::string reason =
      installed ? "no such webhook is registered" : installed.error().message;
  return failure(reason +
                 "; --policy also takes your policy file, your Helm values, or installed:NAME of a "
                 "webhook configuration");
}

void load_annotation_values_from_secret(client::ApiServer& api, InstalledPolicy& installed,
                                        client::Deadline deadline) {
  const std::vector<std::string> files =
      policy::list_required_annotation_value_files(installed.ready.policy);
  if (files.empty() || installed.choice.values == ValueFiles::read) return;
  if (auto ready = compile_policy_with_webhook_secret(api, installed, deadline))
    installed.ready = *std::move(ready);
  else
    installed.ready.warnings.push_back("Services are not compared with the exact values in " +
                                       joined(files) + " (" + ready.error().message +
                                       "); give --values-dir");
}

}  // namespace tempo_admission::app
