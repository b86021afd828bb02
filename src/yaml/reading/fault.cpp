#include "yaml/reading/fault.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/yaml/limits.hpp"

#include <algorithm>
#include <array>
#include <cstdio>
#include <optional>
#include <string>
#include <utility>

#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::yaml {
namespace {

struct Translation {
  std::string_view problem;  // libyaml's
  std::string_view message;  // ours
  std::string_view hint;
};

constexpr std::string_view indentation_hint =
    "check the indentation here and on the line above: keys of one mapping start in the same "
    "column";

constexpr std::array translations = {
    Translation{"did not find expected key", "expected a key here", indentation_hint},
    Translation{"mapping values are not allowed in this context", "':' is not allowed here",
                "quote a value that contains ': ', or fix the indentation"},
    Translation{"could not find expected ':'", "missing ':' after this key",
                "write 'key: value'; a key must be on one line and have at most 1024 characters"},
    Translation{"did not find expected '-' indicator", "expected a list item ('- ...') here",
                indentation_hint},
    Translation{"block sequence entries are not allowed in this context",
                "a list item ('- ...') cannot start here", "start the list on its own line"},
    Translation{"mapping keys are not allowed in this context", "a key cannot start here",
                "start the key on its own line"},
    Translation{"did not find expected ',' or '}'", "expected ',' or '}' here", ""},
    Translation{"did not find expected ',' or ']'", "expected ',' or ']' here", ""},
    Translation{"did not find expected node content", "expected a value here", ""},
    Translation{"did not find expected comment or line break",
                "expected a comment or the end of the line here", ""},
    Translation{"did not find expected alphabetic or numeric character",
                "the name of an anchor or alias must consist of letters, digits, '-' and '_'",
                "quote a value that starts with '*' or '&'"},
    Translation{"found unknown escape character", "invalid YAML escape sequence",
                "write '\\\\' for a backslash, or use single quotes"},
    Translation{"did not find expected hexdecimal number",
                "expected more hex digits in this escape sequence", ""},
    Translation{"found invalid Unicode character escape code",
                "this escape sequence is not a valid Unicode character", ""},
    Translation{"found unexpected end of stream", "this quoted string is not closed",
                "add the closing quote"},
    Translation{"found unexpected document indicator", "document marker inside a quoted string",
                "close the quote before it"},
    Translation{"found a tab character that violates indentation",
                "tabs cannot be used for indentation", "indent with spaces"},
    Translation{"found a tab character where an indentation space is expected",
                "tabs cannot be used for indentation", "indent with spaces"},
    Translation{"found an indentation indicator equal to 0",
                "the indentation indicator must not be 0", ""},
    Translation{"found undefined tag handle", "unknown tag handle: no %TAG directive declares it",
                "quote a value that starts with '!'"},
    Translation{"did not find expected whitespace or line break", "expected a space here", ""},
    Translation{"found incompatible YAML document", "the %YAML directive must specify version 1.1",
                "remove the directive, or write %YAML 1.1"},
    Translation{"found extremely long version number", "the %YAML directive has an invalid version",
                "remove the directive, or write %YAML 1.1"},
    Translation{"found duplicate %YAML directive", "duplicate %YAML directive", ""},
    Translation{"found duplicate %TAG directive", "duplicate %TAG directive for this handle", ""},
    Translation{"found unknown directive name", "a line that starts with '%' must be a directive",
                "quote a value that starts with '%'"},
    Translation{"could not find expected directive name",
                "a line that starts with '%' must be a directive",
                "quote a value that starts with '%'"},
    Translation{"did not find expected <document start>", "expected the document marker '---' here",
                "check the indentation here and on the lines above"},
    Translation{"did not find URI escaped octet", "invalid '%' escape in this tag", ""},
};

Translation translation_of(std::string_view problem) {
  const auto* found =
      std::find_if(translations.begin(), translations.end(),
                   [&](const Translation& entry) { return entry.problem == problem; });
  return found != translations.end() ? *found : Translation{problem, "invalid YAML", problem};
}

Translation bad_start(char at) {
  if (at == '\t') return {"", "tabs cannot be used for indentation", "indent with spaces"};
  return {"", "a value cannot start with this character", "quote it"};
}

// The parser stops some lines behind these two mistakes, at text that is correct. `before` is the
// text up to the end of the line at which it stopped, and `line` is the number of that line.
std::optional<Diagnostic> earlier_cause(std::string_view before, std::uint32_t line) {
  const auto position_at = [&](std::size_t offset) {
    const auto start = before.rfind('\n', offset) + 1;
    const auto below = static_cast<std::uint32_t>(std::ranges::count(before.substr(offset), '\n'));
    return Position{line - std::min(below, line - 1),
                    code_points_in(before.substr(start, offset - start)) + 1};
  };
  const auto marker = before.rfind("<<<<<<< ");
  if (marker != std::string_view::npos && (marker == 0 || before[marker - 1] == '\n'))
    return diagnostic(code::yaml_syntax, position_at(marker), "this is a conflict marker of Git",
                      "finish the merge: keep one side, and delete the three markers");
  const auto space = before.rfind(no_break_space);
  if (space == std::string_view::npos || position_at(space).line + 1 < line) return std::nullopt;
  const auto last = before.substr(0, space).find_last_not_of(" \xC2\xA0");
  if (last != std::string_view::npos && before[last] != '\n' && before[last] != ':' &&
      before[last] != '-')
    return std::nullopt;
  return diagnostic(code::yaml_syntax, position_at(space),
                    "this is a no-break space (U+00A0), which YAML does not read as a space",
                    "replace it with a space; such characters come from web pages and chat");
}

std::string hexadecimal(const char* format, unsigned value) {
  std::array<char, 16> text{};
  std::snprintf(text.data(), text.size(), format, value);
  return text.data();
}

}  // namespace

Diagnostic too_deep(std::size_t depth, Position position, std::string message) {
  Diagnostic fault = diagnostic(code::yaml_too_deep, position, std::move(message));
  fault.tempo_rejects = depth > Limits{}.max_depth;
  return fault;
}

Diagnostic too_costly(const Effort& effort, Position position) {
  return diagnostic(
      code::yaml_too_costly, position,
      "the input is too complex to check: stopped while " + std::string(effort.spent_while()),
      "write nested [...] and {...} in block style, use fewer aliases and escapes, or "
      "split the file");
}

Diagnostic syntax_fault(const ReaderFault& fault, std::string_view text, Position position) {
  if (auto cause = earlier_cause(text.substr(0, text.find('\n', fault.offset)), position.line))
    return *std::move(cause);
  const bool cannot_start = fault.problem == "found character that cannot start any token";
  const Translation found = cannot_start && fault.offset < text.size()
                                ? bad_start(text[fault.offset])
                                : translation_of(fault.problem);
  return diagnostic(code::yaml_syntax, position, std::string(found.message),
                    std::string(found.hint));
}

Diagnostic unreadable_fault(const Unreadable& unreadable, Position position) {
  if (unreadable.reason == Unreadable::Reason::encoding) {
    return diagnostic(code::yaml_encoding, position,
                      "the file has bytes that are not valid UTF-8 or UTF-16",
                      "save the file as UTF-8");
  }
  return diagnostic(
      code::yaml_control_character, position,
      "character " + hexadecimal("U+%04X", unreadable.value) + " is not allowed unescaped in YAML",
      "remove it, or escape it in double quotes");
}

}  // namespace tempo_admission::yaml
