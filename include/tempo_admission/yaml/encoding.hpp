// Converts between text and the encodings that a byte order mark announces: UTF-8, and UTF-16,
// which PowerShell's `>` operator writes.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace tempo_admission::yaml {

// Returns the text after the byte order mark as UTF-8, or nullopt if there is no mark. Invalid
// UTF-16 becomes a byte that is invalid in UTF-8, so that parsing reports it at the same position.
[[nodiscard]] std::optional<std::string> decode_marked(std::string_view bytes);

// The inverse of decode_marked() for valid input: gives `text` the byte order mark and the encoding
// of `original`, which must have a mark.
[[nodiscard]] std::string encoded_like(std::string_view original, std::string_view text);

}  // namespace tempo_admission::yaml
