#include "yaml/reading/tree_builder.hpp"

#include <algorithm>
#include <utility>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/yaml/limits.hpp"
#include "yaml/reading/fault.hpp"

namespace tempo_admission::yaml {
namespace {

constexpr std::string_view question_mark = "did not find expected ',' or '}'";

std::string_view view(const yaml_char_t* text) {
  return text != nullptr ? reinterpret_cast<const char*>(text) : "";
}

ScalarStyle style_of(yaml_scalar_style_t style) {
  switch (style) {
    case YAML_SINGLE_QUOTED_SCALAR_STYLE:
      return ScalarStyle::single_quoted;
    case YAML_DOUBLE_QUOTED_SCALAR_STYLE:
      return ScalarStyle::double_quoted;
    case YAML_LITERAL_SCALAR_STYLE:
      return ScalarStyle::literal;
    case YAML_FOLDED_SCALAR_STYLE:
      return ScalarStyle::folded;
    default:
      return ScalarStyle::plain;
  }
}

bool is_name_character(char c) {
  return is_letter_or_digit(c) || c == '_' || c == '-';
}

// Returns the offset after one anchor, tag, comment or space at `at`, or `at` for anything else.
std::size_t past_property(std::string_view text, std::size_t at) {
  std::size_t end = at;
  if (is_blank_or_break(text[at])) {
    while (end < text.size() && is_blank_or_break(text[end])) ++end;
  } else if (text[at] == '&') {
    ++end;
    while (end < text.size() && is_name_character(text[end])) ++end;
  } else if (text[at] == '!') {
    while (end < text.size() && !is_blank_or_break(text[end])) ++end;
  } else if (text[at] == '#') {
    end = std::min(text.find_first_of("\r\n", at), text.size());
  }
  return end;
}

std::size_t find_tag(std::string_view text, std::size_t start, std::size_t end) {
  while (start < end && text[start] != '!') {
    const std::size_t next = past_property(text, start);
    if (next == start) break;
    start = next;
  }
  return start;
}

}  // namespace

TreeBuilder::Outcome TreeBuilder::build(EventReader& reader) {
  built_ = {};
  built_.tree = std::make_unique<DocumentTree>();
  built_.tree->source = source_;
  assembler_.start(*built_.tree);
  anchor_names_.clear();
  anchors_.clear();
  while (const yaml_event_t* event = reader.next()) {
    if (event->type == YAML_STREAM_END_EVENT) return Outcome::end;
    if (event->type == YAML_DOCUMENT_END_EVENT) return Outcome::document;
    if (!handle(reader, *event)) return outcome_;
  }
  if (reader.effort().is_spent()) {
    const std::size_t offset = reader.scanned_offset();
    stop(too_costly(reader.effort(), position(offset)), offset);
    return outcome_;
  }
  if (!reader.fault()) return Outcome::end;
  if (const auto repair = repair_for(*reader.fault(), patched_text_.text, patched_text_.dialect))
    stop(*repair);
  else
    refuse(*reader.fault());
  return outcome_;
}

bool TreeBuilder::handle(EventReader& reader, const yaml_event_t& event) {
  switch (event.type) {
    case YAML_DOCUMENT_START_EVENT:
      return start_document(reader, event);
    case YAML_SCALAR_EVENT:
      return add_scalar(reader, event);
    case YAML_ALIAS_EVENT:
      return add_alias(reader, event);
    case YAML_SEQUENCE_START_EVENT: {
      const auto& data = event.data.sequence_start;
      return open_collection(RecordKind::sequence, data.style == YAML_FLOW_SEQUENCE_STYLE,
                             {reader.start_offset(), reader.end_offset(), data.anchor, data.tag});
    }
    case YAML_MAPPING_START_EVENT: {
      const auto& data = event.data.mapping_start;
      return open_collection(RecordKind::mapping, data.style == YAML_FLOW_MAPPING_STYLE,
                             {reader.start_offset(), reader.end_offset(), data.anchor, data.tag});
    }
    case YAML_SEQUENCE_END_EVENT:
    case YAML_MAPPING_END_EVENT:
      close_collection();
      return true;
    default:
      return true;
  }
}

bool TreeBuilder::start_document(EventReader& reader, const yaml_event_t& event) {
  const auto* version = event.data.document_start.version_directive;
  if (version == nullptr) return true;
  const std::size_t start = reader.start_offset();
  const std::size_t directive =
      std::min(patched_text_.text.find("%YAML", start), patched_text_.text.size());
  if (is_version_go_yaml_reads(patched_text_.text.substr(directive), version->minor)) return true;
  return refuse({incompatible, directive});
}

bool TreeBuilder::add_scalar(EventReader& reader, const yaml_event_t& event) {
  const auto& data = event.data.scalar;
  NodeProperties properties{reader.start_offset(), 0, data.anchor, data.tag};
  Record record{.style = style_of(data.style), .has_properties = properties.are_written()};
  if (record.has_properties) properties.end = reader.end_offset();
  const std::size_t content = content_of(properties);
  record.offset = static_cast<std::uint32_t>(content);
  if (!set_text(reader, event, record, content)) return false;
  if (!check_costs(record)) return false;
  assembler_.add(record);
  count_followed(1);
  std::optional<std::size_t> anchor;
  if (record.has_properties && !add_properties(properties, anchor)) return false;
  if (anchor) anchors_[*anchor].followed = 1;
  return true;
}

bool TreeBuilder::set_text(EventReader& reader, const yaml_event_t& event, Record& record,
                           std::size_t content) {
  const auto& data = event.data.scalar;
  const std::string_view value{reinterpret_cast<const char*>(data.value), data.length};
  const bool plain = record.style == ScalarStyle::plain;
  // go-yaml ends a plain scalar in a flow collection at a "?".
  if (plain && in_flow() && value.find('?', 1) != value.npos)
    return refuse({question_mark, patched_text_.text.find('?', content + 1)});
  const bool has_placeholder =
      patched_text_.placeholder && value.find(*patched_text_.placeholder) != std::string_view::npos;
  const std::size_t begin = std::min(plain ? content : content + 1, patched_text_.text.size());
  if (patched_text_.text.substr(begin, value.size()) == value && (plain || !has_placeholder)) {
    record.first = static_cast<std::uint32_t>(begin);
    record.count = static_cast<std::uint32_t>(value.size());
    return true;
  }
  if (record.style == ScalarStyle::double_quoted)
    if (const auto slash =
            escaped_slash(patched_text_.text.substr(content, reader.end_offset() - content)))
      return refuse({unknown_escape, content + *slash});
  own_text(record, value, has_placeholder);
  return true;
}

void TreeBuilder::own_text(Record& record, std::string_view value, bool has_placeholder) {
  std::string& owned = built_.tree->owned;
  record.first = static_cast<std::uint32_t>(owned.size());
  record.owned = true;
  owned += has_placeholder ? without_placeholders(value, *patched_text_.placeholder) : value;
  if (patched_text_.hides_byte_order_marks) show_byte_order_marks(owned, record.first);
  record.count = static_cast<std::uint32_t>(owned.size() - record.first);
}

bool TreeBuilder::add_alias(EventReader& reader, const yaml_event_t& event) {
  const auto offset = static_cast<std::uint32_t>(reader.start_offset());
  Record record{
      .offset = offset, .first = no_record, .kind = RecordKind::alias, .has_properties = true};
  std::uint64_t followed = 1;
  const std::string_view name = view(event.data.alias.anchor);
  const auto known = anchor_names_.find(name);
  if (known == anchor_names_.end()) {
    reader.charge_finding();
    // Does not quote the name: a credential may begin with '*'.
    built_.unknown_anchors.push_back(
        diagnostic(code::yaml_unknown_anchor, position(record.offset),
                   "unknown anchor: this alias must refer to one defined above it",
                   "define the anchor with '&', or quote the value if '*' is part of it"));
  } else {
    const Anchored& anchored = anchors_[known->second];
    record.first = anchored.record;
    followed += anchored.followed;
    if (anchored.followed == 0)
      built_.self_references.push_back(static_cast<std::uint32_t>(built_.tree->records.size()));
  }
  if (!check_costs(record)) return false;
  built_.tree->add_properties(assembler_.add(record), {}, name);
  count_followed(followed);
  return true;
}

TreeBuilder::Layout TreeBuilder::layout_of(RecordKind kind, bool flow,
                                           const NodeProperties& properties) const {
  const std::size_t token = properties.end > 0 ? properties.end - 1 : 0;
  const std::string_view last =
      patched_text_.text.substr(std::min(token, patched_text_.text.size()), 1);
  Layout layout{.content = properties.start};
  if (flow) {
    // "[a: b]" contains a mapping without brackets.
    layout.nests = properties.end > properties.start && (last == "{" || last == "[");
    if (properties.are_written() && layout.nests) layout.content = token;
    return layout;
  }
  // A list that is not indented more than its key does not open a block.
  layout.nests = kind == RecordKind::mapping || patched_text_.text.substr(properties.end, 1) == "-";
  if (properties.are_written()) layout.content = layout.nests ? properties.end : token;
  return layout;
}

bool TreeBuilder::open_collection(RecordKind kind, bool flow, const NodeProperties& properties) {
  const Layout layout = layout_of(kind, flow, properties);
  const auto offset = static_cast<std::uint32_t>(layout.content);
  const Record record{.offset = offset, .kind = kind, .has_properties = properties.are_written()};
  const std::size_t depth = layout.nests ? ++(flow ? flow_depth_ : block_depth_) : 0;
  if (depth > limits_.max_depth)
    return stop(
        too_deep(depth, position(layout.content),
                 "the file is nested deeper than " + std::to_string(limits_.max_depth) + " levels"),
        layout.content);
  Open open{.flow = flow, .nests = layout.nests};
  if (!check_costs(record)) return false;
  assembler_.open(record);
  if (record.has_properties && !add_properties(properties, open.anchor)) return false;
  open_.push_back(open);
  return true;
}

void TreeBuilder::close_collection() {
  const Open closed = open_.back();
  open_.pop_back();
  if (closed.nests) --(closed.flow ? flow_depth_ : block_depth_);
  assembler_.close();
  if (closed.anchor) anchors_[*closed.anchor].followed = closed.followed;
  count_followed(closed.followed);
}

void TreeBuilder::count_followed(std::uint64_t followed) {
  std::uint64_t& above = open_.empty() ? built_.nodes_followed : open_.back().followed;
  above = std::min<std::uint64_t>(above + followed, std::uint64_t{1} << 62U);
}

bool TreeBuilder::check_costs(const Record& record) {
  return ++nodes_ <= limits_.max_nodes ||
         stop(diagnostic(code::yaml_too_many_nodes, position(record.offset),
                         "the file has more than " + std::to_string(limits_.max_nodes) + " nodes"),
              record.offset);
}

bool TreeBuilder::add_properties(const NodeProperties& properties,
                                 std::optional<std::size_t>& anchor) {
  const auto record = static_cast<std::uint32_t>(built_.tree->records.size() - 1);
  built_.tree->add_properties(record, view(properties.tag), view(properties.anchor));
  if (properties.tag != nullptr && in_flow()) {
    const std::size_t tag = find_tag(patched_text_.text, properties.start, properties.end);
    if (const auto repair = repair_for_tag(patched_text_.text, tag)) return stop(*repair);
    if (const auto comma = comma_after_verbatim_tag(patched_text_.text, tag))
      return refuse({space_expected, *comma});
  }
  if (properties.anchor == nullptr) return true;
  anchor = anchors_.size();
  anchor_names_[std::string(view(properties.anchor))] = anchors_.size();
  anchors_.push_back({.record = record});
  return true;
}

std::size_t TreeBuilder::content_of(const NodeProperties& properties) const {
  std::size_t at = properties.start;
  if (!properties.are_written()) return at;
  // What follows the node has not been paid for, and may be one word as long as the file.
  const std::string_view text = patched_text_.text.substr(0, properties.end);
  while (at < text.size()) {
    const std::size_t next = past_property(text, at);
    if (next == at) break;
    at = next;
  }
  return at;
}

bool TreeBuilder::refuse(const ReaderFault& fault) {
  return stop(syntax_fault(fault, patched_text_.text, position(fault.offset)), fault.offset);
}

bool TreeBuilder::stop(Diagnostic fault, std::size_t offset) {
  fault_ = std::move(fault);
  fault_offset_ = offset;
  outcome_ = Outcome::fault;
  return false;
}

bool TreeBuilder::stop(Repair repair) {
  repair_ = repair;
  outcome_ = Outcome::repair;
  return false;
}

}  // namespace tempo_admission::yaml
