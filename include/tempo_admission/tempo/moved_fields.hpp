// Looks up which versions of Tempo have a tempo.yaml field, and where newer versions moved it.
#pragma once

#include <string>
#include <string_view>
#include <vector>
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/kinds.hpp"

namespace tempo_admission::tempo {

// Returns the releases that have this field or section, except those that load but ignore it.
[[nodiscard]] VersionSet versions_with(std::string_view path);

// Returns whether the version has this field, and accepts a YAML node of this kind for it.
[[nodiscard]] bool field_accepts_kind(std::string_view path, yaml::NodeKind kind, Version version);

// Returns the fields that replaced the field at `path` when Tempo removed it; empty if none did.
[[nodiscard]] std::vector<std::string> later_places_of(std::string_view path);

// Returns the older fields that the field at `path` replaced.
[[nodiscard]] std::vector<std::string> earlier_places_of(std::string_view path);

}  // namespace tempo_admission::tempo
