#include "app/settings/settings.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <nlohmann/json.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "app/fail_on.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/kinds.hpp"
#include "tempo_admission/yaml/scalar.hpp"

namespace tempo_admission::app {
namespace {

// Maximum sizes of a setting. They bound the work of `exclude`, because every searched file is
// matched against every pattern.
constexpr std::size_t max_setting_items = 256;
constexpr std::size_t max_setting_bytes = 1'024;

std::string suggest_valid_word(std::span<const std::string_view> valid_words,
                               std::string_view word) {
  const auto nearest = nearest_name(word, valid_words);
  return nearest ? "did you mean " + in_quotes(*nearest) + '?'
                 : "write one of " + joined(valid_words);
}

Result<void> store_policy(const yaml::Node& value, Settings& settings) {
  settings.policy = value.text();
  settings.policy_position = value.written_at();
  return {};
}

Result<void> store_exclude(const yaml::Node& value, Settings& settings) {
  const std::string pattern(value.text());
  if (pattern.starts_with('/') || ('/' + pattern + '/').find("/../") != std::string::npos)
    return failure("a pattern must stay below this file's directory (write it like ./vendor)");
  if (pattern.starts_with('!'))
    return failure("a pattern cannot be negated (list only what is to be skipped)");
  settings.excluded.push_back(pattern);
  return {};
}

Result<void> store_fail_on(const yaml::Node& value, Settings& settings) {
  const std::string_view text = value.text();
  for (std::size_t begin = 0, end = 0; end != std::string_view::npos; begin = end + 1) {
    end = text.find(',', begin);
    const std::string_view word = without_blanks_around(text.substr(begin, end - begin));
    const auto causes = parse_fail_on_word(word);
    if (!causes)
      return failure("unknown word " + in_quotes(word) + " in 'fail-on' (" +
                     suggest_valid_word(fail_on_names(), word) + ')');
    FailOn combined = settings.fail_on.value_or(*causes);
    if (combined.is_never() != causes->is_never())
      return failure("'never' cannot be combined with another word");
    combined.add(*causes);
    settings.fail_on = combined;
  }
  return {};
}

// The scalar's source text is used, so an unquoted 2.10 is not read as the number 2.1.
Result<void> store_tempo_version(const yaml::Node& value, Settings& settings) {
  const auto version = tempo::parse_version(value.text());
  if (!version) return failure(version.error().message);
  settings.tempo_version = *version;
  settings.tempo_version_text = value.text();
  return {};
}

enum class SettingValueType : bool { string, string_or_list };

// Describes one settings key. Parsing, "did you mean" hints and the JSON Schema all use these rows.
struct SettingDefinition {
  std::string_view key;
  SettingValueType shape;
  Result<void> (*store)(const yaml::Node& string, Settings& settings);
  std::string_view description;
};

constexpr std::array setting_rows = {
    SettingDefinition{"policy", SettingValueType::string, store_policy,
                      "A policy file in the repository, relative to this file, or preset:NAME"},
    SettingDefinition{
        "exclude", SettingValueType::string_or_list, store_exclude,
        "Files and directories to skip; a pattern with a slash is relative to this file"},
    SettingDefinition{"fail-on", SettingValueType::string_or_list, store_fail_on,
                      "What gives exit code 1"},
    SettingDefinition{"tempo-version", SettingValueType::string, store_tempo_version,
                      "The version of Tempo to check files for"},
};

bool has_no_value(const yaml::Node& node) {
  if (!node) return true;
  if (node.kind() != yaml::NodeKind::scalar) return false;
  const auto scalar = yaml::resolve(node);
  return scalar && std::holds_alternative<yaml::Null>(*scalar);
}

Result<void> validate_and_store_setting(const SettingDefinition& row, const yaml::Node& value,
                                        Settings& settings) {
  const std::string key = in_quotes(row.key);
  if (value.kind() != yaml::NodeKind::scalar || has_no_value(value))
    return failure(key + " must be a string" +
                   (row.shape == SettingValueType::string ? "" : " or a list of strings"));
  if (value.text().empty() || value.text().size() > max_setting_bytes)
    return failure("a value of " + key + " must have 1 to " + counted(max_setting_bytes, "byte"));
  if (std::ranges::any_of(value.text(), [](unsigned char c) { return c < ' '; }))
    return failure("a value of " + key + " must be one line without control characters");
  return row.store(value, settings);
}

struct SettingsReader {
  Settings settings;
  Diagnostics errors;

  void report_error(const yaml::Node& node, std::string message) {
    Diagnostic& error = errors.emplace_back();
    error.message = std::move(message);
    error.position = node.written_at();
  }

  void read_value(const SettingDefinition& row, const yaml::Node& value) {
    const bool is_list =
        row.shape == SettingValueType::string_or_list && value.kind() == yaml::NodeKind::sequence;
    if (is_list && value.size() > max_setting_items)
      return report_error(
          value, in_quotes(row.key) + " has more than " + counted(max_setting_items, "item"));
    for (std::size_t i = 0; i < (is_list ? value.size() : 1); ++i) {
      const yaml::Node item = is_list ? value.item(i) : value;
      if (const auto stored = validate_and_store_setting(row, item, settings); !stored)
        report_error(item, stored.error().message);
    }
  }

  void read_mapping(const yaml::Node& root) {
    std::vector<std::string_view> keys;
    for (const SettingDefinition& row : setting_rows) keys.push_back(row.key);
    if (root.kind() != yaml::NodeKind::mapping)
      return report_error(root, "expected a mapping (its keys are " + joined(keys) + ')');
    for (std::size_t i = 0; i < root.size(); ++i) {
      const auto [key, value] = root.entry(i);
      const auto* row = std::ranges::find(setting_rows, key.text(), &SettingDefinition::key);
      if (row == setting_rows.end())
        report_error(key, "unknown key " + in_quotes(key.text()) + " (" +
                              suggest_valid_word(keys, key.text()) + ')');
      else if (!has_no_value(value))
        read_value(*row, value);
    }
  }
};

nlohmann::ordered_json string_value_schema(std::string_view key) {
  nlohmann::ordered_json schema{{"type", nlohmann::ordered_json::array({"string"})},
                                {"minLength", 1},
                                {"maxLength", max_setting_bytes}};
  if (key == "tempo-version") schema["type"].push_back("number");
  if (key == "fail-on") {
    const std::string word = " *(" + joined(fail_on_names(), "|") + ") *";
    schema["pattern"] = '^' + word + "(," + word + ")*$";
    schema["examples"] = fail_on_names();
  }
  return schema;
}

}  // namespace

Result<Settings, Diagnostics> parse_settings(std::string_view text) {
  const auto documents = yaml::read_all(text);
  if (!documents) return tl::unexpected(Diagnostics{documents.error()});
  SettingsReader reader;
  bool is_first = true;
  for (const yaml::Document& document : *documents) {
    if (has_no_value(document.root())) continue;
    if (!std::exchange(is_first, false)) {
      reader.report_error(document.root(), "a second YAML document (remove the '---' above it)");
      break;
    }
    reader.errors = yaml::duplicate_keys(document);
    reader.read_mapping(document.root());
  }
  if (!reader.errors.empty()) return tl::unexpected(std::move(reader.errors));
  return std::move(reader.settings);
}

std::string settings_schema() {
  nlohmann::ordered_json schema{{"$schema", "http://json-schema.org/draft-07/schema#"},
                                {"title", settings_file_name},
                                {"type", nlohmann::ordered_json::array({"object", "null"})},
                                {"additionalProperties", false}};
  for (const SettingDefinition& row : setting_rows) {
    auto value = string_value_schema(row.key);
    value["description"] = row.description;
    value["type"].push_back("null");
    if (row.shape == SettingValueType::string_or_list) {
      value["type"].push_back("array");
      value["items"] = string_value_schema(row.key);
      value["maxItems"] = max_setting_items;
    }
    schema["properties"][std::string(row.key)] = std::move(value);
  }
  return schema.dump(1) + '\n';
}

}  // namespace tempo_admission::app
