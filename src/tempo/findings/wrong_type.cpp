#include <algorithm>
#include <array>
#include <limits>
#include <optional>
#include <utility>

#include "tempo/findings/messages.hpp"
#include "tempo/findings/name_contrast.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/base/go_duration.hpp"

namespace tempo_admission::tempo {
namespace {

using yaml::GoNode;
using yaml::NodeKind;

struct TypeWords {
  FieldType type;
  std::string_view wanted;
  std::string_view hint = {};  // unless the value suggests a better one
  std::string_view item = "a string";
};

constexpr auto type_words = std::to_array<TypeWords>({
    {FieldType::section, "a mapping of fields"},
    {FieldType::sections, "a list of mappings", "start each item with \"- \""},
    {FieldType::string, "a string"},
    {FieldType::int_, "a whole number"},
    {FieldType::uint32, "a whole number from 0 to 4294967295"},
    {FieldType::uint64, "a whole number, 0 or more"},
    {FieldType::float_, "a number", "write a number such as 1.1, without quotes"},
    {FieldType::bool_, "true or false"},
    {FieldType::go_duration, "a duration"},
    {FieldType::prometheus_duration, "a duration"},
    {FieldType::strings, "a list of strings", "for example [one, two]"},
    {FieldType::floats, "a list of numbers", "for example [0.1, 1, 10]", "a number"},
    {FieldType::flags, "a mapping of names to true or false", "for example {service: true}",
     "true or false"},
    {FieldType::texts, "a mapping of names to strings", "for example {service.name: service}"},
    {FieldType::secrets, "a mapping of names to strings", "for example {X-Scope-OrgID: team-a}"},
    {FieldType::any, "a value"},
});
static_assert(type_words.size() == static_cast<std::size_t>(FieldType::any) + 1);

const TypeWords& words_for(FieldType type) {
  return *std::ranges::find(type_words, type, &TypeWords::type);
}

bool is_duration(FieldType type) {
  return type == FieldType::go_duration || type == FieldType::prometheus_duration;
}

std::string found_words(const FieldSpec& spec, GoNode found) {
  if (found.kind() == NodeKind::mapping) return "a mapping";
  if (found.kind() == NodeKind::sequence) return "a list";
  const auto value = found.value();
  const auto* text = std::get_if<std::string>(&value);
  if (!may_show(spec, found)) return text != nullptr ? "a string" : "another value";
  return text != nullptr ? "the string " + quoted_excerpt(*text) : quoted_excerpt(found.text());
}

bool is_too_large(const FieldSpec& spec, std::int64_t number) {
  return spec.type == FieldType::uint32 && number > std::numeric_limits<std::uint32_t>::max();
}

// The fields of tempo.yaml have no unit but in their names.
bool counts_bytes(const FieldSpec& spec) {
  constexpr auto signs =
      std::to_array<std::string_view>({"bytes", "msg_size", "buffer_size", "part_size", "item_size",
                                       "packet_size", "segment_size"});
  return spec.unit == FieldValue::Unit::bytes || std::ranges::any_of(signs, [&](auto sign) {
           return spec.name.find(sign) != std::string_view::npos;
         });
}

// "10MB" says nothing about a field that counts traces, or megabytes.
std::optional<std::int64_t> meant_number(const FieldSpec& spec, std::string_view text) {
  const bool is_size = text.find_first_of("Bbi") != std::string_view::npos;
  return is_size && !counts_bytes(spec) ? std::nullopt : meant_integer(text);
}

std::string integer_hint(const FieldSpec& spec, std::string_view text) {
  const auto unit = spec.unit == FieldValue::Unit::bytes ? " (bytes)" : "";
  const auto example = spec.unit == FieldValue::Unit::bytes ? "15000000" : "1000";
  const auto number = meant_number(spec, text);
  if (!number) return std::string("write a plain number such as ") + example + unit;
  if (is_too_large(spec, *number)) return "write at most 4294967295";
  return "write " + std::to_string(*number) + unit + ", without quotes or unit";
}

std::string bool_hint(std::string_view text) {
  const auto meant = meant_bool(text);
  if (!meant) return "write true or false, without quotes";
  return *meant ? "write true, without quotes" : "write false, without quotes";
}

bool fits(FieldType grammar, std::string_view text) {
  return grammar == FieldType::go_duration ? parse_go_duration(text).has_value()
                                           : parse_prometheus_duration(text).has_value();
}

// For a fractional number: in hours or smaller, because neither grammar has fractions of a day.
std::optional<std::string> part_of_duration(double number, std::string_view unit) {
  if (unit == "d" || unit == "w") {
    number *= unit == "d" ? 24 : 168;
    unit = "h";
  }
  const auto exact = parse_go_duration(number_text(number).append(unit));
  return exact ? std::optional(duration_text(*exact)) : std::nullopt;
}

// For a whole number: unchanged, or without days if the grammar has none.
std::string whole_duration(FieldType grammar, std::int64_t number, std::string_view unit) {
  auto text = std::to_string(number).append(unit);
  if (fits(grammar, text)) return text;
  const auto long_unit = parse_prometheus_duration(text);
  return long_unit ? duration_text(*long_unit) : text;
}

// The probable intent, in the field's own grammar.
std::optional<std::string> meant_duration(FieldType grammar, std::string_view text) {
  const auto quantity = read_quantity(text);
  if (!quantity || quantity->is_ambiguous_duration) return std::nullopt;
  const auto unit = duration_unit(quantity->unit);
  // Written this way, the condition also rejects NaN.
  if (unit.empty() || !(quantity->number >= 0 && quantity->number <= 1e6)) return std::nullopt;
  const auto whole = static_cast<std::int64_t>(quantity->number);
  const auto meant = static_cast<double>(whole) == quantity->number
                         ? std::optional(whole_duration(grammar, whole, unit))
                         : part_of_duration(quantity->number, unit);
  return meant && fits(grammar, *meant) ? meant : std::nullopt;
}

std::string duration_hint(FieldType grammar, std::string_view text) {
  const std::string units =
      grammar == FieldType::go_duration
          ? "use the units ns, us, ms, s, m and h, for example 30s or 1h30m; days are not "
            "supported here"
          : "use whole numbers with the units ms, s, m, h, d, w and y, for example 336h or 14d";
  if (const auto quantity = read_quantity(text); quantity && quantity->is_ambiguous_duration)
    return "m means minutes, and months have no unit; " + units;
  const auto meant = meant_duration(grammar, text);
  return meant ? "write " + *meant + "; " + units : units;
}

// "a, b" in one string is usually a list without brackets.
std::string items_of(std::string_view text) {
  std::string items;
  for (bool more = true; more;) {
    const auto comma = text.find(',');
    auto item = text.substr(0, comma);
    item.remove_prefix(std::min(item.find_first_not_of(' '), item.size()));
    items += (items.empty() ? "" : ", ") + quoted_if_needed(item);
    more = comma != std::string_view::npos;
    text.remove_prefix(more ? comma + 1 : text.size());
  }
  return items;
}

// A single value where a list belongs, as a list.
std::string list_of(FieldType type, GoNode found) {
  const bool several =
      found.text().find(',') != std::string_view::npos && type == FieldType::strings;
  return "[" + (several ? items_of(found.text()) : flow_text(found)) + "]";
}

// processor: {service_graphs: ...} and processors: [service-graphs] differ by a letter and by type.
const FieldSpec* sibling_that_takes(const FieldSpec& spec, GoNode found) {
  const auto* parent = Schema::compiled_in().find(parent_of(spec.path));
  if (parent == nullptr) return nullptr;
  for (const auto& child : parent->children)
    if (differs_by_last_letter(child.name, spec.name) && takes_kind_of(child, found)) return &child;
  return nullptr;
}

std::string item_hint(FieldType type, GoNode found) {
  if (found.kind() == NodeKind::sequence) return "remove the inner brackets";
  if (type == FieldType::flags && found.kind() == NodeKind::scalar) return bool_hint(found.text());
  return "";
}

// A list of plain words is the value of some field, and not fields with a dash before each.
std::string list_for_section_hint(const FieldSpec& section, GoNode list) {
  if (list.size() == 0 || list.item(0).kind() != NodeKind::scalar)
    return "write the fields without \"- \" before them";
  if (section.path.empty())
    return "a level is missing, so this key is read as a tenant: write a tenant's name above it";
  return "a level is missing: put the list below the name of its field";
}

std::string section_hint(const FieldSpec& section, GoNode found) {
  if (found.kind() == NodeKind::sequence) return list_for_section_hint(section, found);
  if (found.kind() != NodeKind::scalar) return "";
  const auto colon = found.text().find(':');
  if (colon == std::string_view::npos || colon == 0) return "";
  return found.text().substr(colon).starts_with("://")
             ? "write the name of its field before the address"
             : "write a space after the ':'";
}

std::string whole_hint(const FieldSpec& spec, GoNode found) {
  const auto text = found.as_string();
  if (text.find("${") != std::string_view::npos)
    return "Tempo expands variables only with -config.expand-env=true; if yours does, run check "
           "with --expand-env, or set tempo.expandEnv in the policy; if Flux replaces them, check "
           "what flux build prints";
  if (is_integer(spec.type)) return integer_hint(spec, text);
  if (spec.type == FieldType::section) return section_hint(spec, found);
  if (spec.type == FieldType::bool_) return bool_hint(text);
  if (is_duration(spec.type)) return duration_hint(spec.type, text);
  const bool is_list = spec.type == FieldType::strings || spec.type == FieldType::floats;
  if (!is_list || found.kind() != NodeKind::scalar) return std::string(words_for(spec.type).hint);
  return may_show(spec, found) ? "write " + list_of(spec.type, found)
                               : "write it in brackets: [...]";
}

// What the value probably means, as the field takes it; nullopt if that is not certain.
std::optional<std::string> meant_value(const FieldSpec& spec, GoNode found) {
  const auto text = found.as_string();
  if (is_integer(spec.type)) {
    const auto number = meant_number(spec, text);
    if (!number || is_too_large(spec, *number)) return std::nullopt;
    return std::to_string(*number);
  }
  if (is_duration(spec.type)) return meant_duration(spec.type, text);
  if (spec.type == FieldType::strings) return list_of(spec.type, found);
  const auto meant = spec.type == FieldType::bool_ ? meant_bool(text) : std::nullopt;
  if (!meant) return std::nullopt;
  return *meant ? "true" : "false";
}

std::optional<yaml::ScalarFix> value_fix(const FieldSpec& spec, GoNode found) {
  if (found.kind() != NodeKind::scalar || has_env_syntax(found) || !may_show(spec, found))
    return std::nullopt;
  auto meant = meant_value(spec, found);
  const std::string written(found.source().text());
  const bool is_quoted = found.source().style() != yaml::ScalarStyle::plain;
  if (!meant || (*meant == written && !is_quoted)) return std::nullopt;
  return yaml::ScalarFix{written, *std::move(meant)};
}

}  // namespace

Message wrong_type_message(const FieldSpec& spec, Part part, GoNode found) {
  const bool item = part == Part::item;
  const auto name = spec.name.empty() ? std::string("a tenant") : quoted_excerpt(spec.name);
  const bool quotes_value = found.kind() == NodeKind::scalar && may_show(spec, found);
  Message words = Message().quoting({quotes_value ? found.text() : ""});
  words.message = item ? "each value of " + name + " must be " : name + " must be ";
  words.message += item ? words_for(spec.type).item : words_for(spec.type).wanted;
  words.message += ", not " + found_words(spec, found);
  if (const auto* sibling =
          found.kind() == NodeKind::scalar || item ? nullptr : sibling_that_takes(spec, found)) {
    words.hint = "did you mean " + quoted_excerpt(sibling->name) + "?";
    return words;
  }
  words.hint = item ? item_hint(spec.type, found) : whole_hint(spec, found);
  if (!item) words.fix = value_fix(spec, found);
  return words;
}

Message long_value_message(GoNode found) {
  return {"a string of " + std::to_string(found.text().size()) + " bytes is not valid here",
          "look for a stray '|' or quote, or for missing brackets"};
}

Message duplicate_message(GoNode key) {
  return {
      "duplicate key " + quoted_excerpt(key.as_string()) + " (merged in, or written differently)",
      "keep one of them; quote keys that look like numbers"};
}

}  // namespace tempo_admission::tempo
