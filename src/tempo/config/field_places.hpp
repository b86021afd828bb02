// Where in tempo.yaml a misplaced field would work. The table of fields decides, without a parse.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tempo/schema/field_table.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

// Returns whether the value has the field's type. It does not look into a mapping or a list.
[[nodiscard]] bool takes(const FieldRow& row, yaml::GoNode value);

// Returns whether the version has a field at `path`, reads it, and knows the keys of the value.
[[nodiscard]] bool works_at(std::string_view path, yaml::GoNode value, Version version);

// Returns the paths of the fields with the same name at which the value works, or none if there
// are too many to choose from. Paths have no numbers of items. The tenants' limits are left out.
[[nodiscard]] std::vector<std::string> other_places(std::string_view block, std::string_view name,
                                                    yaml::GoNode value,
                                                    const ConfigSettings& settings);

}  // namespace tempo_admission::tempo
