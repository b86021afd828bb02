// Writes a tenant's entry, or parts of it, for a message. Of all strings, only the names that Tempo
// defines are written, because any other may be a credential.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::tempo {

enum class EntryFormat : bool { scoped, flat };

// Returns how an entry in this format spells the field at the scoped `path`.
[[nodiscard]] std::string_view path_in_entry(std::string_view path, EntryFormat format);

// Returns the field's value as YAML, or nullopt if a message may not show it.
[[nodiscard]] std::optional<std::string> printable_value(const Field& field);

// Returns the entry as one line of YAML, such as "a: {ingestion: {rate_limit_bytes: 5}}", which can
// be pasted at any indentation. Returns nullopt if a message may not show one of the values.
[[nodiscard]] std::optional<std::string> printable_entry(const Tenant& tenant, EntryFormat format);

}  // namespace tempo_admission::tempo
