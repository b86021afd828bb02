#include "check/resolve/releases.hpp"

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>
#include "check/input/creation.hpp"
#include "check/input/subject.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/not_judged.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/tempo/text.hpp"

namespace tempo_admission::check {
namespace {

using policy::TextFormat;

const Creation* config_map_of(const Batch& batch) {
  if (batch.kind != Batch::Kind::object) return nullptr;
  const auto* creation = std::get_if<Creation>(&batch.subject().asked);
  return creation != nullptr && creation->kind == "ConfigMap" ? creation : nullptr;
}

}  // namespace

std::map<ReleaseName, std::vector<ReleaseFile>> files_by_release(
    const policy::Policy& policy, TextFormat format, const std::vector<Batch>& batches) {
  std::map<ReleaseName, std::vector<ReleaseFile>> files;
  kube::JsonReader reader;
  for (std::size_t index = 0; index < batches.size(); ++index) {
    const Creation* creation = config_map_of(batches[index]);
    if (creation == nullptr || batches.size() < 2) continue;
    const auto json = reader.read({creation->object, 0});
    if (!json) continue;
    const kube::AdmissionRequest request = request_of(*creation, *json);
    const auto instance = request.object.labels().find("app.kubernetes.io/instance");
    if (!instance) continue;
    const policy::Holder& holder = batches[index].groups.front().inputs.front().holder;
    const std::vector<std::string> keys =
        policy::list_expected_keys_in_config_map(policy, format, request.object);
    for (const std::string& key : judged_keys(policy, {.request = request, .holder = holder})) {
      const auto text = request.object.data().find(key);
      if (!text || !is_one_of(key, keys)) continue;
      files[{creation->namespace_name, std::string(*instance)}].push_back(
          {.batch = index, .config_map = creation->name, .key = key, .text = std::string(*text)});
      break;
    }
  }
  return files;
}

}  // namespace tempo_admission::check
