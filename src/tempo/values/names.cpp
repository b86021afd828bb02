#include "tempo/values/values.hpp"

#include <algorithm>
#include <array>
#include <cstddef>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo {
namespace {

bool is_label_character(char c) {
  return is_letter_or_digit(c) || c == '_';
}

bool is_token_character(char c) {
  constexpr std::string_view signs = "!#$%&'*+-.^_`|~";
  return is_letter(c) || is_digit(c) || signs.find(c) != std::string_view::npos;
}

}  // namespace

bool is_tempo_word(std::string_view text) {
  constexpr std::array<std::string_view, 40> words = {"azure",
                                                      "both",
                                                      "classic",
                                                      "debug",
                                                      "delta",
                                                      "error",
                                                      "event",
                                                      "gcs",
                                                      "global",
                                                      "gzip",
                                                      "host-info",
                                                      "info",
                                                      "int",
                                                      "kind",
                                                      "link",
                                                      "local",
                                                      "lz4",
                                                      "memberlist",
                                                      "native",
                                                      "none",
                                                      "regex",
                                                      "resource",
                                                      "s3",
                                                      "service-graphs",
                                                      "snappy",
                                                      "span",
                                                      "span-metrics",
                                                      "strict",
                                                      "string",
                                                      "local-blocks",
                                                      "SPAN_KIND_CLIENT",
                                                      "SPAN_KIND_CONSUMER",
                                                      "SPAN_KIND_INTERNAL",
                                                      "SPAN_KIND_PRODUCER",
                                                      "SPAN_KIND_SERVER",
                                                      "vParquet3",
                                                      "vParquet4",
                                                      "vParquet5",
                                                      "warn",
                                                      "zstd"};
  return is_one_of(text, words);
}

std::string sanitized_label(std::string_view name) {
  if (name.empty()) return "_";
  std::string label;
  for (auto rest = name; !rest.empty(); rest.remove_prefix(first_code_point(rest).length)) {
    const bool fits =
        is_label_character(rest.front()) && !(label.empty() && is_digit(rest.front()));
    label += fits ? rest.front() : '_';
  }
  return label;
}

bool is_label_name(std::string_view name) {
  return !name.empty() && !is_digit(name.front()) &&
         std::all_of(name.begin(), name.end(), is_label_character);
}

bool is_header_name(std::string_view name) {
  return !name.empty() && std::all_of(name.begin(), name.end(), is_token_character) &&
         !looks_like_secret(name);
}

std::string_view redacted_header_name(std::string_view name) {
  return is_header_name(name) ? name : "<redacted>";
}

bool is_grouped_uuid(std::string_view text) {
  if (text.size() != 36) return false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const bool is_dash = i == 8 || i == 13 || i == 18 || i == 23;
    if (is_dash ? text[i] != '-' : !is_hex_digit(text[i])) return false;
  }
  return true;
}

bool is_uuid(std::string_view text) {
  constexpr std::string_view urn = "urn:uuid:";
  if (text.size() == 32) return std::ranges::all_of(text, is_hex_digit);
  if (text.size() == 38) return is_grouped_uuid(text.substr(1, 36));
  const bool is_urn = equals_ignoring_case(text.substr(0, urn.size()), urn);
  return is_grouped_uuid(text.substr(is_urn ? urn.size() : 0));
}

}  // namespace tempo_admission::tempo
