// What became of fields of tempo.yaml that Tempo no longer has. Sources: CHANGELOG.md and the
// upgrade notes of grafana/tempo (docs/sources/tempo/set-up-for-tracing/setup-tempo/upgrade.md).
// Knows nothing of messages.
#pragma once

#include <array>
#include <optional>
#include <span>
#include <string_view>

#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/nested_entries.hpp"

namespace tempo_admission::tempo {

struct GoneField {
  // With all that is below it. "*.name" is the field in any block.
  std::string_view path;
  std::string_view removed;    // the first release without it
  std::string_view successor;  // the path of the field that replaced it; empty: see `advice`
  std::string_view advice;     // what to do, in the imperative
  std::array<std::string_view, 2> advice_paths = {};  // the whole paths that `advice` quotes
};

// The row that says most of a field, by its path without the numbers of list items; nullptr if
// nothing is known. Points to static data.
[[nodiscard]] const GoneField* find_gone_field(std::string_view path);

// Where the value of a field goes that has no single successor, but means the same in other places
// of this version; nullopt if it has none.
[[nodiscard]] std::optional<yaml::Move> new_places_of(std::string_view path, Version version);

// Points to static data.
[[nodiscard]] std::span<const GoneField> gone_fields();

}  // namespace tempo_admission::tempo
