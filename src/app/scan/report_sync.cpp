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

// wgpolicyk8s.io is preferred, because Kyverno writes it by default and `kubectl get policyreports`
// shows it.
constexpr check::StoredKind wg_policy_api{"wgpolicyk8s.io", "PolicyReport", "policyreports",
                                          "v1alpha2"};
constexpr check::StoredKind open_reports_api{"openreports.io", "Report", "reports", "v1alpha1"};

// Manages our reports in one of the two report APIs. The constructor's arguments must outlive it.
class PolicyReportStore {
 public:
  PolicyReportStore(const check::StoredKind& api, ClusterWriter& writer)
      : api_(api), writer_(writer) {}

  // Lists our stored reports. Returns the first failed response, or else the last response.
  ApiResponse list(const std::set<std::string>& namespaces) {
    const std::string query =
        "?labelSelector=" +
        client::percent_encoded(std::string(report_label) + '=' + report_source);
    ApiResponse last_response;
    for (const std::string& name : namespaces) {
      last_response = writer_.api().list(
          collection_path(api_, name) + query,
          [this](std::string_view json) { return record_stored_report(json); }, writer_.deadline());
      if (!last_response || !last_response->is_success()) break;
    }
    return last_response;
  }

  void create_or_update(const check::CheckResult& result, nlohmann::json report) {
    const std::string path =
        report_path(result.namespace_name, report["metadata"]["name"].get<std::string>());
    const auto stored = unmatched_reports_.extract(path);
    if (stored && stored.mapped().digest == policy_report_digest(report)) return;
    report["apiVersion"] = api_.api_version();
    report["kind"] = api_.kind;
    if (stored) report["metadata"]["resourceVersion"] = stored.mapped().version;
    const auto now = std::chrono::system_clock::to_time_t(std::chrono::system_clock::now());
    for (nlohmann::json& result_json : report["results"])
      result_json["timestamp"] = {{"seconds", now}, {"nanos", 0}};
    writer_.write(WriteTarget::report, "write the report of " + result.file,
                  {.method = stored ? "PUT" : "POST",
                   .target = stored ? path : collection_path(api_, result.namespace_name),
                   .headers = {{"Content-Type", "application/json"}},
                   .body = serialize_policy_report(report)});
  }

  // Deletes the reports that list() found and create_or_update() was not called for. Reports about
  // objects of `unknown_kinds` are kept, because the scan could not list those objects.
  void delete_stale_reports(const std::set<std::string>& unknown_kinds) {
    for (const auto& [path, report] : unmatched_reports_)
      if (!unknown_kinds.contains(report.object_kind))
        writer_.write(WriteTarget::report, "remove " + path, {.method = "DELETE", .target = path});
  }

 private:
  struct StoredReportMetadata {
    std::string version, object_kind, digest;
  };

  [[nodiscard]] std::string report_path(std::string_view namespace_name,
                                        std::string_view name) const {
    return collection_path(api_, std::string(namespace_name)) + '/' + client::percent_encoded(name);
  }

  Result<void> record_stored_report(std::string_view json) {
    const auto value = reader_.read({json});
    if (!value) return tl::unexpected(value.error());
    const kube::Object report(*value);
    if (report.labels().find(report_label) != report_source) return {};
    unmatched_reports_[report_path(report.namespace_name(), report.name())] = {
        .version = std::string(report.metadata()["resourceVersion"].string_or_empty()),
        .object_kind = std::string((*value)["scope"]["kind"].string_or_empty()),
        .digest = policy_report_digest(nlohmann::json::parse(json, nullptr, false))};
    return {};
  }

  const check::StoredKind& api_;
  ClusterWriter& writer_;
  kube::JsonReader reader_;
  std::map<std::string, StoredReportMetadata> unmatched_reports_;  // by path
};

Result<const check::StoredKind*> find_report_api(const ClusterWriter& writer) {
  for (const check::StoredKind* api : {&wg_policy_api, &open_reports_api}) {
    const auto is_served = is_resource_served(writer.api(), *api, writer.deadline());
    if (!is_served)
      return failure("the API server does not say whether it has " + api->api_version());
    if (*is_served) return api;
  }
  return failure(
      "the cluster has neither policyreports.wgpolicyk8s.io nor reports.openreports.io; install "
      "one of these CRDs, or turn reports off");
}

}  // namespace

void sync_policy_reports(const check::ScanResults& complete_scan,
                         const std::set<std::string>& namespaces, ClusterWriter& writer) {
  const auto api = find_report_api(writer);
  if (!api)
    return writer.record_failure(WriteTarget::report, WriteResult::failed,
                                 "cannot write reports: " + api.error().message);
  PolicyReportStore reports(**api, writer);
  if (const ApiResponse last_response = reports.list(namespaces);
      !last_response || !last_response->is_success())
    return writer.record_failure(WriteTarget::report, classify_write_response(last_response),
                                 "cannot list reports: " + describe_api_failure(last_response));
  for (const check::CheckResult& result : complete_scan.report.results)
    reports.create_or_update(result,
                             build_policy_report(result, complete_scan.references.at(result.file)));
  reports.delete_stale_reports(complete_scan.unlisted_kinds);
  if (*api == &open_reports_api) return;
  // Delete reports that we wrote while the cluster had only openreports.io. If that API cannot be
  // listed, we have no reports in it.
  PolicyReportStore fallback_reports(open_reports_api, writer);
  if (fallback_reports.list(namespaces))
    fallback_reports.delete_stale_reports(complete_scan.unlisted_kinds);
}

}  // namespace tempo_admission::app
