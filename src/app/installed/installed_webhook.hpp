// Finds how the webhook is installed: from its registration to its Service, its Deployment and its
// policy. Only the cluster's administrators can register a webhook, so no look-alike in a namespace
// counts.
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
struct CalledWebhooks {
  std::set<std::string> names;
  // The names of those that fail closed, by their resources: "deployments, statefulsets".
  std::map<std::string, std::vector<std::string>> failing_closed;
};

// Why a Deployment does not get its new pods, according to its own conditions.
struct RolloutFailure {
  enum class Cause : std::uint8_t { pods_not_created, deadline_exceeded };

  Cause cause = Cause::pods_not_created;
  std::string message;
};

struct Replicas {
  std::int64_t ready = 0;
  std::int64_t desired = 0;
  bool is_reported = false;            // the Deployment has a status
  bool is_rollout_unfinished = false;  // pods of an earlier template may still answer
  bool has_terminating_pods = false;   // they answer until they have drained
  std::optional<RolloutFailure> failure;
};

struct InstalledPolicy {
  std::string deployment;    // "NAMESPACE/NAME"
  std::string registration;  // the name of its webhook configurations
  PolicyText text;
  ReadyPolicy ready;  // without the webhook's --mode, as it will be enforced
  PolicyChoice choice;
  check::InstalledWebhook webhook;
  CalledWebhooks called;
  // The path in the API of the Secret with its --values-dir; it may be empty.
  std::string values_secret;
  Replicas replicas;
  bool records_events = false;
  std::string image_tag;      // empty if the image has none
  std::string version_label;  // of the Deployment; it may be empty
};

// `name` is that of the ValidatingWebhookConfiguration; it may be empty if there is one. `given`
// has what the cluster does not say. nullopt if none is registered. Error: what could not be read
// or followed.
[[nodiscard]] Result<std::optional<InstalledPolicy>> find_installed_policy(
    client::ApiServer& api, std::string_view name, const PolicyChoice& given,
    client::Deadline deadline);

// The NAME of "installed:NAME", and "" for "installed"; nullopt for any other value of --policy.
[[nodiscard]] std::optional<std::string> parse_registration_name(const std::string& source);

// As find_installed_policy(), but it is an error that none is registered.
[[nodiscard]] Result<InstalledPolicy> require_installed_policy(client::ApiServer& api,
                                                               std::string_view name,
                                                               const PolicyChoice& given,
                                                               client::Deadline deadline);

// Gives the policy the values on which its rules insist, from the webhook's Secret. If there are no
// such values, it reads nothing. If it cannot read them, it adds a warning to the policy.
void fetch_exact_values(client::ApiServer& api, InstalledPolicy& installed,
                        client::Deadline deadline);

}  // namespace tempo_admission::app
