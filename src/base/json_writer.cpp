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

constexpr std::string_view cut_mark = "...";

// Appends code points until the next one would exceed `limit_bytes` of output.
void append_what_fits(TextBuffer& out, std::string_view text, std::size_t limit_bytes) {
  const std::size_t start = out.text().size();
  while (!text.empty()) {
    const std::size_t before = out.text().size();
    const std::size_t length = first_code_point(text).length;
    append_json_string_content(out, text.substr(0, length));
    if (out.text().size() - start > limit_bytes) return out.truncate(before);
    text.remove_prefix(length);
  }
}

void append_bounded(TextBuffer& out, std::string_view text, std::size_t limit_bytes) {
  const std::size_t start = out.text().size();
  append_json_string_content(out, text.substr(0, limit_bytes));
  const std::size_t written = out.text().size() - start;
  if (text.size() <= limit_bytes && written <= limit_bytes) return;
  if (written != limit_bytes) {
    out.truncate(start);
    append_what_fits(out, text, limit_bytes);
  }
  out.append(cut_mark);
}

}  // namespace

JsonWriter& JsonWriter::text(const JsonName& name, std::string_view value,
                             std::size_t limit_bytes) {
  out_.append(name.before_text(out_.last() == '{'));
  append_bounded(out_, value, limit_bytes);
  return put('"');
}

JsonWriter& JsonWriter::number(const JsonName& name, std::uint64_t value) {
  member(name);
  constexpr std::size_t max_digits = 20;
  char* const to = out_.room(max_digits);
  out_.commit(std::to_chars(to, to + max_digits, value).ptr);
  return *this;
}

JsonWriter& JsonWriter::boolean(const JsonName& name, bool value) {
  return member(name).raw(value ? "true" : "false");
}

JsonWriter& JsonWriter::base64(const JsonName& name, std::string_view bytes) {
  member(name).put('"');
  append_base64(out_, bytes);
  return put('"');
}

JsonWriter& JsonWriter::item(std::string_view value, std::size_t limit_bytes) {
  comma().put('"');
  append_bounded(out_, value, limit_bytes);
  return put('"');
}

JsonWriter& JsonWriter::raw(std::string_view json) {
  comma().out_.append(json);
  return *this;
}

JsonWriter& JsonWriter::member(const JsonName& name) {
  out_.append(name.before_value(out_.last() == '{'));
  return *this;
}

JsonWriter& JsonWriter::comma() {
  const char last = out_.last();
  const bool is_first = last == '{' || last == '[' || last == ':' || last == '\n' || last == '\0';
  return is_first ? *this : put(',');
}

}  // namespace tempo_admission
