#include "policy/key_examples.hpp"

#include <algorithm>
#include <array>
#include <string_view>

#include "tempo_admission/base/words.hpp"

namespace tempo_admission::policy {
namespace {

struct KeyExample {
  std::string_view path_prefix;  // The example applies to paths that start with this prefix.
  std::string_view line;         // One line of YAML, which starts with the key.
};

// The first matching example is used. tests/functional/policy/test_first_mistakes.py tests the
// examples by pasting them into a policy.
constexpr auto key_examples = std::to_array<KeyExample>({
    {"", "apiVersion: tempo-admission.io/v1alpha1"},
    {"", "kind: Policy"},
    {"services",
     "services: [{name: owner, selector: {matchLabels: {app.kubernetes.io/name: tempo}}, "
     "annotations: {example.com/owner: tracing}}]"},
    {"tenants[", "tenants: [shop]"},
    {"tenants",
     "tenants: [{name: overrides, limits: [{path: ingestion.rate_limit_bytes, max: 50MB}]}]"},
    {"", "tenants: [shop]"},
    {"", "configs: [{name: config, limits: [{path: storage.trace.backend, allowed: [s3]}]}]"},
    {"", "retention: [{max: 30d}]"},
    {"", "namespaceModes: [{namespaces: [sandbox], mode: audit}]"},
    {"", "suppressions: [{code: overrides/no-rate-limit, tenants: [shop], reason: it is retired}]"},
    {"", "severity: {overrides/no-rate-limit: error}"},
    {"", "exempt: {namespaces: [sandbox]}"},
    {"", "users: [jane, {group: admins}]"},
    {"", "commonAnnotations: {example.com/owner: tracing}"},
    {"", "name: my-rule"},
    {"", "selector: {matchLabels: {app.kubernetes.io/name: tempo}}"},
    {"", "matchLabels: {app.kubernetes.io/name: tempo}"},
    {"", "matchExpressions: [{key: app.kubernetes.io/component, operator: In, values: [querier]}]"},
    {"", "namespaces: [tracing]"},
    {"", "names: [tempo-*]"},
    {"", "operations: [CREATE, UPDATE]"},
    {"", "ports: [http-metrics, 3200]"},
    {"", "types: [LoadBalancer]"},
    {"", "annotations: {example.com/owner: tracing}"},
    {"configs", "key: tempo.yaml"},
    {"tenants", "key: overrides.yaml"},
    {"", "format: overrides"},
    {"configs", "limits: [{path: storage.trace.backend, allowed: [s3]}]"},
    {"", "limits: [{path: ingestion.rate_limit_bytes, max: 50MB}]"},
    {"configs", "path: storage.trace.backend"},
    {"", "path: ingestion.rate_limit_bytes"},
    {"", "tenantIds: {allow: [team-*]}"},
    {"", "allowedChangers: [jane, {group: admins}]"},
});

}  // namespace

std::string_view last_key_of(std::string_view path) {
  path.remove_prefix(path.rfind('.') + 1);
  return path.substr(0, path.find('['));
}

std::string_view example_for(std::string_view path) {
  if (path.ends_with(']')) path = path.substr(0, path.rfind('['));
  const auto* const example = std::ranges::find_if(key_examples, [&](const KeyExample& candidate) {
    return path.starts_with(candidate.path_prefix) &&
           candidate.line.substr(0, candidate.line.find(':')) == last_key_of(path);
  });
  return example == key_examples.end() ? "" : example->line;
}

bool is_list_of_mappings(std::string_view path) {
  return is_one_of(path, {"services", "tenants", "configs", "retention", "namespaceModes",
                          "suppressions"}) ||
         is_one_of(last_key_of(path), {"limits", "matchExpressions"});
}

std::string_view advice_for_foreign_key(std::string_view key) {
  if (key == "spec") return "write its contents at the top, below extends: default";
  if (key == "rules")
    return "rules for Services go below services, and those for tenants below tenants";
  if (is_one_of(key, {"match", "labelSelector", "applyTo"}))
    return "a rule selects objects by selector, namespaces and names";
  if (is_one_of(key, {"exclude", "excludedNamespaces"}))
    return "write exempt: {namespaces: [sandbox]} at the top of the policy";
  if (is_one_of(key, {"mutate", "validate", "parameters", "location"}))
    return "a rule below services has annotations, and one below tenants has limits";
  if (is_one_of(key, {"validationFailureAction", "failureAction", "enforcementAction"}))
    return "write mode: enforce, or mode: audit";
  return key == "message" ? "write it as the reason of a rule or a limit" : "";
}

}  // namespace tempo_admission::policy
