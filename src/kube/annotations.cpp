#include "tempo_admission/kube/annotations.hpp"

#include <utility>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/kube/label_selector.hpp"

namespace tempo_admission::kube {
namespace {

constexpr std::string_view annotations_path = "/metadata/annotations";
constexpr std::string_view last_applied_key = "kubectl.kubernetes.io/last-applied-configuration";

}  // namespace

Result<void> check_annotation_key(std::string_view key) {
  return check_label_key(lower_case(key));
}

std::vector<PatchOp> add_missing(const StringMap& present, Annotations wanted) {
  std::vector<PatchOp> patch;
  if (wanted.empty() || present.state() == StringMap::State::malformed) return patch;
  // "add" below a missing parent fails, and the API server answers 500: create the map first.
  if (present.state() != StringMap::State::map) {
    patch.push_back({std::string(annotations_path), std::move(wanted)});
    return patch;
  }
  patch.reserve(wanted.size());
  for (auto& [key, value] : wanted)
    if (!present.contains(key)) patch.push_back(set_annotation(key, std::move(value)));
  return patch;
}

PatchOp set_annotation(std::string_view key, std::string value) {
  std::string path;
  path.reserve(annotations_path.size() + key.size() + 3);  // "/" and an escaped one in the key
  path.append(annotations_path) += '/';
  append_escaped_pointer(path, key);
  return {std::move(path), std::move(value)};
}

Author author_of_annotation(const Object& object, std::string_view key) {
  // Client-side apply sends nothing for a value that is already there, and so does not own it.
  const auto applied = object.annotations().find(last_applied_key).value_or("");
  if (applied.find('"' + std::string(key) + '"') != std::string_view::npos) return Author::client;
  const JsonValue managers = object.metadata()["managedFields"];
  const std::string field = "f:" + std::string(key);
  bool is_known = managers.is(JsonType::array) && managers.begin() != managers.end();
  for (const auto& [index, manager] : managers) {
    const JsonValue owned = manager["fieldsV1"];
    if (!owned["f:metadata"]["f:annotations"][field].is(JsonType::missing)) return Author::client;
    is_known = is_known && owned.is(JsonType::object);
  }
  return is_known ? Author::webhook : Author::unknown;
}

}  // namespace tempo_admission::kube
