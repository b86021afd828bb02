// Looks up which versions of Tempo have a tempo.yaml field, and where newer versions moved it.
#pragma once

#include <string>
#include <string_view>
#include <vector>
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/kinds.hpp"

namespace tempo_admission::tempo {

// Returns the Tempo releases that use this field or section. A release that accepts the field but
// ignores it is not included.
[[nodiscard]] VersionSet versions_with(std::string_view path);

// Returns whether the version has this field, and accepts a YAML node of this kind for it.
[[nodiscard]] bool field_accepts_kind(std::string_view path, yaml::NodeKind kind, Version version);

// Returns the fields that replaced the field at `path` when Tempo removed it; empty if none did.
[[nodiscard]] std::vector<std::string> later_places_of(std::string_view path);

// Returns the fields of earlier Tempo releases that the field at `path` has replaced.
[[nodiscard]] std::vector<std::string> earlier_places_of(std::string_view path);

}  // namespace tempo_admission::tempo
