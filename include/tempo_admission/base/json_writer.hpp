// Appends JSON to a reusable buffer, and inserts the commas and quotes. Strings are escaped as
// described in clean_text.hpp, so the result is valid JSON for any input.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "tempo_admission/base/text_buffer.hpp"

namespace tempo_admission {

// A constant member name. Its comma, quotes and colon are added at compile time.
class JsonName {
 public:
  static constexpr std::size_t max_size = 24;

  // The literal must not need escaping. Names longer than `max_size` do not compile.
  consteval JsonName(const char* name) {  // NOLINT(google-explicit-constructor)
    put(",\"");
    put(name);
    put("\":\"");
  }

  [[nodiscard]] std::string_view name_with_opening_value_quote(bool is_first) const {
    return std::string_view(text_.data(), size_).substr(is_first ? 1 : 0);
  }
  [[nodiscard]] std::string_view name_with_colon(bool is_first) const {
    return std::string_view(text_.data(), size_ - 1).substr(is_first ? 1 : 0);
  }

 private:
  consteval void put(std::string_view piece) {
    for (const char c : piece) text_.at(size_++) = c;
  }

  std::array<char, max_size + 5> text_{};
  std::size_t size_ = 0;
};

// The caller must match each begin_* with an end_*. A method without a `JsonName` parameter writes
// a list item, the value that follows key(), or the whole document. `out` must outlive the writer.
class JsonWriter {
 public:
  // A string that takes more than `limit_bytes` when escaped is cut and ends in "...".
  explicit JsonWriter(TextBuffer& out, std::size_t limit_bytes = std::string_view::npos)
      : out_(out), limit_bytes_(limit_bytes) {}

  JsonWriter& text(const JsonName& name, std::string_view value) {
    return text(name, value, limit_bytes_);
  }
  JsonWriter& text(const JsonName& name, std::string_view value, std::size_t limit_bytes);
  JsonWriter& number(const JsonName& name, std::uint64_t value);
  JsonWriter& boolean(const JsonName& name, bool value);
  JsonWriter& base64(const JsonName& name, std::string_view bytes);

  JsonWriter& key(std::string_view name) { return item(name).put(':'); }
  JsonWriter& item(std::string_view value) { return item(value, limit_bytes_); }
  JsonWriter& item(std::string_view value, std::size_t limit_bytes);
  // `json` must be valid.
  JsonWriter& raw(std::string_view json);

  JsonWriter& begin_object() { return put_comma_if_needed().put('{'); }
  JsonWriter& begin_object(const JsonName& name) { return begin_member(name).put('{'); }
  JsonWriter& end_object() { return put('}'); }
  JsonWriter& begin_list() { return put_comma_if_needed().put('['); }
  JsonWriter& begin_list(const JsonName& name) { return begin_member(name).put('['); }
  JsonWriter& end_list() { return put(']'); }
  // Closes the object and appends a newline, as in JSON Lines.
  void end_line() { out_.append("}\n"); }

 private:
  JsonWriter& put(char c) {
    out_.append(c);
    return *this;
  }
  JsonWriter& begin_member(const JsonName& name);
  JsonWriter& put_comma_if_needed();

  TextBuffer& out_;
  std::size_t limit_bytes_;
};

}  // namespace tempo_admission
