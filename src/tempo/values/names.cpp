#include "tempo/values/values.hpp"

#include <algorithm>
#include <array>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/utf8.hpp"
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

constexpr auto tempo_words = std::to_array<std::string_view>({"azure",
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
                                                              "zstd"});

}  // namespace

bool is_tempo_word(std::string_view text) {
  return std::find(tempo_words.begin(), tempo_words.end(), text) != tempo_words.end();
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

}  // namespace tempo_admission::tempo
