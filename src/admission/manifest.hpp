// The webhook checks a Deployment or a TempoStack by reusing the offline command `check`. That
// command parses a manifest with no limit on the work. A request is untrusted, so build_manifest()
// returns a manifest only if it is small and cheap enough to parse.
#pragma once

#include <cstddef>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/kube/json_value.hpp"

namespace tempo_admission::admission {

// Identifies the object that a generated manifest declares, and limits the manifest's size.
struct ManifestOptions {
  std::string api_version;
  std::string_view kind;
  std::string_view name;
  std::string_view namespace_name;
  std::size_t max_values = 0;  // Each JSON scalar, array and object counts as one value.
  std::size_t max_bytes = 0;   // Limits the total size of all keys and strings.
};

// Returns a manifest with the object's labels and the fields at `paths`, such as
// "spec.template.spec". The cost of parsing the manifest is charged in advance to `effort`, a
// budget of work. Returns nullopt if the manifest exceeds that budget or the limits of `options`.
[[nodiscard]] std::optional<std::string> build_manifest(
    kube::JsonValue object, const ManifestOptions& options,
    std::initializer_list<std::string_view> paths, Effort& effort);

}  // namespace tempo_admission::admission
