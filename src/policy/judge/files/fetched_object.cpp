// Parses a ConfigMap that was fetched from the API server, or keeps the reason why it is missing.
#include "tempo_admission/policy/fetched_object.hpp"

#include <optional>
#include <string>
#include <string_view>

#include "policy/judge/files/config_map_text.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/fetched.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::policy {

FetchedObject::FetchedObject(const Fetched& fetched, std::string_view name) {
  const auto entry = fetched.config_maps.find(name);
  if (entry == fetched.config_maps.end()) {
    failure_ = fetched.is_allowed ? "it was not fetched" : "the webhook may not read ConfigMaps";
    return;
  }
  const FetchedConfigMap& stored = entry->second;
  is_absent_ = stored.is_absent;
  failure_ = stored.json.empty() ? stored.failure : "the API server's answer is not valid";
  if (!stored.json.empty())
    object_ = kube::Object(reader_.emplace().read({stored.json}).value_or(kube::JsonValue()));
}

std::optional<std::string> file_in(const kube::Object& config_map, const std::string& key,
                                   const yaml::Limits& limits) {
  const auto texts = find_texts(config_map, key, limits);
  if (texts.empty() || texts.front().fault) return std::nullopt;
  return std::string(texts.front().text());
}

}  // namespace tempo_admission::policy
