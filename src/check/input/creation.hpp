// The creation of an object, as an API server would ask a webhook about it. Knows nothing of files
// or policies.
#pragma once

#include <cstddef>
#include <map>
#include <nlohmann/json.hpp>
#include <string>

#include "tempo_admission/base/result.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::check {

// Owns every string of the request.
struct Creation {
  std::string object;  // JSON
  std::string group;
  std::string version;
  std::string kind;
  std::string resource;        // plural, as kubectl guesses it without a server
  std::string namespace_name;  // of the object; empty if it has no metadata
  std::string name;            // may be empty: generateName
  // Where the value of metadata.annotations begins and ends in `object`. Equal without annotations:
  // that is where to insert the key. Both are 0 if the object has no metadata.
  std::size_t annotations_begin = 0;
  std::size_t annotations_end = 0;
  bool lacked_namespace = false;
};

// Sets metadata.namespace to `namespace_name` if it is absent.
[[nodiscard]] Creation creation_of(yaml::Value object, const std::string& namespace_name);
[[nodiscard]] Creation creation_of(const nlohmann::json& object, const std::string& namespace_name);

// The object as the webhook's patch leaves it. Error: it has no metadata.
[[nodiscard]] Result<std::string> with_annotations(const Creation& creation,
                                                   const std::map<std::string, std::string>& added);

// A dry run by nobody: it is not known who will apply the manifest. `object` is creation.object,
// parsed; both must outlive the request.
[[nodiscard]] kube::AdmissionRequest request_of(const Creation& creation,
                                                const kube::JsonValue& object);

// Serializes as JSON; never throws for invalid UTF-8, but replaces it.
[[nodiscard]] std::string dump(const nlohmann::json& value);

}  // namespace tempo_admission::check
