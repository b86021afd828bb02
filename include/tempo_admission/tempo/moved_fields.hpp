// Which versions of Tempo have a setting of tempo.yaml, and where the later ones read it. Pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/kinds.hpp"

namespace tempo_admission::tempo {

// The releases that have this field or section, without those that load it and then ignore it.
[[nodiscard]] VersionSet versions_with(std::string_view path);

// Returns whether the version has this field, and takes a value of this kind for it.
[[nodiscard]] bool field_accepts_kind(std::string_view path, yaml::NodeKind kind, Version version);

// The fields that took the place of this one when Tempo removed it; empty if none did.
[[nodiscard]] std::vector<std::string> later_places_of(std::string_view path);

// The fields whose place this one took.
[[nodiscard]] std::vector<std::string> earlier_places_of(std::string_view path);

}  // namespace tempo_admission::tempo
