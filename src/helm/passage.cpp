#include "helm/passage.hpp"

#include <charconv>
#include <cmath>
#include <utility>

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <variant>
#include "helm/duplicate_keys.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/go_document.hpp"
#include "tempo_admission/yaml/text_origin.hpp"
#include "tempo_admission/yaml/written_value.hpp"

namespace tempo_admission::helm {
namespace {

using yaml::Scalar;

// A float as go-yaml reads it from JSON: a whole number where the digits are those of one. JSON has
// the shortest digits that tell the float from others, and zeros after them.
Scalar as_json_number(double number) {
  if (number != std::trunc(number)) return number;
  std::array<char, 64> buffer{};
  const auto* const end = std::to_chars(buffer.data(), buffer.data() + buffer.size(), number,
                                        std::chars_format::scientific)
                              .ptr;
  const std::string_view text(buffer.data(), static_cast<std::size_t>(end - buffer.data()));
  const auto mark = text.find('e');
  std::string digits(text.substr(0, mark));
  std::erase(digits, '.');
  const std::size_t sign = number < 0 ? 1 : 0;
  std::size_t zeros = 0;
  std::from_chars(text.data() + mark + 2, end, zeros);  // "e+18"
  digits.resize(std::max(digits.size(), zeros + 1 + sign), '0');
  std::int64_t whole = 0;
  std::uint64_t large = 0;
  const char* const last = digits.data() + digits.size();
  if (std::from_chars(digits.data(), last, whole).ec == std::errc()) return whole;
  if (std::from_chars(digits.data(), last, large).ec == std::errc()) return large;
  return number;
}

// nullopt if it is not a number.
std::optional<double> as_float(const Scalar& number) {
  if (const auto* whole = std::get_if<std::int64_t>(&number)) return static_cast<double>(*whole);
  if (const auto* whole = std::get_if<std::uint64_t>(&number)) return static_cast<double>(*whole);
  const auto* real = std::get_if<double>(&number);
  return real == nullptr ? std::nullopt : std::optional(*real);
}

// Characters that encoding/json leaves as they are and that YAML does not: DEL, the controls above
// it, and those that are not characters.
bool is_hidden_from_yaml(char32_t c) {
  return (c >= 0x7F && c <= 0x9F) || c == 0xFEFF || c == 0xFFFE || c == 0xFFFF;
}

std::string as_json(std::string_view text) {
  constexpr std::string_view digits = "0123456789abcdef";
  std::string json = "\"";
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (c == '"' || c == '\\') json += '\\';
    if (byte >= 0x20)
      json += c;
    else
      json.append("\\u00").append({digits[byte >> 4U], digits[byte & 0xFU]});
  }
  return json + '"';
}

// What go-yaml reads of the string's JSON; nullopt if it refuses it.
std::optional<std::string> read_as_json(const std::string& text) {
  const std::string json = as_json(text);
  const auto document = yaml::read_as_go_v2(json);
  if (document.outcome() != yaml::GoOutcome::accepted || !document.root()) return std::nullopt;
  return std::string(document.root().as_string());
}

bool is_plain(const yaml::Node& node) {
  return node && node.kind() == NodeKind::scalar && node.style() == yaml::ScalarStyle::plain;
}

}  // namespace

void Passage::add(Diagnostic change) {
  change.tenant_name = tenant_;
  if (known_.emplace(change.position, change.code).second) changes_.push_back(std::move(change));
}

bool Passage::pass(Value& value, const std::string& field, int depth) {
  if (depth == 0)
    for (Diagnostic& duplicate : duplicate_keys_in(value, texts_)) add(std::move(duplicate));
  bool can_be_written = true;
  for (Value& item : value.items) can_be_written &= pass(item, field, depth + 1);
  for (Member& member : value.members) can_be_written &= pass_member(member, field, depth);
  if (value.kind != NodeKind::scalar) return can_be_written;
  if (auto* text = std::get_if<std::string>(&value.scalar))
    return pass_string(*text, value.source, value.text);
  pass_number(value);
  compare_text(value, field);
  return true;
}

bool Passage::pass_tenants(Value& tenants) {
  if (tenants.kind != NodeKind::mapping) return pass(tenants, "");
  bool can_be_written = true;
  for (Member& tenant : tenants.members) can_be_written &= pass_limits(tenant, tenant.key);
  return can_be_written;
}

bool Passage::pass_limits(Member& limits, const std::string& tenant) {
  tenant_ = tenant;
  for (Diagnostic& duplicate : duplicate_keys_in(limits, texts_)) add(std::move(duplicate));
  const bool can_be_written = pass_member(limits, "", 0);
  tenant_.clear();
  return can_be_written;
}

bool Passage::pass_member(Member& member, const std::string& field, int depth) {
  compare_key(member);
  const std::string below = depth == 0 ? "" : field + (field.empty() ? "" : ".") + member.key;
  // In JSON it is a line break, and a key has to be on one line.
  const bool has_next_line = member.key.find("\xC2\x85") != std::string::npos;
  const bool can_be_written = has_next_line
                                  ? refuse(member.written, member.value.text)
                                  : pass_string(member.key, member.written, member.value.text);
  return pass(member.value, below, depth + 1) && can_be_written;
}

bool Passage::pass_string(std::string& text, const yaml::Node& source, std::uint32_t number) {
  bool has_hidden = false;
  const std::string written = std::exchange(text, {});
  for (std::string_view rest = written; !rest.empty();) {
    const auto next = first_code_point(rest);
    append_utf8(text, next.value);  // U+FFFD for a byte that is not UTF-8, which !!binary can have
    has_hidden |= is_hidden_from_yaml(next.value);
    rest.remove_prefix(next.length);
  }
  if (!has_hidden) return true;
  if (auto read = read_as_json(text)) {
    text = *std::move(read);
    return true;
  }
  return refuse(source, number);
}

bool Passage::refuse(const yaml::Node& source, std::uint32_t number) {
  if (source)
    add(diagnostic(code::values_not_rendered, texts_.place(source, number),
                   "Helm cannot write this string, and renders no tenants at all",
                   "remove the control character in it"));
  return false;
}

void Passage::pass_number(Value& value) {
  const Scalar before = value.scalar;
  if (const auto number = as_float(before)) value.scalar = as_json_number(*number);
  const bool was_whole = !std::holds_alternative<double>(before);
  if (!was_whole || value.scalar == before || !value.source) return;
  add(diagnostic(code::values_changed_value, texts_.place(value.source, value.text),
                 "Helm rounds this number: it holds numbers as floats",
                 "use a number below 9007199254740992"));
}

void Passage::compare_key(const Member& member) {
  if (!is_plain(member.written) || member.written.text() == member.key) return;
  const std::string written(member.written.text());
  const Position begin = texts_.place(member);
  auto change = diagnostic(code::values_changed_key, begin,
                           "Helm turns the key '" + written + "' into '" + member.key + "'",
                           "quote it: " + in_quotes(written, '"'));
  const auto end = begin.column + static_cast<std::uint32_t>(written.size());
  if (!member.written.is_alias())
    change.edits = {{begin, {begin.line, end}, in_quotes(written, '"')}};
  add(std::move(change));
}

// The value itself may be a credential, so only words are shown.
void Passage::compare_text(const Value& value, const std::string& field) {
  if (!is_plain(value.source) || field.empty() || takes_text_ == nullptr) return;
  if (std::holds_alternative<yaml::Null>(value.scalar)) return;
  std::string written = yaml::write_as_go(value).text;
  written.pop_back();
  if (written == value.source.text() || !takes_text_(field)) return;
  const bool is_word = std::holds_alternative<bool>(value.scalar);
  const std::string message =
      is_word ? "Helm turns '" + std::string(value.source.text()) + "' into '" + written + "'"
              : "Helm turns this unquoted string into a number, which changes its text";
  add(diagnostic(code::values_changed_value, texts_.place(value.source, value.text), message,
                 is_word ? "quote it: " + in_quotes(value.source.text(), '"') : "quote it"));
}

yaml::TextOrigin origin_of(const yaml::WrittenValue& written, const Texts& texts) {
  yaml::TextOrigin origin;
  for (const auto& [position, source, text] : written.starts)
    origin.spots[position] = texts.place(source, text);
  return origin;
}

}  // namespace tempo_admission::helm
