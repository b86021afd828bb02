// Source: hclsyntax/spec.md of hashicorp/hcl.
#include "discovery/text/hcl.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/line_index.hpp"

namespace tempo_admission::discovery {
namespace {

using Kind = Hcl::Kind;

class HclReader {
 public:
  explicit HclReader(std::string_view text) : text_(text), rest_(text), lines_(text) {}

  // Reads up to the closing bracket. The members of an object and of a block differ only in that.
  std::vector<Hcl> items(Kind kind, int depth) {
    std::vector<Hcl> all;
    for (skip_blanks("\n,"); !rest_.empty() && !skip_any("}])"); skip_blanks("\n,")) {
      const auto line = lines_.position(text_.size() - rest_.size()).line;
      auto key = kind == Kind::object ? read_key() : std::string();
      Hcl& item = all.emplace_back(expression(depth));
      item.key = std::move(key);
      item.line = line;
    }
    return all;
  }

 private:
  static constexpr int max_depth = 50;

  [[nodiscard]] bool is_at(std::string_view characters) const {
    return !rest_.empty() && characters.find(rest_.front()) != characters.npos;
  }

  bool skip_any(std::string_view characters) {
    const bool is_there = is_at(characters);
    if (is_there) rest_.remove_prefix(1);
    return is_there;
  }

  void skip_to(std::size_t at) { rest_.remove_prefix(std::min(at, rest_.size())); }

  void skip_blanks(std::string_view more = {}) {
    while (true) {
      if (is_at("#") || rest_.starts_with("//"))
        skip_to(rest_.find('\n'));
      else if (rest_.starts_with("/*"))
        skip_to(std::min(rest_.find("*/"), rest_.size()) + 2);
      else if (!skip_any(" \t\r") && !skip_any(more))
        return;
    }
  }

  std::string word() {
    const auto end = std::ranges::find_if(
        rest_, [](char c) { return !is_letter_or_digit(c) && c != '_' && c != '-' && c != '.'; });
    std::string text(rest_.begin(), end);
    skip_to(text.size());
    return text;
  }

  // Quotes inside "${...}" do not end the string.
  std::string string() {
    std::string text;
    for (int open = 0; !rest_.empty() && (open > 0 || !skip_any("\"\n"));) {
      if (is_at("{") && (open > 0 || text.ends_with('$'))) ++open;
      if (open > 0 && is_at("}")) --open;
      const bool is_escape = rest_.size() > 1 && skip_any("\\");
      text += is_escape && is_at("n") ? '\n' : rest_.front();
      skip_to(1);
    }
    return text;
  }

  // "<<-" would remove the common indentation, which means nothing to YAML.
  std::string heredoc() {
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
    for (auto size = rest_.npos; size != rest_.size() && !skip_any("=:"); skip_blanks()) {
      size = rest_.size();
      const auto name = skip_any("\"") ? string() : word();
      key += key.empty() || name.empty() ? name : '.' + name;
    }
    return key;
  }

  // Skips from an opening bracket to its closing one, so that what follows keeps its place.
  void skip_brackets() {
    for (std::size_t open = 0; !rest_.empty(); skip_blanks()) {
      if (skip_any("{[(")) {
        ++open;
      } else if (skip_any("}])")) {
        if (--open == 0) return;
      } else {
        term(max_depth);
      }
    }
  }

  // What is nested too deeply counts as an expression whose value is not known.
  Hcl term(int depth) {
    if (skip_any("\"")) return {.kind = Kind::string, .text = string()};
    if (rest_.starts_with("<<")) return {.kind = Kind::string, .text = heredoc()};
    Hcl value{.kind = Kind::word, .text = word()};
    if (!value.text.empty() && (!is_at("(") || depth == max_depth)) return value;
    if (!is_at("{[(")) {
      skip_to(1);
      return {};
    }
    if (depth == max_depth) {
      skip_brackets();
      return {};
    }
    value.kind = is_at("{") ? Kind::object : is_at("[") ? Kind::list : Kind::call;
    skip_to(1);
    value.items = items(value.kind, depth + 1);
    return value;
  }

  Hcl expression(int depth) {
    Hcl value;
    skip_blanks();
    for (bool is_first = true; !rest_.empty() && !is_at("\n,}])"); skip_blanks()) {
      value = term(depth);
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
  return {.kind = Kind::object, .items = HclReader(text).items(Kind::object, 0)};
}

}  // namespace tempo_admission::discovery
