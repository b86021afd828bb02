// URLs, sizes and letter case as Go and its libraries read them. Knows nothing of fields.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace tempo_admission::tempo {

// Why url.Parse() refuses the text, in words that quote none of it; nullopt if it is accepted.
[[nodiscard]] std::optional<std::string_view> url_fault(std::string_view text);

// True if String() of the parsed URL is empty. `text` must be a URL that is accepted.
[[nodiscard]] bool is_empty_url(std::string_view text);

// Byte sizes as alecthomas/units parses them for dskit's flagext.Bytes.
// True for "0", "100MiB", "1.5GB" and "1GiB512MiB": numbers with units of one family, B KB MB ...
// or B KiB MiB ..., both powers of 1024. A number needs a unit; "kB" and "M" are none.
[[nodiscard]] bool is_byte_size(std::string_view text);

// strings.ToLower() for comparing with an ASCII word: the Kelvin sign is "k", a capital I with a
// dot is "i". Other letters beyond ASCII are kept.
[[nodiscard]] std::string go_lower_case(std::string_view text);

// strings.EqualFold() with an ASCII word: the Kelvin sign is "k", the long s is "s".
[[nodiscard]] bool go_equal_fold(std::string_view text, std::string_view ascii_word);

// strings.TrimSpace().
[[nodiscard]] std::string_view go_trimmed(std::string_view text);

}  // namespace tempo_admission::tempo
