#include "app/testing/test_files.hpp"

#include <cstddef>
#include <filesystem>
#include <string>
#include <variant>
#include <vector>

#include "app/input_file.hpp"
#include "app/policy_source.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/json_conversion.hpp"
#include "tempo_admission/policy/policy_tests.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/kinds.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::app {
namespace {

constexpr std::size_t test_file_limit_bytes = 4U << 20;

// Checks that all values of the mapping `key` are strings. The API server rejects other objects
// before any webhook sees them, so testing them would prove nothing.
Result<void> require_string_values(const yaml::Value& parent, const std::string& key) {
  const yaml::Value* map = find_member(parent, key);
  if (map == nullptr) return {};
  for (const yaml::Member& entry : map->members)
    if (!std::holds_alternative<std::string>(entry.value.scalar))
      return failure(in_quotes(entry.key) + " in " + key + " must be a string");
  return {};
}

Result<policy::TestObject> parse_test_object(const yaml::Node& node) {
  const auto object = check::value_of(node, {.max_text_bytes = test_file_limit_bytes});
  if (!object) return failure(object.error().message);
  const yaml::Value* metadata = find_member(*object, "metadata");
  const std::string kind = check::text_of(*object, "kind");
  if (kind.empty() || check::text_of(*object, "apiVersion").empty() || metadata == nullptr ||
      metadata->members.empty())
    return failure("expected an object with apiVersion, kind and metadata");
  for (const auto& checked :
       {require_string_values(*metadata, "labels"), require_string_values(*metadata, "annotations"),
        require_string_values(*object, "data")})
    if (!checked) return tl::unexpected(checked.error());
  return policy::TestObject{kind, check::json_text(*object)};
}

Result<policy::TestObject> read_test_object_file(const std::string& file) {
  const auto text = read_input(file, test_file_limit_bytes, FileKind::regular);
  if (!text) return tl::unexpected(text.error());
  auto documents = yaml::read_all(*text);
  if (!documents) return failure(describe(file, documents.error()));
  std::erase_if(*documents, [](const yaml::Document& document) {
    return !document.root() || (document.root().size() == 0 && document.root().text().empty());
  });
  if (documents->size() != 1)
    return failure(file + ": expected one object, found " + std::to_string(documents->size()));
  return parse_test_object(documents->front().root()).map_error([&](const Error& error) {
    return Error{file + ": " + error.message};
  });
}

}  // namespace

Result<policy::PolicyTests, Lines> read_test_file(const std::string& file) {
  const auto text = read_input(file, test_file_limit_bytes);
  if (!text) return tl::unexpected(Lines{text.error().message});
  const auto read_object = [&](const yaml::Node& node) {
    if (node.kind() != yaml::NodeKind::scalar) return parse_test_object(node);
    return read_test_object_file(std::filesystem::path(file).parent_path() / node.text());
  };
  return policy::load_policy_tests(*text, read_object).map_error([&](const Diagnostics& errors) {
    Lines lines;
    for (const Diagnostic& error : errors) lines.push_back(describe(file, error));
    return lines;
  });
}

}  // namespace tempo_admission::app
