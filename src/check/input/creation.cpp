#include "check/input/creation.hpp"
#include "tempo_admission/base/json_writer.hpp"

#include <algorithm>
#include <string_view>
#include <tuple>
#include <utility>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/check/json_conversion.hpp"

namespace tempo_admission::check {
namespace {

using Json = nlohmann::json;

// "apps/v1" is group "apps", version "v1"; "v1" has the empty group.
std::pair<std::string, std::string> group_and_version(const std::string& api_version) {
  const auto slash = api_version.find('/');
  if (slash == std::string::npos) return {"", api_version};
  return {api_version.substr(0, slash), api_version.substr(slash + 1)};
}

// As kubectl guesses it without a server (meta.UnsafeGuessKindToResource).
std::string plural(const std::string& kind) {
  const std::string name = lower_case(kind);
  if (name.ends_with('s')) return name + "es";
  if (name.ends_with('y')) return name.substr(0, name.size() - 1) + "ies";
  return name + 's';
}

void set(yaml::Value& object, const char* key, const std::string& text) {
  yaml::Value value{.scalar = text, .members = {}};
  if (auto* const present = find_member(object, key))
    *present = std::move(value);
  else
    object.members.push_back({.key = key, .written = {}, .value = std::move(value)});
}

// As the API server does before it calls a webhook: the object's namespace is that of the request.
void settle_metadata(yaml::Value& metadata, const std::string& namespace_name, Creation& creation) {
  creation.lacked_namespace = text_of(metadata, "namespace").empty();
  if (creation.lacked_namespace) set(metadata, "namespace", namespace_name);
  creation.namespace_name = text_of(metadata, "namespace");
  creation.name = text_of(metadata, "name");
}

void put_last(yaml::Value& object, std::string_view key) {
  const auto found = std::ranges::find(object.members, key, &yaml::Member::key);
  if (found != object.members.end()) std::rotate(found, found + 1, object.members.end());
}

}  // namespace

Creation creation_of(yaml::Value object, const std::string& namespace_name) {
  Creation creation;
  std::tie(creation.group, creation.version) = group_and_version(text_of(object, "apiVersion"));
  creation.kind = text_of(object, "kind");
  creation.resource = plural(creation.kind);
  auto* const metadata = find_member(object, "metadata");
  if (metadata == nullptr || metadata->kind != yaml::NodeKind::mapping) {
    creation.object = json_text(object);
    return creation;
  }
  settle_metadata(*metadata, namespace_name, creation);
  const auto* const annotations = find_member(*metadata, "annotations");
  const std::size_t size = annotations != nullptr ? json_text(*annotations).size() : 0;
  // Annotations come last, so that others can be added.
  put_last(*metadata, "annotations");
  put_last(object, "metadata");
  creation.object = json_text(object);
  creation.annotations_end = creation.object.size() - std::string_view("}}").size();
  creation.annotations_begin = creation.annotations_end - size;
  return creation;
}

Creation creation_of(const Json& object, const std::string& namespace_name) {
  return creation_of(value_of(object), namespace_name);
}

Result<std::string> with_annotations(const Creation& creation,
                                     const std::map<std::string, std::string>& added) {
  const std::string_view object = creation.object;
  const std::size_t begin = creation.annotations_begin;
  const std::size_t end = creation.annotations_end;
  if (begin == 0) return failure("the patch does not apply: the object has no metadata");
  const auto present = object.substr(begin, end - begin);
  TextBuffer out(object.size() + 1024);
  out.append(object.substr(0, begin));
  if (present.empty()) out.append(",\"annotations\":");
  JsonWriter json(out);
  json.begin_object();
  for (const auto& [key, value] : added) json.key(key).item(value);
  const bool has_others = present.size() > 2 && present.front() == '{';
  out.append(has_others ? "," : "}");
  if (has_others) out.append(present.substr(1));
  out.append(object.substr(end));
  return out.take();
}

kube::AdmissionRequest request_of(const Creation& creation, const kube::JsonValue& object) {
  kube::AdmissionRequest request;
  request.kind = {creation.group, creation.version, creation.kind};
  request.request_kind = request.kind;
  request.resource = creation.resource;
  request.resource_group = creation.group;
  request.name = creation.name;
  request.namespace_name = creation.namespace_name;
  request.operation = kube::Operation::create;
  request.object = kube::Object(object);
  request.dry_run = true;
  return request;
}

std::string dump(const Json& value) {
  return value.dump(-1, ' ', false, Json::error_handler_t::replace);
}

}  // namespace tempo_admission::check
