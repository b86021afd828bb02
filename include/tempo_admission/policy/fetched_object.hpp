// To review one object, the webhook may fetch other ConfigMaps from the API server, such as those
// that a Deployment mounts. A FetchedObject holds one such ConfigMap, or why it is missing.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/fetched.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::policy {

// The webhook's answer must quote nothing of this ConfigMap. Any pod can call the webhook, and that
// pod may have no right to read the ConfigMap.
class FetchedObject {
 public:
  // Parses the ConfigMap of this name. `fetched` has the API server's answers for this request.
  FetchedObject(const Fetched& fetched, std::string_view name);

  // Returns the ConfigMap. Its present() is false if it could not be fetched or parsed.
  [[nodiscard]] const kube::Object& object() const { return object_; }
  // Returns why the object is not present, for example "it does not exist".
  [[nodiscard]] const std::string& failure() const { return failure_; }
  // Returns whether the API server has said that the ConfigMap does not exist.
  [[nodiscard]] bool is_absent() const { return is_absent_; }

 private:
  std::optional<kube::JsonReader> reader_;  // This owns the parsed JSON that `object_` points into.
  kube::Object object_;
  std::string failure_;
  bool is_absent_ = false;
};

// Returns the file at the ConfigMap's key KEY, or else the unpacked file at KEY.gz. Returns nullopt
// if the file is missing or cannot be unpacked within `limits`. The caller must set
// `limits.effort`, the request's budget of CPU work.
[[nodiscard]] std::optional<std::string> read_config_map_file(const kube::Object& config_map,
                                                              const std::string& key,
                                                              const yaml::Limits& limits);

}  // namespace tempo_admission::policy
