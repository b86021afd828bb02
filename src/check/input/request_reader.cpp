#include "check/input/request_reader.hpp"

#include <string>
#include <variant>
#include "check/input/creation.hpp"
#include "check/input/subject.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::check {

std::string name_of(const kube::AdmissionRequest& request) {
  const kube::Object& object = request.object.present() ? request.object : request.old_object;
  if (!request.name.empty()) return std::string(request.name);
  return std::string(object.name().empty() ? object.generate_name() : object.name());
}

Result<kube::AdmissionRequest> RequestReader::read(const Creation& creation,
                                                   const std::string& json) {
  return objects_.read({json, 0}).map(
      [&](const kube::JsonValue& object) { return request_of(creation, object); });
}

Result<kube::AdmissionRequest> RequestReader::read_admission_review(const std::string& json) {
  return reviews_.read({json, 0}).and_then(kube::decode_review);
}

Result<kube::AdmissionRequest> RequestReader::read(const Subject& subject) {
  const auto* creation = std::get_if<Creation>(&subject.asked);
  return creation != nullptr ? read(*creation, creation->object)
                             : read_admission_review(std::get<std::string>(subject.asked));
}

}  // namespace tempo_admission::check
