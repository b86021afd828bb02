#include "app/scan/report_sync.hpp"

#include <chrono>
#include <map>
#include <nlohmann/json.hpp>
#include <nlohmann/json_fwd.hpp>
#include <set>
#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <utility>

#include "app/cluster_access.hpp"
#include "app/scan/cluster_scan.hpp"
#include "app/scan/cluster_writer.hpp"
#include "app/scan/policy_report.hpp"
#include "app/serve/api_writes.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::app {
namespace {

// The first is what Kyverno writes by default, and what `kubectl get policyreports` shows.
constexpr check::StoredKind wg_policy_api{"wgpolicyk8s.io", "PolicyReport", "policyreports",
                                          "v1alpha2"};
constexpr check::StoredKind open_reports_api{"openreports.io", "Report", "reports", "v1alpha1"};

// Our reports in one API. Borrows its arguments.
class ClusterReports {
 public:
  ClusterReports(const check::StoredKind& api, ClusterWriter& writer)
      : api_(api), writer_(writer) {}

  // Returns the answer that ended the last list.
  ApiResponse list(const std::set<std::string>& namespaces) {
    const std::string query =
        "?labelSelector=" +
        client::percent_encoded(std::string(report_label) + '=' + report_source);
    ApiResponse last;
    for (const std::string& name : namespaces) {
      last = writer_.api().list(
          collection_path(api_, name) + query,
          [this](std::string_view json) { return remember(json); }, writer_.deadline());
      if (!last || !last->is_success()) break;
    }
    return last;
  }

  void put(const check::CheckResult& result, nlohmann::json report) {
    const std::string path =
        path_of(result.namespace_name, report["metadata"]["name"].get<std::string>());
    const auto old = unmatched_reports_.extract(path);
    if (old && old.mapped().digest == policy_report_digest(report)) return;
    report["apiVersion"] = api_.api_version();
    report["kind"] = api_.kind;
    if (old) report["metadata"]["resourceVersion"] = old.mapped().version;
    const auto now = std::chrono::system_clock::to_time_t(std::chrono::system_clock::now());
    for (nlohmann::json& one : report["results"])
      one["timestamp"] = {{"seconds", now}, {"nanos", 0}};
    writer_.write(WriteTarget::report, "write the report of " + result.file,
                  {.method = old ? "PUT" : "POST",
                   .target = old ? path : collection_path(api_, result.namespace_name),
                   .headers = {{"Content-Type", "application/json"}},
                   .body = serialize_policy_report(report)});
  }

  // Removes those that were listed and not put, unless they are about one of these kinds.
  void delete_stale_reports(const std::set<std::string>& unknown_kinds) {
    for (const auto& [path, report] : unmatched_reports_)
      if (!unknown_kinds.contains(report.object_kind))
        writer_.write(WriteTarget::report, "remove " + path, {.method = "DELETE", .target = path});
  }

 private:
  struct ListedReport {
    std::string version, object_kind, digest;
  };

  [[nodiscard]] std::string path_of(std::string_view namespace_name, std::string_view name) const {
    return collection_path(api_, std::string(namespace_name)) + '/' + client::percent_encoded(name);
  }

  Result<void> remember(std::string_view json) {
    const auto value = reader_.read({json});
    if (!value) return tl::unexpected(value.error());
    const kube::Object report(*value);
    if (report.labels().find(report_label) != report_source) return {};
    unmatched_reports_[path_of(report.namespace_name(), report.name())] = {
        .version = std::string(report.metadata()["resourceVersion"].string_or_empty()),
        .object_kind = std::string((*value)["scope"]["kind"].string_or_empty()),
        .digest = policy_report_digest(nlohmann::json::parse(json, nullptr, false))};
    return {};
  }

  const check::StoredKind& api_;
  ClusterWriter& writer_;
  kube::JsonReader reader_;
  std::map<std::string, ListedReport> unmatched_reports_;  // by path
};

Result<const check::StoredKind*> find_report_api(const ClusterWriter& writer) {
  for (const check::StoredKind* api : {&wg_policy_api, &open_reports_api}) {
    const auto is_served = serves(writer.api(), *api, writer.deadline());
    if (!is_served)
      return failure("the API server does not say whether it has " + api->api_version());
    if (*is_served) return api;
  }
  return failure(
      "the cluster has neither policyreports.wgpolicyk8s.io nor reports.openreports.io; install "
      "one of these CRDs, or turn reports off");
}

}  // namespace

void sync_policy_reports(const check::StoredReport& complete,
                         const std::set<std::string>& namespaces, ClusterWriter& writer) {
  const auto api = find_report_api(writer);
  if (!api)
    return writer.record_failure(WriteTarget::report, WriteResult::failed,
                                 "cannot write reports: " + api.error().message);
  ClusterReports reports(**api, writer);
  if (const ApiResponse last = reports.list(namespaces); !last || !last->is_success())
    return writer.record_failure(WriteTarget::report, classify_write_response(last),
                                 "cannot list reports: " + describe_api_failure(last));
  for (const check::CheckResult& result : complete.report.results)
    reports.put(result, build_policy_report(result, complete.references.at(result.file)));
  reports.delete_stale_reports(complete.unlisted_kinds);
  if (*api == &open_reports_api) return;
  // The cluster may have had only the other API before. Where that cannot be listed, we have no
  // reports.
  ClusterReports earlier(open_reports_api, writer);
  if (earlier.list(namespaces)) earlier.delete_stale_reports(complete.unlisted_kinds);
}

}  // namespace tempo_admission::app
