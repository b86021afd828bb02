// The path of a value in the file, kept on the stack and formatted only for a finding. Knows
// nothing of values.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "tempo_admission/base/utf8.hpp"

namespace tempo_admission::tempo {

// Borrows its parent and name: they must outlive it.
struct Path {
  const Path* parent = nullptr;
  std::string_view name;       // of a tenant, a field or a map key
  std::size_t item = no_item;  // index in a list; then `name` is empty

  static constexpr std::size_t no_item = static_cast<std::size_t>(-1);

  [[nodiscard]] Path below(std::string_view child) const { return {this, child, no_item}; }
  [[nodiscard]] Path at(std::size_t index) const { return {this, {}, index}; }
  [[nodiscard]] const Path& root() const { return parent == nullptr ? *this : parent->root(); }
  // "team-a.storage.parquet_dedicated_columns[2].name"; each name is cut at 256 bytes.
  [[nodiscard]] std::string text() const;

 private:
  void append_to(std::string& text) const;
};

inline std::string Path::text() const {
  constexpr std::size_t usual_bytes = 55;
  std::string text;
  text.reserve(usual_bytes);
  append_to(text);
  return text;
}

inline void Path::append_to(std::string& text) const {
  // No identifier that Tempo accepts is longer, and shortened paths are not looked up again.
  constexpr std::size_t max_name_bytes = 256;
  if (parent != nullptr) parent->append_to(text);
  if (item != no_item) {
    text += '[';
    text += std::to_string(item);
    text += ']';
    return;
  }
  if (!text.empty()) text += '.';
  if (name.size() <= max_name_bytes)
    text += name;
  else
    text += shortened_to_bytes(name, max_name_bytes);
}

// Of a path as text: "a.b" and "c" of "a.b.c"; a name alone has no parent.
[[nodiscard]] constexpr std::string_view parent_of(std::string_view path) {
  const auto dot = path.rfind('.');
  return dot == std::string_view::npos ? std::string_view() : path.substr(0, dot);
}

[[nodiscard]] constexpr std::string_view last_of(std::string_view path) {
  return path.substr(path.rfind('.') + 1);
}

}  // namespace tempo_admission::tempo
