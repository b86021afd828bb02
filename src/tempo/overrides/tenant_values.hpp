// Turns what was decoded into a tenant into typed fields, and has the rules check each. Knows
// nothing of how values were found.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "tempo/findings/report.hpp"
#include "tempo/schema/schema.hpp"
#include "tempo_admission/tempo/scoped_edit.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/tenant.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

// The last value of a field that is not a section. It is not null, and may have the wrong type.
struct WrittenValue {
  const FieldSpec* spec = nullptr;
  const FieldRow* row = nullptr;
  yaml::GoNode node;
  std::vector<yaml::GoNode> before = {};  // mappings that filled the same Go map earlier
};

// A key or value with ${NAME}, for Tenant::placeholders. Within a list, the path is the list's.
[[nodiscard]] Field placeholder(std::string_view path, yaml::GoNode node);

// Adds the values to the tenant, in their order; those of the wrong type are left out. The
// paths of findings start with the tenant's name.
void add_values(std::span<const WrittenValue> values, const OverridesSettings& settings,
                LimitsOf whose, Tenant& tenant, Report& report);

}  // namespace tempo_admission::tempo
