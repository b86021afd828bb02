// A stored ConfigMap that the server was asked to fetch, or why there is none.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/fetched.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::policy {

// Any pod can send a review, so an answer quotes nothing of the object.
class FetchedObject {
 public:
  FetchedObject(const Fetched& fetched, std::string_view name);

  [[nodiscard]] const kube::Object& object() const { return object_; }
  // Why the object is not present, as the end of a sentence.
  [[nodiscard]] const std::string& failure() const { return failure_; }
  // The API server has said that it does not exist.
  [[nodiscard]] bool is_absent() const { return is_absent_; }

 private:
  std::optional<kube::JsonReader> reader_;
  kube::Object object_;
  std::string failure_;
  bool is_absent_ = false;
};

// The file at this key, unpacked as Tempo does it; nullopt if that fails. The limits must have an
// effort.
[[nodiscard]] std::optional<std::string> file_in(const kube::Object& config_map,
                                                 const std::string& key,
                                                 const yaml::Limits& limits);

}  // namespace tempo_admission::policy
