#include "app/scan/service_annotator.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/cluster_access.hpp"
#include "app/command.hpp"
#include "app/installed/installed_webhook.hpp"
#include "app/report/cluster_report.hpp"
#include "app/report/pending_annotations.hpp"
#include "app/scan/cluster_writer.hpp"
#include "app/serve/api_writes.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/service_annotations.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::app {
namespace {

constexpr std::chrono::seconds first_pause{30};
constexpr std::chrono::seconds longest_pause = std::chrono::hours(6);

bool send_empty_patch(const check::UnannotatedService& service, ClusterWriter& writer) {
  const std::string title = "Service " + service.namespace_name + '/' + service.name;
  const auto stored =
      writer.write(WriteTarget::service, "patch " + title,
                   {.method = "PATCH",
                    .target = collection_path({"", "Service", "services"}, service.namespace_name) +
                              '/' + client::percent_encoded(service.name),
                    .headers = {{"Content-Type", "application/json-patch+json"}},
                    .body = "[]"});
  if (!stored) return false;
  kube::JsonReader reader;
  const kube::Object object(reader.read({*stored}).value_or(kube::JsonValue()));
  const auto is_present = [&](const auto& annotation) {
    const auto value = object.annotations().find(annotation.first);
    // The expected value is empty if it comes from a file that the scan has not read.
    return annotation.first == policy::added_annotation || value == annotation.second ||
           (value && annotation.second.empty());
  };
  if (std::ranges::all_of(service.annotations, is_present)) return true;
  writer.record_failure(WriteTarget::service, WriteResult::unpatched,
                        title +
                            " still lacks annotations: the webhook is down, does not enforce here, "
                            "or has another policy");
  return false;
}

}  // namespace

std::size_t ServiceAnnotator::annotate(const std::vector<check::UnannotatedService>& services,
                                       ClusterWriter& writer) {
  const client::Deadline now = client::Deadline::clock::now();
  // Rebuilding the map forgets the Services that no longer lack annotations.
  auto previous_backoffs = std::exchange(backoffs_, {});
  std::size_t annotated = 0;
  for (const check::UnannotatedService& service : services) {
    Backoff& backoff = backoffs_[service.uid] = previous_backoffs[service.uid];
    if (now < backoff.until) continue;
    backoff.pause = std::clamp(2 * backoff.pause, first_pause, longest_pause);
    backoff.until = now + backoff.pause;
    if (send_empty_patch(service, writer)) ++annotated;
  }
  return annotated;
}

std::string explain_why_none_annotated(const check::ScanResults& scan,
                                       const check::InstalledWebhook& webhook) {
  if (!scan.failures.empty()) return "the scan is incomplete";
  if (!scan.to_annotate.empty()) return "no patch has succeeded";
  if (webhook.mode && webhook.mode != policy::Mode::enforce)
    return "the webhook is in " + std::string(to_string(*webhook.mode)) + " mode";
  const auto lacks_annotations = [](const check::CheckResult& result) {
    return std::ranges::any_of(result.findings, [](const check::ReportedFinding& reported) {
      return !annotation_text(reported.finding).empty();
    });
  };
  return std::ranges::any_of(scan.report.results, lacks_annotations)
             ? "each one that lacks annotations is skipped or not enforced; the report says why"
             : "none lacks annotations";
}

std::string build_annotate_command(const ScanCommand& scan_command, const std::string& context) {
  const bool uses_installed_policy =
      parse_installed_policy_argument(scan_command.policy.source).has_value();
  ShellCommand command{"tempo-admission", "scan", "--policy",
                       uses_installed_policy ? scan_command.policy.source : "installed",
                       "--annotate"};
  const auto add_flag = [&command](std::string_view flag, const std::string& value) {
    if (!value.empty()) command.add_assignment(flag, value);
  };
  const client::ClusterAccess& access = scan_command.cluster;
  std::string url = access.url;
  tempo::redact_urls(url);
  add_flag("--kubeconfig", access.kubeconfig);
  add_flag("--context", context);
  add_flag("--kube-url", url);
  add_flag("--kube-token-file", access.token_file);
  add_flag("--kube-ca-file", access.ca_file);
  if (access.plain_http == client::PlainHttp::allowed) command.add({"--allow-plain-http"});
  if (scans_whole_cluster(scan_command)) return command.text();
  for (const std::string& name : scan_command.namespaces) command.add({"-n", name});
  return command.text();
}

}  // namespace tempo_admission::app
