// Recognizes credentials, so that no output repeats them. Knows nothing of where the text is from.
// Pure: any thread may call these.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace tempo_admission::tempo {

// Where a word points to a credential. The more is known about a place, the fewer words count
// there.
enum class WordUse : std::uint8_t {
  field,           // a whole key: Tempo's secret fields, and what receivers call theirs
  declared_field,  // a whole key of a tenant declaration
  in_name,         // a part of any key or header name
  in_header,       // a part of a header name
  in_joined_key,   // a part of a key that runs into its value: "password:hunter2"
  in_line,         // anywhere in a line that a report could show
  in_variable,     // a part of the name of a variable or a parameter, besides those of in_line
  in_parent,       // a part of a key below which any value may be a credential
  in_finding       // a part of the code or path of a finding
};

// The words for one use, in lower case. They are valid for the life of the program.
[[nodiscard]] std::span<const std::string_view> credential_words(WordUse use);
// True if the text has one of these words, ignoring case; a whole key must be equal to it.
[[nodiscard]] bool has_credential_word(std::string_view text, WordUse use);

// True if a field or HTTP header of that name holds a credential: "api_key", "X-Api-Key".
[[nodiscard]] bool is_credential_name(std::string_view name);
// The same for a name that is known to be a header's, so that more words count: "Cookie",
// "X-Password". Among fields, `password_file` and `token_url` hold no credential.
[[nodiscard]] bool is_credential_header(std::string_view name);

// True if a word looks like a credential: a known prefix (glc_, glsa_, ghp_, AKIA, ey..., "Bearer
// ") or high entropy; or if the text contains a private key or a password in a URL.
[[nodiscard]] bool looks_like_secret(std::string_view text);
// True if the text is a number, a size, a duration, a boolean or null, as people write them
// ("30MB", "yes"). Any output may repeat such a value; of another one, its field decides.
[[nodiscard]] bool is_plain_value(std::string_view text);
// True if Tempo itself has a name for it: "strict", "span-metrics", "s3".
[[nodiscard]] bool is_tempo_word(std::string_view text);
// The byte offset of a private key, else of a password in a URL, else of the first such word;
// nullopt if the text has no secret.
[[nodiscard]] std::optional<std::size_t> find_secret(std::string_view text);

// The text with "<redacted>" in place of what is certainly a credential: by its prefix, behind
// "Bearer" or in a URL, or stuck to the name of one ("password:hunter2", a key in YAML). Random
// words stay: names of tenants may be random.
[[nodiscard]] std::string without_credentials(std::string_view text);
// The same in place, for the words of a finding. What is over `max_bytes` is cut at a blank and
// ends in "...": a value can be as long as the file, and many findings can repeat it.
void redact(std::string& text, std::size_t max_bytes = 4096);
// Leaves only the scheme and the host of each URL in the text, because any other part may be a
// credential of any form. Returns true if it changed the text.
bool redact_urls(std::string& text);
// True if nothing in the text is a credential, for certain or by its looks. Ask before a message
// has the text in another spelling, which without_credentials() would not recognize.
[[nodiscard]] bool may_repeat(std::string_view text);

}  // namespace tempo_admission::tempo
