#include "policy/answer/sentences.hpp"

#include <algorithm>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/ascii.hpp"

namespace tempo_admission::policy {
namespace {

// Returns false for any index outside the text, so a caller may pass `start - 1` even if `start` is
// 0.
bool is_inside_word(std::string_view text, std::size_t index) {
  if (index >= text.size()) return false;
  const char character = text[index];
  return is_letter_or_digit(character) || character == '_' || character == '-';
}

// Returns the index of the quote or bracket that closes the one at `start`, or `start` if there is
// none. A quote or bracket directly after a word is ignored, because it may be an apostrophe.
std::size_t find_closing_delimiter(std::string_view text, std::size_t start) {
  constexpr std::string_view opening = "'\"`([{";
  constexpr std::string_view closing = "'\"`)]}";
  if (is_inside_word(text, start - 1)) return start;
  const std::size_t kind = opening.find(text[start]);
  if (kind == std::string_view::npos) return start;
  std::size_t end = text.find(closing[kind], start + 1);
  while (end != std::string_view::npos && text[end] == '\'' && is_inside_word(text, end + 1))
    end = text.find('\'', end + 1);
  return end == std::string_view::npos ? start : end;
}

bool starts_with_plain_word(std::string_view clause, std::string_view path) {
  const std::string_view word = clause.substr(0, clause.find_first_of(" ,:"));
  return !word.empty() && std::ranges::all_of(word, is_lower) && !mentions(path, word);
}

// Returns whether the word looks like a flag, an assignment, an address or a host name.
bool looks_like_flag_or_address(std::string_view word) {
  const bool is_host = std::ranges::count(word, '.') > 1 && is_lower(word.back());
  return is_host || word.starts_with('-') || word.find_first_of(":=/]}") != std::string_view::npos;
}

// Returns whether the clause may end in a command, a pasteable word, or the value of a key or flag.
// A full stop after such text would be copied along with it.
bool may_end_in_command_or_value(std::string_view clause) {
  for (const std::string_view mark : {"run: ", "kubectl -", " | "})
    if (clause.find(mark) != std::string_view::npos) return true;
  const std::size_t last_space = clause.rfind(' ');
  if (last_space == std::string_view::npos || clause.ends_with(')') || clause.ends_with('\''))
    return false;
  const std::string_view start = clause.substr(0, last_space);
  const std::string_view word_before = start.substr(start.rfind(' ') + 1);
  return looks_like_flag_or_address(clause.substr(last_space + 1)) || word_before.ends_with(':') ||
         word_before.starts_with('-');
}

}  // namespace

std::vector<std::string> clauses_of(std::string_view text) {
  constexpr std::string_view separator = "; ";
  constexpr std::string_view end_of_question = "? ";
  std::vector<std::string> clauses;
  std::size_t start = 0;
  const std::size_t last = text.find_first_of(";?") == std::string_view::npos ? 0 : text.size();
  for (std::size_t index = 0; index < last; index = find_closing_delimiter(text, index) + 1) {
    const bool is_question = text.substr(index).starts_with(end_of_question);
    if (!is_question && !text.substr(index).starts_with(separator)) continue;
    const std::size_t end = is_question ? index + 1 : index;
    if (end > start) clauses.emplace_back(text.substr(start, end - start));
    start = index + separator.size();
  }
  if (start < text.size()) clauses.emplace_back(text.substr(start));
  return clauses;
}

bool mentions(std::string_view text, std::string_view name) {
  if (name.empty()) return false;
  for (auto position = text.find(name); position != std::string_view::npos;
       position = text.find(name, position + name.size()))
    if (!is_inside_word(text, position - 1) && !is_inside_word(text, position + name.size()))
      return true;
  return false;
}

std::string as_sentences(std::span<const std::string> clauses, std::string_view path) {
  std::string text;
  const auto end_sentence = [&text] {
    if (!text.ends_with('.') && !text.ends_with('?')) text += '.';
  };
  for (const std::string& clause : clauses) {
    if (!text.empty()) {
      end_sentence();
      text += ' ';
    }
    const std::size_t start = text.size();
    text += clause;
    if (starts_with_plain_word(clause, path))
      text[start] = static_cast<char>(text[start] - 'a' + 'A');
  }
  if (!clauses.empty() && !may_end_in_command_or_value(clauses.back())) end_sentence();
  return text;
}

}  // namespace tempo_admission::policy
