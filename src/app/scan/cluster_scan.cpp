#include "app/scan/cluster_scan.hpp"

#include <chrono>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "app/cluster_access.hpp"
#include "app/command.hpp"
#include "app/files/progress.hpp"
#include "app/input_file.hpp"
#include "app/policy_source.hpp"
#include "app/report/report.hpp"
#include "tempo_admission/admission/kinds.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::app {
namespace {

// Returns whether a list request with this HTTP status has yielded all objects of `kind`. That also
// holds for a custom resource whose CRD is not installed, which normally gives a 404. The API
// server checks permissions first, so a missing CRD can give a 403 too. In that case, this looks
// for the CRD through API discovery, which every user may read.
bool is_list_successful_or_crd_absent(const check::StoredKind& kind, unsigned status,
                                      client::ApiServer& api, client::Deadline deadline) {
  if (status == 200 || kind.group.find('.') == std::string_view::npos) return status == 200;
  return status == 404 || (status == 403 && is_resource_served(api, kind, deadline) == false);
}

// The namespace name that lists objects in all namespaces.
constexpr const char* whole_cluster = "";

bool needs_to_list_kind(const check::StoredKind& kind, const ScanCommand& command,
                        const check::StoredObjects& objects) {
  if (kind.kind.ends_with("Monitor") && command.skips_service_monitors) return false;
  if (kind.is_in_networking_api_group() && !objects.has_declared_gateway_tokens()) return false;
  if (kind.is_optional() && (command.plans_upgrade || command.options.include_installation_parts))
    return false;
  return kind.kind != "Namespace" || !command.webhook.namespaces.requirements.empty();
}

std::set<std::string> namespaces_to_list(const check::StoredKind& kind, const ScanCommand& command,
                                         const check::StoredObjects& objects) {
  if (!needs_to_list_kind(kind, command, objects)) return {};
  if (kind.kind == "Namespace") return {whole_cluster};
  return scanned_namespaces(command);
}

// Lists all needed objects into `objects`, and returns the error messages. A 403 for an optional
// kind is not an error, because the manual lets users scan without those permissions.
Lines list_all_objects(client::ApiServer& api, const ScanCommand& command,
                       check::StoredObjects& objects, Progress& progress) {
  const client::Deadline deadline = client::Deadline::clock::now() + command.timeout;
  std::set<std::string> empty_namespaces = scanned_namespaces(command);
  empty_namespaces.erase(whole_cluster);
  Lines failures;
  for (const check::StoredKind& kind : check::stored_kinds) {
    for (const std::string& name : namespaces_to_list(kind, command, objects)) {
      const auto visit = [&](std::string_view json) {
        empty_namespaces.erase(name);
        progress.add(1);
        return objects.add(kind, json);
      };
      const auto last_response = api.list(collection_path(kind, name), visit, deadline);
      const unsigned status = last_response ? last_response->status : 0;
      if (is_list_successful_or_crd_absent(kind, status, api, deadline)) continue;
      if (status == 403 && kind.is_optional())
        objects.skip(kind);
      else
        failures.push_back(describe_list_failure(kind, last_response, deadline));
      if (status != 403) return failures;  // the other lists would fail in the same way
    }
  }
  if (!failures.empty() && command.namespaces.empty())
    failures.back() += "; with rights in only some namespaces, name each with -n";
  if (!failures.empty()) return failures;
  // The API server answers with empty lists for a namespace that does not exist.
  for (const std::string& name : empty_namespaces)
    failures.push_back("no objects in the namespace " + in_quotes(name) + "; check its name");
  return failures;
}

}  // namespace

std::set<std::string> scanned_namespaces(const ScanCommand& command) {
  std::set<std::string> namespaces(command.namespaces.begin(), command.namespaces.end());
  if (namespaces.empty() || namespaces.contains(whole_cluster)) return {whole_cluster};
  return namespaces;
}

std::optional<bool> is_resource_served(client::ApiServer& api, const check::StoredKind& kind,
                                       client::Deadline deadline) {
  const auto group = api.send({.target = "/apis/" + kind.api_version()}, deadline);
  if (group && group->status == 404) return false;
  if (!group || group->status != 200 || group->body.find("APIResourceList") == std::string::npos)
    return std::nullopt;
  return group->body.find(in_quotes(kind.resource, '"')) != std::string::npos;
}

check::CheckOptions build_check_options(const ScanCommand& command, const ReadyPolicy& policy) {
  check::CheckOptions options = command.options;
  options.ceiling = command.policy.ceiling;
  options.now = now_in_seconds();
  options.tempo.version = command.policy.tempo_version;
  options.file_of_value = policy.file_of_value;
  options.tempo.kubectl = kubectl_command_for(command.cluster);
  return options;
}

check::ScanResults scan_cluster(client::ApiServer& api, const ScanCommand& command,
                                const ReadyPolicy& policy) {
  check::StoredObjects objects(policy.policy, build_check_options(command, policy), command.webhook,
                               admission::decide_any_kind);
  Progress progress(0);
  Lines failures = list_all_objects(api, command, objects, progress);
  progress.show("; judging those of Tempo");
  check::ScanResults stored = std::move(objects).judge(std::move(failures));

  redact_urls(stored.report);
  return stored;
}

}  // namespace tempo_admission::app
