#include "check/fix/untouched_values.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/kinds.hpp"
#include "tempo_admission/yaml/limits.hpp"
#include "tempo_admission/yaml/text_origin.hpp"

namespace tempo_admission::check {
namespace {

// A token that no edit touches: a key, a scalar, or the start of a document or of a list item.
struct TokenUntouchedByEdits {
  std::size_t depth = 0;
  std::string spelling;
  bool has_value = false;  // only used for keys

  // Returns true if `after` is the same token. A key may gain a value, as an empty `annotations:`
  // does. It must not lose its value, because the resulting null would clear Tempo's defaults.
  [[nodiscard]] bool is_preserved_in(const TokenUntouchedByEdits& after) const {
    return depth == after.depth && spelling == after.spelling && (after.has_value || !has_value);
  }
};

// Replaces each `${B}` with `$(B)`, so that the file can be parsed. For example, `{a: ${B}}` is not
// valid YAML until Tempo has expanded the variable.
std::string mask_variable_braces(std::string text) {
  for (auto offset = text.find("${"); offset != std::string::npos;
       offset = text.find("${", offset)) {
    text[offset + 1] = '(';
    offset = text.find_first_of("{}\r\n", offset);
    if (offset != std::string::npos && text[offset] == '}') text[offset] = ')';
  }
  return text;
}

// Parses all YAML documents. If a later document is invalid, returns only the first one, because
// Tempo ignores the others. Returns nullopt if the first one is invalid.
std::optional<std::vector<yaml::Document>> parse_yaml_documents(std::string_view text) {
  constexpr yaml::Limits limits{.max_bytes = 512U << 20, .max_nodes = 32'000'000};
  if (auto all_documents = yaml::read_all(text, limits)) return *std::move(all_documents);
  auto first = yaml::read(text, limits);
  if (!first) return std::nullopt;
  std::vector<yaml::Document> documents;
  documents.push_back(*std::move(first));
  return documents;
}

bool is_non_alias_scalar(const yaml::Node& node) {
  return node.kind() == yaml::NodeKind::scalar && !node.is_alias();
}

bool is_omitted_value(const yaml::Node& node) {
  return is_non_alias_scalar(node) && node.text().empty() &&
         node.style() == yaml::ScalarStyle::plain;
}

// Returns a string with everything that determines the node's meaning, except its children.
std::string node_signature(const yaml::Node& node) {
  if (node.is_alias()) return '*' + std::string(node.anchor());
  const bool is_string = is_non_alias_scalar(node) && node.style() != yaml::ScalarStyle::plain;
  return std::string(node.tag()) + (is_string ? '"' : ' ') + std::string(node.text());
}

// Returns the position just past the node. It is exact only for the nodes that can be edited:
// literal blocks, and single-line scalars without escape sequences.
Position end_of_node(const yaml::Node& node) {
  const auto [line, column] = node.written_at();
  if (!is_non_alias_scalar(node)) return {line, column + 1};
  const auto text = node.text();
  if (node.style() == yaml::ScalarStyle::literal) {
    const auto lines = std::ranges::count(text, '\n') + (text.ends_with('\n') ? 0 : 1);
    return {line + static_cast<std::uint32_t>(lines) + 1, 0};
  }
  return {line, column + code_points_in(text) + (node.style() == yaml::ScalarStyle::plain ? 0 : 2)};
}

class UntouchedTokenReader {
 public:
  explicit UntouchedTokenReader(const MarkedText& marked)
      : text_(mask_variable_braces(marked.text)) {
    const LineIndex lines(text_);
    for (const auto& [begin, end] : marked.edited)
      edited_.emplace_back(lines.position(begin), lines.position(end));
  }

  // Returns the untouched tokens, or nullopt if the file is not valid YAML. Call it only once.
  std::optional<std::vector<TokenUntouchedByEdits>> read() {
    if (!add_text(text_, {}, 0)) return std::nullopt;
    return std::move(tokens_);
  }

 private:
  // The YAML that is being read: the file itself, or a string that is embedded in it.
  struct Source {
    LineIndex lines;
    yaml::TextOrigin origin;
  };

  bool add_text(std::string_view text, yaml::TextOrigin origin, std::size_t depth) {
    const auto documents = parse_yaml_documents(text);
    if (!documents) return false;
    const Source source{LineIndex(text), std::move(origin)};
    for (const yaml::Document& document : *documents) {
      if (&document != &documents->front()) tokens_.push_back({depth, "---"});
      if (document.root()) add_node(document.root(), source, depth);
    }
    return true;
  }

  void add_node(const yaml::Node& node, const Source& source, std::size_t depth) {
    if (node.is_alias() || node.kind() == yaml::NodeKind::scalar)
      return add_scalar(node, source, depth);
    for (std::size_t i = 0; i < node.size(); ++i) {
      const auto [key, value] = node.kind() == yaml::NodeKind::mapping
                                    ? node.entry(i)
                                    : yaml::Entry{.key = {}, .value = node.item(i)};
      if (key && overlaps_edited_range(key, source)) continue;
      if (key) tokens_.push_back({depth, ':' + node_signature(key), !is_omitted_value(value)});
      if (!key && !overlaps_edited_range(value, source)) tokens_.push_back({depth, "-"});
      add_node(value, source, depth + 1);
    }
  }

  void add_scalar(const yaml::Node& node, const Source& source, std::size_t depth) {
    if (is_omitted_value(node)) return;
    if (!overlaps_edited_range(node, source))
      return tokens_.push_back({depth, node_signature(node)});
    // Only a string with a colon can hold keys.
    if (node.is_alias() || node.text().find(':') == std::string_view::npos) return;
    if (node.style() == yaml::ScalarStyle::plain) return;
    if (const auto origin = yaml::origin_of(node, source.lines))
      add_text(node.text(), yaml::within(source.origin, *origin), depth);
  }

  [[nodiscard]] bool overlaps_edited_range(const yaml::Node& node, const Source& source) const {
    const auto to_file_position = [&](Position position) {
      return Position{position.line + source.origin.lines,
                      position.column == 0 ? 0 : position.column + source.origin.columns};
    };
    const auto edit = std::ranges::lower_bound(edited_, to_file_position(node.written_at()), {},
                                               &EditedRange::second);
    return edit != edited_.end() && edit->first < to_file_position(end_of_node(node));
  }

  using EditedRange = std::pair<Position, Position>;

  std::string text_;
  std::vector<EditedRange> edited_;
  std::vector<TokenUntouchedByEdits> tokens_;
};

}  // namespace

bool have_same_untouched_values(const MarkedText& before, const MarkedText& after) {
  const auto old_values = UntouchedTokenReader(before).read();
  const auto new_values = UntouchedTokenReader(after).read();
  return old_values && new_values &&
         std::ranges::equal(*old_values, *new_values, &TokenUntouchedByEdits::is_preserved_in);
}

}  // namespace tempo_admission::check
