// Finds where in tempo.yaml a misplaced field belongs. It uses the table of fields, and does not
// parse the file again.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tempo/schema/field_table.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

// Returns whether the value has the field's type. The contents of a mapping or list are not
// checked.
[[nodiscard]] bool takes(const FieldRow& row, yaml::GoNode value);

// Returns whether `value` would work at `path` in this Tempo version: the field exists, is not
// ignored, and accepts the value with all of its nested keys.
[[nodiscard]] bool works_at(std::string_view path, yaml::GoNode value, Version version);

// Suggests where a misplaced key belongs. The key is called `name` and is now in `block`. Returns
// the paths, without list indexes, of the fields with that name that accept `value`. Tenant limits
// are not considered. Returns nothing if more than two fields fit.
[[nodiscard]] std::vector<std::string> other_places(std::string_view block, std::string_view name,
                                                    yaml::GoNode value,
                                                    const ConfigSettings& settings);

}  // namespace tempo_admission::tempo
