// What environment expansion does to a per-tenant overrides file: Tempo expands the text that
// go-yaml v3 writes, before v2 reads it. Knows nothing of fields.
#include "tempo/overrides/file_checks.hpp"

#include <optional>
#include <utility>

#include "tempo/env/env_findings.hpp"
#include "tempo/env/env_output.hpp"
#include "tempo/env/env_template.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/expansion_syntax.hpp"
#include "tempo_admission/yaml/scalar.hpp"

namespace tempo_admission::tempo {
namespace {

using yaml::GoNode;
using yaml::ScalarStyle;
using yaml::StringRole;

constexpr std::string_view characters = "$\\";
constexpr std::string_view doing = "reading environment variables";

// Instructions for a node that has no such character.
constexpr std::uint64_t for_env_node = 200;

// What v3 writes after the string. A key of one line ends in a colon, but for long ones.
std::string follow(ScalarStyle style, StringRole role, std::string_view text) {
  constexpr std::size_t max_simple_key = 128;
  const bool is_simple_key =
      role == StringRole::key && style != ScalarStyle::literal && text.size() <= max_simple_key;
  const std::string_view quote = style == ScalarStyle::single_quoted   ? "'"
                                 : style == ScalarStyle::double_quoted ? "\""
                                                                       : "";
  return std::string(quote) + (is_simple_key ? ": " : "\n");
}

// The position of the reference that is the `ordinal`-th "${" of the scalar, where it is written as
// such; else of the scalar.
class References {
 public:
  explicit References(std::string_view text) : text_(text) {}

  Position position(const GoNode& scalar, std::size_t ordinal, std::string_view reference) {
    const auto written_at = position_of(scalar);
    if (scalar.source().is_alias()) return written_at;
    if (!lines_) lines_.emplace(text_);
    auto at = lines_->offset_of(written_at);
    const auto near = text_.substr(0, at + 2 * scalar.source().text().size() + max_between);
    for (at = near.find("${", at); at != near.npos; at = near.find("${", at + 2)) {
      if (ordinal-- > 0) continue;
      return near.substr(at).starts_with(reference) ? lines_->position(at) : written_at;
    }
    return written_at;
  }

 private:
  // Quotes and the header of a block scalar; what is beyond belongs to other scalars.
  static constexpr std::size_t max_between = 16;

  std::string_view text_;
  std::optional<LineIndex> lines_;
};

std::size_t count_openings(std::string_view text) {
  std::size_t count = 0;
  for (auto at = text.find("${"); at != std::string_view::npos; at = text.find("${", at + 2))
    ++count;
  return count;
}

class Expander {
 public:
  Expander(std::string_view text, Effort& effort)
      : effort_(effort),
        references_(text),
        can_go_on_(text.find('}') != text.npos || text.find('\\') != text.npos) {}

  yaml::Rewritten expand(const GoNode& string, StringRole role) {
    const auto text = string.as_string();
    // v3 writes what is not UTF-8 in base64.
    if (!is_valid_utf8(text) || !effort_.spend(steps_of(for_env_node), doing)) return {};
    const auto style = yaml::go_written_style(text);
    const bool is_escaped = style == ScalarStyle::double_quoted;
    const std::string written = is_escaped ? yaml::go_double_quoted(text) : std::string(text);
    const std::string all = written + follow(style, role, text);
    auto read = read_env_template(all, effort_);
    if (!read) return {};
    if (read->fault) return refuse(string, written, *read->fault);
    read->keep_literal_references(all);
    note_crashes(string, all, *read);
    if (!read->has_references()) return unescaped(string, written, *read, is_escaped);
    if (may_open_structure(*read, written, style)) note_syntax(string);
    return {.text = std::nullopt, .is_marked = true};
  }

  EnvExpansion take() { return std::move(expansion_); }

 private:
  yaml::Rewritten refuse(const GoNode& string, std::string_view written, const EnvFault& fault) {
    const bool is_open = fault.is_at_end && can_go_on_;
    expansion_.may_change_structure = expansion_.may_change_structure || is_open;
    note(is_open ? code::env_open_reference : code::env_bad_reference, string, written,
         fault.reference);
    if (!fault.is_at_end && fault.offset < written.size()) {
      const auto rest = written.substr(fault.offset);
      expansion_.problems.back().next = rest.substr(0, first_code_point(rest).length);
    }
    return {.text = std::nullopt, .is_marked = true};
  }

  void note_crashes(const GoNode& string, std::string_view written, const EnvTemplate& read) {
    for (std::size_t i = 0; i < read.parts.size(); ++i)
      if (read.parts[i].is_reference && env_crash(read, i, written) != EnvCrash::never)
        note(code::env_negative_length, string, written, read.parts[i].begin);
  }

  yaml::Rewritten unescaped(const GoNode& string, std::string_view written, const EnvTemplate& read,
                            bool is_escaped) {
    if (read.eaten.empty()) return {};
    auto text = read.unescaped(written, 0, written.size());
    if (!is_escaped) return {.text = std::move(text), .is_marked = false};
    if (auto again = yaml::read_double_quoted(text))
      return {.text = std::move(again), .is_marked = false};
    note_syntax(string);
    return {.text = std::nullopt, .is_marked = true};
  }

  void note_syntax(const GoNode& string) {
    expansion_.may_change_structure = true;
    expansion_.problems.push_back(
        {.code = &code::env_yaml_syntax, .position = position_of(string)});
  }

  void note(const FindingInfo& code, const GoNode& string, std::string_view written,
            std::size_t reference) {
    const auto start = without_arguments(written.substr(reference));
    const auto ordinal = count_openings(written.substr(0, reference));
    expansion_.problems.push_back({.code = &code,
                                   .position = references_.position(string, ordinal, start),
                                   .reference = std::string(start)});
  }

  Effort& effort_;
  References references_;
  bool can_go_on_;  // there may be a "}" elsewhere
  EnvExpansion expansion_;
};

}  // namespace

EnvExpansion expand_env(yaml::GoDocument& document, std::string_view text, Effort& effort) {
  if (!may_change_when_expanded(text)) return {};
  const auto nodes = document.document().node_count();
  if (!effort.spend(steps_of(nodes * for_env_node), doing)) return {};
  Expander expander(text, effort);
  document.rewrite_strings(characters, [&](const GoNode& string, StringRole role) {
    return expander.expand(string, role);
  });
  return expander.take();
}

}  // namespace tempo_admission::tempo
