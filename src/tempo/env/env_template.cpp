#include "tempo/env/env_template.hpp"

#include <algorithm>
#include <array>
#include <charconv>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/utf8.hpp"

namespace tempo_admission::tempo {
namespace {

// Instructions per byte, measured on nested references, rounded up.
constexpr std::uint64_t for_byte_of_template = 200;

// Linux takes at most 128 KiB for one variable.
constexpr std::int64_t max_value_bytes = 128 << 10;

struct LetterRange {
  char32_t first;
  char32_t last;
};

// Compared with Go's by tests/go_yaml.
constexpr auto beyond_ascii = std::to_array<LetterRange>({
#include "tempo/env/go_letters.inc"
});

constexpr char32_t end_of_text = 0;  // envsubst cannot tell a zero byte from the end

// Which characters make up the next token: any but some, those of names, or one of two sets
// according to the place in the token.
struct Accept {
  enum class What : std::uint8_t { all_but, names, sets } what = What::all_but;
  std::string_view first;  // all_but: what ends the token
  std::string_view next;
  std::size_t longest = 0;
};

constexpr Accept any{.what = Accept::What::all_but, .first = "", .next = ""};
constexpr Accept not_closing{.what = Accept::What::all_but, .first = "}", .next = ""};
constexpr Accept not_slash{.what = Accept::What::all_but, .first = "/", .next = ""};
constexpr Accept not_colon_or_closing{.what = Accept::What::all_but, .first = ":}", .next = ""};
constexpr Accept name{.what = Accept::What::names, .first = "", .next = ""};

constexpr Accept one_of(std::string_view set) {
  return {.what = Accept::What::sets, .first = set, .next = "", .longest = 1};
}
constexpr Accept some_of(std::string_view set) {
  return {.what = Accept::What::sets, .first = set, .next = set, .longest = SIZE_MAX};
}
constexpr Accept two_of(std::string_view first, std::string_view next) {
  return {.what = Accept::What::sets, .first = first, .next = next, .longest = 2};
}

constexpr Accept default_function = two_of(":", "=-?+");
constexpr Accept replace_function = two_of("/", "/#%");
constexpr Accept casing_function = two_of(",^", ",^");

bool contains(std::string_view set, char32_t c) {
  return c < 0x80 && set.find(static_cast<char>(c)) != std::string_view::npos;
}

// The place in the token counts from 1.
bool is_accepted(const Accept& accept, char32_t c, std::size_t place) {
  if (accept.what == Accept::What::all_but) return !contains(accept.first, c);
  if (accept.what == Accept::What::names) return c == '_' || is_letter_or_digit_in_go(c);
  return place <= accept.longest && contains(place == 1 ? accept.first : accept.next, c);
}

// What else ends or shapes a token.
struct Mode {
  bool identifiers = false;
  bool opening = false;  // "${" is a token of its own
  bool closing = false;  // "}" is
  bool escapes = false;
};

constexpr Mode plain_mode{.identifiers = true};
constexpr Mode argument_mode{.identifiers = true, .opening = true};
constexpr Mode escaped_mode{.identifiers = true, .opening = true, .escapes = true};
constexpr Mode closing_mode{.closing = true};

enum class Token : std::uint8_t { illegal, eof, text, opening, closing };

// envsubst's scanner, character by character, with its one quirk: unread() steps back by the width
// of whatever was read last, even by a look ahead.
class Scanner {
 public:
  explicit Scanner(std::string_view text) : text_(text) {}

  Token scan(const Accept& accept, Mode mode) {
    accept_ = accept;
    mode_ = mode;
    start_ = at_;
    lost_ = 0;
    const char32_t c = read();
    if (c == end_of_text) return Token::eof;
    if (opens(c)) return Token::opening;
    if (mode_.closing && c == '}') return Token::closing;
    return scan_text(c) ? Token::text : Token::illegal;
  }

  char32_t read() {
    width_ = 0;
    if (at_ >= text_.size()) return end_of_text;
    const auto next = first_code_point(text_.substr(at_));
    width_ = next.length;
    at_ += width_;
    return next.value;
  }
  void unread() { at_ -= width_; }
  char32_t peek() {
    const char32_t c = read();
    unread();
    return c;
  }

  [[nodiscard]] std::size_t start() const { return start_; }  // of the last token
  [[nodiscard]] std::size_t at() const { return at_; }
  [[nodiscard]] std::string_view token() const { return text_.substr(start_, at_ - start_); }
  [[nodiscard]] std::vector<std::uint32_t> take_eaten() { return std::move(eaten_); }

 private:
  bool opens(char32_t c) {
    if (!mode_.opening || c != '$') return false;
    if (read() == '{') return true;
    unread();
    return false;
  }

  bool is_escape(char32_t c) {
    if (!mode_.escapes || (c != '$' && c != '\\')) return false;
    const char32_t next = peek();
    return c == '$' ? next == '$' : next == '/' || next == '\\';
  }

  // Drops the character just read, and keeps the one that it escapes.
  void eat() {
    eaten_.push_back(static_cast<std::uint32_t>(at_ - 1));
    ++at_;
    ++lost_;
  }

  [[nodiscard]] std::size_t place() const { return at_ - start_ - lost_; }

  bool scan_text(char32_t c) {
    if (!mode_.identifiers) return false;
    if (is_escape(c))
      eat();
    else if (!is_accepted(accept_, c, place()))
      return false;
    for (;;) {
      c = read();
      if (c == end_of_text) break;
      if (opens(c)) {
        at_ -= 2;
        return true;
      }
      if (is_escape(c))
        eat();
      else if (!is_accepted(accept_, c, place()))
        break;
    }
    unread();
    return true;
  }

  std::string_view text_;
  std::size_t at_ = 0;
  std::size_t start_ = 0;
  std::size_t width_ = 0;
  std::size_t lost_ = 0;  // bytes of this token that escapes lost
  Accept accept_ = any;
  Mode mode_;
  std::vector<std::uint32_t> eaten_;
};

// envsubst's parser, with a stack of its own instead of recursion.
class Parser {
 public:
  explicit Parser(std::string_view text) : text_(text), scanner_(text) {}

  EnvTemplate run() {
    while (next_part()) continue;
    read_.eaten = scanner_.take_eaten();
    return std::move(read_);
  }

 private:
  enum class Kind : std::uint8_t { standard, substring, removal, replacement };

  // An open reference.
  struct Frame {
    std::uint32_t part;
    Kind kind;
    std::uint8_t stage = 0;  // what was read of it
  };

  bool next_part() {
    switch (scanner_.scan(any, escaped_mode)) {
      case Token::text:
        add_text();
        return true;
      case Token::opening:
        outermost_ = scanner_.start();
        return read_reference();
      case Token::eof:
        read_.end = scanner_.start();
        return false;
      default:
        return fail(EnvFaultReason::bad_substitution);
    }
  }

  bool read_reference() {
    if (!open()) return false;
    while (!open_.empty())
      if (!read_more()) return false;
    return true;
  }

  // Reads a reference up to its first argument, or as a whole if it has none.
  bool open() {
    EnvPart part;
    part.is_reference = true;
    part.begin = static_cast<std::uint32_t>(scanner_.start());
    read_.parts.push_back(adopted(part));
    const auto index = static_cast<std::uint32_t>(read_.parts.size() - 1);
    if (scanner_.peek() == '#') return read_length(index);
    if (scanner_.scan(name, plain_mode) != Token::text)
      return fail(EnvFaultReason::no_variable_name);
    read_.parts[index].name = scanner_.token();
    switch (scanner_.peek()) {
      case ':':
        return open_default_or_substring(index);
      case '=':
        return open_as(index, Kind::standard, one_of("="));
      case ',':
      case '^':
        return read_function(index, casing_function) && close(index);
      case '/':
        return open_as(index, Kind::replacement, replace_function);
      case '#':
        return open_as(index, Kind::removal, two_of("#", "#"));
      case '%':
        return open_as(index, Kind::removal, two_of("%", "%"));
      default:
        return close(index, EnvFaultReason::missing_closing_brace);
    }
  }

  bool read_length(std::uint32_t index) {
    if (!read_function(index, one_of("#"))) return false;
    if (scanner_.scan(name, plain_mode) != Token::text)
      return fail(EnvFaultReason::bad_substitution);
    read_.parts[index].name = scanner_.token();
    return close(index);
  }

  bool open_default_or_substring(std::uint32_t index) {
    scanner_.read();
    const char32_t next = scanner_.peek();
    scanner_.unread();
    if (next == '=' || next == '-' || next == '?' || next == '+')
      return open_as(index, Kind::standard, default_function);
    return open_as(index, Kind::substring, one_of(":"));
  }

  bool open_as(std::uint32_t index, Kind kind, const Accept& function) {
    const auto reason =
        kind == Kind::standard ? EnvFaultReason::bad_default : EnvFaultReason::bad_substitution;
    if (!read_function(index, function, reason)) return false;
    open_.push_back({.part = index, .kind = kind});
    return true;
  }

  bool read_function(std::uint32_t index, const Accept& accept,
                     EnvFaultReason reason = EnvFaultReason::bad_substitution) {
    if (scanner_.scan(accept, plain_mode) != Token::text) return fail(reason);
    read_.parts[index].function = scanner_.token();
    return true;
  }

  // Reads the next argument or delimiter of the innermost reference.
  bool read_more() {
    Frame& frame = open_.back();
    const auto stage = frame.stage++;
    switch (frame.kind) {
      case Kind::standard:
        return scanner_.peek() == '}' ? close_innermost()
                                      : read_argument(not_closing, argument_mode);
      case Kind::removal:
        return stage == 0 ? read_argument(not_closing, argument_mode) : close_innermost();
      case Kind::substring:
        return read_more_of_substring(stage);
      default:
        return read_more_of_replacement(stage);
    }
  }

  bool read_more_of_substring(std::uint8_t stage) {
    constexpr Mode delimiter{.identifiers = true, .closing = true};
    if (stage == 0) return read_argument(not_colon_or_closing, argument_mode);
    if (stage == 2) return read_argument(not_closing, argument_mode);
    if (stage == 3) return close_innermost();
    const Token token = scanner_.scan(some_of(":"), delimiter);
    if (token == Token::closing) return finish_innermost();
    return token == Token::text || fail(EnvFaultReason::bad_substitution);
  }

  bool read_more_of_replacement(std::uint8_t stage) {
    if (stage == 0) return read_argument(not_slash, escaped_mode);
    if (stage == 2)
      return scanner_.peek() == '}' ? close_innermost() : read_argument(not_closing, escaped_mode);
    if (stage == 3) return close_innermost();
    return scanner_.scan(some_of("/"), plain_mode) == Token::text ||
           fail(EnvFaultReason::bad_substitution);
  }

  bool read_argument(const Accept& accept, Mode mode) {
    switch (scanner_.scan(accept, mode)) {
      case Token::opening:
        return open();
      case Token::text:
        add_text();
        return true;
      default:
        return fail(EnvFaultReason::bad_argument);
    }
  }

  void add_text() {
    EnvPart part;
    part.begin = static_cast<std::uint32_t>(scanner_.start());
    part.end = static_cast<std::uint32_t>(scanner_.at());
    read_.parts.push_back(adopted(part));
  }

  // Makes the part an argument of the innermost reference.
  EnvPart adopted(EnvPart part) {
    if (open_.empty()) return part;
    part.parent = open_.back().part;
    part.argument = read_.parts[part.parent].argument_count++;
    return part;
  }

  bool close(std::uint32_t index, EnvFaultReason reason = EnvFaultReason::bad_substitution) {
    if (scanner_.scan(any, closing_mode) != Token::closing) return fail(reason);
    read_.parts[index].end = static_cast<std::uint32_t>(scanner_.at());
    return true;
  }

  bool close_innermost() { return close(open_.back().part) && finish_innermost(); }

  // After its "}".
  bool finish_innermost() {
    read_.parts[open_.back().part].end = static_cast<std::uint32_t>(scanner_.at());
    open_.pop_back();
    return true;
  }

  bool fail(EnvFaultReason reason) {
    const auto offset = scanner_.start();
    read_.fault = {.reason = reason,
                   .reference = outermost_,
                   .offset = offset,
                   .is_at_end = offset >= text_.size()};
    const auto begins_before = [&](const EnvPart& part) { return part.begin < outermost_; };
    read_.parts.erase(std::partition_point(read_.parts.begin(), read_.parts.end(), begins_before),
                      read_.parts.end());
    read_.end = outermost_;
    return false;
  }

  std::string_view text_;
  Scanner scanner_;
  EnvTemplate read_;
  std::vector<Frame> open_;
  std::size_t outermost_ = 0;
};

// Go's strconv.Atoi; nullopt where it fails.
std::optional<std::int64_t> go_atoi(std::string_view text) {
  if (text.starts_with('+') && !text.starts_with("+-")) text.remove_prefix(1);
  std::int64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return value;
}

}  // namespace

bool EnvTemplate::has_references() const {
  return std::any_of(parts.begin(), parts.end(),
                     [](const EnvPart& part) { return part.is_reference; });
}

void EnvTemplate::keep_literal_references(std::string_view text) {
  // Of a run of "$" before a "{" all escapes stay: from its end to its start.
  std::size_t kept = std::string_view::npos;
  std::vector<std::uint32_t> lost;
  for (auto at = eaten.rbegin(); at != eaten.rend(); ++at) {
    const std::size_t next = std::size_t{*at} + 2;
    const bool is_literal =
        text[*at] == '$' && (kept == next || text.substr(next).starts_with('{'));
    if (is_literal)
      kept = *at;
    else
      lost.push_back(*at);
  }
  eaten.assign(lost.rbegin(), lost.rend());
}

std::string EnvTemplate::unescaped(std::string_view text, std::size_t begin,
                                   std::size_t part_end) const {
  std::string kept;
  kept.reserve(part_end - begin);
  for (auto lost = std::lower_bound(eaten.begin(), eaten.end(), begin);
       lost != eaten.end() && *lost < part_end; ++lost) {
    kept += text.substr(begin, *lost - begin);
    begin = *lost + 1;
  }
  return kept += text.substr(begin, part_end - begin);
}

std::optional<EnvTemplate> read_env_template(std::string_view text, Effort& effort) {
  if (!effort.spend(steps_of(text.size() * for_byte_of_template), "reading environment variables"))
    return std::nullopt;
  return Parser(text).run();
}

EnvCrash env_crash(const EnvTemplate& read, std::size_t reference, std::string_view text) {
  const auto& part = read.parts[reference];
  if (part.function != ":" || part.argument_count != 2) return EnvCrash::never;
  const auto& first = read.parts[reference + 1];
  if (first.is_reference || reference + 2 >= read.parts.size()) return EnvCrash::never;
  const auto& second = read.parts[reference + 2];
  if (second.is_reference) return EnvCrash::never;
  const auto number = [&](const EnvPart& at) {
    return go_atoi(text.substr(at.begin, at.end - at.begin));
  };
  const auto from = number(first);
  const auto length = number(second);
  if (!from || !length || *from < 0) return EnvCrash::never;
  // Go's addition wraps around.
  const auto sum = static_cast<std::int64_t>(static_cast<std::uint64_t>(*from) +
                                             static_cast<std::uint64_t>(*length));
  if (sum < 0) return EnvCrash::always;
  return *length < 0 && sum < max_value_bytes ? EnvCrash::if_long : EnvCrash::never;
}

bool is_letter_or_digit_in_go(char32_t c) {
  if (c < 0x80) return is_letter_or_digit(static_cast<char>(c));
  const auto* range = std::ranges::lower_bound(beyond_ascii, c, {}, &LetterRange::last);
  return range != beyond_ascii.end() && range->first <= c;
}

}  // namespace tempo_admission::tempo
