// A FetchedObject holds a stored ConfigMap that the webhook tried to fetch, or why there is none.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/fetched.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::policy {

// Any pod can send a review to the webhook, even one that has no right to read this ConfigMap. An
// answer must therefore quote nothing of the object.
class FetchedObject {
 public:
  FetchedObject(const Fetched& fetched, std::string_view name);

  [[nodiscard]] const kube::Object& object() const { return object_; }
  // Returns why the object is not present, as the end of a sentence.
  [[nodiscard]] const std::string& failure() const { return failure_; }
  // Returns whether the API server has said that the ConfigMap does not exist.
  [[nodiscard]] bool is_absent() const { return is_absent_; }

 private:
  std::optional<kube::JsonReader> reader_;
  kube::Object object_;
  std::string failure_;
  bool is_absent_ = false;
};

// Returns the file at this key, unpacked as Tempo does it, or nullopt if that fails. The caller
// must set `limits.effort`, the budget that pays for the work.
[[nodiscard]] std::optional<std::string> file_in(const kube::Object& config_map,
                                                 const std::string& key,
                                                 const yaml::Limits& limits);

}  // namespace tempo_admission::policy
