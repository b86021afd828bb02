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

// A key, a scalar, or the start of a document or of a list's item.
struct Untouched {
  std::size_t depth = 0;
  std::string written;
  bool has_value = false;  // of a key

  // A key may gain a value, as an empty `annotations:` does. One that loses it becomes a null,
  // which clears Tempo's defaults.
  [[nodiscard]] bool is_kept_as(const Untouched& after) const {
    return depth == after.depth && written == after.written && (after.has_value || !has_value);
  }
};

// `{a: ${B}}` is YAML only after Tempo has expanded it; `{a: $(B)}` is YAML as it is.
std::string with_plain_references(std::string text) {
  for (auto at = text.find("${"); at != std::string::npos; at = text.find("${", at)) {
    text[at + 1] = '(';
    at = text.find_first_of("{}\r\n", at);
    if (at != std::string::npos && text[at] == '}') text[at] = ')';
  }
  return text;
}

// Only the first one if a later one cannot be read: Tempo does not look at them.
std::optional<std::vector<yaml::Document>> documents_of(std::string_view text) {
  constexpr yaml::Limits limits{.max_bytes = 512U << 20, .max_nodes = 32'000'000};
  if (auto all = yaml::read_all(text, limits)) return *std::move(all);
  auto first = yaml::read(text, limits);
  if (!first) return std::nullopt;
  std::vector<yaml::Document> documents;
  documents.push_back(*std::move(first));
  return documents;
}

bool is_written_scalar(const yaml::Node& node) {
  return node.kind() == yaml::NodeKind::scalar && !node.is_alias();
}

bool is_left_out(const yaml::Node& node) {
  return is_written_scalar(node) && node.text().empty() && node.style() == yaml::ScalarStyle::plain;
}

// What decides the meaning of a node, apart from its children.
std::string written_form(const yaml::Node& node) {
  if (node.is_alias()) return '*' + std::string(node.anchor());
  const bool is_string = is_written_scalar(node) && node.style() != yaml::ScalarStyle::plain;
  return std::string(node.tag()) + (is_string ? '"' : ' ') + std::string(node.text());
}

// Exact for those in which an edit can be: literal blocks, and scalars on one line without escapes.
Position end_of_node(const yaml::Node& node) {
  const auto [line, column] = node.written_at();
  if (!is_written_scalar(node)) return {line, column + 1};
  const auto text = node.text();
  if (node.style() == yaml::ScalarStyle::literal) {
    const auto lines = std::ranges::count(text, '\n') + (text.ends_with('\n') ? 0 : 1);
    return {line + static_cast<std::uint32_t>(lines) + 1, 0};
  }
  return {line, column + code_points_in(text) + (node.style() == yaml::ScalarStyle::plain ? 0 : 2)};
}

class UntouchedReader {
 public:
  explicit UntouchedReader(const MarkedText& marked) : text_(with_plain_references(marked.text)) {
    const LineIndex lines(text_);
    for (const auto& [begin, end] : marked.edited)
      edited_.emplace_back(lines.position(begin), lines.position(end));
  }

  // nullopt if the text is not YAML. Call it once.
  std::optional<std::vector<Untouched>> read() {
    if (!add_text(text_, {}, 0)) return std::nullopt;
    return std::move(found_);
  }

 private:
  // The file, or a string in it.
  struct Source {
    LineIndex lines;
    yaml::TextOrigin origin;
  };

  bool add_text(std::string_view text, yaml::TextOrigin origin, std::size_t depth) {
    const auto documents = documents_of(text);
    if (!documents) return false;
    const Source source{LineIndex(text), std::move(origin)};
    for (const yaml::Document& document : *documents) {
      if (&document != &documents->front()) found_.push_back({depth, "---"});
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
      if (key && is_touched(key, source)) continue;
      if (key) found_.push_back({depth, ':' + written_form(key), !is_left_out(value)});
      if (!key && !is_touched(value, source)) found_.push_back({depth, "-"});
      add_node(value, source, depth + 1);
    }
  }

  void add_scalar(const yaml::Node& node, const Source& source, std::size_t depth) {
    if (is_left_out(node)) return;
    if (!is_touched(node, source)) return found_.push_back({depth, written_form(node)});
    // Only a string with a colon can hold keys.
    if (node.is_alias() || node.text().find(':') == std::string_view::npos) return;
    if (node.style() == yaml::ScalarStyle::plain) return;
    if (const auto origin = yaml::origin_of(node, source.lines))
      add_text(node.text(), yaml::within(source.origin, *origin), depth);
  }

  [[nodiscard]] bool is_touched(const yaml::Node& node, const Source& source) const {
    const auto in_file = [&](Position at) {
      return Position{at.line + source.origin.lines,
                      at.column == 0 ? 0 : at.column + source.origin.columns};
    };
    const auto edit =
        std::ranges::lower_bound(edited_, in_file(node.written_at()), {}, &Edited::second);
    return edit != edited_.end() && edit->first < in_file(end_of_node(node));
  }

  using Edited = std::pair<Position, Position>;

  std::string text_;
  std::vector<Edited> edited_;
  std::vector<Untouched> found_;
};

}  // namespace

bool have_same_untouched_values(const MarkedText& before, const MarkedText& after) {
  const auto old_values = UntouchedReader(before).read();
  const auto new_values = UntouchedReader(after).read();
  return old_values && new_values &&
         std::ranges::equal(*old_values, *new_values, &Untouched::is_kept_as);
}

}  // namespace tempo_admission::check
