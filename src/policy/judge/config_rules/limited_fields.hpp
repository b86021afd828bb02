// The policy can limit a field or a section of tempo.yaml, for example to allow only "s3" as
// storage.trace.backend. These functions pick the fields that such a limit is about.
//
// The code that checks limits was written for a tenant's overrides, so it takes a tempo::Tenant.
// That type is a named list of fields, and here it holds the fields of tempo.yaml.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "policy/judge/files/readings.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

using ConfigFields = std::vector<const tempo::Field*>;

// Returns the fields that the file sets at or below `path`. The path refers to either one field or
// a whole section, such as "storage.trace".
[[nodiscard]] ConfigFields fields_at(const tempo::Tenant& file, std::string_view path);

// Returns the variables that replace a whole section, as in `storage: ${STORAGE}`, and so may set a
// field at or below `path`. Each such "open place" is stored as a Field with the section's path.
[[nodiscard]] ConfigFields open_places_at(const tempo::Tenant& file, std::string_view path);

// Returns the value that Tempo uses if the file gives the field no value. That is zero if the file
// has a YAML null there. Otherwise it is Tempo's default, or nullopt if there is no default.
// `contents` supplies the file's nulls and Tempo's version.
[[nodiscard]] std::optional<tempo::Field> implied_field(const tempo::ConfigContents& contents,
                                                        std::string_view path);

// Returns the fields of tempo.yaml that the policy's `limit` constrains. If the file omits the
// field, the result has the value that Tempo then uses. `variables` says whether Tempo expands
// ${NAME} in the file.
[[nodiscard]] tempo::Tenant part_under(const Limit& limit, const ReadConfig& config,
                                       Variables variables);

// Estimates the cost of checking the fields in `part`, a result of part_under(), against the
// policy's limit. The cost is in "steps", the unit of a request's CPU budget.
[[nodiscard]] std::uint64_t steps_for_config_limit(const Limit& limit, const tempo::Tenant& part);

}  // namespace tempo_admission::policy
