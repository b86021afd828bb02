#include "app/unsent_rules.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/cluster_access.hpp"
#include "app/installed_webhook.hpp"
#include "app/webhooks/configuration.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/webhooks.hpp"

namespace tempo_admission::app {
namespace {

void drop_requirements(const kube::LabelSelector& dropped, kube::LabelSelector& selector) {
  std::erase_if(selector.requirements, [&](const kube::SelectorRequirement& one) {
    return std::ranges::count(dropped.requirements, one) > 0;
  });
}

struct ListedConfiguration {
  bool is_listed = false;  // otherwise nothing is known
  bool exists = false;
  std::vector<policy::Webhook> webhooks;
};

ListedConfiguration registered_as(std::string_view resource, client::ApiServer& api,
                                  const InstalledPolicy& installed, client::Deadline deadline) {
  ListedConfiguration found;
  kube::JsonReader reader;
  const auto visit = [&](std::string_view json) -> Result<void> {
    const kube::Object one(reader.read({json}).value_or(kube::JsonValue()));
    if (one.name() != installed.registration) return {};
    found.exists = true;
    found.webhooks = webhooks_of(one.json());
    return {};
  };
  const auto last = api.list(collection_path({"admissionregistration.k8s.io", {}, resource}, {}),
                             visit, deadline);
  found.is_listed = last && last->is_success();
  for (policy::Webhook& webhook : found.webhooks) {
    drop_requirements(installed.webhook.namespaces, webhook.namespaces);
    drop_requirements(installed.webhook.objects, webhook.objects);
  }
  return found;
}

}  // namespace

UnsentRules unsent_rules(client::ApiServer& api, const InstalledPolicy& installed,
                         client::Deadline deadline) {
  const auto mutating = registered_as("mutatingwebhookconfigurations", api, installed, deadline);
  const auto validating =
      registered_as("validatingwebhookconfigurations", api, installed, deadline);
  std::vector<std::string> lines;
  std::set<std::string> named;
  for (const policy::Unsent& one :
       unsent_requests(installed.ready.policy, {mutating.webhooks, validating.webhooks})) {
    const bool is_known = (one.phase == kube::Phase::mutate ? mutating : validating).is_listed;
    if (is_known && named.insert(one.rule).second) lines.push_back(describe(one));
  }
  return {.lines = std::move(lines),
          .is_complete = mutating.is_listed && validating.is_listed,
          .lacks_mutating = mutating.is_listed && !mutating.exists};
}

}  // namespace tempo_admission::app
