#include "tempo_admission/helm/texts.hpp"

#include <iterator>
#include <string>
#include <utility>

#include <algorithm>
#include <variant>
#include "tempo_admission/base/base64.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/yaml/limits.hpp"
#include "tempo_admission/yaml/node_count.hpp"

namespace tempo_admission::helm {
namespace {

using yaml::Member;
using yaml::NodeKind;
using yaml::Value;
using Values = std::vector<Value>;

// Dumps of a cluster can be handed in, too.
constexpr std::size_t max_file_bytes = 256U << 20;
constexpr std::size_t max_file_nodes = 16'000'000;
constexpr int max_depth = 4;  // of strings in strings

bool has_text(const Value& value, std::string_view key) {
  const Value* found = find_member(value, key);
  return found != nullptr && std::holds_alternative<std::string>(found->scalar);
}

// Removes the first document from the text. As Helm 4 and kubectl do, whatever the lines mean: what
// follows "..." belongs to the document, and is never read.
std::string_view take_document(std::string_view& text) {
  constexpr std::string_view start = "\n---";
  std::size_t end = text.find(start);
  while (end != text.npos && text.substr(end + start.size(), 1).find_first_not_of(all_blanks) == 0)
    end = text.find(start, end + 1);
  const auto document = text.substr(0, end == std::string_view::npos ? end : end + 1);
  text.remove_prefix(document.size());
  return document;
}

void merge_into(Value& base, Values layers) {
  std::map<std::string, std::size_t> index;
  for (std::size_t i = 0; i < base.members.size(); ++i) index.emplace(base.members[i].key, i);
  std::map<std::size_t, Values> layers_of_members;
  for (Value& layer : layers) {
    for (Member& member : layer.members) {
      const auto [entry, is_new] = index.try_emplace(member.key, base.members.size());
      const std::size_t at = entry->second;
      if (is_new) {
        base.members.push_back(std::move(member));
      } else if (base.members[at].value.kind == NodeKind::mapping &&
                 member.value.kind == NodeKind::mapping) {
        std::ranges::move(member.lost, std::back_inserter(base.members[at].lost));
        layers_of_members[at].push_back(std::move(member.value));
      } else {
        base.members[at] = std::move(member);
        layers_of_members.erase(at);
      }
    }
  }
  for (auto& [at, own] : layers_of_members) merge_into(base.members[at].value, std::move(own));
}

// The documents of one text.
struct Documents {
  Values objects = {};
  Values layers = {};                    // the others
  std::optional<Position> ignored = {};  // by Helm 3
  bool is_first = true;                  // no document was there yet

  void add(Value value, Position start) {
    if (is_object(value)) return objects.push_back(std::move(value));
    if (is_null(value)) return;
    if (!is_first && !ignored) ignored = start;
    layers.push_back(std::move(value));
  }
};

}  // namespace

bool is_object(const Value& value) {
  return has_text(value, "apiVersion") && has_text(value, "kind");
}

bool is_null(const Value& value) {
  return value.kind == NodeKind::scalar && std::holds_alternative<yaml::Null>(value.scalar);
}

std::vector<const Value*> objects_in(const Value& object) {
  const Value* items = find_member(object, "items");
  if (items == nullptr || !text_at(object, "kind").ends_with("List")) return {&object};
  std::vector<const Value*> objects;
  for (const Value& item : items->items)
    std::ranges::copy(objects_in(item), std::back_inserter(objects));
  return objects;
}

const Value* find_path(const Value& value, std::string_view path) {
  const Value* at = &value;
  while (at != nullptr && !path.empty()) {
    const auto key = path.substr(0, path.find('.'));
    path.remove_prefix(std::min(key.size() + 1, path.size()));
    at = find_member(*at, key);
  }
  return at;
}

std::string text_at(const Value& value, std::string_view path) {
  const Value* at = find_path(value, path);
  if (at == nullptr || at->kind != NodeKind::scalar || is_null(*at)) return {};
  if (at->source) return std::string(at->source.text());
  const auto* made = std::get_if<std::string>(&at->scalar);
  return made == nullptr ? "" : *made;
}

std::span<const Value> items_at(const Value& value, std::string_view path) {
  const Value* list = find_path(value, path);
  return list == nullptr ? std::span<const Value>() : list->items;
}

std::span<const Member> members_at(const Value& value, std::string_view path) {
  const Value* mapping = find_path(value, path);
  return mapping == nullptr ? std::span<const Member>() : mapping->members;
}

bool has_any_path(const Value& value, Words paths) {
  return std::ranges::any_of(paths, [&](auto path) { return find_path(value, path) != nullptr; });
}

std::string label_at(const Value& object, std::string_view label) {
  const Value* labels = find_path(object, "metadata.labels");
  const Value* value = labels == nullptr ? nullptr : find_member(*labels, label);
  return value == nullptr ? std::string() : text_at(*value, "");
}

bool has_template(std::string_view text) {
  while (!text.empty()) {
    auto line = take_line(text);
    line = line.substr(0, line.starts_with('#') ? 0 : line.find(" #"));
    if (has_any_word(line, {"{{", "{%", "%{ ", "%{~"})) return true;
  }
  return false;
}

Value merge(Values layers) {
  if (layers.empty()) return {};
  const auto other = std::ranges::find_if(
      layers, [](const Value& layer) { return layer.kind != NodeKind::mapping; });
  if (other != layers.end()) return std::move(*other);
  Value base = std::move(layers.front());
  layers.erase(layers.begin());
  merge_into(base, std::move(layers));
  return base;
}

Texts::Text::Text(std::string_view content, Source written, Effort* effort)
    : lines(content),
      source(std::move(written)),
      document(yaml::read_as_go_v2(
          content, {.max_bytes = max_file_bytes, .max_nodes = max_file_nodes, .effort = effort})) {}

Result<Values, Diagnostic> Texts::read(std::string_view text, const yaml::TextOrigin& origin) {
  return read_documents(text, {.origin = origin});
}

Result<Values, Diagnostic> Texts::read_inside(const Value& string, Packing packing) {
  const Source& outer = texts_[string.text].source;
  if (outer.depth == max_depth)
    return tl::unexpected(diagnostic(
        code::yaml_too_deep, place(string.source, string.text),
        "YAML is nested in more than " + std::to_string(max_depth) + " levels of strings"));
  Source source{.start = place(string.source, string.text), .depth = outer.depth + 1};
  std::string_view content = string.source.text();
  if (packing == Packing::base64) {
    // What is not base64 is refused by the API server.
    content = unpacked_.emplace_back(decode_base64(content).value_or(""));
  } else {
    source.origin = origin_of(string);
  }
  return read_documents(content, source).map_error([&source](Diagnostic why) {
    if (why.position.known()) why.position = source.in_file(why.position);
    return why;
  });
}

Value Texts::read_made(std::string text, Position start) {
  return read_document(unpacked_.emplace_back(std::move(text)), {.start = start}).value_or(Value());
}

Value Texts::read_parameter(std::string text, Position start) {
  return read_document(unpacked_.emplace_back(std::move(text)),
                       {.start = start, .is_parameter = true})
      .value_or(Value());
}

bool Texts::is_parameter(const Value& value) const {
  return value.source && texts_.at(value.text).source.is_parameter;
}

Result<Values, Diagnostic> Texts::read_documents(std::string_view content, const Source& source) {
  if (auto refusal = yaml::refusal_by_count(content, max_file_nodes))
    return tl::unexpected(*std::move(refusal));
  Documents documents;
  std::uint32_t lines = 0;  // before the document
  do {
    const std::string_view document = take_document(content);
    Source own = source;
    if (own.origin) own.origin->lines += lines;
    auto value = read_document(document, std::move(own));
    if (!value) {
      if (value.error().position.known()) value.error().position.line += lines;
      return tl::unexpected(std::move(value.error()));
    }
    const Text& text = texts_.back();
    documents.add(*std::move(value), text.source.in_file({1, 1}));
    lines += text.lines.line_count() - 1;
    if (text.document.document().root() || document.starts_with("---")) documents.is_first = false;
  } while (!content.empty());
  auto& [values, layers, ignored, is_first] = documents;
  Value merged = merge(std::move(layers));
  if (ignored) ignored_.emplace(merged.text, *ignored);
  if (!is_null(merged) || values.empty()) values.push_back(std::move(merged));
  return std::move(values);
}

Result<Value, Diagnostic> Texts::read_document(std::string_view content, Source source) {
  constexpr std::uint64_t for_document = 10'000;  // instructions, even for an empty one
  constexpr std::uint64_t for_byte = 20;          // to index and split its lines
  if (effort_ != nullptr &&
      !effort_->spend(steps_of(for_document + for_byte * content.size()), "reading YAML"))
    return tl::unexpected(yaml::too_costly(*effort_, {}));
  const auto number = static_cast<std::uint32_t>(texts_.size());
  const auto& document = texts_.emplace_back(content, std::move(source), effort_).document;
  if (document.outcome() != yaml::GoOutcome::accepted)
    return tl::unexpected(document.diagnostics().front());
  const yaml::Node root = document.document().root();  // an empty document has none
  return root ? yaml::to_value(root, {.effort = effort_}, number)
              : Value{.members = {}, .text = number};
}

std::optional<Position> Texts::ignored_document(const Value& values) const {
  const auto found = ignored_.find(values.text);
  return found == ignored_.end() ? std::nullopt : std::optional(found->second);
}

Position Texts::place(const yaml::Node& node, std::uint32_t text) const {
  return texts_[text].source.in_file(node.written_at());
}

std::optional<Texts::Editable> Texts::editable(std::uint32_t text) const {
  const Text& own = texts_[text];
  if (!own.source.origin || own.source.origin->is_quoted) return std::nullopt;
  return Editable{
      .lines = own.lines, .document = own.document.document(), .origin = *own.source.origin};
}

std::optional<yaml::TextOrigin> Texts::origin_of(const Value& string) const {
  const Text& outer = texts_[string.text];
  auto inner = yaml::origin_of(string.source, outer.lines);
  if (!inner || !outer.source.origin) return std::nullopt;
  return within(*outer.source.origin, *std::move(inner));
}

}  // namespace tempo_admission::helm
