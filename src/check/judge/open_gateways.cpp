#include "check/judge/open_gateways.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>
#include "check/input/creation.hpp"
#include "check/input/subject.hpp"
#include "check/resolve/parts.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/helm/password_secret.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/tenants_gateway.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/multitenancy.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::check {
namespace {

constexpr const char* nginx_key = "nginx.conf";

// Returns nginx.conf followed by the contents of all other keys, which it may include. Returns ""
// if the ConfigMap has no nginx.conf.
std::string nginx_config_of(const kube::Object& config_map) {
  const auto main_file = config_map.data().find(nginx_key);
  if (!main_file) return {};
  std::string config(*main_file);
  for (const auto& [key, text] : config_map.data().entries())
    if (key != nginx_key) config.append("\n").append(text.string_or_empty());
  return config;
}

// Returns the subject's `Creation` if its JSON contains `word`, and otherwise null. This cheap test
// avoids parsing most objects.
const Creation* find_create_request_containing_text(const Subject& subject, std::string_view word) {
  const auto* const creation = std::get_if<Creation>(&subject.asked);
  return creation != nullptr && creation->object.find(word) != std::string::npos ? creation
                                                                                 : nullptr;
}

policy::Finding make_gateway_finding(Diagnostic diagnostic, std::string key) {
  return {.rule = "check",
          .mode = policy::Mode::enforce,
          .key = std::move(key),
          .what = std::move(diagnostic)};
}

// Returns true if the nginx configuration uses one of the installation's Services as a host.
bool refers_to_tempo(const std::string& config, const ResolvedInstallation& tempo) {
  return std::ranges::any_of(
      tempo.installation.exposed.endpoints, [&](const discovery::ServiceEndpoint& endpoint) {
        return std::ranges::any_of(std::string_view(" /\""), [&](char before) {
          return config.find(before + endpoint.name + '.') != std::string::npos ||
                 config.find(before + endpoint.name + ':') != std::string::npos;
        });
      });
}

// Removes the installations that do not satisfy `predicate`, unless that would remove all of them.
void filter_unless_none_match(std::vector<const ResolvedInstallation*>& tempos,
                              const auto& predicate) {
  if (std::ranges::any_of(tempos, predicate))
    std::erase_if(tempos, [&](const ResolvedInstallation* tempo) { return !predicate(tempo); });
}

Diagnostic no_multitenancy_diagnostic(const std::string& missing) {
  const std::string hint =
      "set 'multitenancy_enabled: true' in tempo.yaml; the Helm value multitenancyEnabled does "
      "that only in the chart's default tempo.yaml";
  if (missing.empty())
    return diagnostic(code::manifest_open_gateway, {},
                      "every token reads every tenant: the Tempo behind this gateway has no "
                      "multitenancy",
                      hint);
  Diagnostic problem = diagnostic(
      code::manifest_open_gateway, {},
      "every token reads every tenant unless Tempo has multitenancy, which is not known: " +
          missing,
      hint + "; or pass -multitenancy.enabled=true to every component");
  problem.severity = Severity::warning;
  return problem;
}

}  // namespace

std::vector<std::string> config_maps_of_workload_with_token_secret(const kube::Object& workload) {
  std::vector<std::string> names;
  bool has_tokens = false;
  for (const auto& [unused, volume] : workload.json()["spec"]["template"]["spec"]["volumes"]) {
    if (volume["secret"]["secretName"].string_or_empty() == helm::tokens_password_secret)
      has_tokens = true;
    if (const auto name = volume["configMap"]["name"].string()) names.emplace_back(*name);
  }
  return has_tokens ? names : std::vector<std::string>();
}

bool is_token_gateway(const kube::Object& config_map) {
  return helm::is_token_gateway(nginx_config_of(config_map), helm::Passwords::unknown);
}

GatewayIsolationChecker::GatewayIsolationChecker(const policy::Policy& policy,
                                                 const CheckOptions& options,
                                                 const ResolvedInputs& resolved)
    : policy_(policy), options_(options), resolved_(resolved) {
  for (const Subject& subject : resolved.subjects) {
    const Creation* const creation =
        find_create_request_containing_text(subject, helm::tokens_password_secret);
    if (creation == nullptr) continue;
    kube::JsonReader reader;
    const kube::Object workload(reader.read({creation->object, 0}).value_or(kube::JsonValue()));
    for (auto& name : config_maps_of_workload_with_token_secret(workload))
      config_maps_with_tokens_.emplace(creation->namespace_name, std::move(name));
  }
}

GatewayFindings GatewayIsolationChecker::check(const Subject& subject, const InputGroup& group) {
  if (subject.made.empty() || subject.made.front().kind != helm::TenantFile::Kind::gateway)
    return check_config_map(subject);
  const helm::TenantFile& gateway = subject.made.front();
  Tempos upstreams = find_upstream_tempos(gateway.text);
  std::erase_if(upstreams, [&](const ResolvedInstallation* tempo) {
    return !group.installations.empty() &&
           tempo->installation.place != group.installations.front()->place;
  });
  GatewayFindings result;
  for (Diagnostic& diagnostic : check_multitenancy(upstreams)) {
    diagnostic.position = gateway.position;
    if (!gateway.is_whole) diagnostic.severity = Severity::warning;
    result.findings.push_back(make_gateway_finding(std::move(diagnostic), {}));
  }
  return result;
}

GatewayFindings GatewayIsolationChecker::check_config_map(const Subject& subject) {
  const Creation* const creation = find_create_request_containing_text(subject, nginx_key);
  if (creation == nullptr || creation->kind != "ConfigMap") return {};
  kube::JsonReader reader;
  const kube::Object object(reader.read({creation->object, 0}).value_or(kube::JsonValue()));
  const std::string config = nginx_config_of(object);
  const bool has_tokens =
      config_maps_with_tokens_.contains({creation->namespace_name, creation->name});
  const auto passwords = has_tokens ? helm::Passwords::declared_tokens : helm::Passwords::unknown;
  if (!object.data().contains(nginx_key) || !helm::is_token_gateway(config, passwords)) return {};

  Tempos upstreams = find_upstream_tempos(config);
  std::erase_if(upstreams, [&](const ResolvedInstallation* tempo) {
    const std::string namespace_name = tempo->namespace_name();
    return !namespace_name.empty() && namespace_name != creation->namespace_name;
  });
  filter_unless_none_match(upstreams, [&](const ResolvedInstallation* tempo) {
    return refers_to_tempo(config, *tempo);
  });
  GatewayFindings result{.texts = {{nginx_key, config}}};
  for (const Diagnostics& diagnostics :
       {helm::check_gateway(config), check_multitenancy(upstreams)})
    for (const Diagnostic& diagnostic : diagnostics)
      result.findings.push_back(make_gateway_finding(diagnostic, nginx_key));
  return result;
}

// Returns the installations that the gateway may forward to, which is every installation whose
// containers or tempo.yaml are known. The result is empty if `nginx_config` lacks the tempo-tenants
// chart's rules. Such a gateway never isolates tenants, so Tempo's settings need not be checked.
GatewayIsolationChecker::Tempos GatewayIsolationChecker::find_upstream_tempos(
    const std::string& nginx_config) {
  if (!helm::has_gateway_rules(nginx_config)) return {};
  if (!tempos_) {
    std::vector<ResolvedInstallation> parts = collect_partial_installations(policy_, resolved_);
    // Also include the installations for which only the containers are known, and no file.
    for (const discovery::Installation* installation : options_.installations)
      if (!installation->readers.empty()) parts.push_back({*installation});
    tempos_ = merge_partial_installations(policy_, options_.tempo, std::move(parts)).tempos;
  }
  Tempos upstreams;
  for (const ResolvedInstallation& resolved : *tempos_)
    if (!resolved.installation.readers.empty() ||
        resolved.setup.text(policy::TextFormat::config) != nullptr)
      upstreams.push_back(&resolved);
  return upstreams;
}

// The gateway may forward to any of `upstreams`, so the finding is an error only if all of them
// lack multitenancy.
Diagnostics GatewayIsolationChecker::check_multitenancy(const Tempos& upstreams) const {
  std::optional<std::string> missing;
  bool any_is_multitenant = false;
  for (const ResolvedInstallation* tempo : upstreams) {
    const auto tenancy = policy::multitenancy_of(
        policy_, setup_with_chosen_tempo_version(policy_, options_.tempo, *tempo));
    any_is_multitenant |= tenancy.is_on;
    if (!tenancy.is_on && missing.value_or("").empty()) missing = tenancy.missing;
  }
  if (!missing) return {};
  return {no_multitenancy_diagnostic(any_is_multitenant ? "the gateway may lead to several Tempos"
                                                        : *missing)};
}

}  // namespace tempo_admission::check
