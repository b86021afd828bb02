#include "app/chosen_policy.hpp"

#include <chrono>
#include <optional>
#include <string>
#include <utility>

#include "app/cluster_access.hpp"
#include "app/command.hpp"
#include "app/installed/installed_webhook.hpp"
#include "app/installed/webhook_probe.hpp"
#include "app/installed/webhook_state.hpp"
#include "app/output.hpp"
#include "app/policy_source.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/policy/load_policy.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::app {
namespace {

constexpr std::chrono::seconds installed_policy_timeout{30};

Result<ChosenPolicy> read_installed_policy(const std::string& registration,
                                           const PolicyChoice& choice,
                                           client::ClusterAccess cluster, Probing probing) {
  const auto kubectl =
      prepare_cluster_access(cluster, CurrentContextFallback::used, installed_policy_timeout);
  if (!kubectl) return failure("--policy installed needs a cluster: " + kubectl.error().message);
  auto api = client::ApiServer::open(cluster);
  if (!api) return tl::unexpected(api.error());
  auto installed = require_installed_policy(
      *api, registration, choice, client::Deadline::clock::now() + installed_policy_timeout);
  if (!installed) return tl::unexpected(installed.error());
  WebhookState state = read_webhook_state(
      *installed, *api, client::Deadline::clock::now() + installed_policy_timeout);
  if (probing == Probing::on)
    state.probe = probe_webhook(*api, *installed, state.unsent, {},
                                client::Deadline::clock::now() + installed_policy_timeout);
  return ChosenPolicy{std::move(installed->text), std::move(installed->choice), std::move(state)};
}

}  // namespace

Result<ChosenPolicy> read_chosen_policy(const PolicyChoice& choice, client::ClusterAccess cluster,
                                        Probing probing) {
  if (const auto registration = parse_installed_policy_argument(choice.source))
    return read_installed_policy(*registration, choice, std::move(cluster), probing);
  return read_policy_text(choice.source).map([&](PolicyText text) {
    return ChosenPolicy{std::move(text), choice};
  });
}

Result<ReadyPolicy, Lines> load_chosen_policy(const PolicyChoice& choice,
                                              client::ClusterAccess cluster) {
  const auto chosen_policy = read_chosen_policy(choice, std::move(cluster));
  if (!chosen_policy) return tl::unexpected(Lines{chosen_policy.error().message});
  // The webhook's mode does not cap the policy here, because a webhook in audit mode must not
  // weaken `check` or `provision`.
  if (const auto& webhook = chosen_policy->installed;
      webhook && webhook->mode != policy::Mode::enforce)
    print_notes({"the webhook " + webhook->deployment + " is in " +
                 std::string(to_string(webhook->mode)) +
                 " mode, so it patches and refuses nothing yet"});
  return compile_policy(chosen_policy->text, chosen_policy->choice);
}

std::optional<policy::Mode> webhook_mode(const ChosenPolicy& chosen_policy,
                                         const ReadyPolicy& ready) {
  if (chosen_policy.installed) return chosen_policy.installed->mode;
  return ready.chart ? ready.chart->mode : std::nullopt;
}

policy::Policy as_in_webhook(const ChosenPolicy& chosen_policy, const ReadyPolicy& ready) {
  return capped_at(webhook_mode(chosen_policy, ready).value_or(policy::Mode::enforce),
                   ready.policy);
}

void print_narrowing_selectors(const ChosenPolicy& chosen_policy, const ReadyPolicy& ready) {
  const Lines selectors = chosen_policy.installed
                              ? chosen_policy.installed->selectors
                              : ready.chart.value_or(policy::ChartSettings()).selectors;
  if (selectors.empty()) return;
  print_line("The webhook is sent only what matches its " + joined(selectors, " and ") +
             ". Other objects pass unchecked, whatever the policy says.");
}

}  // namespace tempo_admission::app
