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
    failure_ =
        fetched.may_read_config_maps ? "it was not fetched" : "the webhook may not read ConfigMaps";
    return;
  }
  const FetchedConfigMap& stored = entry->second;
  is_absent_ = stored.is_absent;
  if (stored.json.empty()) {
    failure_ = stored.failure;
    return;
  }
  kube::JsonReader& reader = reader_.emplace();  // The reader owns the parsed JSON.
  object_ = kube::Object(reader.read({stored.json}).value_or(kube::JsonValue()));
  if (!object_.present()) failure_ = "the API server's answer is not valid";
}

// Returns the file at this key of the ConfigMap, or nullopt if it is missing or cannot be unpacked.
std::optional<std::string> read_config_map_file(const kube::Object& config_map,
                                                const std::string& key,
                                                const yaml::Limits& limits) {
  // A file can be stored plain under KEY, or gzipped under KEY.gz. If the ConfigMap has both, the
  // plain file comes first and is used.
  const auto texts = find_texts(config_map, key, limits);
  if (texts.empty() || texts.front().fault) return std::nullopt;
  return std::string(texts.front().text());
}

}  // namespace tempo_admission::policy
