// The webhook checks a Deployment or a TempoStack by reusing the offline command `check`. That
// command takes the text of a manifest, and parses it with no limit on the work. A request is
// untrusted, so build_manifest() makes such a text only if it is small and cheap enough to parse.
#pragma once

#include <cstddef>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/kube/json_value.hpp"

namespace tempo_admission::admission {

// Says which object a manifest declares, and how large the manifest may be.
struct ManifestOptions {
  std::string api_version;
  std::string_view kind;
  std::string_view name;
  std::string_view namespace_name;
  std::size_t max_values = 0;  // Each JSON scalar, array and object counts as one value.
  std::size_t max_bytes = 0;   // The bytes of all keys and strings count.
};

// Returns a manifest with the object's labels and the fields at `paths`, such as
// "spec.template.spec". The cost of parsing the manifest is charged in advance to `effort`, a
// budget of work. Returns nullopt if the manifest exceeds that budget or the limits of `form`.
[[nodiscard]] std::optional<std::string> build_manifest(
    kube::JsonValue object, const ManifestOptions& form,
    std::initializer_list<std::string_view> paths, Effort& effort);

}  // namespace tempo_admission::admission
