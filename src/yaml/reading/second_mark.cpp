#include "yaml/reading/read_stream.hpp"

#include <yaml.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <new>
#include <string_view>

#include "yaml/reading/dialect.hpp"
#include "yaml/reading/event_reader.hpp"

namespace tempo_admission::yaml {
namespace {

constexpr std::size_t nowhere = std::string_view::npos;

// What is left of go-yaml's first buffer after the first mark.
constexpr std::string_view mark = "\xEF\xBB\xBF";
constexpr std::size_t buffer_bytes = 512 - mark.size();
constexpr std::string_view padding = "    ";

constexpr std::uint64_t for_byte = 300;  // instructions, to scan it once

// Whether the rest of a line comes after a scalar on the line above that would, with a space before
// it, go on there.
bool follows_scalar(std::string_view text, std::size_t line) {
  const std::size_t next = text.find_first_not_of(' ', line);
  if (next == nowhere || next < line + 2 || width_of_break(text, next) > 0) return false;
  const std::size_t above = text.substr(0, line).find_last_not_of(" \t\r\n");
  const std::string_view last = text.substr(0, above == nowhere ? 0 : above + 1);
  return !last.ends_with(':') && last.find(':') != nowhere;
}

// Finds the next line that go-yaml comes to between two tokens.
class Scan {
 public:
  Scan(std::string_view text, std::size_t done) : text_(text), done_(done), offsets_(text, false) {
    if (yaml_parser_initialize(&parser_) == 0) throw std::bad_alloc();
    yaml_parser_set_encoding(&parser_, YAML_UTF8_ENCODING);
    const auto* bytes = reinterpret_cast<const unsigned char*>(text.data());
    yaml_parser_set_input_string(&parser_, bytes, text.size());
  }
  Scan(const Scan&) = delete;
  Scan& operator=(const Scan&) = delete;
  ~Scan() { yaml_parser_delete(&parser_); }

  std::size_t next_line() {
    bool ended = false;
    while (!ended) {
      yaml_token_t token;
      ended = yaml_parser_scan(&parser_, &token) == 0;
      const std::size_t line = line_before(ended ? parser_.mark.index : token.start_mark.index);
      if (!ended) {
        is_after_lines_ = token.type == YAML_SCALAR_TOKEN && is_of_lines(token);
        token_end_ = std::max(offsets_.at(token.end_mark.index), mark.size());
        has_own_comment_ = takes_comment(token);
        ended = token.type == YAML_STREAM_END_TOKEN;
        yaml_token_delete(&token);
      }
      if (line != nowhere) return line;
    }
    return nowhere;
  }

 private:
  // A scalar without quotes takes the blank lines after it, and indentation.
  static bool is_of_lines(const yaml_token_t& token) {
    const auto style = token.data.scalar.style;
    return style != YAML_SINGLE_QUOTED_SCALAR_STYLE && style != YAML_DOUBLE_QUOTED_SCALAR_STYLE;
  }

  [[nodiscard]] bool is_wanted(std::size_t line) const {
    return line > done_ && line < text_.size() && text_[line] != ' ' &&
           text_.substr(line, mark.size()) != mark;
  }

  // Skips blanks and breaks; true if that leads to the start of a line.
  bool skip_lines(std::size_t& at) const {
    bool starts_line = text_[at - 1] == '\n' || text_[at - 1] == '\r';
    while (at < text_.size()) {
      const std::size_t width = width_of_break(text_, at);
      if (width == 0 && text_[at] != ' ' && text_[at] != '\t') break;
      starts_line = width > 0;
      at += std::max<std::size_t>(width, 1);
    }
    return starts_line;
  }

  std::size_t line_before(std::size_t character) {
    const std::size_t end = offsets_.at(character);
    std::size_t at = token_end_;
    if (is_after_lines_ && skip_lines(at) && is_wanted(at)) return at;
    while (at < end) {
      at = end_of_comments(text_, at, has_own_comment_ && at == token_end_);
      at += width_of_break(text_, at);
      if (at <= end && is_wanted(at)) return at;
    }
    return nowhere;
  }

  std::string_view text_;
  std::size_t done_;
  ByteOffsets offsets_;
  yaml_parser_t parser_{};
  std::size_t token_end_ = mark.size();
  bool has_own_comment_ = false;
  bool is_after_lines_ = false;
};

}  // namespace

std::optional<std::size_t> skip_first_columns(std::string& text, Effort& effort) {
  std::size_t done = 0;
  const std::size_t bytes = std::min(text.size(), buffer_bytes);
  while (effort.spend(steps_of(bytes * for_byte), "reading the YAML")) {
    done = Scan(std::string_view(text).substr(0, bytes), done).next_line();
    if (done == nowhere) return std::nullopt;
    const auto is_inside = [](char c) { return (static_cast<unsigned char>(c) & 0xC0) == 0x80; };
    const auto* end =
        std::find_if_not(text.data() + done + 1, text.data() + text.size(), is_inside);
    const auto width = static_cast<std::size_t>(end - text.data()) - done;
    text.replace(done, width, width == mark.size() ? mark : padding.substr(0, width));
    if (follows_scalar(text, done)) return done;
  }
  return std::nullopt;
}

}  // namespace tempo_admission::yaml
