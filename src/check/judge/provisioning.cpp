#include "check/judge/provisioning.hpp"

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/check/tenant_limits.hpp"
#include "tempo_admission/discovery/provisioning.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {
namespace {

using discovery::ProvisioningFlaw;

constexpr const char* retry_field = "ingestion.retry_info_enabled";

bool has_zero_rate_limit(const TenantLimits& limits, const std::string& tenant) {
  return limits.of(tenant, "ingestion.rate_limit_bytes").value == 0;
}

// Returns text to append to a hint, which shows how to block undeclared tenants with a "*" entry of
// rate 0. Returns "" if that does not apply. The entry repeats the current retention, because a
// tenant's entry does not inherit it.
std::string hint_to_block_undeclared_tenants(const TenantLimits& limits) {
  const Limit& retention = limits.of("*", "compaction.block_retention");
  if (limits.installation.mounted_limits.empty() || retention.size == 0 ||
      has_zero_rate_limit(limits, "*"))
    return {};
  return "; until then, this stops undeclared tenants: limits: {otherTenants: {\"*\": {ingestion: "
         "{rate_limit_bytes: 0, burst_size_bytes: 0}, compaction: {block_retention: " +
         retention.text + "}}}}";
}

Diagnostic provisioning_flaw_diagnostic(const ProvisioningFlaw& flaw, const TenantLimits& limits) {
  using enum ProvisioningFlaw::Kind;
  const std::string any_pod = ": any pod can read and write every tenant without a token";
  switch (flaw.kind) {
    case no_gateway:
      return diagnostic(code::manifest_tokens_not_checked, {},
                        "no gateway asks for the declared tokens: every tenant can be read and "
                        "written without one",
                        "give gateway-values.yaml of the tempo-tenants chart to the release of "
                        "tempo-distributed, as its last values file");
    case no_network_policy:
      return diagnostic(
          code::manifest_no_network_policy, {}, "Tempo has no NetworkPolicy" + any_pod,
          "set 'networkPolicy.enabled' to true for tempo-tenants once all clients use the gateway" +
              hint_to_block_undeclared_tenants(limits));
    case unselected_pods:
      return diagnostic(
          code::manifest_no_network_policy, {}, "no NetworkPolicy selects Tempo's pods" + any_pod,
          "tempo-tenants needs networkPolicy.enabled, and in networkPolicy.tempoLabels only labels "
          "that these pods have" +
              (flaw.name.empty() ? "" : ", such as app.kubernetes.io/name: " + flaw.name));
    case open_policy:
      return diagnostic(code::manifest_no_network_policy, {},
                        flaw.name + " admits everybody" + any_pod,
                        "name only the peers that may reach every tenant, such as Prometheus");
    case exposed:
      return diagnostic(code::manifest_gateway_bypassed, {},
                        flaw.name + " leads past the gateway, to ports that check no token",
                        "expose only the gateway, with gateway.ingress or gateway.service.type, "
                        "and move the clients there");
    case frozen_limits:
      return check::overrides_mounted_with_sub_path_diagnostic(flaw.name);
    case unread_limits:
      break;
  }
  return check::unused_overrides_config_map_diagnostic(flaw.name);
}

// Adds `problem` once for all of `teams`, with their names in the message, because they share its
// cause. Teams for which the policy suppresses it are listed in a second diagnostic.
void report_once_for_all_tenants(const std::vector<std::string>& teams, Diagnostic problem,
                                 const policy::FindingCollector& collector,
                                 Diagnostics& diagnostics) {
  std::map<bool, std::vector<std::string>> by_suppression;
  for (const std::string& team : teams) {
    problem.tenant_name = team;
    by_suppression[collector.suppresses(problem)].push_back(team);
  }
  for (const auto& [is_suppressed, names] : by_suppression) {
    problem.tenant_name = names.front();
    problem.offending_value = joined(names);
    diagnostics.emplace_back(problem).message.insert(0, first_few(names, 3) + ": ");
  }
}

void check_limits_of_declared_tenants(const auto& declared, const TenantLimits& limits,
                                      const policy::FindingCollector& collector,
                                      Diagnostics& diagnostics) {
  const bool has_hints = limits.sends_retry_hints && limits.omitted.contains(retry_field);
  std::vector<std::string> stopped;
  std::vector<std::string> without_hint;
  for (const auto& [name, tenant] : declared) {
    if (!tenant.is_active) continue;
    if (!limits.tenants.contains(name) && has_zero_rate_limit(limits, name))
      stopped.push_back(name);
    else if (has_hints && !limits.of(name, retry_field).uninherited_default.empty())
      without_hint.push_back(name);
  }
  report_once_for_all_tenants(
      stopped,
      diagnostic(code::manifest_team_without_rate, {},
                 "every span is refused, because a tenant without an entry gets the rate 0",
                 "set a rate and a burst in limits.common; a tenant of the list 'tenants' also "
                 "needs an entry in limits.otherTenants"),
      collector, diagnostics);
  report_once_for_all_tenants(
      without_hint,
      diagnostic(
          code::manifest_no_retry_hint, {},
          "spans above the rate are refused without a retry hint, so clients over gRPC drop them",
          "set 'ingestion.retry_info_enabled' to true in limits.common, or in each tenant's entry"),
      collector, diagnostics);
}

}  // namespace

Diagnostic overrides_mounted_with_sub_path_diagnostic(const std::string& config_map) {
  return diagnostic(
      code::configmap_overrides_not_read, {},
      "Tempo sees no change of these limits until it restarts: it mounts them with subPath",
      "mount the ConfigMap " + in_quotes(config_map) + " as a directory");
}

Diagnostic unused_overrides_config_map_diagnostic(const std::string& config_map) {
  return diagnostic(code::configmap_overrides_not_read, {},
                    "no Tempo reads the limits in the ConfigMap " + in_quotes(config_map) +
                        ": no team gets its rates or its retention",
                    "mount it in a Tempo of the same namespace, and name its overrides.yaml in "
                    "overrides.per_tenant_override_config");
}

std::vector<InstallationFinding> check_provisioning(const policy::Policy& policy,
                                                    const CheckOptions& options,
                                                    const ResolvedInstallations& installations) {
  std::vector<InstallationFinding> findings;
  std::set<std::string> seen;
  for (const ResolvedInstallation& resolved : installations.tempos) {
    const discovery::Provisioning& provisioning = resolved.installation.provisioning;
    const std::string namespace_name = resolved.namespace_name();
    if (!provisioning.is_used() || policy::exempts_namespace(policy, namespace_name)) continue;
    const auto add = [&](const Place& place, Diagnostic problem) {
      if (seen.insert(place.text() + problem.message).second)
        findings.push_back({{place.file, place.line, namespace_name},
                            std::move(problem),
                            resolved.installation.place});
    };
    const TenantLimits limits = compute_tenant_limits(policy, options.tempo, resolved);
    for (const ProvisioningFlaw& flaw : provisioning.flaws) {
      Diagnostic problem = provisioning_flaw_diagnostic(flaw, limits);
      problem.offending_value = flaw.name;
      add(flaw.place, std::move(problem));
    }
    if (provisioning.declarations.empty()) continue;
    Diagnostics diagnostics;
    check_limits_of_declared_tenants(declared_tenants(resolved, installations), limits,
                                     {policy.model(), options.now, namespace_name}, diagnostics);
    for (Diagnostic& problem : diagnostics)
      add(provisioning.declarations.front(), std::move(problem));
  }
  return findings;
}

}  // namespace tempo_admission::check
