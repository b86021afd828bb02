#include "tempo_admission/yaml/scalar.hpp"

#include <algorithm>
#include <array>
#include <limits>
#include <utility>

#include "tempo_admission/base/base64.hpp"
#include "tempo_admission/base/words.hpp"
#include "yaml/go/resolve.hpp"

namespace tempo_admission::yaml {
namespace {

constexpr std::string_view long_prefix = "tag:yaml.org,2002:";

// What a tag asks for. A tag that go-yaml does not resolve leaves the scalar a string.
enum class Asked : std::uint8_t {
  string,
  boolean,
  integer,
  floating,
  null,
  timestamp,
  binary,
  merge,
  other,
  nothing
};

// In the order of Asked.
constexpr std::array<std::string_view, 8> known_tags = {"str",  "bool",      "int",    "float",
                                                        "null", "timestamp", "binary", "merge"};

Asked asked_by(std::string_view tag, Dialect dialect) {
  if (tag.empty()) return Asked::nothing;
  if (tag == "!") return dialect == Dialect::go_yaml_v3 ? Asked::nothing : Asked::other;
  if (tag.starts_with(long_prefix)) {
    tag.remove_prefix(long_prefix.size());
  } else if (dialect == Dialect::go_yaml_v3 && tag.starts_with("!!")) {
    tag.remove_prefix(2);
  } else {
    return Asked::other;
  }
  return static_cast<Asked>(std::ranges::find(known_tags, tag) - known_tags.begin());
}

std::optional<Scalar> resolve_boolean(std::string_view text, Dialect dialect) {
  if (is_one_of(text, {"true", "True", "TRUE"})) return true;
  if (is_one_of(text, {"false", "False", "FALSE"})) return false;
  if (dialect == Dialect::go_yaml_v3) return std::nullopt;
  if (is_one_of(text, {"y", "Y", "yes", "Yes", "YES", "on", "On", "ON"})) return true;
  if (is_one_of(text, {"n", "N", "no", "No", "NO", "off", "Off", "OFF"})) return false;
  return std::nullopt;
}

std::optional<Scalar> resolve_word(std::string_view text, Dialect dialect) {
  constexpr double infinity = std::numeric_limits<double>::infinity();
  if (is_long_word(text)) return std::nullopt;
  if (is_one_of(text, {"~", "null", "Null", "NULL"})) return Null{};
  if (is_one_of(text, {".nan", ".NaN", ".NAN"})) return std::numeric_limits<double>::quiet_NaN();
  if (is_one_of(text, {".inf", ".Inf", ".INF", "+.inf", "+.Inf", "+.INF"})) return infinity;
  if (is_one_of(text, {"-.inf", "-.Inf", "-.INF"})) return -infinity;
  return resolve_boolean(text, dialect);
}

std::optional<Scalar> as_scalar(const std::optional<GoInteger>& integer) {
  if (!integer) return std::nullopt;
  return std::visit([](auto value) { return Scalar(value); }, *integer);
}

// go-yaml parses what follows "0b" and "0o" again, and therefore accepts a sign there.
std::optional<Scalar> resolve_prefixed(std::string_view text, std::string_view prefix, int base) {
  if (text.starts_with(prefix)) {
    return as_scalar(parse_go_integer(text.substr(prefix.size()), base));
  }
  const std::string negative = "-" + std::string(prefix);
  if (!text.starts_with(negative)) return std::nullopt;
  const std::string digits = "-" + std::string(text.substr(negative.size()));
  return as_scalar(parse_go_integer(digits, base));
}

std::optional<Scalar> resolve_number(std::string_view text, Dialect dialect) {
  std::string plain(text);
  std::erase(plain, '_');
  if (auto integer = as_scalar(parse_go_integer(plain, 0))) return integer;
  if (const auto floating = parse_go_float(plain)) return *floating;
  if (auto binary = resolve_prefixed(plain, "0b", 2)) return binary;
  return dialect == Dialect::go_yaml_v3 ? resolve_prefixed(plain, "0o", 8) : std::nullopt;
}

// "336h", "500ms", "14w": no number and no time of YAML ends in these letters.
bool ends_like_duration(std::string_view text) {
  return std::string_view("hmswy").find(text.back()) != std::string_view::npos;
}

bool may_be_number_or_time(std::string_view text) {
  if (text.empty()) return false;
  if (is_digit(text.front())) return !ends_like_duration(text);
  return std::string_view("+-.").find(text.front()) != std::string_view::npos;
}

// The first character says what a plain scalar may be besides a string.
std::optional<Scalar> resolve_hinted(std::string_view text, Asked asked, Dialect dialect) {
  constexpr std::string_view word_starts = "+-.yYnNtTfFoO~";
  if (text.empty()) return Null{};
  if (is_digit(text.front())) {
    if (const auto number = short_decimal(text)) return Scalar(*number);
  } else if (word_starts.find(text.front()) != std::string_view::npos) {
    if (auto word = resolve_word(text, dialect)) return word;
  }
  if (!may_be_number_or_time(text)) return std::nullopt;
  if (text.front() == '.') return parse_go_float(text);
  const bool may_be_time = asked == Asked::nothing || asked == Asked::timestamp;
  if (may_be_time && rewrite_go_timestamp(text)) return Timestamp{std::string(text)};
  return resolve_number(text, dialect);
}

bool fits(const Scalar& value, Asked asked) {
  switch (asked) {
    case Asked::boolean:
      return std::holds_alternative<bool>(value);
    case Asked::integer:
      return std::holds_alternative<std::int64_t>(value) ||
             std::holds_alternative<std::uint64_t>(value);
    case Asked::floating:
      return std::holds_alternative<double>(value);
    case Asked::null:
      return std::holds_alternative<Null>(value);
    case Asked::timestamp:
      return std::holds_alternative<Timestamp>(value);
    default:
      return true;
  }
}

Result<Scalar> resolve_tagged(std::string_view text, Asked asked, Dialect dialect) {
  Scalar value = resolve_hinted(text, asked, dialect).value_or(Scalar(std::string(text)));
  if (asked == Asked::floating && std::holds_alternative<std::int64_t>(value)) {
    value = static_cast<double>(std::get<std::int64_t>(value));
  }
  if (fits(value, asked)) return value;
  // Does not quote the value: it may be a credential.
  return failure("not a valid !!" + std::string(known_tags.at(static_cast<std::size_t>(asked))));
}

}  // namespace

std::optional<Result<Scalar>> resolve_unless_string(const ScalarSource& scalar) {
  const Asked asked = asked_by(scalar.tag, Dialect::go_yaml_v3);
  if (asked == Asked::string) return std::nullopt;
  if (asked != Asked::nothing) return resolve_scalar(scalar, Dialect::go_yaml_v3);
  if (scalar.style != ScalarStyle::plain || is_long_word(scalar.text)) return std::nullopt;
  if (scalar.text == "<<") return Scalar(std::string(scalar.text));
  auto resolved = resolve_hinted(scalar.text, asked, Dialect::go_yaml_v3);
  if (!resolved) return std::nullopt;
  return std::move(*resolved);
}

bool may_be_tried_as_number(const ScalarSource& scalar) {
  const bool is_resolved = scalar.style == ScalarStyle::plain || !scalar.tag.empty();
  return is_resolved && may_be_number_or_time(scalar.text);
}

bool is_merge_key_for_v3(const ScalarSource& scalar) {
  if (scalar.text != "<<") return false;
  const Asked asked = asked_by(scalar.tag, Dialect::go_yaml_v3);
  if (asked == Asked::merge) return true;
  return asked == Asked::nothing && scalar.style == ScalarStyle::plain;
}

Result<Scalar> resolve_scalar(const ScalarSource& scalar, Dialect dialect) {
  const Asked asked = asked_by(scalar.tag, dialect);
  if (asked == Asked::binary) {
    auto bytes = decode_base64(scalar.text);
    if (!bytes) return failure("not a valid !!binary: the value is not base64");
    return Scalar(std::move(*bytes));
  }
  const bool is_quoted = asked == Asked::nothing && scalar.style != ScalarStyle::plain;
  if (is_quoted || asked == Asked::string || asked == Asked::merge || asked == Asked::other)
    return Scalar(std::string(scalar.text));
  return resolve_tagged(scalar.text, asked, dialect);
}

Result<Scalar> resolve(const Node& scalar, Dialect dialect) {
  return resolve_scalar({scalar.tag(), scalar.style(), scalar.text()}, dialect);
}

std::string go_plain_text(const Scalar& scalar) {
  if (const auto* truth = std::get_if<bool>(&scalar)) return *truth ? "true" : "false";
  if (const auto* real = std::get_if<double>(&scalar)) return format_go_float(*real);
  if (const auto* number = std::get_if<std::int64_t>(&scalar)) return std::to_string(*number);
  if (const auto* large = std::get_if<std::uint64_t>(&scalar)) return std::to_string(*large);
  if (const auto* time = std::get_if<Timestamp>(&scalar))
    return rewrite_go_timestamp(time->text).value_or(time->text);
  return "null";
}

}  // namespace tempo_admission::yaml
