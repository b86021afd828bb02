// Writes an indented JSON document part by part, so that what was printed need not be kept. Knows
// nothing of reports.
#pragma once

#include <cstddef>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>

#include "tempo_admission/base/clean_text.hpp"

namespace tempo_admission::app {

// A value that is nested `depth` levels deep in its document, cleaned for output.
[[nodiscard]] inline std::string json_part(const nlohmann::ordered_json& value, std::size_t depth) {
  std::string text;
  for (const char c : value.dump(2, ' ', false, nlohmann::ordered_json::error_handler_t::replace)) {
    text += c;
    if (c == '\n') text.append(2 * depth, ' ');  // strings have theirs escaped
  }
  return escape_deceptive(text);
}

// A member of the document's outermost object, without a comma.
[[nodiscard]] inline std::string json_member(const std::string& name,
                                             const nlohmann::ordered_json& value) {
  return "\n  \"" + name + "\": " + json_part(value, 1);
}

// Null for an empty string, and for the number 0.
template <class Value>
[[nodiscard]] nlohmann::ordered_json or_null(const Value& value) {
  return value == Value{} ? nlohmann::ordered_json() : nlohmann::ordered_json(value);
}

// Each failure has a `file`, which may be empty, and a `message`.
template <class Failures>
[[nodiscard]] nlohmann::ordered_json failures_as_json(const Failures& failures) {
  auto list = nlohmann::ordered_json::array();
  for (const auto& failure : failures)
    list.push_back({{"file", or_null(failure.file)}, {"message", failure.message}});
  return list;
}

// A document up to the end of its one long list. Both members return what to print next.
class JsonList {
 public:
  // `head` is all that precedes the list, which is nested `depth` levels deep.
  JsonList(const std::string& head, std::size_t depth) : head_(head + '['), depth_(depth) {}

  [[nodiscard]] std::string add(const nlohmann::ordered_json& item) {
    const std::string before = std::exchange(has_items_, true) ? "," : head_;
    return before + new_line(depth_ + 1) + json_part(item, depth_ + 1);
  }
  [[nodiscard]] std::string end() const { return (has_items_ ? new_line(depth_) : head_) + ']'; }

 private:
  static std::string new_line(std::size_t depth) { return '\n' + std::string(2 * depth, ' '); }

  std::string head_;
  std::size_t depth_;
  bool has_items_ = false;
};

}  // namespace tempo_admission::app
