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

// The file may include the other keys, so they follow it. Empty if the ConfigMap has no such file.
std::string nginx_config_of(const kube::Object& config_map) {
  const auto own = config_map.data().find(nginx_key);
  if (!own) return {};
  std::string config(*own);
  for (const auto& [key, text] : config_map.data().entries())
    if (key != nginx_key) config.append("\n").append(text.string_or_empty());
  return config;
}

// Most objects need not be parsed.
const Creation* creation_that_says(const Subject& subject, std::string_view word) {
  const auto* const creation = std::get_if<Creation>(&subject.asked);
  return creation != nullptr && creation->object.find(word) != std::string::npos ? creation
                                                                                 : nullptr;
}

policy::Finding finding_of(Diagnostic what, std::string key) {
  return {.rule = "check",
          .mode = policy::Mode::enforce,
          .key = std::move(key),
          .what = std::move(what)};
}

// Whether the configuration has the name of one of its Services as a host.
bool is_named_in(const std::string& config, const ResolvedInstallation& tempo) {
  return std::ranges::any_of(
      tempo.installation.exposed.endpoints, [&](const discovery::ServiceEndpoint& endpoint) {
        return std::ranges::any_of(std::string_view(" /\""), [&](char before) {
          return config.find(before + endpoint.name + '.') != std::string::npos ||
                 config.find(before + endpoint.name + ':') != std::string::npos;
        });
      });
}

// Leaves those with the trait, unless none has it.
void prefer(std::vector<const ResolvedInstallation*>& tempos, const auto& has_trait) {
  if (std::ranges::any_of(tempos, has_trait))
    std::erase_if(tempos, [&](const ResolvedInstallation* one) { return !has_trait(one); });
}

Diagnostic without_multitenancy(const std::string& missing) {
  const std::string hint =
      "set 'multitenancy_enabled: true' in tempo.yaml; the Helm value multitenancyEnabled does "
      "that only in the chart's default tempo.yaml";
  if (missing.empty())
    return diagnostic(code::manifest_open_gateway, {},
                      "every token reads every tenant: the Tempo behind this gateway has no "
                      "multitenancy",
                      hint);
  Diagnostic what = diagnostic(
      code::manifest_open_gateway, {},
      "every token reads every tenant unless Tempo has multitenancy, which is not known: " +
          missing,
      hint + "; or pass -multitenancy.enabled=true to every component");
  what.severity = Severity::warning;
  return what;
}

}  // namespace

std::vector<std::string> config_maps_mounted_with_tokens(const kube::Object& workload) {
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

OpenGateways::OpenGateways(const policy::Policy& policy, const CheckOptions& options,
                           const ResolvedInputs& resolved)
    : policy_(policy), options_(options), resolved_(resolved) {
  for (const Subject& subject : resolved.subjects) {
    const Creation* const creation = creation_that_says(subject, helm::tokens_password_secret);
    if (creation == nullptr) continue;
    kube::JsonReader reader;
    const kube::Object workload(reader.read({creation->object, 0}).value_or(kube::JsonValue()));
    for (auto& name : config_maps_mounted_with_tokens(workload))
      config_maps_with_tokens_.emplace(creation->namespace_name, std::move(name));
  }
}

GatewayFindings OpenGateways::check(const Subject& subject, const InputGroup& group) {
  if (subject.made.empty() || subject.made.front().kind != helm::TenantFile::Kind::gateway)
    return check_config_map(subject);
  const helm::TenantFile& gateway = subject.made.front();
  Tempos behind = find_upstream_tempos(gateway.text);
  std::erase_if(behind, [&](const ResolvedInstallation* one) {
    return !group.installations.empty() &&
           one->installation.place != group.installations.front()->place;
  });
  GatewayFindings found;
  for (Diagnostic& what : check_multitenancy(behind)) {
    what.position = gateway.position;
    if (!gateway.is_whole) what.severity = Severity::warning;
    found.findings.push_back(finding_of(std::move(what), {}));
  }
  return found;
}

GatewayFindings OpenGateways::check_config_map(const Subject& subject) {
  const Creation* const creation = creation_that_says(subject, nginx_key);
  if (creation == nullptr || creation->kind != "ConfigMap") return {};
  kube::JsonReader reader;
  const kube::Object object(reader.read({creation->object, 0}).value_or(kube::JsonValue()));
  const std::string config = nginx_config_of(object);
  const bool has_tokens =
      config_maps_with_tokens_.contains({creation->namespace_name, creation->name});
  const auto passwords = has_tokens ? helm::Passwords::declared_tokens : helm::Passwords::unknown;
  if (!object.data().contains(nginx_key) || !helm::is_token_gateway(config, passwords)) return {};

  Tempos behind = find_upstream_tempos(config);
  std::erase_if(behind, [&](const ResolvedInstallation* one) {
    const std::string space = one->namespace_name();
    return !space.empty() && space != creation->namespace_name;
  });
  prefer(behind, [&](const ResolvedInstallation* one) { return is_named_in(config, *one); });
  GatewayFindings found{.texts = {{nginx_key, config}}};
  for (const Diagnostics& some : {helm::check_gateway(config), check_multitenancy(behind)})
    for (const Diagnostic& what : some) found.findings.push_back(finding_of(what, nginx_key));
  return found;
}

// All that the gateway may lead to; tenants without containers or a tempo.yaml are no Tempo. A
// gateway without the rules is open whatever is behind it, so it gets none.
OpenGateways::Tempos OpenGateways::find_upstream_tempos(const std::string& nginx_config) {
  if (!helm::has_gateway_rules(nginx_config)) return {};
  if (!tempos_) {
    std::vector<ResolvedInstallation> parts = collect_installation_parts(policy_, resolved_);
    // Containers are known even if none of their files is.
    for (const discovery::Installation* one : options_.installations)
      if (!one->readers.empty()) parts.push_back({*one});
    tempos_ = join_parts(policy_, options_.tempo, std::move(parts)).tempos;
  }
  Tempos all;
  for (const ResolvedInstallation& one : *tempos_)
    if (!one.installation.readers.empty() || one.setup.text(policy::TextFormat::config) != nullptr)
      all.push_back(&one);
  return all;
}

// The gateway may lead to any of them, so it is an error only if all lack multitenancy.
Diagnostics OpenGateways::check_multitenancy(const Tempos& behind) const {
  std::optional<std::string> missing;
  bool has_any = false;
  for (const ResolvedInstallation* one : behind) {
    const auto tenancy =
        policy::multitenancy_of(policy_, setup_with_version(policy_, options_.tempo, *one));
    has_any |= tenancy.is_on;
    if (!tenancy.is_on && missing.value_or("").empty()) missing = tenancy.missing;
  }
  if (!missing) return {};
  return {without_multitenancy(has_any ? "the gateway may lead to several Tempos" : *missing)};
}

}  // namespace tempo_admission::check
