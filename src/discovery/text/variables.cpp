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

constexpr int max_nesting = 8;  // for defaults that contain defaults
// A longer value counts as unknown, so that a few lines cannot multiply to gigabytes.
constexpr std::size_t max_value_bytes = 4096;

std::size_t leading_identifier_length(std::string_view text) {
  const auto is_other = [](char c) { return c != '_' && !is_letter_or_digit(c); };
  return static_cast<std::size_t>(std::ranges::find_if(text, is_other) - text.begin());
}

// Returns the length of "${...}" or "$(...)" at the start of `text`, including the matching closing
// bracket. Returns the whole length if the bracket is never closed.
std::size_t bracketed_length(std::string_view text, char closing) {
  const char opening = text[1];
  std::size_t open = 0;
  for (std::size_t offset = 1; offset < text.size(); ++offset) {
    if (text[offset] == opening) ++open;
    if (text[offset] == closing && --open == 0) return offset + 1;
  }
  return text.size();
}

// Returns the length of the variable at the start of `text`, which begins with '$'. Returns 0 if
// the tool does not support that syntax.
std::size_t variable_length(std::string_view text, const Variables& variables) {
  if (text.starts_with("${")) return variables.has_braces ? bracketed_length(text, '}') : 0;
  if (text.starts_with("$(")) return variables.has_parentheses ? bracketed_length(text, ')') : 0;
  const auto name = leading_identifier_length(text.substr(1));
  return variables.has_bare_names && name > 0 ? name + 1 : 0;
}

ExpandedText expand(std::string_view text, const Variables& variables, int depth);

// Returns the value of an unset variable, or nullopt if it is unknown. For "${A:-b}", `rest` is
// "-b".
std::optional<std::string> resolve_default(std::string_view rest, const Variables& variables,
                                           int depth) {
  const bool has_default = rest.starts_with('-') || rest.starts_with('=');
  if (!has_default)
    return variables.unset == Variables::Unset::default_or_empty ? std::optional("") : std::nullopt;
  if (depth == max_nesting) return std::nullopt;
  ExpandedText fallback = expand(rest.substr(1), variables, depth + 1);
  if (!fallback.unknown.empty()) return std::nullopt;
  return std::move(fallback.text);
}

// Returns the variable's value, or nullopt if it is unknown. For "${A:-b}", `name` is "A" and
// `rest` is ":-b".
std::optional<std::string> resolve_variable(const std::string& name, std::string_view rest,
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
  return has_value ? defined->second : resolve_default(rest, variables, depth);
}

std::optional<std::string> resolve_variable(std::string_view raw_variable,
                                            const Variables& variables, int depth) {
  const bool is_bare = raw_variable[1] != '{' && raw_variable[1] != '(';
  const std::string inner(is_bare ? raw_variable.substr(1)
                                  : raw_variable.substr(2, raw_variable.size() - 3));
  // Terraform's names have dots and dashes.
  const auto length =
      variables.defined.contains(inner) ? inner.size() : leading_identifier_length(inner);
  if (length == 0) return {};
  auto value = resolve_variable(inner.substr(0, length), inner.substr(length), variables, depth);
  return value && value->size() <= max_value_bytes ? value : std::nullopt;
}

ExpandedText expand(std::string_view text, const Variables& variables, int depth) {
  ExpandedText result;
  for (const std::string_view marker : variables.template_markers)
    if (has_any_word(text, {marker})) result.unknown.emplace_back(marker);
  const bool has_dollars = variables.has_braces || variables.has_parentheses;
  for (auto offset = text.find('$'); has_dollars && offset != text.npos; offset = text.find('$')) {
    result.text += text.substr(0, offset);
    text.remove_prefix(offset);
    const auto raw_variable = text.substr(0, variable_length(text, variables));
    if (raw_variable.empty()) {
      const bool is_escape =
          text.starts_with(variables.has_braces && !variables.has_bare_names ? "$${" : "$$");
      result.text += '$';
      text.remove_prefix(is_escape ? 2 : 1);
      continue;
    }
    const auto value = resolve_variable(raw_variable, variables, depth);
    if (!value) result.unknown.emplace_back(raw_variable);
    result.text += value ? *value : raw_variable;
    text.remove_prefix(raw_variable.size());
  }
  result.text += text;
  return result;
}

}  // namespace

ExpandedText expand(std::string_view text, const Variables& variables) {
  return expand(text, variables, 0);
}

Gap make_unknown_variable_gap(Place place, const std::string& variable) {
  if (!variable.starts_with('$'))
    return {std::move(place), "is a template; render it first", GapKind::variable, variable};
  const auto start = std::min(variable.find_first_not_of("${( "), variable.size());
  const auto name = variable.substr(start, variable.find_first_of(":=+?/\"' }()", start) - start);
  return {std::move(place), "the value of " + in_quotes(name) + " is not in these files",
          GapKind::variable, variable};
}

}  // namespace tempo_admission::discovery
