#include "app/scan/service_annotator.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "app/cluster_access.hpp"
#include "app/scan/cluster_writer.hpp"
#include "app/serve/api_writes.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/service_annotations.hpp"

namespace tempo_admission::app {
namespace {

constexpr std::chrono::seconds first_pause{30};
constexpr std::chrono::seconds longest_pause = std::chrono::hours(6);

bool send_empty_patch(const check::UnannotatedService& service, ClusterWriter& writer) {
  const std::string title = "Service " + service.namespace_name + '/' + service.name;
  const auto stored =
      writer.write(WrittenKind::service, "patch " + title,
                   {.method = "PATCH",
                    .target = collection_path({"", "Service", "services"}, service.namespace_name) +
                              '/' + client::percent_encoded(service.name),
                    .headers = {{"Content-Type", "application/json-patch+json"}},
                    .body = "[]"});
  if (!stored) return false;
  kube::JsonReader reader;
  const kube::Object object(reader.read({*stored}).value_or(kube::JsonValue()));
  const auto is_there = [&](const auto& one) {
    const auto value = object.annotations().find(one.first);
    // A value from a file that the scan has not read is empty.
    return one.first == policy::added_annotation || value == one.second ||
           (value && one.second.empty());
  };
  if (std::ranges::all_of(service.annotations, is_there)) return true;
  writer.note_failure(WrittenKind::service, WriteResult::unpatched,
                      title +
                          " still lacks annotations: the webhook is down, does not enforce here, "
                          "or has another policy");
  return false;
}

}  // namespace

std::size_t ServiceAnnotator::annotate(const std::vector<check::UnannotatedService>& services,
                                       ClusterWriter& writer) {
  const client::Deadline now = client::Deadline::clock::now();
  auto earlier = std::exchange(attempts_, {});  // a Service that lacks nothing is forgotten
  std::size_t annotated = 0;
  for (const check::UnannotatedService& service : services) {
    Backoff& backoff = attempts_[service.uid] = earlier[service.uid];
    if (now < backoff.until) continue;
    backoff.pause = std::clamp(2 * backoff.pause, first_pause, longest_pause);
    backoff.until = now + backoff.pause;
    if (send_empty_patch(service, writer)) ++annotated;
  }
  return annotated;
}

}  // namespace tempo_admission::app
