// Discovers the installed webhook by following its webhook configuration to its Service, Deployment
// and policy. Only cluster administrators can register a webhook, so a look-alike Deployment in
// some namespace is never mistaken for it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "app/command.hpp"
#include "app/policy_source.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::app {

// The validating webhooks that the API server calls.
struct ActiveWebhooks {
  std::set<std::string> names;
  // The names of the webhooks whose failurePolicy is `Fail`. The key lists the resources that the
  // webhooks match, such as "deployments, statefulsets".
  std::map<std::string, std::vector<std::string>> failing_closed;
};

// The reason why a Deployment's rollout fails, taken from its status conditions.
struct RolloutFailure {
  enum class Cause : std::uint8_t { pods_not_created, deadline_exceeded };

  Cause cause = Cause::pods_not_created;
  std::string message;
};

struct Replicas {
  std::int64_t ready = 0;
  std::int64_t desired = 0;
  bool is_reported = false;            // the Deployment has a status
  bool is_rollout_unfinished = false;  // pods of an earlier revision may still serve requests
  bool has_terminating_pods = false;   // such pods serve requests until they have drained
  std::optional<RolloutFailure> failure;
};

struct InstalledPolicy {
  std::string deployment;    // "NAMESPACE/NAME"
  std::string registration;  // the name of its webhook configurations
  PolicyText text;
  ReadyPolicy ready;  // the compiled policy; the webhook's --mode is not yet applied to its rules
  PolicyChoice choice;
  check::InstalledWebhook webhook;
  ActiveWebhooks called;
  // The API path of the Secret mounted at the webhook's --values-dir, or empty.
  std::string values_secret;
  Replicas replicas;
  bool records_events = false;
};

// The reason why the installed policy is not known.
struct PolicyLookupError {
  enum class Cause : std::uint8_t {
    forbidden,       // The user may not list one of the webhook's objects.
    request_failed,  // The API server did not answer, or answered with another error.
    unusable         // A webhook is registered, but its objects do not lead to one valid policy.
  };

  std::string message;
  Cause cause = Cause::unusable;
};

// Reads the installed webhook's policy from the cluster. `name` selects the
// ValidatingWebhookConfiguration, and may be empty if there is only one. `user_choice` supplies the
// settings that do not come from the cluster. Returns nullopt if no webhook is registered. Returns
// an error if an object such as the webhook's Deployment or ConfigMap is missing or unreadable.
[[nodiscard]] Result<std::optional<InstalledPolicy>, PolicyLookupError> find_installed_policy(
    client::ApiServer& api, std::string_view name, const PolicyChoice& user_choice,
    client::Deadline deadline);

// Parses a value of --policy. Returns NAME for "installed:NAME", "" for "installed", and nullopt
// for any other value.
[[nodiscard]] std::optional<std::string> parse_installed_policy_argument(const std::string& source);

// Like find_installed_policy(), but returns an error if no webhook is registered.
[[nodiscard]] Result<InstalledPolicy> require_installed_policy(client::ApiServer& api,
                                                               std::string_view name,
                                                               const PolicyChoice& user_choice,
                                                               client::Deadline deadline);

// A rule with the option `exact` can require an annotation to equal a value from the webhook's
// Secret. If the policy has such a rule, this reads the Secret and recompiles the policy with its
// values. If that fails, it adds a warning to `installed.ready`.
void load_annotation_values_from_secret(client::ApiServer& api, InstalledPolicy& installed,
                                        client::Deadline deadline);

}  // namespace tempo_admission::app
