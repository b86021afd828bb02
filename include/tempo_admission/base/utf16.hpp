// Converts between UTF-8 and UTF-16, which PowerShell's `>` operator writes.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace tempo_admission {

// Converts UTF-16 with a byte order mark to UTF-8, and keeps the mark. Returns any other input
// unchanged, and nullopt if the UTF-16 is invalid.
[[nodiscard]] std::optional<std::string> as_utf8(std::string_view bytes);

// The inverse of as_utf8(): converts the UTF-8 `text` to the encoding of `original`.
[[nodiscard]] std::string encoded_like(std::string_view original, std::string_view text);

}  // namespace tempo_admission
