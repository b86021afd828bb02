// The gaps that keys leave which are not understood. Knows no tool.
#pragma once

#include "discovery/trees.hpp"
#include "tempo_admission/discovery/documents.hpp"

namespace tempo_admission::discovery {

// Whether a patch of the objects that a chart renders may change what Tempo reads, or how.
[[nodiscard]] bool may_change_tempo(const Value& patch);

// The gap that a key or a flag leaves which is not understood.
[[nodiscard]] Gap unfollowed(Place place, std::string_view key, Lack lack = Lack::values);

// Adds a gap for each key of the mapping that is not among the `known` ones. A known key is "key",
// "key.inner" if only some keys below it are known, or "key=value" if only that value is.
void note_unknown_keys(const Value& mapping, std::string_view known, const Documents& documents,
                       std::vector<Gap>& gaps);

}  // namespace tempo_admission::discovery
