// Presents the fields of a tempo.yaml as a tenant's entry, so that one check of limits serves both.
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

// Returns the field, or all fields that are set in the section.
[[nodiscard]] ConfigFields fields_at(const tempo::Tenant& contents, std::string_view path);

// Returns the places where the environment may set the field, or any field of the section.
[[nodiscard]] ConfigFields open_places_at(const tempo::Tenant& contents, std::string_view path);

// Returns what Tempo holds where the file sets no value: zero after a null, and else its default.
[[nodiscard]] std::optional<tempo::Field> implied_field(const tempo::ConfigContents& contents,
                                                        std::string_view path);

// Returns the fields that the limit is about. If the file omits a limited value, the result has the
// value that Tempo uses in its place.
[[nodiscard]] tempo::Tenant part_under(const Limit& limit, const ReadConfig& config,
                                       Variables variables);

// Returns what checking that part costs, in steps of the review's budget of work.
[[nodiscard]] std::uint64_t steps_for_config_limit(const Limit& limit, const tempo::Tenant& part);

}  // namespace tempo_admission::policy
