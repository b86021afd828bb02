#include "tempo/config/config_text.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "tempo/env/env_findings.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/expansion_syntax.hpp"

namespace tempo_admission::tempo {
namespace {

// Stand-ins are private-use characters: neighbours have different ones.
constexpr char32_t first_mark = 0xE000;
constexpr std::size_t mark_count = 6400;
constexpr std::string_view first_bytes = "\xEE\xEF";

// An argument with a line break or an open quote may end up as syntax for what follows.
bool may_be_syntax(std::string_view reference) {
  constexpr std::array<std::string_view, 5> breaks = {"\n", "\r", "\u0085", "\u2028", "\u2029"};
  for (const auto line_break : breaks)
    if (reference.find(line_break) != std::string_view::npos) return true;
  constexpr std::array quotes = {'"', '\''};
  return std::any_of(quotes.begin(), quotes.end(), [&](char quote) {
    return std::count(reference.begin(), reference.end(), quote) % 2 != 0;
  });
}

bool is_in_comment(const LineIndex& lines, Position position) {
  const auto line = lines.line(position.line);
  const auto before =
      line.substr(0, line.size() - skip_code_points(line, position.column - 1).size());
  return before.starts_with('#') || before.find(" #") != std::string_view::npos;
}

// Calls `visit` with each scalar where it is written.
template <class Visit>
void for_each_scalar(yaml::GoNode root, const Visit& visit) {
  struct Visited {
    yaml::GoNode node;
    ScalarPlace place;
  };
  std::vector<Visited> open = {{root, ScalarPlace::block}};
  while (!open.empty()) {
    auto [node, place] = open.back();
    open.pop_back();
    if (node.is_alias()) continue;
    if (node.kind() == yaml::NodeKind::scalar) {
      visit(node, place);
      continue;
    }
    const auto written = node.source().text_from();
    if (written.starts_with('{') || written.starts_with('[')) place = ScalarPlace::flow;
    const bool is_mapping = node.kind() == yaml::NodeKind::mapping;
    for (std::size_t i = 0; i < node.size(); ++i) {
      if (is_mapping) open.push_back({node.entry(i).key, place});
      open.push_back({is_mapping ? node.entry(i).value : node.item(i), place});
    }
  }
}

// What may take the place of the reference, or of a part of it: see ScalarPiece.
template <class Output>
std::vector<Output> outputs_of(const EnvTemplate& read, const std::vector<bool>& can_appear,
                               std::size_t reference, std::string_view text) {
  using From = ScalarPiece::From;
  std::vector<Output> found = {{From::part, {}}};
  const bool has_default = !read.parts[reference].function.starts_with('/');
  for (auto i = reference + 1; i < read.parts.size(); ++i) {
    const auto& part = read.parts[i];
    if (part.parent == EnvPart::no_parent) break;
    if (part.is_reference || !can_appear[i]) continue;
    const bool is_default = has_default && part.parent == reference;
    found.push_back({is_default ? From::default_value : From::part,
                     read.unescaped(text, part.begin, part.end)});
  }
  return found;
}

}  // namespace

ConfigText::ConfigText(std::string_view original, const ConfigSettings& settings, Report& report)
    : original_(original) {
  if (!settings.expand_env) return;
  // envsubst drops what follows a zero byte, even if the file has no variable.
  if (!may_change_when_expanded(original) && original.find('\0') == std::string_view::npos) return;
  auto read = read_env_template(original, *settings.yaml.effort);
  if (!read) {
    text_.emplace();
    return;
  }
  const LineIndex lines(original);
  if (read->fault) {
    refuse(*read->fault, lines, report);
    return;
  }
  report_crashes(*read, lines, report);
  read->keep_literal_references(original);
  replace(*read, lines, report);
}

void ConfigText::refuse(const EnvFault& fault, const LineIndex& lines, Report& report) {
  const auto position = lines.position(fault.reference);
  EnvProblem problem{.code = &code::env_bad_reference,
                     .position = position,
                     .reference = std::string(without_arguments(original_.substr(fault.reference))),
                     .is_in_comment = is_in_comment(lines, position)};
  if (!fault.is_at_end) {
    const auto rest = original_.substr(fault.offset);
    problem.next = rest.substr(0, first_code_point(rest).length);
  }
  report_env_problem(problem, report);
  text_.emplace();
}

void ConfigText::report_crashes(const EnvTemplate& read, const LineIndex& lines,
                                Report& report) const {
  for (std::size_t i = 0; i < read.parts.size(); ++i) {
    const auto& part = read.parts[i];
    if (!part.is_reference || env_crash(read, i, original_) == EnvCrash::never) continue;
    report_env_problem({.code = &code::env_negative_length,
                        .position = lines.position(part.begin),
                        .reference = std::string(without_arguments(original_.substr(part.begin)))},
                       report);
  }
}

void ConfigText::replace(const EnvTemplate& read, const LineIndex& lines, Report& report) {
  text_.emplace();
  const auto can_appear = outputs(read);
  for (std::size_t i = 0; i < read.parts.size(); ++i) {
    const auto& part = read.parts[i];
    if (part.parent != EnvPart::no_parent) continue;
    if (!part.is_reference) {
      *text_ += read.unescaped(original_, part.begin, part.end);
      for (auto at = std::lower_bound(read.eaten.begin(), read.eaten.end(), part.begin);
           at != read.eaten.end() && *at < part.end; ++at)
        eaten_.push_back(lines.position(*at));
      continue;
    }
    const auto reference = original_.substr(part.begin, part.end - part.begin);
    if (may_be_syntax(reference) || references_.size() == mark_count) {
      unknown_from_ = lines.position(part.begin);
      report_env_problem({.code = &code::env_yaml_syntax, .position = *unknown_from_}, report);
      text_.emplace();
      return;
    }
    const auto length = code_points_in(reference);
    const auto mark = static_cast<char32_t>(first_mark + references_.size());
    for (std::size_t n = 0; n < length; ++n) append_utf8(*text_, mark);
    references_.push_back({reference, length, outputs_of<Output>(read, can_appear, i, original_)});
  }
}

// The reference that a run of one character stands for; nullptr if it is the user's own text.
const ConfigText::Reference* ConfigText::reference_of(char32_t character, std::size_t run) const {
  if (character < first_mark || character - first_mark >= references_.size()) return nullptr;
  const auto& reference = references_[character - first_mark];
  return reference.length == run ? &reference : nullptr;
}

// A run of one character.
ConfigText::Piece ConfigText::take_piece(std::string_view& string) const {
  const auto point = first_code_point(string);
  const auto character = string.substr(0, point.length);
  std::size_t run = 0;
  std::size_t bytes = 0;
  for (; string.substr(bytes).starts_with(character); ++run) bytes += character.size();
  const Piece piece{.text = string.substr(0, bytes),
                    .reference = point.valid ? reference_of(point.value, run) : nullptr};
  string.remove_prefix(bytes);
  return piece;
}

std::optional<std::string> ConfigText::with_references(std::string_view string) const {
  std::string whole;
  bool has_reference = false;
  while (!string.empty()) {
    const auto [text, reference] = take_piece(string);
    whole += reference != nullptr ? reference->written : text;
    has_reference = has_reference || reference != nullptr;
  }
  return has_reference ? std::optional(std::move(whole)) : std::nullopt;
}

bool ConfigText::may_leave(yaml::GoNode scalar, ScalarPlace place) const {
  auto string = scalar.as_string();
  std::vector<ScalarPiece> pieces;
  while (!string.empty()) {
    const auto [text, reference] = take_piece(string);
    if (reference != nullptr) {
      for (const auto& output : reference->outputs) pieces.push_back({output.from, output.text});
    } else if (!pieces.empty() && pieces.back().from == ScalarPiece::From::file) {
      auto& written = pieces.back().text;
      written = {written.data(), written.size() + text.size()};
    } else {
      pieces.push_back({ScalarPiece::From::file, text});
    }
  }
  return may_leave_scalar(pieces, scalar.source().style(), place);
}

std::vector<yaml::GoNode> ConfigText::mark_references(yaml::GoDocument& document) const {
  std::vector<yaml::GoNode> leaving;
  if (references_.empty() || !document.root()) return leaving;
  for_each_scalar(document.root(), [&](yaml::GoNode scalar, ScalarPlace place) {
    if (scalar.as_string().find_first_of(first_bytes) != std::string_view::npos &&
        may_leave(scalar, place))
      leaving.push_back(scalar);
  });
  document.rewrite_strings(first_bytes, [&](const yaml::GoNode& string, yaml::StringRole) {
    auto whole = with_references(string.as_string());
    const bool is_marked = whole.has_value();
    return yaml::Rewritten{.text = std::move(whole), .is_marked = is_marked};
  });
  return leaving;
}

// The k-th character that a line lost was before column `its column - k` of what is left.
Position ConfigText::in_original(Position position) const {
  const auto first = std::lower_bound(eaten_.begin(), eaten_.end(), Position{position.line, 0});
  const auto last = std::lower_bound(first, eaten_.end(), Position{position.line + 1, 0});
  const auto lost = std::partition_point(first, last, [&](const Position& eaten) {
    return eaten.column <= position.column + static_cast<std::uint32_t>(&eaten - &*first);
  });
  position.column += static_cast<std::uint32_t>(lost - first);
  return position;
}

void ConfigText::relocate(Diagnostics& diagnostics) const {
  for (auto& diagnostic : diagnostics) {
    const auto& position = diagnostic.position;
    const auto lost = std::lower_bound(eaten_.begin(), eaten_.end(), Position{position.line, 0});
    if (lost == eaten_.end() || lost->line != position.line) continue;
    diagnostic.edits.clear();
    diagnostic.position = in_original(position);
  }
}

}  // namespace tempo_admission::tempo
