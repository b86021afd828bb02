// Lists the stored ConfigMaps that the server must fetch before a ConfigMap can be reviewed.
#include "tempo_admission/policy/wanted_config_maps.hpp"

#include <string>
#include <utility>
#include <vector>

#include "policy/judge/files/bundled_minio.hpp"
#include "policy/judge/files/copies.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {

std::vector<std::string> wanted_config_maps(const Policy& policy,
                                            const kube::AdmissionRequest& request) {
  // Get the policy's rules as they apply in this namespace.
  const Model& model = in_namespace(policy, request.namespace_name).model();
  if (!(request.is_core("ConfigMap") || request.is_core("Secret")) ||
      !request.sub_resource.empty() || is_exempt(model.exempt, request))
    return {};
  const Review review{{.request = request}, model};
  // Before an upgrade changes the ConfigMap NAME (the original), a Helm hook can try out the new
  // contents by creating the copy NAME-preflight. That creation is checked as if it were an update
  // of the original, so the original must be fetched.
  const bool creates_copy = request.is_core("ConfigMap") &&
                            request.operation == kube::Operation::create &&
                            !original_of(review, request.object).empty();
  const auto effective_request =
      creates_copy ? for_original(review, kube::Operation::update) : request;
  std::vector<std::string> names;
  if (creates_copy) names.emplace_back(effective_request.name);
  // Some checks need both tempo.yaml and the overrides file. If the ConfigMap has only one of them,
  // the ConfigMap with the other file (the neighbour) must be fetched too.
  if (auto neighbour = neighbour_of({{.request = effective_request}, model}))
    names.push_back(std::move(neighbour->name));
  if (std::string minio = name_of_dropped_minio(effective_request); !minio.empty())
    names.push_back(std::move(minio));
  return names;
}

}  // namespace tempo_admission::policy
