// Sources: the Compose specification on interpolation, and envsubst of fluxcd/pkg.
#include "discovery/text/variables.hpp"

#include <utility>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include "discovery/text/trees.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/discovery/layer.hpp"

namespace tempo_admission::discovery {
namespace {

constexpr int max_nesting = 8;  // of defaults in defaults
// A longer value counts as unknown, so that a few lines cannot multiply to gigabytes.
constexpr std::size_t max_value_bytes = 4096;

std::size_t name_length(std::string_view text) {
  const auto is_other = [](char c) { return c != '_' && !is_letter_or_digit(c); };
  return static_cast<std::size_t>(std::ranges::find_if(text, is_other) - text.begin());
}

// The length up to the bracket that closes the one after the '$'; all of the text if none does.
std::size_t bracketed_length(std::string_view text, char closing) {
  const char opening = text[1];
  std::size_t open = 0;
  for (std::size_t at = 1; at < text.size(); ++at) {
    if (text[at] == opening) ++open;
    if (text[at] == closing && --open == 0) return at + 1;
  }
  return text.size();
}

// The length of the variable that starts at the '$'; 0 if this tool has none that starts so.
std::size_t variable_length(std::string_view text, const Variables& variables) {
  if (text.starts_with("${")) return variables.has_braces ? bracketed_length(text, '}') : 0;
  if (text.starts_with("$(")) return variables.has_parentheses ? bracketed_length(text, ')') : 0;
  const auto name = name_length(text.substr(1));
  return variables.has_bare_names && name > 0 ? name + 1 : 0;
}

Expanded expand(std::string_view text, const Variables& variables, int depth);

// The value of a variable that is not set. `rest` is "-b" of "${A:-b}".
std::optional<std::string> default_of(std::string_view rest, const Variables& variables,
                                      int depth) {
  const bool has_default = rest.starts_with('-') || rest.starts_with('=');
  if (!has_default)
    return variables.unset == Variables::Unset::default_or_empty ? std::optional("") : std::nullopt;
  if (depth == max_nesting) return std::nullopt;
  Expanded otherwise = expand(rest.substr(1), variables, depth + 1);
  if (!otherwise.unknown.empty()) return std::nullopt;
  return std::move(otherwise.text);
}

// `name` and `rest` are "A" and ":-b" of "${A:-b}". Returns nullopt if the value is not known.
std::optional<std::string> value_of(const std::string& name, std::string_view rest,
                                    const Variables& variables, int depth) {
  const auto defined = variables.defined.find(name);
  const bool is_set = defined != variables.defined.end();
  const bool is_known =
      is_set ? defined->second.has_value() : variables.unset != Variables::Unset::unknown;
  if (!is_known) return std::nullopt;
  const bool empty_is_unset = rest.starts_with(':');
  if (empty_is_unset) rest.remove_prefix(1);
  const bool is_understood = rest.empty() || is_one_of(rest.substr(0, 1), {"-", "=", "?"});
  if (!is_understood) return std::nullopt;
  const bool has_value = is_set && !(empty_is_unset && defined->second->empty());
  return has_value ? defined->second : default_of(rest, variables, depth);
}

std::optional<std::string> value_of(std::string_view written, const Variables& variables,
                                    int depth) {
  const bool is_bare = written[1] != '{' && written[1] != '(';
  const std::string inner(is_bare ? written.substr(1) : written.substr(2, written.size() - 3));
  // Terraform's names have dots and dashes.
  const auto length = variables.defined.contains(inner) ? inner.size() : name_length(inner);
  if (length == 0) return {};
  auto value = value_of(inner.substr(0, length), inner.substr(length), variables, depth);
  return value && value->size() <= max_value_bytes ? value : std::nullopt;
}

Expanded expand(std::string_view text, const Variables& variables, int depth) {
  Expanded result;
  for (const std::string_view mark : variables.marks)
    if (has_any_word(text, {mark})) result.unknown.emplace_back(mark);
  const bool has_dollars = variables.has_braces || variables.has_parentheses;
  for (auto at = text.find('$'); has_dollars && at != text.npos; at = text.find('$')) {
    result.text += text.substr(0, at);
    text.remove_prefix(at);
    const auto written = text.substr(0, variable_length(text, variables));
    if (written.empty()) {
      const bool is_escape =
          text.starts_with(variables.has_braces && !variables.has_bare_names ? "$${" : "$$");
      result.text += '$';
      text.remove_prefix(is_escape ? 2 : 1);
      continue;
    }
    const auto value = value_of(written, variables, depth);
    if (!value) result.unknown.emplace_back(written);
    result.text += value ? *value : written;
    text.remove_prefix(written.size());
  }
  result.text += text;
  return result;
}

}  // namespace

Expanded expand(std::string_view text, const Variables& variables) {
  return expand(text, variables, 0);
}

Gap variable_gap(Place place, const std::string& variable) {
  if (!variable.starts_with('$'))
    return {std::move(place), "is a template; render it first", GapKind::variable, variable};
  const auto start = std::min(variable.find_first_not_of("${( "), variable.size());
  const auto name = variable.substr(start, variable.find_first_of(":=+?/\"' }()", start) - start);
  return {std::move(place), "the value of " + in_quotes(name) + " is not in these files",
          GapKind::variable, variable};
}

}  // namespace tempo_admission::discovery
