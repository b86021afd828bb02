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

// envsubst's scanner and parser, with a stack of its own instead of recursion. Functions return
// false at a fault.
class Parser {
 public:
  explicit Parser(std::string_view text) : text_(text) {}

  EnvTemplate run() {
    bool is_good = true;
    while (is_good && (peek() != '\0' || !open_.empty())) {
      if (open_.empty()) outermost_ = at_;
      is_good = open_.empty() ? read_part("", Escapes::applied) : read_more();
    }
    read_.end = is_good ? at_ : outermost_;
    return std::move(read_);
  }

 private:
  using Reason = EnvFaultReason;
  enum class Escapes : bool { ignored, applied };
  enum class Kind : std::uint8_t { standard, substring, removal, replacement };

  // An open reference.
  struct Frame {
    std::uint32_t part;
    Kind kind;
    std::uint8_t stage = 0;  // what was read of it
  };

  // envsubst cannot tell a zero byte from the end.
  [[nodiscard]] char peek(std::size_t ahead = 0) const {
    return at_ + ahead < text_.size() ? text_[at_ + ahead] : '\0';
  }
  [[nodiscard]] bool is_at_reference() const { return peek() == '$' && peek(1) == '{'; }
  [[nodiscard]] bool is_at_escape() const {
    return peek() == '$' ? peek(1) == '$' : peek() == '\\' && (peek(1) == '/' || peek(1) == '\\');
  }
  // Takes one character if it is in the set.
  bool take(std::string_view set) {
    const bool is_in_set = set.find(peek()) != set.npos;
    if (is_in_set) ++at_;
    return is_in_set;
  }

  // Reads a reference up to its first argument, or text up to a reference or to one of `ends`.
  bool read_part(std::string_view ends, Escapes escapes) {
    if (is_at_reference()) return open(add_part(true));
    const std::uint32_t part = add_part(false);
    for (; peek() != '\0' && !is_at_reference() && ends.find(peek()) == ends.npos; ++at_)
      if (escapes == Escapes::applied && is_at_escape()) read_.eaten.push_back(at_++);
    read_.parts[part].end = at_;
    return at_ > read_.parts[part].begin || fail(Reason::bad_argument);
  }

  // The part that starts here; it is an argument of the innermost reference.
  std::uint32_t add_part(bool is_reference) {
    EnvPart part{.is_reference = is_reference, .begin = at_};
    if (!open_.empty()) {
      part.parent = open_.back().part;
      part.argument = read_.parts[part.parent].argument_count++;
    }
    read_.parts.push_back(part);
    return static_cast<std::uint32_t>(read_.parts.size() - 1);
  }

  bool open(std::uint32_t part) {
    at_ += 2;
    if (peek() == '#') {  // the length
      read_function(part, "");
      return read_name(part, Reason::bad_substitution) && close(part);
    }
    if (!read_name(part, Reason::no_variable_name)) return false;
    const char sign = peek();
    if (sign == ':') return open_at_colon(part);
    if (sign == '=') return open_as(part, Kind::standard, "");
    if (sign == '/') return open_as(part, Kind::replacement, "/#%");
    if (sign == '#' || sign == '%') return open_as(part, Kind::removal, {&sign, 1});
    if (sign != ',' && sign != '^') return close(part, Reason::missing_closing_brace);
    read_function(part, ",^");
    return close(part);
  }

  bool read_name(std::uint32_t part, Reason if_missing) {
    const std::uint32_t begin = at_;
    while (at_ < text_.size()) {
      const auto next = first_code_point(text_.substr(at_));
      if (next.value != '_' && !is_letter_or_digit_in_go(next.value)) break;
      at_ += static_cast<std::uint32_t>(next.length);
    }
    read_.parts[part].name = text_.substr(begin, at_ - begin);
    return at_ > begin || fail(if_missing);
  }

  // envsubst looks behind the colon, and steps back by the width of what it saw there. It finds the
  // colon again only if that was one byte.
  bool open_at_colon(std::uint32_t part) {
    constexpr std::string_view defaults = "=-?+";
    if (defaults.find(peek(1)) != defaults.npos) return open_as(part, Kind::standard, defaults);
    const auto rest = text_.substr(at_ + 1);
    const std::size_t width = rest.empty() ? 0 : first_code_point(rest).length;
    at_ = static_cast<std::uint32_t>(at_ + 1 - width);
    return width == 1 ? open_as(part, Kind::substring, "") : fail(Reason::bad_substitution);
  }

  bool open_as(std::uint32_t part, Kind kind, std::string_view second_signs) {
    read_function(part, second_signs);
    open_.push_back({.part = part, .kind = kind});
    return true;
  }

  // The sign that is here, and one of `second_signs` if it follows.
  void read_function(std::uint32_t part, std::string_view second_signs) {
    const std::uint32_t begin = at_++;
    take(second_signs);
    read_.parts[part].function = text_.substr(begin, at_ - begin);
  }

  // Reads the next argument or delimiter of the innermost reference.
  bool read_more() {
    const Kind kind = open_.back().kind;
    const auto stage = open_.back().stage++;
    if (kind == Kind::substring) return read_more_of_substring(stage);
    if (kind == Kind::replacement) return read_more_of_replacement(stage);
    const bool is_complete = kind == Kind::standard ? peek() == '}' : stage > 0;
    return is_complete ? close_innermost() : read_part("}", Escapes::ignored);
  }

  bool read_more_of_substring(std::uint8_t stage) {
    if (stage == 0) return read_part(":}", Escapes::ignored);
    if (stage == 2) return read_part("}", Escapes::ignored);
    return stage == 1 && peek() != '}' ? read_delimiter(":") : close_innermost();
  }

  bool read_more_of_replacement(std::uint8_t stage) {
    if (stage == 0) return read_part("/", Escapes::applied);
    if (stage == 1) return read_delimiter("/");
    return stage == 2 && peek() != '}' ? read_part("}", Escapes::applied) : close_innermost();
  }

  bool read_delimiter(std::string_view sign) {
    if (!take(sign)) return fail(Reason::bad_substitution);
    while (take(sign)) continue;
    return true;
  }

  bool close(std::uint32_t part, Reason if_missing = Reason::bad_substitution) {
    if (!take("}")) return fail(if_missing);
    read_.parts[part].end = at_;
    return true;
  }

  bool close_innermost() {
    const std::uint32_t part = open_.back().part;
    open_.pop_back();
    return close(part);
  }

  bool fail(Reason reason) {
    read_.fault = {reason, outermost_, at_, at_ >= text_.size()};
    std::erase_if(read_.parts, [&](const EnvPart& part) { return part.begin >= outermost_; });
    return false;
  }

  std::string_view text_;
  std::uint32_t at_ = 0;
  EnvTemplate read_;
  std::vector<Frame> open_;
  std::uint32_t outermost_ = 0;  // where the outermost open reference starts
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
