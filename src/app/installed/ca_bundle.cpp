#include "app/installed/ca_bundle.hpp"

#include <chrono>
#include <string>
#include <string_view>

#include "tempo_admission/base/base64.hpp"
#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/server/tls_identity.hpp"

namespace tempo_admission::app {
namespace {

// Without a caBundle, the API server trusts its system CAs. That can work for a webhook with a URL,
// but those CAs do not issue certificates for Service names.
std::string describe_bundle_problem(kube::JsonValue client_config, std::chrono::sys_seconds now) {
  const std::string_view bundle = client_config["caBundle"].string_or_empty();
  if (bundle.empty()) return client_config["url"].string() ? "" : "is empty";
  const auto expiry = server::end_of_bundle(decode_base64(bundle).value_or(""));
  if (!expiry) return "has no readable certificate";
  return *expiry > now ? "" : "expired at " + rfc3339_text(floor<std::chrono::seconds>(*expiry));
}

}  // namespace

std::string find_ca_bundle_problem(const kube::Object& configuration,
                                   std::chrono::sys_seconds now) {
  for (const auto& [i, webhook] : configuration.json()["webhooks"]) {
    // Skip a webhook without rules, which is how the chart disables an obsolete webhook.
    if (webhook["rules"].size_hint() == 0) continue;
    if (const std::string problem = describe_bundle_problem(webhook["clientConfig"], now);
        !problem.empty())
      return "the caBundle of the webhook " + in_quotes(webhook["name"].string_or_empty()) + ' ' +
             problem;
  }
  return {};
}

}  // namespace tempo_admission::app
