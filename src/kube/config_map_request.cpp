#include "tempo_admission/kube/config_map_request.hpp"

#include <string_view>

#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::kube {

AdmissionRequest config_map_request(std::string_view namespace_name, const Object& stored,
                                    const Object& new_object) {
  AdmissionRequest request;
  request.kind = request.request_kind = {.group = "", .version = "v1", .kind = "ConfigMap"};
  request.resource = "configmaps";
  request.name = (stored.present() ? stored : new_object).name();
  request.namespace_name = namespace_name;
  if (stored.present())
    request.operation = new_object.present() ? Operation::update : Operation::remove;
  request.object = new_object;
  request.old_object = stored;
  return request;
}

}  // namespace tempo_admission::kube
