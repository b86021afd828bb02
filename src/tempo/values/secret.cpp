#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>
#include <initializer_list>
#include <utility>
#include <vector>

#include "tempo/values/values.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/byte_set.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo {
namespace {

struct KnownPrefix {
  std::string_view prefix;
  std::size_t shortest_rest;  // so that a name with the same prefix does not count
};

// As documented by the issuers for secret scanners. A length counts only up to a token's next dot,
// so that of "eyJ" comes from the shortest header of a JWT, {"alg":"none"}.
constexpr std::array<KnownPrefix, 24> known_prefixes = {
    {{"glc_", 16},    {"glsa_", 16}, {"ghp_", 16},        {"gho_", 16},   {"ghu_", 16},
     {"ghs_", 16},    {"ghr_", 16},  {"github_pat_", 16}, {"glpat-", 16}, {"xoxb-", 10},
     {"xoxp-", 10},   {"xoxa-", 10}, {"AKIA", 16},        {"ASIA", 16},   {"AIza", 30},
     {"eyJ", 16},     {"hvs.", 16},  {"hvb.", 16},        {"npm_", 16},   {"pypi-", 16},
     {"dop_v1_", 16}, {"sk-", 24},   {"sk_live_", 16},    {"SG.", 20}}};

struct CredentialWord {
  std::string_view word;
  std::initializer_list<WordUse> uses;
};

// Every word that says what a credential is called, by use. A line that has a `field` always has a
// word of `in_line`, too.
std::vector<std::vector<std::string_view>> words_by_use() {
  using enum WordUse;
  const std::initializer_list<CredentialWord> table = {
      {"acl_token", {field}},
      {"bearer_token", {field}},
      {"client_certificate_key", {field, in_line}},
      {"client_secret", {field}},
      {"credentials", {field, in_line}},
      {"encryption_key", {field, in_line}},
      {"key_pem", {field, in_line}},
      {"sasl_msk_iam_access_key", {field, in_line}},
      {"sasl_msk_iam_secret_key", {field}},
      {"sasl_msk_iam_session_token", {field}},
      {"sasl_oauthbearer_token", {field}},
      {"sasl_password", {field}},
      {"secret_key", {field}},
      {"secrets", {field}},
      {"sentinel_password", {field}},
      {"session_token", {field}},
      {"storage_account_key", {field, in_line}},
      {"api_key", {field, declared_field, in_line}},
      {"password", {field, declared_field, in_header, in_finding}},
      {"token", {field, declared_field, in_header, in_joined_key, in_line}},
      {"secret", {declared_field, in_header, in_joined_key, in_line}},
      {"value", {declared_field}},
      {"api-key", {declared_field, in_name}},
      {"apikey", {declared_field, in_name, in_line}},
      {"authorization", {in_name, in_line}},
      {"-token", {in_name}},
      {"-secret", {in_name}},
      {"cookie", {in_header}},
      {"passw", {in_joined_key, in_line}},
      {"bearer", {in_line}},
      {"basic ", {in_line}},
      {"header", {in_parent, in_finding}},
      {"receivers", {in_parent}},
      {"auth", {in_parent, in_variable}},
      {"key", {in_variable}},
      {"pass", {in_variable}},
      {"pwd", {in_variable}},
      {"_dsn", {in_variable}},
      {"connection_string", {in_variable}},
      {"credential", {in_joined_key, in_variable, in_parent, in_finding}},
      {" url:", {in_parent}},
      {"_url:", {in_parent}},
      {"secret-in-clear", {in_finding}},
  };
  std::vector<std::vector<std::string_view>> words(static_cast<std::size_t>(in_finding) + 1);
  for (const auto& [word, uses] : table)
    for (const WordUse use : uses) words[static_cast<std::size_t>(use)].push_back(word);
  return words;
}

bool has_word(std::string_view lower_text, WordUse use) {
  const bool is_whole = use == WordUse::field || use == WordUse::declared_field;
  return std::ranges::any_of(credential_words(use), [&](std::string_view word) {
    return is_whole ? lower_text == word : lower_text.find(word) != lower_text.npos;
  });
}

constexpr std::string_view redacted_text = "<redacted>";

// No shorter word is a credential by its prefix.
constexpr std::size_t shortest_with_prefix = [] {
  std::size_t shortest = std::string_view::npos;
  for (const auto& known : known_prefixes)
    shortest = std::min(shortest, known.prefix.size() + known.shortest_rest);
  return shortest;
}();
constexpr std::size_t shortest_random = 20;
constexpr std::size_t shortest_telling_name = 5;  // "basic", "token"

constexpr ByteSet separators(" \t\r\n\"'=:,;{}[]()<>|");

bool is_separator(char c) {
  return separators.contains(c);
}

constexpr std::string_view start_of_key_header = "-----BEGIN";
constexpr std::string_view end_of_key_header = "PRIVATE KEY-----";

std::string_view take_word(std::string_view& text) {
  std::size_t start = 0;
  while (start < text.size() && is_separator(text[start])) ++start;
  std::size_t end = start;
  while (end < text.size() && !is_separator(text[end])) ++end;
  const auto word = text.substr(start, end - start);
  text.remove_prefix(end);
  return word;
}

// Words that follow "bearer" in prose.
bool is_prose_after_bearer(std::string_view word) {
  constexpr std::array<std::string_view, 8> words = {
      "token", "tokens", "tokens.", "auth", "authentication", "scheme", "header", "bearer"};
  return std::any_of(words.begin(), words.end(),
                     [&](std::string_view known) { return equals_ignoring_case(word, known); });
}

constexpr ByteSet starts_of_prefixes = [] {
  ByteSet starts;
  for (const auto& known : known_prefixes) starts.add(known.prefix.front());
  return starts;
}();

// Whether the text starts with a token. It may be a path, whose later keys do not add to the
// token's length, although the prefix itself may end with a dot.
bool has_known_prefix(std::string_view text) {
  if (text.size() < shortest_with_prefix || !starts_of_prefixes.contains(text.front()))
    return false;
  return std::any_of(known_prefixes.begin(), known_prefixes.end(), [&](const KnownPrefix& known) {
    if (!text.starts_with(known.prefix)) return false;
    const auto rest = text.substr(known.prefix.size(), known.shortest_rest);
    return rest.size() == known.shortest_rest &&
           std::ranges::none_of(rest, [](char c) { return c == '.' || is_separator(c); });
  });
}

// Shannon entropy in bits per character.
double entropy(std::string_view word) {
  std::array<unsigned, 256> counts{};
  for (const char c : word) ++counts[static_cast<unsigned char>(c)];
  double bits = 0;
  for (const unsigned count : counts) {
    if (count == 0) continue;
    const double share = static_cast<double>(count) / static_cast<double>(word.size());
    bits -= share * std::log2(share);
  }
  return bits;
}

enum Kind : std::size_t { lower, upper, digit, separator, other, kinds };

Kind kind_of(char c) {
  if (is_lower(c)) return lower;
  if (is_upper(c)) return upper;
  if (is_digit(c)) return digit;
  return std::string_view("+/-_").find(c) == std::string_view::npos ? other : separator;
}

// How often the kind of character changes between neighbors: rarely in words and versions,
// constantly in random text.
std::size_t changes_of_kind(std::string_view word) {
  std::size_t changes = 0;
  for (std::size_t i = 1; i < word.size(); ++i)
    if (kind_of(word[i]) != kind_of(word[i - 1])) ++changes;
  return changes;
}

bool is_random(std::string_view word, std::size_t shortest, double bits,
               std::size_t changes_in_ten) {
  return word.size() >= shortest && changes_of_kind(word) * 10 >= word.size() * changes_in_ten &&
         entropy(word) >= bits;
}

bool looks_random(std::string_view word) {
  if (word.size() < shortest_random || is_grouped_uuid(word)) return false;
  std::array<bool, kinds> has{};
  for (const char c : word) has[kind_of(c)] = true;
  if (has[other] || !has[digit]) return false;
  if (has[lower] && has[upper]) return is_random(word, shortest_random, 3.5, 4);  // base64
  if (has[separator] || has[lower] == has[upper]) return false;
  return std::ranges::all_of(word, is_hex_digit) ? is_random(word, 32, 3.0, 2)
                                                 : is_random(word, 24, 3.5, 2);
}

// "redacted" is what is left of "<redacted>": a text may be redacted more than once.
bool is_placeholder(std::string_view word) {
  return word.empty() || word.front() == '$' || word == "redacted";
}

// True for what follows the name of an HTTP authentication scheme. "basic" is also an ordinary
// word, so the next one must look like base64.
bool is_credential_after(std::string_view scheme, std::string_view word) {
  if (scheme.size() < shortest_telling_name || is_placeholder(word)) return false;
  scheme.remove_prefix(scheme.rfind('.') + 1);  // of a path: "headers.Bearer x"
  if (equals_ignoring_case(scheme, "bearer")) return !is_prose_after_bearer(word);
  const bool capital_inside = std::any_of(word.begin() + 1, word.end(), is_upper);
  return equals_ignoring_case(scheme, "basic") && word.size() >= 8 && capital_inside;
}

std::optional<std::size_t> find_private_key(std::string_view text) {
  const auto key = text.find(end_of_key_header);
  if (key == text.npos) return std::nullopt;
  const auto start = text.rfind(start_of_key_header, key);
  return start == text.npos ? key : start;
}

constexpr std::string_view ends_of_url = " \t\r\n\"'";

// "https://user:password@host": the password may contain anything but white space and quotes.
std::optional<std::size_t> find_url_password(std::string_view text) {
  constexpr std::string_view after_scheme = "://";
  std::size_t end = 0;      // of the word that the URL is in
  std::size_t at_sign = 0;  // the last one in it, or its start
  for (auto at = text.find(after_scheme); at != text.npos; at = text.find(after_scheme, at)) {
    at += after_scheme.size();
    if (at > end) {
      end = std::min(text.find_first_of(ends_of_url, at), text.size());
      const auto last = text.substr(at, end - at).rfind('@');
      at_sign = last == text.npos ? 0 : at + last;
    }
    if (at_sign < at) {  // no URL in the rest of this word has a user
      at = end;
      continue;
    }
    const auto colon = text.find(':', at);
    if (colon == text.npos) return std::nullopt;
    if (colon + 1 < at_sign && !is_placeholder(text.substr(colon + 1))) return colon + 1;
  }
  return std::nullopt;
}

using WordTest = bool (*)(std::string_view word);

std::optional<std::size_t> find_word(std::string_view text, WordTest is_one) {
  std::string_view before;
  for (auto rest = text; !rest.empty();) {
    const auto word = take_word(rest);
    if (is_one(word) || is_credential_after(before, word))
      return static_cast<std::size_t>(word.data() - text.data());
    before = word;
  }
  return std::nullopt;
}

std::optional<std::size_t> find_certain_word(std::string_view text) {
  return find_word(text, has_known_prefix);
}

// Finds a token that is a later key in a path, as in "tenant.glc_...".
std::optional<std::size_t> find_token_in_path(std::string_view text) {
  for (auto dot = text.find('.'); dot != text.npos; dot = text.find('.', dot + 1))
    if (has_known_prefix(text.substr(dot + 1))) return dot + 1;
  return std::nullopt;
}

bool is_in_name(char c) {
  return is_letter_or_digit(c) || c == '_' || c == '-';
}

// "hunter2" of "password:hunter2": without a blank, YAML reads it as a part of the key.
std::optional<std::size_t> find_value_in_key(std::string_view text) {
  const auto may_hold_credential = [](std::string_view name) {
    return name.size() >= shortest_telling_name &&
           (is_credential_name(name) || has_credential_word(name, WordUse::in_joined_key));
  };
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] != ':' && text[at] != '=') continue;
    const bool has_value =
        at + 1 < text.size() && !is_separator(text[at + 1]) && !is_placeholder(text.substr(at + 1));
    if (!has_value) continue;
    auto start = at;
    while (start > 0 && is_in_name(text[start - 1])) --start;
    if (may_hold_credential(text.substr(start, at - start))) return at + 1;
  }
  return std::nullopt;
}

// Behind a word, but before a scheme that a path continues with: "x.Bearer y" has two credentials.
std::size_t end_of_word(std::string_view text, std::size_t start) {
  const auto end = std::min(text.find_first_of(ends_of_url, start), text.size());
  const auto word = text.substr(start, end - start);
  const auto dot = word.rfind('.');
  const bool is_path =
      dot != word.npos && dot > 0 && equals_ignoring_case(word.substr(dot + 1), "bearer");
  return is_path ? start + dot : end;
}

// Behind the credential at `start`. A private key ends with its footer, or with the text.
std::size_t end_of_credential(std::string_view text, std::size_t start) {
  constexpr std::string_view footer = "-----END";
  constexpr std::string_view dashes = "-----";
  if (!text.substr(start).starts_with(start_of_key_header)) return end_of_word(text, start);
  const auto end = text.find(footer, start);
  const auto last = end == text.npos ? end : text.find(dashes, end + footer.size());
  return last == text.npos ? text.size() : last + dashes.size();
}

// "a.b" of "a.b[12]".
std::string_view without_last_index(std::string_view path) {
  constexpr std::size_t max_digits = 3;
  if (!path.ends_with(']')) return path;
  const auto open = path.find_last_not_of("0123456789", path.size() - 2);
  const bool is_index =
      open != path.npos && path[open] == '[' && path.size() - open <= max_digits + 2;
  return is_index ? path.substr(0, open) : path;
}

// A name or a path needs no search: the audit record repeats those of thousands of tenants.
bool is_harmless_name(std::string_view text) {
  const auto name = without_last_index(text);
  return std::ranges::none_of(name, [](char c) { return is_separator(c); }) &&
         !has_known_prefix(name) && !find_token_in_path(name);
}

// Where the user or the host of a URL starts; npos if the word is not a URL. Tools that fetch files
// also take "user:password@host/path" and "example.com/path?key=value".
std::size_t start_of_authority(std::string_view word) {
  for (const std::string_view scheme : {"://", "http:/", "https:/"})  // a clean path has one slash
    if (const auto at = word.find(scheme); at != word.npos) return at + scheme.size();
  const bool has_user = word.find('/', word.find('@', word.find(':'))) != word.npos;
  const bool has_query =
      word.find('=', word.find('?', word.find('/', word.find('.')))) != word.npos;
  return has_user || has_query ? word.find_first_not_of("'\"(") : word.npos;
}

// A password may contain any delimiter, so a host counts only if no '@' follows it.
std::string shown_of_url(std::string_view url) {
  const auto end = std::min(url.find_first_of("/?#"), url.size());
  const auto start = url.substr(0, end).rfind('@') + 1;
  const auto host = url.substr(start, end - start);
  const bool is_host = url.find('@', end) == url.npos &&
                       host.find_first_not_of(
                           "0123456789", std::min(host.find(':'), host.size()) + 1) == host.npos &&
                       std::ranges::none_of(names_in_path(host), looks_like_secret);
  const std::string hidden(redacted_text);
  if (!is_host) return std::string(redacted_text);
  return (start > 0 ? hidden + '@' : "") + std::string(host) +
         (url.size() > end + 1 ? url[end] + hidden : std::string(url.substr(end)));
}

}  // namespace

bool redact_urls(std::string& text) {
  if (text.find('/') == text.npos) return false;
  std::string shown;
  for (std::string_view rest = text; !rest.empty();) {
    const auto piece = rest.substr(0, std::min(rest.find_first_of(" \n"), rest.size() - 1) + 1);
    const auto word = without_blanks_behind(piece, " \n'\"),;:");
    const auto start = std::min(start_of_authority(word), word.size());
    shown.append(word.substr(0, start));
    if (start < word.size()) shown += shown_of_url(word.substr(start));
    shown += piece.substr(word.size());
    rest.remove_prefix(piece.size());
  }
  return std::exchange(text, shown) != shown;
}

std::optional<std::size_t> find_secret(std::string_view text) {
  constexpr std::string_view shortest = "://:a@";
  if (text.size() < shortest.size()) return std::nullopt;  // a text may have millions of such lines
  if (const auto key = find_private_key(text)) return key;
  if (const auto password = find_url_password(text)) return password;
  return find_word(
      text, [](std::string_view word) { return has_known_prefix(word) || looks_random(word); });
}

bool looks_like_secret(std::string_view text) {
  return find_secret(text).has_value();
}

std::span<const std::string_view> credential_words(WordUse use) {
  static const auto words = words_by_use();
  return words[static_cast<std::size_t>(use)];
}

bool has_credential_word(std::string_view text, WordUse use) {
  return has_word(lower_case(text), use);
}

bool is_credential_name(std::string_view name) {
  const auto text = lower_case(name);
  return has_word(text, WordUse::field) || has_word(text, WordUse::in_name);
}

bool is_credential_header(std::string_view name) {
  return is_credential_name(name) || has_credential_word(name, WordUse::in_header);
}

std::string without_credentials(std::string_view text) {
  if (is_harmless_name(text)) return std::string(text);
  using Search = std::optional<std::size_t> (*)(std::string_view text);
  constexpr std::array<Search, 5> searches = {find_private_key, find_url_password,
                                              find_certain_word, find_token_in_path,
                                              find_value_in_key};
  constexpr auto none = std::string_view::npos;
  std::array<std::size_t, searches.size()> next{};  // what each finds first behind `done`
  std::size_t done = 0;
  std::string shown;
  while (true) {
    for (std::size_t i = 0; i < searches.size(); ++i) {
      if (next[i] > done) continue;
      const auto found = searches[i](text.substr(done));
      next[i] = found ? done + *found : none;
    }
    const auto start = *std::min_element(next.begin(), next.end());
    if (start == none) return shown.append(text.substr(done));
    shown.append(text.substr(done, start - done)).append(redacted_text);
    done = end_of_credential(text, start);
  }
}

// A word that was cut may be a part of a credential, which nothing would recognize.
void redact(std::string& text, std::size_t max_bytes) {
  if (text.empty()) return;
  const bool is_cut = text.size() > max_bytes;
  if (is_cut) text.resize(text.find_last_of(" \n", max_bytes) + 1);
  if (!is_harmless_name(text)) text = without_credentials(text);
  if (is_cut) text += "...";
}

bool may_repeat(std::string_view text) {
  return !looks_like_secret(text) && without_credentials(text) == text;
}

}  // namespace tempo_admission::tempo
