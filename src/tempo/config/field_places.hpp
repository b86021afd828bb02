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

// Returns whether the version has and uses a field at `path` that accepts the value and its keys.
[[nodiscard]] bool works_at(std::string_view path, yaml::GoNode value, Version version);

// Returns the paths of the fields called `name` that would accept the value, which is now in
// `block`. Returns none if there are more than two. The paths have no list indexes, and exclude
// tenant limits.
[[nodiscard]] std::vector<std::string> other_places(std::string_view block, std::string_view name,
                                                    yaml::GoNode value,
                                                    const ConfigSettings& settings);

}  // namespace tempo_admission::tempo
