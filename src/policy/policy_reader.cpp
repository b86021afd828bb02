#include "policy/policy_reader.hpp"

#include <algorithm>
#include <set>

#include "policy/key_examples.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/yaml/scalar.hpp"

namespace tempo_admission::policy {
namespace {

std::optional<yaml::Scalar> scalar_of(const Location& location, std::string_view wanted) {
  if (!location.is(yaml::NodeKind::scalar))
    return location.error(code::policy_wrong_type,
                          "must be " + std::string(wanted) + ", not " +
                              (location.is(yaml::NodeKind::sequence) ? "a list" : "a mapping"));
  auto value = yaml::resolve(location.node);
  if (!value) return location.error(code::policy_wrong_type, value.error().message);
  return *value;
}

// An empty `namespaces` or `allowed` might mean none or all, and is not among these.
bool can_only_mean_none(const std::string& path) {
  const std::string_view key = std::string_view(path).substr(path.rfind('.') + 1);
  return is_one_of(path, {"services", "tenants", "configs", "suppressions", "retention",
                          "namespaceModes", "exempt.namespaces", "exempt.users"}) ||
         is_one_of(key, {"limits", "except", "deny", "reserved", "immutable", "maxChange",
                         "neighbours", "extensions", "adminPolicies", "wildcardPolicies"});
}

// The chart reads policy.inline as we do, but has no say in how Helm reads values.
void warn_if_boolean_for_helm(const Location& word) {
  const auto value = yaml::resolve(word.node, yaml::Dialect::go_yaml_v2);
  const bool* flag = value ? std::get_if<bool>(&*value) : nullptr;
  if (flag == nullptr) return;
  const std::string_view text = word.node.text();
  if (const char* read_as = *flag ? "true" : "false"; text != read_as)
    word.warning(code::policy_no_effect,
                 "in Helm's values, an unquoted " + in_quotes(text) + " means " + read_as,
                 "quote it: " + in_quotes(text, '"'));
}

std::string advice_by_example(std::string_view path) {
  const std::string_view example = example_for(path);
  return example.empty() ? "" : "write, for example, " + std::string(example);
}

std::string subject_of(const Location& location) {
  if (location.path.empty()) return "the policy";
  const std::string key =
      in_quotes(location.key.empty() ? last_key_of(location.path) : location.key);
  return location.path.ends_with(']') ? "an item of " + key : key;
}

std::string advice_for_unknown_key(std::string_view key, const Words& known) {
  const std::string_view advice = advice_for_foreign_key(key);
  return advice.empty() ? "supported keys: " + joined(known) : std::string(advice);
}

std::string advice_for_list(const Location& location) {
  const std::string example = advice_by_example(location.path);
  return example.empty() ? "write " + std::string(last_key_of(location.path)) + ": [ITEM, ITEM]"
                         : example;
}

}  // namespace

bool is_left_empty(const yaml::Node& node) {
  if (node.kind() != yaml::NodeKind::scalar) return false;
  const auto value = yaml::resolve(node);
  return value && std::holds_alternative<yaml::Null>(*value);
}

void LoadReport::drop_explained(Diagnostics& all) const {
  std::erase_if(all, [&](const Diagnostic& error) {
    return error.code == code::policy_missing_key.code && is_one_of(error.path, explained_paths);
  });
}

std::nullopt_t Location::error(const FindingInfo& info, std::string message,
                               std::string hint) const {
  if (message.starts_with("must ")) message.insert(0, subject_of(*this) + ' ');
  report->errors.push_back(
      diagnostic(info, node.written_at(), std::move(message), std::move(hint), path));
  return std::nullopt;
}

void Location::warning(const FindingInfo& info, std::string message, std::string hint) const {
  report->warnings.push_back(
      diagnostic(info, node.written_at(), std::move(message), std::move(hint), path));
  report->warnings.back().severity = Severity::warning;
}

std::string did_you_mean(std::string_view written, const Words& candidates) {
  const auto near = nearest_name(written, candidates);
  return near ? "; did you mean " + in_quotes(*near) + "?" : std::string();
}

Section::Section(Location location, const Words& known)
    : location_(std::move(location)), entries_(read_map(location_, known)) {
  for (const auto& [key, key_location, value] : entries_) {
    if (is_one_of(key, known)) continue;
    const auto hint = advice_for_foreign_key(key).empty() ? did_you_mean(key, known) : "";
    key_location.error(code::policy_unknown_key, "unknown key " + in_quotes(key) + hint,
                       hint.empty() ? advice_for_unknown_key(key, known) : "");
  }
}

const Location* Section::find(std::string_view key) const {
  const auto found = std::ranges::find(entries_, key, &MapEntry::key);
  return found == entries_.end() ? nullptr : &found->value;
}

const Location* Section::require(std::string_view key) const {
  const auto* location = find(key);
  if (!location && location_.is(yaml::NodeKind::mapping))
    location_.error(code::policy_missing_key, "missing key " + in_quotes(key),
                    advice_by_example(location_.path + '.' + std::string(key)));
  return location;
}

void Section::warn_if_empty(std::string_view key, std::string_view consequence) const {
  if (const Location* list = find(key); list != nullptr && list->is_empty_list())
    list->warning(code::policy_bad_value, "an empty list " + std::string(consequence),
                  "list what you mean; if you do mean all, remove the key");
}

std::optional<std::string> read_reason(const Location& location) {
  const auto text = read_string(location);
  if (!text) return std::nullopt;
  std::vector<std::string_view> lines;
  for (std::string_view rest = *text; !rest.empty();)
    if (const auto line = without_blanks_around(take_line(rest)); !line.empty())
      lines.push_back(line);
  return joined(lines, " ");
}

std::optional<std::string> read_string(const Location& location) {
  const auto value = scalar_of(location, "a string");
  if (!value) return std::nullopt;
  if (const auto* text = std::get_if<std::string>(&*value)) {
    warn_if_boolean_for_helm(location);
    return *text;
  }
  const auto text = location.node.text();
  return location.error(code::policy_wrong_type,
                        "must be a string, but YAML does not read " + in_quotes(text) + " as one",
                        "quote it: " + in_quotes(text, '"'));
}

std::optional<bool> read_bool(const Location& location) {
  return read_bool_as(location, "true or false");
}

std::optional<bool> read_bool_as(const Location& location, const char* expected) {
  const auto value = scalar_of(location, expected);
  if (!value) return std::nullopt;
  if (const auto* flag = std::get_if<bool>(&*value)) return *flag;
  return location.error(code::policy_wrong_type, "must be " + std::string(expected) + ", not " +
                                                     in_quotes(location.node.text()));
}

std::optional<std::int64_t> read_integer(const Location& location, std::int64_t least,
                                         std::int64_t most) {
  const auto value = scalar_of(location, "a whole number");
  if (!value) return std::nullopt;
  if (const auto* number = std::get_if<std::int64_t>(&*value)) {
    if (*number >= least && *number <= most) return *number;
    return location.bad_value("must be from " + std::to_string(least) + " to " +
                              std::to_string(most));
  }
  const std::string text(location.node.text());
  const bool is_quoted_number = std::holds_alternative<std::string>(*value) && !text.empty() &&
                                text.find_first_not_of("0123456789") == std::string::npos;
  const auto found =
      is_quoted_number ? "a string: write " + text + " without quotes" : in_quotes(text);
  return location.error(code::policy_wrong_type, "must be a whole number, not " + found);
}

std::optional<std::size_t> read_choice(const Location& location, const Words& words) {
  if (!location.is(yaml::NodeKind::scalar))
    return location.error(code::policy_wrong_type, "must be one of " + joined(words));
  // "off" is a boolean in YAML 1.1; the author meant the word.
  const auto text = location.node.text();
  const auto word = std::ranges::find(words, text);
  if (word != words.end()) return static_cast<std::size_t>(word - words.begin());
  return location.bad_value(in_quotes(text) + " is not one of " + joined(words) +
                            did_you_mean(text, words));
}

std::vector<Location> read_list(const Location& location) {
  const auto& [node, path, report, key] = location;
  std::vector<Location> items;
  if (location.is(yaml::NodeKind::sequence)) {
    for (std::size_t i = 0; i < node.size(); ++i)
      items.push_back({node.item(i), path + "[" + std::to_string(i) + "]", report, key});
    return items;
  }
  location.error(code::policy_wrong_type, "must be a list", advice_for_list(location));
  // A mapping is read as the only item, so that its unknown keys are reported in the same run.
  if (location.is(yaml::NodeKind::mapping) && is_list_of_mappings(path)) {
    items.push_back({node, path + "[0]", report, key});
    report->explained_paths.push_back(items.back().path);
  }
  return items;
}

// A key is its text, quoted or plain, however YAML would resolve it.
std::vector<MapEntry> read_map(const Location& location, const Words& settings) {
  if (!location.is(yaml::NodeKind::mapping)) {
    location.error(code::policy_wrong_type, "must be a mapping", advice_by_example(location.path));
    return {};
  }
  const auto& [node, path, report, key_of_mapping] = location;
  std::vector<MapEntry> entries;
  std::set<std::string> seen;
  for (std::size_t i = 0; i < node.size(); ++i) {
    const auto [key_node, value] = node.entry(i);
    const std::string key(key_node.text());
    const Location at{key_node, path.empty() ? key : path + "." + key, report};
    if (!at.is(yaml::NodeKind::scalar))
      Location{key_node, path, report}.error(code::policy_wrong_type, "a key must be a string");
    else if (!seen.insert(key).second)
      at.error(code::policy_duplicate_key, "duplicate key " + in_quotes(key));
    else if (!is_left_empty(value))
      entries.push_back({key, at, {value, at.path, report, key_node.text()}});
    else if (!can_only_mean_none(at.path) || !is_one_of(key, settings))
      at.error(code::policy_missing_value, "key " + in_quotes(key) + " has no value",
               "add a value, or remove the key");
  }
  for (const MapEntry& entry : entries) warn_if_boolean_for_helm(entry.key_location);
  return entries;
}

std::vector<Location> items_under(const Location& mapping, std::string_view key) {
  for (std::size_t i = 0; i < mapping.node.size(); ++i) {
    const auto [name, value] = mapping.node.entry(i);
    if (name.text() == key && value.kind() == yaml::NodeKind::sequence)
      return read_list({value, mapping.path + '.' + std::string(key), mapping.report});
  }
  return {};
}

std::vector<std::string> read_strings(const Location& location) {
  return read_checked_strings(location, [](std::string_view) { return std::string(); });
}

std::vector<std::string> read_checked_strings(const Location& location,
                                              std::string (*fault_of)(std::string_view)) {
  std::vector<std::string> texts;
  for (const auto& item : read_list(location)) {
    auto text = read_string(item);
    if (!text) continue;
    const std::string wrong = text->empty() ? "must not be empty" : fault_of(*text);
    if (wrong.empty())
      texts.push_back(std::move(*text));
    else
      item.bad_value(wrong);
  }
  return texts;
}

}  // namespace tempo_admission::policy
