// Unpacks untrusted gzip data within a size limit and a work budget.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/result.hpp"

namespace tempo_admission::policy {

enum class GzipFault : std::uint8_t { not_gzip, too_large, too_costly };

// Unpacks every member of the stream, as Go's gzip.Reader does. Fails as soon as the result exceeds
// max_bytes, or `effort` is spent: it is charged for each block, which may hold nothing, and for
// each byte that comes out.
[[nodiscard]] Result<std::string, GzipFault> gunzip(std::string_view packed, std::size_t max_bytes,
                                                    Effort& effort);

}  // namespace tempo_admission::policy
