#include "yaml/reading/read_stream.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/yaml/limits.hpp"
#include "yaml/reading/fault.hpp"

namespace tempo_admission::yaml {
namespace {

// go-yaml decodes its input in blocks of this size and rejects a whole block for one character.
constexpr std::size_t go_yaml_block = 512;

// Instructions per byte: its encoding, line index, and the plain reader.
constexpr std::uint64_t for_plain_byte = 20;
// In addition to the event reader's price. Tags and colons cost more than that, which adds up only
// in a text that is read again after each of many repairs.
constexpr std::uint64_t for_byte_read_again = 25;

// How many bytes of UTF-8 go-yaml has decoded by the time it needs the byte at `needed`.
std::size_t decoded_by(std::string_view raw, std::size_t needed) {
  std::size_t end = 0;
  while (end <= needed && end < raw.size()) {
    end = std::min(end + go_yaml_block, raw.size());
    std::size_t start = end;
    while (start > 0 && start < raw.size() &&
           (static_cast<unsigned char>(raw[start]) & 0xC0) == 0x80 && end - start < 4) {
      --start;
    }
    end = start;
  }
  return end;
}

class StreamReading {
 public:
  StreamReading(std::string_view raw, const Limits& limits, Wanted wanted, Dialect dialect,
                Effort& effort)
      : raw_(raw), limits_(limits), wanted_(wanted), effort_(effort) {
    patched_text_.dialect = dialect;
  }

  StreamRead run();

 private:
  // Returns true when reading has finished, with or without an error; false to read the repaired
  // text again.
  bool attempt();
  void take_fault(TreeBuilder& builder);
  // `scanned`: how far the text was scanned before it was looked ahead.
  bool finish_first(const LookAhead& ahead, std::size_t scanned);
  bool is_marked_twice_wrongly();
  void take_lone_root(const LoneRoot& root);
  bool finish_lone_root();
  bool apply(const Repair& repair, std::size_t scanned);
  void copy_text();
  [[nodiscard]] bool go_yaml_meets_unreadable(std::size_t end) const;
  [[nodiscard]] Diagnostic unreadable() const;
  [[nodiscard]] Position position(std::size_t at) const {
    return result_.source->lines.position(at);
  }
  void add_document(std::unique_ptr<DocumentTree> tree);

  std::string_view raw_;
  Limits limits_;
  Wanted wanted_;
  Effort& effort_;
  StreamRead result_;
  PatchedText patched_text_;
  std::string patched_;
  std::optional<LoneRoot> lone_root_;
};

StreamRead StreamReading::run() {
  constexpr std::size_t addressable = std::size_t{1} << 31U;
  if (raw_.size() > std::min(limits_.max_bytes, addressable)) {
    result_.fault = diagnostic(code::yaml_too_large, {},
                               "the file has " + std::to_string(raw_.size()) +
                                   " bytes; the limit is " + std::to_string(limits_.max_bytes));
    return std::move(result_);
  }
  if (!effort_.spend(steps_of(raw_.size() * for_plain_byte), "reading the YAML")) {
    result_.fault = too_costly(effort_, {});
    return std::move(result_);
  }
  result_.source = std::make_shared<const Source>(raw_);
  patched_text_.text = result_.source->text.text();
  if (auto tree = read_plain_text(result_.source, limits_)) {
    add_document(std::move(tree));
    return std::move(result_);
  }
  if (result_.source->text.has_inner_byte_order_mark()) {
    copy_text();
    hide_byte_order_marks(patched_);
    if (patched_text_.dialect == Dialect::go_yaml_v3 && is_marked_twice_wrongly())
      return std::move(result_);
    patched_text_.hides_byte_order_marks = true;
  }
  const bool is_v3 = patched_text_.dialect == Dialect::go_yaml_v3;
  if (is_v3 && wanted_ == Wanted::first_document) lone_root_ = lone_root(patched_text_.text);
  if (lone_root_) take_lone_root(*lone_root_);
  while (!(lone_root_ ? finish_lone_root() : attempt())) result_.documents.clear();
  return std::move(result_);
}

// For one without aliases.
void StreamReading::add_document(std::unique_ptr<DocumentTree> tree) {
  const std::size_t nodes = tree->records.size();
  result_.documents.push_back({std::move(tree), {}, {}, nodes});
}

bool StreamReading::is_marked_twice_wrongly() {
  if (!patched_.starts_with("\xEF\xBB\xBF")) return false;
  const auto fault = skip_first_columns(patched_, effort_);
  if (!fault) return false;
  result_.fault = diagnostic(code::yaml_syntax, position(*fault),
                             "after two byte order marks, go-yaml expects a key here",
                             "remove the byte order marks at the start of the file");
  return true;
}

bool StreamReading::attempt() {
  EventReader reader(patched_text_.text, result_.source->text.is_ascii(), effort_);
  TreeBuilder builder(result_.source, patched_text_, limits_);
  while (true) {
    switch (builder.build(reader)) {
      case TreeBuilder::Outcome::repair:
        if (apply(builder.repair(), reader.scanned_offset())) return false;
        result_.fault = diagnostic(code::yaml_too_costly, position(builder.repair().offset),
                                   "the file uses too many different characters to be read here");
        return true;
      case TreeBuilder::Outcome::fault:
        take_fault(builder);
        return true;
      case TreeBuilder::Outcome::end:
        if (result_.source->text.unreadable()) result_.fault = unreadable();
        return true;
      case TreeBuilder::Outcome::document:
        result_.documents.push_back(builder.take());
        if (wanted_ == Wanted::first_document) {
          const auto scanned = reader.scanned_offset();
          return finish_first(reader.look_ahead(), scanned);
        }
        if (result_.documents.size() > 1) {
          result_.documents[result_.documents.size() - 2].tree->more_documents = true;
        }
    }
  }
}

void StreamReading::take_fault(TreeBuilder& builder) {
  // A text cut at an unreadable character often ends in the middle of a construct.
  const bool at_end = builder.fault_offset() + 1 >= patched_text_.text.size();
  const bool cut = result_.source->text.unreadable().has_value() && at_end && !effort_.is_spent();
  result_.fault = cut ? unreadable() : builder.fault();
  result_.before_fault = builder.take().unknown_anchors;
}

// Puts a tag in its place, after which no block collection may begin either.
void StreamReading::take_lone_root(const LoneRoot& root) {
  copy_text();
  patched_.replace(root.begin, root.length, root.length, ' ');
  patched_[root.begin] = '!';
}

bool StreamReading::finish_lone_root() {
  auto tree = std::make_unique<DocumentTree>();
  tree->source = result_.source;
  tree->records = {
      {.offset = static_cast<std::uint32_t>(lone_root_->begin), .kind = RecordKind::mapping}};
  add_document(std::move(tree));
  EventReader reader(patched_text_.text, result_.source->text.is_ascii(), effort_);
  // The start of the stream, the "---", and the tag in the root's place.
  const auto scanned = reader.scanned_offset();
  return finish_first(reader.look_ahead(lone_root_->is_marked ? 3 : 2), scanned);
}

bool StreamReading::finish_first(const LookAhead& ahead, std::size_t scanned) {
  result_.documents.back().tree->more_documents = ahead.more_documents;
  if (effort_.is_spent()) {
    result_.fault = too_costly(effort_, position(ahead.end));
  } else if (patched_text_.dialect == Dialect::go_yaml_v2) {  // which has not looked further
    if (go_yaml_meets_unreadable(scanned)) result_.fault = unreadable();
  } else if (ahead.tag && apply(*repair_for_tag(patched_text_.text, *ahead.tag), ahead.end)) {
    return false;
  } else if (ahead.fault) {
    const auto repair = repair_for(*ahead.fault, patched_text_.text);
    if (repair && apply(*repair, ahead.end)) return false;
    result_.fault = syntax_fault(*ahead.fault, patched_text_.text, position(ahead.fault->offset));
  } else if (go_yaml_meets_unreadable(ahead.end)) {
    result_.fault = unreadable();
  }
  return true;
}

// Returns false if no character is free to serve as the placeholder. The `scanned` bytes will be
// read again.
bool StreamReading::apply(const Repair& repair, std::size_t scanned) {
  char with = repair.with == Repair::With::semicolon ? ';' : ' ';
  if (repair.with == Repair::With::placeholder) {
    if (!patched_text_.placeholder)
      patched_text_.placeholder = find_placeholder(patched_text_.text);
    if (!patched_text_.placeholder) return false;
    with = *patched_text_.placeholder;
  }
  // If this is refused, the next attempt ends at once and says so.
  (void)effort_.spend(steps_of(scanned * for_byte_read_again), "reading the YAML");
  copy_text();
  for (std::size_t at = repair.offset; at < repair.offset + repair.length; ++at)
    if (repair.with != Repair::With::space || patched_[at] == '\t') patched_[at] = with;
  return true;
}

void StreamReading::copy_text() {
  if (!patched_.empty()) return;
  patched_ = patched_text_.text;
  patched_text_.text = patched_;
}

bool StreamReading::go_yaml_meets_unreadable(std::size_t end) const {
  const auto& unreadable = result_.source->text.unreadable();
  if (!unreadable) return false;
  const std::string_view text = patched_text_.text;
  if (patched_text_.dialect == Dialect::go_yaml_v3) {
    // A comment belongs to the token before it and is read with it.
    const std::size_t behind = std::min(text.find_first_not_of(" \t", end), text.size());
    if (text.substr(behind, 1) == "#") end = std::min(text.find('\n', behind), text.size());
  }
  if (end >= text.size()) return true;
  if (unreadable->is_cut_off) return false;
  const std::size_t mark = raw_.starts_with("\xEF\xBB\xBF") ? 3 : 0;
  return has_utf16_mark(raw_) || unreadable->raw_offset < decoded_by(raw_, mark + end);
}

Diagnostic StreamReading::unreadable() const {
  const std::size_t end = result_.source->text.text().size();
  return unreadable_fault(*result_.source->text.unreadable(), position(end));
}

}  // namespace

StreamRead read_stream(std::string_view raw, const Limits& limits, Wanted wanted, Dialect dialect) {
  Effort own(ample_steps(raw.size()));
  return StreamReading(raw, limits, wanted, dialect,
                       limits.effort != nullptr ? *limits.effort : own)
      .run();
}

}  // namespace tempo_admission::yaml
