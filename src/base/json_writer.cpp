#include "tempo_admission/base/json_writer.hpp"

#include <charconv>
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "tempo_admission/base/base64.hpp"
#include "tempo_admission/base/clean_text.hpp"
#include "tempo_admission/base/text_buffer.hpp"
#include "tempo_admission/base/utf8.hpp"

namespace tempo_admission {
namespace {

constexpr std::string_view truncation_mark = "...";

// Appends code points until the next one would exceed `limit_bytes` of output.
void append_code_points_within_limit(TextBuffer& out, std::string_view text,
                                     std::size_t limit_bytes) {
  const std::size_t start = out.text().size();
  while (!text.empty()) {
    const std::size_t previous_size = out.text().size();
    const std::size_t length = first_code_point(text).length;
    append_json_string_content(out, text.substr(0, length));
    if (out.text().size() - start > limit_bytes) return out.truncate(previous_size);
    text.remove_prefix(length);
  }
}

void append_escaped_and_truncated(TextBuffer& out, std::string_view text, std::size_t limit_bytes) {
  const std::size_t start = out.text().size();
  append_json_string_content(out, text.substr(0, limit_bytes));
  const std::size_t escaped_size = out.text().size() - start;
  if (text.size() <= limit_bytes && escaped_size <= limit_bytes) return;
  if (escaped_size != limit_bytes) {
    out.truncate(start);
    append_code_points_within_limit(out, text, limit_bytes);
  }
  out.append(truncation_mark);
}

}  // namespace

JsonWriter& JsonWriter::text(const JsonName& name, std::string_view value,
                             std::size_t limit_bytes) {
  out_.append(name.name_with_opening_value_quote(out_.last() == '{'));
  append_escaped_and_truncated(out_, value, limit_bytes);
  return put('"');
}

JsonWriter& JsonWriter::number(const JsonName& name, std::uint64_t value) {
  begin_member(name);
  constexpr std::size_t max_digits = 20;
  char* const digits = out_.room(max_digits);
  out_.commit(std::to_chars(digits, digits + max_digits, value).ptr);
  return *this;
}

JsonWriter& JsonWriter::boolean(const JsonName& name, bool value) {
  return begin_member(name).raw(value ? "true" : "false");
}

JsonWriter& JsonWriter::base64(const JsonName& name, std::string_view bytes) {
  begin_member(name).put('"');
  append_base64(out_, bytes);
  return put('"');
}

JsonWriter& JsonWriter::item(std::string_view value, std::size_t limit_bytes) {
  put_comma_if_needed().put('"');
  append_escaped_and_truncated(out_, value, limit_bytes);
  return put('"');
}

JsonWriter& JsonWriter::raw(std::string_view json) {
  put_comma_if_needed().out_.append(json);
  return *this;
}

JsonWriter& JsonWriter::begin_member(const JsonName& name) {
  out_.append(name.name_with_colon(out_.last() == '{'));
  return *this;
}

JsonWriter& JsonWriter::put_comma_if_needed() {
  const char last = out_.last();
  const bool is_first = last == '{' || last == '[' || last == ':' || last == '\n' || last == '\0';
  return is_first ? *this : put(',');
}

}  // namespace tempo_admission
