// Source: POSIX, Shell Command Language, "Token Recognition".
#include "discovery/text/shell.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "discovery/text/trees.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/line_index.hpp"

namespace tempo_admission::discovery {
namespace {

// A bracketed construct, such as "$(...)", that stays within one word even if it contains spaces.
// "{{" starts a variable in a justfile.
struct BracketedShellSyntax {
  std::string_view start;
  char end;
  std::string_view normalized_start;
};
constexpr auto groups = std::to_array<BracketedShellSyntax>({{"$(", ')', "$("},
                                                             {"${", '}', "${"},
                                                             {"<(", ')', "$(run "},
                                                             {"`", '`', "$(run "},
                                                             {"{{", '}', "{{"}});

class ShellReader {
 public:
  explicit ShellReader(std::string_view text) : text_(text), rest_(text), lines_(text) {}

  std::vector<ShellCommand> run() {
    while (!rest_.empty()) {
      if (skip("\\\n") || skip("\\\r\n") || skip(" ") || skip("\t") || skip("\r")) continue;
      if (rest_.front() == '#')
        rest_.remove_prefix(std::min(rest_.find('\n'), rest_.size()));
      else if (starts_with_any(rest_, "\n;&|()"))
        end_command();
      else if (!skip_redirection())
        add_word();
    }
    std::erase_if(commands_, [](const ShellCommand& command) { return command.words.empty(); });
    return std::move(commands_);
  }

 private:
  bool skip(std::string_view start) {
    const bool is_match = rest_.starts_with(start);
    if (is_match) rest_.remove_prefix(start.size());
    return is_match;
  }

  char take_char() {
    const char c = rest_.front();
    rest_.remove_prefix(1);
    return c;
  }

  void end_command() {
    if (!commands_.back().words.empty()) commands_.emplace_back();
    if (take_char() != '\n' || !heredoc_delimiter_) return;
    while (!rest_.empty() && without_blanks_around(take_line(rest_)) != *heredoc_delimiter_)
      continue;
    heredoc_delimiter_.reset();
  }

  bool skip_redirection() {
    const std::size_t digits = starts_with_any(rest_, "012") ? 1 : 0;
    const auto redirect_operator = rest_.substr(digits, 3);
    if (redirect_operator.find_first_of("<>") != 0 || redirect_operator.starts_with("<("))
      return false;
    rest_.remove_prefix(digits);
    while (starts_with_any(rest_, "<>&- \t")) take_char();
    auto target = read_word();
    if (redirect_operator.starts_with("<<") && redirect_operator != "<<<")
      heredoc_delimiter_ = std::move(target);
    return true;
  }

  void add_word() {
    ShellCommand& command = commands_.back();
    if (command.words.empty()) command.line = lines_.position(text_.size() - rest_.size()).line;
    command.words.push_back(read_word());
  }

  bool try_copy_bracketed_expression(std::string& word) {
    const auto* const group = std::ranges::find_if(
        groups, [this](auto& candidate) { return rest_.starts_with(candidate.start); });
    if (group == groups.end()) return false;
    skip(group->start);
    word += group->normalized_start;
    for (int open = group->start == "{{" ? 2 : 1; !rest_.empty();) {
      const char c = take_char();
      if (c == group->end && --open == 0) break;
      if (c != group->end && c == group->start.back()) ++open;
      word += c;
    }
    word += group->normalized_start[1] == '(' ? ')' : '}';
    return true;
  }

  static void append_literal_char(char c, std::string& word) { word.append(c == '$' ? 2 : 1, c); }

  void read_double_quoted(std::string& word) {
    while (!rest_.empty() && !skip("\"")) {
      if (skip("\\\n") || try_copy_bracketed_expression(word)) continue;
      const char c = take_char();
      if (c == '\\' && starts_with_any(rest_, "\"\\$`"))
        append_literal_char(take_char(), word);
      else
        word += c;
    }
  }

  std::string read_word() {
    std::string word;
    while (!rest_.empty()) {
      if (skip("\\\n") || skip("\\\r\n") || try_copy_bracketed_expression(word)) continue;
      if (starts_with_any(rest_, " \t\r\n;&|()<>")) break;
      const char c = take_char();
      if (c == '"')
        read_double_quoted(word);
      else if (c == '\'')
        read_single_quoted(word);
      else if (c == '\\' && !rest_.empty())
        append_literal_char(take_char(), word);
      else
        word += c;
    }
    return word;
  }

  void read_single_quoted(std::string& word) {
    while (!rest_.empty() && !skip("'")) append_literal_char(take_char(), word);
  }

  std::string_view text_;
  std::string_view rest_;
  LineIndex lines_;
  std::vector<ShellCommand> commands_{1};
  std::optional<std::string> heredoc_delimiter_;  // set if a here-document starts on the next line
};

}  // namespace

std::vector<ShellCommand> parse_shell_commands(std::string_view text) {
  return ShellReader(text).run();
}

}  // namespace tempo_admission::discovery
