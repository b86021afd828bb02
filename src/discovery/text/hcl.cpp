// Source: hclsyntax/spec.md of hashicorp/hcl.
#include "discovery/text/hcl.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "discovery/text/trees.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/line_index.hpp"

namespace tempo_admission::discovery {
namespace {

using Kind = Hcl::Kind;

class HclReader {
 public:
  explicit HclReader(std::string_view text) : text_(text), rest_(text), lines_(text) {}

  // Reads the items of a list, call or object, up to the closing bracket or the end of the file.
  std::vector<Hcl> read_items(Kind kind, int depth) {
    std::vector<Hcl> parsed_items;
    for (skip_blanks("\n,"); !rest_.empty() && !skip_one_of("}])"); skip_blanks("\n,")) {
      const auto line = lines_.position(text_.size() - rest_.size()).line;
      auto key = kind == Kind::object ? read_key() : std::string();
      Hcl& item = parsed_items.emplace_back(read_expression(depth));
      item.key = std::move(key);
      item.line = line;
    }
    return parsed_items;
  }

 private:
  static constexpr int max_depth = 50;

  bool skip_one_of(std::string_view characters) {
    const bool is_match = starts_with_any(rest_, characters);
    if (is_match) rest_.remove_prefix(1);
    return is_match;
  }

  void skip_to(std::size_t offset) { rest_.remove_prefix(std::min(offset, rest_.size())); }

  void skip_blanks(std::string_view extra_characters = {}) {
    while (true) {
      if (rest_.starts_with('#') || rest_.starts_with("//"))
        skip_to(rest_.find('\n'));
      else if (rest_.starts_with("/*"))
        skip_to(std::min(rest_.find("*/"), rest_.size()) + 2);
      else if (!skip_one_of(" \t\r") && !skip_one_of(extra_characters))
        return;
    }
  }

  std::string read_word() {
    const auto end = std::ranges::find_if(
        rest_, [](char c) { return !is_letter_or_digit(c) && c != '_' && c != '-' && c != '.'; });
    std::string text(rest_.begin(), end);
    skip_to(text.size());
    return text;
  }

  // Quotes inside "${...}" do not end the string.
  std::string read_string() {
    std::string text;
    for (int open = 0; !rest_.empty() && (open > 0 || !skip_one_of("\"\n"));) {
      if (rest_.starts_with('{') && (open > 0 || text.ends_with('$'))) ++open;
      if (open > 0 && rest_.starts_with('}')) --open;
      const bool is_escape = rest_.size() > 1 && skip_one_of("\\");
      text += is_escape && rest_.starts_with('n') ? '\n' : rest_.front();
      skip_to(1);
    }
    return text;
  }

  // Reads a heredoc. The common indentation of "<<-" is kept, because it makes no difference to
  // YAML.
  std::string read_heredoc() {
    const auto end = without_blanks_around(take_line(rest_), "<- \t\r");
    std::string text;
    while (!rest_.empty()) {
      const auto line = rest_.substr(0, rest_.find('\n'));
      skip_to(line.size());
      if (without_blanks_around(line) == end) break;
      text.append(line) += '\n';
      skip_to(1);
    }
    return text;
  }

  std::string read_key() {
    std::string key;
    for (auto size = rest_.npos; size != rest_.size() && !skip_one_of("=:"); skip_blanks()) {
      size = rest_.size();
      const auto name = skip_one_of("\"") ? read_string() : read_word();
      key += key.empty() || name.empty() ? name : '.' + name;
    }
    return key;
  }

  // Skips from an opening bracket to the matching closing bracket, so that parsing resumes at the
  // right position.
  void skip_brackets() {
    for (std::size_t open = 0; !rest_.empty(); skip_blanks()) {
      if (skip_one_of("{[(")) {
        ++open;
      } else if (skip_one_of("}])")) {
        if (--open == 0) return;
      } else {
        read_term(max_depth);
      }
    }
  }

  // A term that is nested deeper than `max_depth` becomes `Kind::other`.
  Hcl read_term(int depth) {
    if (skip_one_of("\"")) return {.kind = Kind::string, .text = read_string()};
    if (rest_.starts_with("<<")) return {.kind = Kind::string, .text = read_heredoc()};
    Hcl value{.kind = Kind::word, .text = read_word()};
    if (!value.text.empty() && (!rest_.starts_with('(') || depth == max_depth)) return value;
    if (!starts_with_any(rest_, "{[(")) {
      skip_to(1);
      return {};
    }
    if (depth == max_depth) {
      skip_brackets();
      return {};
    }
    value.kind = rest_[0] == '{' ? Kind::object : rest_[0] == '[' ? Kind::list : Kind::call;
    skip_to(1);
    value.items = read_items(value.kind, depth + 1);
    return value;
  }

  Hcl read_expression(int depth) {
    Hcl value;
    skip_blanks();
    for (bool is_first = true; !rest_.empty() && !starts_with_any(rest_, "\n,}])"); skip_blanks()) {
      value = read_term(depth);
      if (!std::exchange(is_first, false)) value = {};
    }
    return value;
  }

  std::string_view text_;
  std::string_view rest_;
  LineIndex lines_;
};

}  // namespace

const Hcl* Hcl::find(std::string_view name) const {
  const auto found = std::ranges::find(items, name, &Hcl::key);
  return found == items.end() ? nullptr : &*found;
}

Hcl read_hcl(std::string_view text) {
  return {.kind = Kind::object, .items = HclReader(text).read_items(Kind::object, 0)};
}

}  // namespace tempo_admission::discovery
