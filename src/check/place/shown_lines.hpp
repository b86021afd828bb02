// Which lines of a YAML or JSON text an output may repeat. Looks at words, indentation, quotes and
// braces only, so the text need not be valid, and may be a file inside a manifest.
#pragma once

#include <cstddef>
#include <set>
#include <string_view>
#include <vector>

namespace tempo_admission::check {

// What may be repeated of a line: all of it; its keys, because nobody knows what values they have
// (`headers`, `receivers`, URLs); or nothing, because it may hold a credential or a part of one.
enum class Shown : unsigned char { all, keys, nothing };

// Reads one line, whatever is around it: keys, marks, and what may be a value.
class LineReader {
 public:
  struct Token {
    std::size_t begin = 0;
    std::size_t end = 0;
    bool is_key = false;
    bool is_continued = false;  // a bracket inside the text was taken for a mark
  };

  explicit LineReader(std::string_view line) : line_(line) {}

  // False at the end of the line. A comment is one token.
  bool next(Token& token);

 private:
  [[nodiscard]] bool is_mark_at(std::size_t at) const;
  bool skip_marks();
  void skip_quoted();
  void skip_plain();

  std::string_view line_;
  std::size_t at_ = 0;
};

// The token without its quotes.
[[nodiscard]] std::string_view without_quotes(std::string_view token);

// What is open at the end of the lines that were read.
class OpenMarks {
 public:
  // Reads one line; returns it without its comment.
  std::string_view read(std::string_view line);
  [[nodiscard]] bool has_quote() const { return quote_ != '\0'; }
  [[nodiscard]] std::size_t braces() const { return braces_; }
  // The fewest that were open anywhere on the last line.
  [[nodiscard]] std::size_t fewest_braces() const { return fewest_braces_; }

 private:
  // Both return the offset of the last character that they read.
  std::size_t read_quoted(std::string_view line, std::size_t at);
  std::size_t read_word(std::string_view line, std::size_t at);
  [[nodiscard]] bool is_mark_before_value(std::string_view line, std::size_t at) const;

  char quote_ = '\0';
  std::size_t braces_ = 0;
  std::size_t fewest_braces_ = 0;
  bool is_start_ = true;  // of a value, where quotes and braces are marks; in a text they are not
};

// Names of anchors without the "&".
using AnchorNames = std::set<std::string_view>;

// Reads the lines of one text in their order. A credential hides the whole value that it is in,
// however many lines that has: a block of text, a quoted one, a list. What is commented out is read
// like the rest.
class ShownLines {
 public:
  // `credentials`: anchors of values that are used as one; they must outlive it.
  explicit ShownLines(const AnchorNames* credentials = nullptr)
      : text_(credentials), comments_(credentials), credentials_(credentials) {}

  // Of the next line, with or without its line break.
  [[nodiscard]] Shown next(std::string_view line);
  // True if the next line starts in a quoted text, where nothing is a key.
  [[nodiscard]] bool is_in_quotes() const { return text_.is_in_quotes(); }

 private:
  struct Line {
    std::string_view data = {};    // without the comment
    std::size_t column = 0;        // of its first word
    bool starts_with_key = false;  // false: it may continue the value above
    bool names_credential = false;
    bool starts_in_quotes = false;
    std::size_t braces = 0;         // that are open where it starts
    std::size_t fewest_braces = 0;  // anywhere on it
  };

  // The lines that belong to the value of one entry.
  class Value {
   public:
    // What is further to the right than `column` belongs to it.
    void begin(const Line& line, std::size_t column);
    [[nodiscard]] bool covers(const Line& line);
    // Another such value begins on a line that belongs to this one.
    void extend(const Line& line);
    [[nodiscard]] bool is_left_of(std::size_t column) const { return is_open_ && column_ < column; }

   private:
    bool is_open_ = false;
    std::size_t column_ = 0;
    std::size_t braces_ = 0;
  };

  // The text, or comments that follow each other.
  class Run {
   public:
    explicit Run(const AnchorNames* credentials) : credentials_(credentials) {}
    [[nodiscard]] Shown next(std::string_view text);
    // Of a comment, which may be part of a text instead.
    [[nodiscard]] Shown of_comment_at(std::size_t column) const;
    [[nodiscard]] bool is_in_quotes() const { return marks_.has_quote(); }

   private:
    [[nodiscard]] Line read(std::string_view text);
    [[nodiscard]] bool names_credential(std::string_view token, bool is_key) const;
    void begin_credential(const Line& line, bool is_hidden, bool is_unknown);

    const AnchorNames* credentials_;
    OpenMarks marks_;
    bool awaits_value_ = false;  // the line before ended with a key
    Value credential_;
    Value unknown_;
  };

  Run text_;
  Run comments_;
  const AnchorNames* credentials_;
};

// For each of these lines, true if all of it may be shown; never what belongs to a Secret.
[[nodiscard]] std::vector<bool> lines_to_show(const std::vector<std::string_view>& lines);

}  // namespace tempo_admission::check
