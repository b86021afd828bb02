#include "check/judge/neighbours.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <tuple>
#include <utility>
#include <vector>
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {
namespace {

using discovery::AddressUse;
using discovery::Link;
using discovery::ServiceEndpoint;
using Mismatch = std::optional<Diagnostic>;

// Returns the Service port that forwards to Tempo's listener for `use`, or 0 if none is known.
std::int64_t find_service_port(AddressUse use, const ServiceEndpoint& endpoint) {
  for (const auto& [port, target] : endpoint.targets)
    if (endpoint.listeners.contains(target) && endpoint.listeners.at(target) == use) return port;
  return 0;
}

// Returns true if a client that connects to `port` misses Tempo's listener for `use`. A Service
// port that leads to no Tempo listener at all is accepted here: it may belong to a proxy, and
// otherwise config/closed-port reports it. If a chart generates the Service, its ports are only
// partly known, so only well-known ports can count as wrong.
bool is_wrong_port(std::int64_t port, AddressUse use, const ServiceEndpoint& endpoint) {
  if (const auto target = endpoint.targets.find(port); target != endpoint.targets.end())
    return endpoint.listeners.contains(target->second) &&
           endpoint.listeners.at(target->second) != use;
  if (endpoint.kind == ServiceEndpoint::Kind::of_chart)
    return std::set<std::int64_t>{80, 3100, 3200, 4317, 4318}.contains(port);
  return endpoint.kind == ServiceEndpoint::Kind::cluster_ip || find_service_port(use, endpoint) > 0;
}

// A finding about a client is never an outage, and says only what the client's file contains. The
// file may not be deployed, and another layer of values or a service mesh may correct it.
Mismatch check_client_port(const Link& link, const ServiceEndpoint& endpoint) {
  constexpr auto subjects = std::to_array({"queries", "OTLP over gRPC", "OTLP over HTTP"});
  const auto [use, port] = std::tie(link.reference.use, link.reference.port);
  if (use > AddressUse::otlp_http || port == 0 || !is_wrong_port(port, use, endpoint)) return {};
  const std::string subject = subjects.at(static_cast<std::size_t>(use));
  auto hint = "name a Service and a port that lead to where Tempo listens for " + subject;
  if (endpoint.kind == ServiceEndpoint::Kind::of_chart && use != AddressUse::query)
    hint = std::string("send to the distributor, with traces.otlp.") +
           (use == AddressUse::otlp_grpc ? "grpc" : "http") + ".enabled: true in Tempo's values";
  if (const auto correct_port = find_service_port(use, endpoint))
    hint = "write port " + std::to_string(correct_port);
  return diagnostic(code::manifest_client_port, {},
                    "this file names port " + std::to_string(port) + ", on which " +
                        in_quotes(endpoint.name) + " does not take " + subject,
                    hint);
}

// Reports a client that uses a Service name from the wrong chart (`tempo` instead of
// `tempo-distributed`, or the reverse). The client must be in Tempo's namespace, because the name
// could otherwise refer to a Tempo in another cluster.
Mismatch check_service_name_matches_chart(const Link& link, const ServiceEndpoint& endpoint) {
  const discovery::AddressReference& client = link.reference;
  if (client.use > AddressUse::otlp_http || endpoint.namespace_name.empty() ||
      client.place.namespace_name != endpoint.namespace_name)
    return {};
  return diagnostic(code::manifest_client_port, {},
                    "this release has no Service " + in_quotes(endpoint.name) +
                        ", which is a name of Tempo's other chart",
                    "write " + endpoint.suggested_service);
}

Mismatch check_client_sends_tenant_id(const Link& link, const ServiceEndpoint& endpoint) {
  const discovery::AddressReference& client = link.reference;
  const auto target = endpoint.targets.find(client.port);
  const bool has_proxy = target != endpoint.targets.end() && target->second == 0;
  if (client.use > AddressUse::otlp_http || !endpoint.needs_tenant || client.may_name_tenant ||
      has_proxy)
    return {};
  const char* header = client.use == AddressUse::query
                           ? "add jsonData: {httpHeaderName1: X-Scope-OrgID} and secureJsonData: "
                             "{httpHeaderValue1: TENANT} to the data source"
                           : "add headers: {X-Scope-OrgID: TENANT} to the exporter";
  return diagnostic(
      code::manifest_client_without_tenant, {},
      "this file sets no tenant for " + in_quotes(endpoint.name) + ", which has multitenancy",
      endpoint.has_tokens ? "name the gateway instead, and log in with a declared token" : header);
}

// Reports a client and a listener that disagree about TLS. Ports that do not lead to that listener
// are skipped, because they may belong to a proxy.
Mismatch check_tls(const Link& link, const ServiceEndpoint& endpoint) {
  const discovery::AddressReference& client = link.reference;
  const auto target = endpoint.targets.find(client.port);
  const auto has_tls = endpoint.has_tls.find(client.use);
  if (!client.uses_tls || target == endpoint.targets.end() || has_tls == endpoint.has_tls.end() ||
      !endpoint.listeners.contains(target->second) ||
      endpoint.listeners.at(target->second) != client.use || *client.uses_tls == has_tls->second)
    return {};
  const bool is_grpc = client.use == AddressUse::otlp_grpc;
  if (has_tls->second)
    return diagnostic(code::manifest_client_tls, {},
                      "the exporter in this file uses no TLS, and " + in_quotes(endpoint.name) +
                          " takes only TLS",
                      std::string(is_grpc ? "remove insecure: true" : "write https://") +
                          ", and name the certificate's authority in tls.ca_file");
  return diagnostic(
      code::manifest_client_tls, {},
      "the exporter in this file starts TLS, and " + in_quotes(endpoint.name) + " has none",
      is_grpc ? "give the exporter only tls: {insecure: true}, and no https://" : "write http://");
}

Mismatch check_remote_write_receiver_enabled(const Link& link, const ServiceEndpoint& endpoint) {
  if (link.reference.use != AddressUse::remote_write || endpoint.receiver.how_to_enable.empty())
    return {};
  return diagnostic(
      code::manifest_remote_write, {},
      "Prometheus " + in_quotes(endpoint.name) + " does not take remote writes: no metric arrives",
      endpoint.receiver.how_to_enable);
}

// A trailing slash in the path is accepted, because Prometheus redirects it.
Mismatch check_remote_write_path(const Link& link, const ServiceEndpoint& endpoint) {
  const std::string& path = link.reference.path;
  if (link.reference.use != AddressUse::remote_write ||
      path.find_first_of("${") != std::string::npos)
    return {};
  const auto matches_path = [&](const char* expected) {
    return endpoint.receiver.has_prefix ? path.ends_with(expected) : path == expected;
  };
  if (matches_path("/api/v1/write") || matches_path("/api/v1/write/")) return {};
  return diagnostic(
      code::manifest_remote_write, {},
      "Prometheus " + in_quotes(endpoint.name) + " takes no writes at this path: no metric arrives",
      endpoint.receiver.has_prefix ? "write its route prefix and then /api/v1/write"
                                   : "write the path /api/v1/write");
}

Mismatch check_service_is_headless(const Link& link, const ServiceEndpoint& endpoint) {
  const AddressUse use = link.reference.use;
  std::int64_t pods = 0;
  for (const ServiceEndpoint& candidate : link.endpoints) pods += candidate.pods;
  if ((use != AddressUse::frontends && use != AddressUse::members) ||
      endpoint.kind >= ServiceEndpoint::Kind::headless || pods < 2)
    return {};
  return diagnostic(
      code::manifest_not_headless, {},
      "Service " + in_quotes(endpoint.name) + " is not headless: " +
          (use == AddressUse::members ? "pods join one member by chance, and the ring may split"
                                      : "queries hang at the frontends that no querier reaches"),
      endpoint.kind == ServiceEndpoint::Kind::of_chart
          ? "remove this setting: the chart's default names a headless Service"
          : "name a Service of the same pods that has clusterIP: None and "
            "publishNotReadyAddresses: true");
}

Mismatch check_memberlist_cluster_label(const Link& link, const ServiceEndpoint& other) {
  if (link.reference.use != AddressUse::ring) return {};
  return diagnostic(code::manifest_unlabelled_ring, {},
                    "neither this ring nor that of " + other.name +
                        " has a cluster_label: they merge when a pod reuses an IP address",
                    "give each ring its own memberlist.cluster_label; in a running one, first roll "
                    "out cluster_label_verification_disabled: true");
}

// Returns the key by which the findings about one address are merged. The wording is part of it,
// because the right port or Service may differ between installations. A ring is reported once,
// whichever other ring its message names.
std::string deduplication_key(const Diagnostic& diagnostic) {
  if (diagnostic.code == code::manifest_unlabelled_ring.code) return diagnostic.code;
  return diagnostic.message + '\n' + diagnostic.hint;
}

// The findings about one address.
struct AddressFindings {
  Place place;
  std::vector<ReportedFinding> findings = {};
};

// Adds a mismatch of the link to `findings`. If it is already there, because overlays share the
// file, only the link's installations are added to it.
void add_mismatch(Diagnostic mismatch, const Link& link, Position position,
                  std::vector<ReportedFinding>& findings) {
  auto reported = std::ranges::find(findings, deduplication_key(mismatch), [](const auto& known) {
    return deduplication_key(known.finding.what);
  });
  if (reported == findings.end()) {
    mismatch.position = position;
    mismatch.offending_value =
        link.reference.name + ':' + std::to_string(link.reference.port) + link.reference.path;
    reported = findings.insert(
        reported,
        {.finding = {"check", policy::Mode::warn, {}, std::move(mismatch)}, .in_file = position});
  }
  for (const ServiceEndpoint& endpoint : link.endpoints)
    add_once(reported->installations, endpoint.place.text());
}

}  // namespace

std::vector<Diagnostic> find_link_mismatches(const Link& link) {
  std::vector<Diagnostic> mismatches;
  for (const auto rule :
       {check_service_name_matches_chart, check_client_port, check_client_sends_tenant_id,
        check_tls, check_remote_write_receiver_enabled, check_remote_write_path,
        check_service_is_headless, check_memberlist_cluster_label}) {
    const auto violates_rule = [&](const ServiceEndpoint& endpoint) {
      const bool exists = endpoint.suggested_service.empty();
      return endpoint.is_known && exists != (rule == check_service_name_matches_chart) &&
             rule(link, endpoint);
    };
    if (std::ranges::all_of(link.endpoints, violates_rule))
      mismatches.push_back(rule(link, link.endpoints.front()).value_or(Diagnostic()));
  }
  return mismatches;
}

CheckResult make_empty_file_result(const Place& place, const std::string& namespace_name) {
  CheckResult result;
  result.file = place.file;
  result.line = place.line;
  result.kind = "File";
  result.namespace_name = namespace_name;
  result.name = place.file.substr(place.file.rfind('/') + 1);
  result.written = Written::file;
  return result;
}

void report_network_link_problems(std::span<const Link> links, const std::string& namespace_name,
                                  const policy::FindingCollector& collector, CheckReport& report) {
  std::vector<AddressFindings> addresses;
  std::map<std::pair<std::string, Position>, std::size_t> indexes;  // into `addresses`
  for (const Link& link : links) {
    const Place& place = link.reference.place;
    const Position position{place.line, std::max(link.reference.column, 1U)};
    for (Diagnostic& mismatch : find_link_mismatches(link)) {
      const auto [index, is_new] = indexes.try_emplace({place.file, position}, addresses.size());
      if (is_new) addresses.push_back({place});
      add_mismatch(std::move(mismatch), link, position, addresses[index->second].findings);
    }
  }
  for (AddressFindings& address : addresses) {
    CheckResult result = make_empty_file_result(address.place, namespace_name);
    for (ReportedFinding& reported : address.findings) collector.add(std::move(reported), result);
    if (result.findings.empty() && result.suppressed.empty()) continue;
    report.results.push_back(std::move(result));
  }
}

}  // namespace tempo_admission::check
