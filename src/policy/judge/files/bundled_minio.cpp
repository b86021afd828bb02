#include "policy/judge/files/bundled_minio.hpp"

#include <string>
#include <string_view>

#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/object_filter.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/chart_range.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/fetched_object.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/tempo/setting.hpp"

namespace tempo_admission::policy {
namespace {

bool is_of_chart_without_minio(const kube::Object& object) {
  static const kube::ChartRange range = kube::parse_chart_range("tempo-distributed >=3").value();
  return matches(range, object.labels().find(helm_chart_label).value_or(""));
}

}  // namespace

// Source: the template "minio.fullname" in MinIO's chart.
std::string name_of_dropped_minio(const kube::AdmissionRequest& request) {
  const std::string release(release_name_of(request));
  if (request.operation != kube::Operation::update || release.empty() ||
      !holds_key(request.object, "tempo.yaml") || !is_of_chart_without_minio(request.object) ||
      is_of_chart_without_minio(request.old_object))
    return {};
  return release.find("minio") == release.npos ? release + "-minio" : release;
}

bool drops_bundled_minio(const Review& review, const tempo::Setting& endpoint) {
  const std::string name = name_of_dropped_minio(review.request);
  if (name.empty()) return false;
  const bool is_endpoint = endpoint.text.substr(0, endpoint.text.find_first_of(".:")) == name;
  const FetchedObject minio(review.fetched, name);
  // If the ConfigMap was not read, the endpoint is evidence enough.
  if (!minio.object().present()) return is_endpoint && !minio.is_absent();
  return (is_endpoint || !endpoint.is_known()) &&
         minio.object().labels().find("release") == release_name_of(review.request);
}

}  // namespace tempo_admission::policy
