// Tempo caps the size of a trace and the number of live traces by default. A tenant's entry
// replaces the defaults, so an entry that omits these fields has no such caps.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

#include "policy/judge/checked_files.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

inline constexpr std::array<std::string_view, 2> built_in_caps = {"global.max_bytes_per_trace",
                                                                  "ingestion.max_traces_per_user"};

// Returns the integer in `field` if it is above 0. `field` may be null.
[[nodiscard]] std::optional<std::int64_t> positive_value(const tempo::Field* field);
[[nodiscard]] bool has_positive_value(const tempo::Tenant& entry, std::string_view path);

// Returns whether the entry has no variables and no misspelled keys. Either could set a cap that
// seems to be omitted. A variable in the name could also expand to a stored tenant's name.
[[nodiscard]] bool is_entry_fully_known(const tempo::Tenant& entry);

// Warns about each tenant whose new entry omits one of Tempo's built-in caps, and so becomes
// unlimited. Caps that tempo.yaml sets are reported elsewhere, as `configmap/defaults-lost`.
void warn_of_lifted_caps(CheckedFiles& checked);

}  // namespace tempo_admission::policy
