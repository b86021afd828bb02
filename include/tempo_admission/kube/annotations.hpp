// Rules for annotations, who wrote them, and the patches that set them.
// Source: k8s.io/apimachinery/pkg/api/validation/objectmeta.go.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/result.hpp"
#include "tempo_admission/kube/json_patch.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::kube {

inline constexpr std::size_t total_annotation_limit_bytes = 256U << 10;  // keys and values together

inline constexpr std::string_view scrape_annotation = "prometheus.io/scrape";

// Checks that the key, in lower case, is a qualified name. The error completes "the key ...", for
// example "contains more than one '/'".
[[nodiscard]] Result<void> check_annotation_key(std::string_view key);

using Annotations = std::map<std::string, std::string>;

// Adds the missing annotations and never changes an existing value. If the map is absent or null,
// one operation creates all of it; if it is malformed, the patch is empty.
[[nodiscard]] std::vector<PatchOp> add_missing(const StringMap& present, Annotations wanted);

// Sets one annotation of an object that has a map of them, whether or not the key is in it.
[[nodiscard]] PatchOp set_annotation(std::string_view key, std::string value);

enum class Author : std::uint8_t {
  unknown,  // the object has no managedFields, or they are in an unknown form
  client,   // a field manager owns the key, or it is in what `kubectl apply` applied last
  webhook   // neither: the API server records no owner for what admission adds
};
// Who wrote an annotation that the object has. Linear in the size of the metadata.
[[nodiscard]] Author author_of_annotation(const Object& object, std::string_view key);

}  // namespace tempo_admission::kube
