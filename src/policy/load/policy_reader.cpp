#include "policy/load/policy_reader.hpp"

#include <algorithm>
#include <set>

#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/yaml/scalar.hpp"

namespace tempo_admission::policy {
namespace {

std::string below(const std::string& path, std::string_view key) {
  return path.empty() ? std::string(key) : path + "." + std::string(key);
}

std::optional<yaml::Scalar> scalar_of(const Location& location, std::string_view wanted,
                                      LoadReport& report) {
  if (location.node.kind() != yaml::NodeKind::scalar) {
    const bool is_list = location.node.kind() == yaml::NodeKind::sequence;
    report.error(location, code::policy_wrong_type,
                 "must be " + std::string(wanted) + ", not " + (is_list ? "a list" : "a mapping"));
    return std::nullopt;
  }
  auto value = yaml::resolve(location.node);
  if (!value) {
    report.error(location, code::policy_wrong_type, value.error().message);
    return std::nullopt;
  }
  return *value;
}

bool is_null(const yaml::Node& node) {
  if (node.kind() != yaml::NodeKind::scalar) return false;
  const auto value = yaml::resolve(node);
  return value && std::holds_alternative<yaml::Null>(*value);
}

// The string of a quoted or plain key, however YAML would resolve it.
std::optional<std::string> key_text(const Location& key, LoadReport& report) {
  if (key.node.kind() == yaml::NodeKind::scalar) return std::string(key.node.text());
  report.error(key, code::policy_wrong_type, "a key must be a string");
  return std::nullopt;
}

}  // namespace

void LoadReport::error(const Location& location, const FindingInfo& info, std::string message,
                       std::string hint) {
  errors_.push_back(
      diagnostic(info, location.position(), std::move(message), std::move(hint), location.path));
}

void LoadReport::warning(const Location& location, const FindingInfo& info, std::string message,
                         std::string hint) {
  warnings_.push_back(
      diagnostic(info, location.position(), std::move(message), std::move(hint), location.path));
  warnings_.back().severity = Severity::warning;
}

Diagnostics LoadReport::take_errors() {
  std::ranges::stable_sort(errors_, {}, &Diagnostic::position);
  return std::move(errors_);
}

std::string did_you_mean(std::string_view written,
                         const std::vector<std::string_view>& candidates) {
  const auto near = nearest_name(written, candidates);
  return near ? "; did you mean " + in_quotes(*near) + "?" : std::string();
}

Section::Section(Location location, std::initializer_list<std::string_view> known,
                 LoadReport& report)
    : location_(std::move(location)), report_(report) {
  for (auto& [key, key_location, value] : read_map(location_, report)) {
    const auto name = std::find(known.begin(), known.end(), key);
    if (name == known.end()) {
      const auto hint = did_you_mean(key, known);
      report.error(key_location, code::policy_unknown_key, "unknown key " + in_quotes(key) + hint,
                   hint.empty() ? "supported keys: " + joined(known) : "");
      continue;
    }
    values_.emplace_back(*name, std::move(value));
  }
}

std::optional<Location> Section::find(std::string_view key) const {
  for (const auto& [name, location] : values_)
    if (name == key) return location;
  return std::nullopt;
}

std::optional<Location> Section::require(std::string_view key) const {
  auto location = find(key);
  if (!location && location_.node.kind() == yaml::NodeKind::mapping)
    report_.error(location_, code::policy_missing_key, "missing key " + in_quotes(key));
  return location;
}

std::optional<std::string> read_string(const Location& location, LoadReport& report) {
  const auto value = scalar_of(location, "a string", report);
  if (!value) return std::nullopt;
  if (const auto* text = std::get_if<std::string>(&*value)) return *text;
  report.error(
      location, code::policy_wrong_type,
      "must be a string, but YAML does not read " + in_quotes(location.node.text()) + " as one",
      "quote it: \"" + std::string(location.node.text()) + "\"");
  return std::nullopt;
}

std::optional<bool> read_bool(const Location& location, LoadReport& report, const char* expected) {
  const auto value = scalar_of(location, expected, report);
  if (!value) return std::nullopt;
  if (const auto* flag = std::get_if<bool>(&*value)) return *flag;
  report.error(location, code::policy_wrong_type,
               "must be " + std::string(expected) + ", not " + in_quotes(location.node.text()));
  return std::nullopt;
}

std::optional<std::int64_t> read_integer(const Location& location, std::int64_t least,
                                         std::int64_t most, LoadReport& report) {
  const auto value = scalar_of(location, "a whole number", report);
  if (!value) return std::nullopt;
  const auto* number = std::get_if<std::int64_t>(&*value);
  if (!number) {
    const auto text = location.node.text();
    const bool is_quoted_number = std::holds_alternative<std::string>(*value) && !text.empty() &&
                                  text.find_first_not_of("0123456789") == std::string_view::npos;
    report.error(location, code::policy_wrong_type,
                 "must be a whole number, not " +
                     (is_quoted_number ? "a string: write " + std::string(text) + " without quotes"
                                       : in_quotes(text)));
    return std::nullopt;
  }
  if (*number < least || *number > most) {
    report.error(location, code::policy_bad_value,
                 "must be from " + std::to_string(least) + " to " + std::to_string(most));
    return std::nullopt;
  }
  return *number;
}

std::vector<Location> read_list(const Location& location, LoadReport& report) {
  std::vector<Location> items;
  if (location.node.kind() != yaml::NodeKind::sequence) {
    report.error(location, code::policy_wrong_type, "must be a list");
    return items;
  }
  items.reserve(location.node.size());
  for (std::size_t i = 0; i < location.node.size(); ++i)
    items.push_back({location.node.item(i), location.path + "[" + std::to_string(i) + "]"});
  return items;
}

std::vector<MapEntry> read_map(const Location& location, LoadReport& report) {
  std::vector<MapEntry> entries;
  if (location.node.kind() != yaml::NodeKind::mapping) {
    report.error(location, code::policy_wrong_type, "must be a mapping");
    return entries;
  }
  std::set<std::string, std::less<>> seen;
  for (std::size_t i = 0; i < location.node.size(); ++i) {
    const auto [key_node, value_node] = location.node.entry(i);
    Location key_location{key_node, location.path};
    auto key = key_text(key_location, report);
    if (!key) continue;
    key_location.path = below(location.path, *key);
    if (!seen.insert(*key).second) {
      report.error(key_location, code::policy_duplicate_key, "duplicate key " + in_quotes(*key));
      continue;
    }
    if (is_null(value_node)) {
      report.error(key_location, code::policy_missing_value,
                   "key " + in_quotes(*key) + " has no value", "add a value, or remove the key");
      continue;
    }
    Location value{value_node, key_location.path};
    entries.push_back({std::move(*key), std::move(key_location), std::move(value)});
  }
  return entries;
}

std::vector<std::string> read_strings(const Location& location, LoadReport& report,
                                      const StringCheck& fault_of) {
  std::vector<std::string> texts;
  for (const auto& item : read_list(location, report)) {
    auto text = read_string(item, report);
    if (!text) continue;
    const std::string wrong = text->empty() ? "must not be empty" : fault_of ? fault_of(*text) : "";
    if (wrong.empty())
      texts.push_back(std::move(*text));
    else
      report.error(item, code::policy_bad_value, wrong);
  }
  return texts;
}

std::optional<std::size_t> read_choice(const Location& location,
                                       std::initializer_list<std::string_view> words,
                                       LoadReport& report) {
  // "off" is a boolean in YAML 1.1; the author meant the word.
  if (location.node.kind() != yaml::NodeKind::scalar) {
    report.error(location, code::policy_wrong_type, "must be one of " + joined(words));
    return std::nullopt;
  }
  const auto text = location.node.text();
  const auto word = std::find(words.begin(), words.end(), text);
  if (word != words.end()) return static_cast<std::size_t>(word - words.begin());
  report.error(location, code::policy_bad_value,
               in_quotes(text) + " is not one of " + joined(words) + did_you_mean(text, words));
  return std::nullopt;
}

}  // namespace tempo_admission::policy
