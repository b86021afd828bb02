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

// The webhook's answer must never quote a fetched ConfigMap. Any pod can call the webhook, and that
// pod may have no right to read the ConfigMap.
class FetchedObject {
 public:
  // Parses the ConfigMap `name` from `fetched`, which has the API server's responses for this
  // review.
  FetchedObject(const Fetched& fetched, std::string_view name);

  // Returns the ConfigMap. Its present() is false if it could not be fetched or parsed.
  [[nodiscard]] const kube::Object& object() const { return object_; }
  // Returns why the object is not present, for example "it does not exist".
  [[nodiscard]] const std::string& failure() const { return failure_; }
  // Returns whether the API server reported that the ConfigMap does not exist.
  [[nodiscard]] bool is_absent() const { return is_absent_; }

 private:
  std::optional<kube::JsonReader> reader_;  // This owns the parsed JSON that `object_` points into.
  kube::Object object_;
  std::string failure_;
  bool is_absent_ = false;
};

// Returns the file at `key` in the ConfigMap, or else the decompressed file at `key` + ".gz".
// Returns nullopt if the file is missing or cannot be decompressed within `limits`. The caller must
// set `limits.effort` to the request's work budget.
[[nodiscard]] std::optional<std::string> read_config_map_file(const kube::Object& config_map,
                                                              const std::string& key,
                                                              const yaml::Limits& limits);

}  // namespace tempo_admission::policy
