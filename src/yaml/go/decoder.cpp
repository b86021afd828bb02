#include "yaml/go/decoder.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <limits>

#include "tempo_admission/catalog/findings.hpp"
#include "yaml/document.hpp"
#include "yaml/go/go_string.hpp"
#include "yaml/go/resolve.hpp"
#include "yaml/reading/fault.hpp"

namespace tempo_admission::yaml {
namespace {

constexpr std::string_view merge_key = "<<";

// Instructions, measured with callgrind and rounded up.
constexpr std::uint64_t for_step = 300;  // one child of a collection, or its end
constexpr std::uint64_t for_key = 2000;  // looked up in, or added to, a Go map
constexpr std::uint64_t for_node = 300;  // in decode_as_written()
// Any value but a string or a short number: a time, for example, is parsed and formatted again.
constexpr std::uint64_t for_other_value = 2000;
constexpr std::uint64_t for_numeral_byte = 140;  // tried as an integer, a float and in other bases
constexpr std::size_t free_numeral_bytes = 8;    // trying so few is included in the node's price

// Of a scalar without a tag: nearly all are names or decimal numbers. `none` for any other.
inline Rewriting obvious_rewriting(ScalarStyle style, std::string_view text) {
  if (is_long_word(text)) return Rewriting::text;
  return style == ScalarStyle::plain && short_decimal(text) ? Rewriting::plain : Rewriting::none;
}

}  // namespace

Decoder::Decoder(DecodedTree& out, Effort& effort)
    : out_(out), tree_(out.written()), effort_(effort) {}

bool Decoder::run() {
  spend(1);  // the document
  if (tree_.properties.empty() && decode_as_written()) {
    spend(out_.nodes.front().cost);
  } else {
    enter_own(0, false);
    while (!frames_.empty() && !gave_up_) step();
  }
  finish();
  return !gave_up_;
}

// The usual file has no anchors and no keys but strings: then each node is decoded once, and all is
// kept as written. Children come after their parents, so one walk from the end finds out what
// step() would. False if the file is not like that: then only scalars are decoded.
bool Decoder::decode_as_written() {
  charge(tree_.records.size() * for_node);
  for (auto record = static_cast<std::uint32_t>(tree_.records.size()); record-- > 0;) {
    if (gave_up_) return true;
    const Record& written = record_at(record);
    if (written.kind == RecordKind::scalar) {
      const Rewriting rewriting = obvious_rewriting(written.style, tree_.text_of(written));
      out_.nodes[record].rewriting = rewriting;
      if (rewriting == Rewriting::plain) out_.nodes[record].is_decimal = true;
      if (rewriting == Rewriting::none) decode_scalar(record);
    } else if (written.kind == RecordKind::alias || !note_collection(record)) {
      for (DecodedNode& node : out_.nodes) node.cost = node.height = 0;
      return false;
    }
  }
  for (const Record& record : tree_.records)
    if (record.kind == RecordKind::mapping)
      report_duplicate_keys(tree_, record, effort_, out_.diagnostics);
  charge(for_node);  // notices if the search for duplicates spent it all
  out_.has_keys_as_written = true;
  return true;
}

// False if the collection is a mapping that is not kept as written.
bool Decoder::note_collection(std::uint32_t record) {
  const Record& collection = record_at(record);
  const bool is_mapping = collection.kind == RecordKind::mapping;
  const auto* const children = tree_.children.data() + collection.first;
  std::uint32_t cost = 1 + collection.count;
  std::uint16_t height = 0;
  for (std::uint32_t i = 0; i < collection.count; ++i) {
    const DecodedNode& child = out_.nodes[children[i]];
    if (is_mapping && i % 2 == 0 && !is_plain_string(children[i])) return false;
    if (child.cost > 0) cost += child.cost - 1;
    height = std::max(height, child.height);
  }
  DecodedNode& node = out_.nodes[record];
  node.cost = cost;
  node.height = collection.count == 0 ? std::uint16_t{0} : static_cast<std::uint16_t>(height + 1U);
  return true;
}

// A key that stays as it is; it must have been decoded.
inline bool Decoder::is_plain_string(std::uint32_t record) const {
  return out_.nodes[record].rewriting == Rewriting::text &&
         !(out_.may_hold_merge_text && tree_.text_of(record_at(record)) == merge_key);
}

void Decoder::step() {
  charge(for_step);
  Frame& frame = frames_.back();
  const Record& record = record_at(frame.record);
  if (frame.next < record.count) {
    if (record.kind == RecordKind::mapping) return step_mapping();
    return decode_value(tree_.children[record.first + frame.next++]);
  }
  if (frame.merge_value != no_record) return step_merge();
  leave();
}

void Decoder::step_mapping() {
  Frame& frame = frames_.back();
  const std::uint32_t child = record_at(frame.record).first + frame.next;
  const std::uint32_t key = tree_.children[child];
  const std::uint32_t value = tree_.children[child + 1];
  frame.next += 2;
  if (record_at(key).kind == RecordKind::scalar && is_merge_key_for_v3(source_of(tree_, key))) {
    frame.merge_value = value;
    return;
  }
  if (!frame.out) {
    spend(1);
    return decode_value(value);
  }
  const auto place = decode_key(key, frame.out->string_keys);
  if (!place) return;
  if (frame.merged) {
    charge_key(*place, frame.out->entries.size());
    if (!frame.merged->insert(*place).second) return;
  }
  set_entry(*frame.out, *place, {key, value, frame.is_merged, frame.out->string_keys});
  if (place->text == merge_key) check_second_merge(value);
  decode_value(value);
}

// v3 treats a quoted "<<" as a string but writes it unquoted, so v2 merges its value.
void Decoder::check_second_merge(std::uint32_t record) {
  const Record& value = tree_.target(record);
  bool merges = value.kind == RecordKind::mapping;
  if (value.kind == RecordKind::sequence) {
    const auto* const items = tree_.children.data() + value.first;
    merges = std::all_of(items, items + value.count, [&](std::uint32_t item) {
      return tree_.target(item).kind == RecordKind::mapping;
    });
  }
  if (!merges) report_merge(record);
}

void Decoder::report_merge(std::uint32_t record) {
  report(diagnostic(code::yaml_merge, position(record),
                    "'<<' must be a mapping or a list of mappings",
                    "write an alias of a mapping, or a list of them: <<: [*first, *second]"));
}

void Decoder::step_merge() {
  Frame& frame = frames_.back();
  if (!frame.merged) {
    frame.merged = std::make_shared<std::set<GoKey>>();
    forbid_keys_of(record_at(frame.record), *frame.merged);
  }
  const Record& value = record_at(frame.merge_value);
  const bool is_list = value.kind == RecordKind::sequence;
  if (frame.next_merge == (is_list ? value.count : 1)) {
    frame.merge_value = no_record;
    return;
  }
  const std::uint32_t source =
      is_list ? tree_.children[value.first + frame.next_merge] : frame.merge_value;
  ++frame.next_merge;
  const std::uint32_t target = tree_.behind_alias(source);
  const bool is_dangling = record_at(target).kind == RecordKind::alias;
  if (is_dangling) return;  // reported already
  if (record_at(target).kind != RecordKind::mapping) return report_merge(source);
  enter_merged(source);
}

void Decoder::leave() {
  const Frame frame = std::move(frames_.back());
  frames_.pop_back();
  if (frame.behind_alias) --open_aliases_;
  DecodedNode& node = out_.nodes[frame.record];
  node.is_open = frame.was_open;
  if (frame.merged_alias != no_record) out_.nodes[frame.merged_alias].is_open = false;
  DecodedNode left;
  left.has_alias = frame.has_alias;
  left.height = frame.height;
  if (!frame.is_merged) {
    const bool is_empty = record_at(frame.record).count == 0;
    left.height = is_empty ? std::uint16_t{0} : static_cast<std::uint16_t>(left.height + 1U);
    const std::uint64_t cost = budget_.steps() - frame.steps_before;
    node.cost = static_cast<std::uint32_t>(
        std::min<std::uint64_t>(cost, std::numeric_limits<std::uint32_t>::max()));
    node.has_alias = left.has_alias;
    node.height = left.height;
  }
  if (frame.out && !frame.is_merged && !node.has_entries) {
    node.has_entries = true;
    out_.lists[frame.record] = std::move(frame.out->entries);
  }
  note_child(left, frame.behind_alias);
}

// Propagates what the parent must know about a decoded node.
void Decoder::note_child(const DecodedNode& child, bool behind_alias) {
  constexpr std::uint16_t enough = std::numeric_limits<std::uint16_t>::max() - 1;
  if (frames_.empty()) return;
  Frame& parent = frames_.back();
  parent.has_alias = parent.has_alias || child.has_alias || behind_alias;
  parent.height = std::min(enough, std::max(parent.height, child.height));
}

// go-yaml refuses an alias that it meets again while it follows it. A value that contains itself
// always comes to that; a mapping that merges itself need not, since it skips keys that are set.
std::optional<std::uint32_t> Decoder::follow(std::uint32_t alias, bool merges) {
  if (record_at(alias).kind != RecordKind::alias) return alias;
  last_alias_ = alias;
  spend(1);
  if (!frames_.empty()) frames_.back().has_alias = true;
  const std::uint32_t target = record_at(alias).first;
  if (target == no_record) return std::nullopt;
  if (!out_.nodes[merges ? alias : target].is_open) return target;
  if (!out_.nodes[alias].is_cut) {
    report(diagnostic(
        code::yaml_alias_cycle, position(alias),
        "alias '*" + std::string(tree_.anchor_of(alias)) + "' is inside the value it refers to",
        "refer to a value that ends above this line"));
  }
  out_.nodes[alias].is_cut = true;
  return std::nullopt;
}

void Decoder::decode_value(std::uint32_t written) {
  const auto record = follow(written);
  if (!record) return;
  const bool is_alias = *record != written;
  const DecodedNode& node = out_.nodes[*record];
  const bool is_scalar = record_at(*record).kind == RecordKind::scalar;
  const bool is_known = node.cost > 0 && (is_alias || open_aliases_ > 0 || !node.has_alias);
  if (!is_scalar && !is_known) return enter_own(*record, is_alias);
  spend(is_scalar ? 1 : node.cost, is_alias);
  if (is_scalar) decode_scalar(*record);
  note_child(node, is_alias);
}

Decoder::Frame& Decoder::enter(std::uint32_t record, bool behind_alias) {
  if (behind_alias) ++open_aliases_;
  Frame frame{.record = record, .behind_alias = behind_alias, .steps_before = budget_.steps()};
  spend(1);
  DecodedNode& node = out_.nodes[record];
  frame.was_open = node.is_open;
  node.is_open = true;
  if (record_at(record).kind == RecordKind::mapping && !node.was_checked)
    report_duplicate_keys(tree_, record_at(record), effort_, out_.diagnostics);
  node.was_checked = true;
  return frames_.emplace_back(std::move(frame));
}

void Decoder::enter_own(std::uint32_t record, bool behind_alias) {
  Frame& frame = enter(record, behind_alias);
  if (record_at(record).kind == RecordKind::mapping) frame.out = out_map_for(record);
}

void Decoder::enter_merged(std::uint32_t written) {
  const auto record = follow(written, true);
  if (!record) return;
  Frame& frame = enter(*record, *record != written);
  const Frame& below = frames_[frames_.size() - 2];
  frame.out = below.out;
  frame.merged = below.merged;
  frame.is_merged = true;
  if (!frame.behind_alias) return;
  frame.merged_alias = written;
  out_.nodes[written].is_open = true;
}

Decoder::KeyLook Decoder::look_at_key(std::uint32_t record) {
  const std::uint32_t target = tree_.behind_alias(record);
  if (record_at(target).kind != RecordKind::scalar) return KeyLook::other;
  const ScalarSource source = source_of(tree_, target);
  if (resolve_unless_string(source)) {
    const bool merges = target == record && is_merge_key_for_v3(source);
    return merges ? KeyLook::merge : KeyLook::other;
  }
  note_string(target, source.text);
  return target == record && source.text != merge_key ? KeyLook::plain_string : KeyLook::string;
}

// go-yaml decodes a mapping whose keys are all strings into map[string]any, any other into
// map[any]any. Mappings with string keys and no merges, the usual case, are kept as written.
std::shared_ptr<Decoder::OutMap> Decoder::out_map_for(std::uint32_t record) {
  const Record& mapping = record_at(record);
  const bool is_root = record == 0;
  bool as_written = !is_root;
  bool all_strings = true;
  for (std::uint32_t i = 0; i < mapping.count; i += 2) {
    const KeyLook look = look_at_key(tree_.children[mapping.first + i]);
    as_written = as_written && look == KeyLook::plain_string;
    all_strings = all_strings && look != KeyLook::other;
  }
  if (as_written) return nullptr;
  auto out = std::make_shared<OutMap>();
  out->string_keys = is_root || all_strings;
  return out;
}

std::optional<GoKey> Decoder::decode_key(std::uint32_t written, bool as_string) {
  const auto record = follow(written);
  if (!record) return std::nullopt;
  spend(1, *record != written);
  if (record_at(*record).kind == RecordKind::scalar) return go_key(*record, as_string);
  report(
      diagnostic(code::yaml_complex_key, position(written), "a mapping or a list cannot be a key",
                 "render the template if it is one, or quote a key that starts with '{' or '['"));
  return std::nullopt;
}

std::optional<GoKey> Decoder::go_key(std::uint32_t record, bool as_string) {
  decode_scalar(record);
  const ScalarSource source = source_of(tree_, record);
  const GoKey key{.text = source.text};
  const Rewriting rewriting = out_.nodes[record].rewriting;
  if (rewriting == Rewriting::text) return key;
  const auto value = resolve_scalar(source, Dialect::go_yaml_v3);
  if (!value) return std::nullopt;  // reported by decode_scalar
  if (rewriting == Rewriting::new_text) return GoKey{.text = out_.new_texts.at(record)};
  if (as_string && rewriting == Rewriting::null) return std::nullopt;  // not a Go string
  if (as_string) return key;
  return value_key(*value);
}

// For numbers, booleans, times and null; strings are handled by go_key().
GoKey Decoder::value_key(const Scalar& value) {
  GoKey key{.type = value.index()};
  if (const auto* truth = std::get_if<bool>(&value)) key.bits = *truth ? 1 : 0;
  if (const auto* whole = std::get_if<std::int64_t>(&value))
    key.bits = static_cast<std::uint64_t>(*whole);
  if (const auto* large = std::get_if<std::uint64_t>(&value)) key.bits = *large;
  if (const auto* real = std::get_if<double>(&value)) {
    key.bits = std::bit_cast<std::uint64_t>(*real == 0 ? 0.0 : *real);
    if (std::isnan(*real)) key.bits += ++unequal_keys_;
  }
  if (std::holds_alternative<Timestamp>(value)) {
    key.text = key_texts_.emplace_back(go_plain_text(value));
    // Go compares time zones by address, and only UTC's is always the same.
    if (!key.text.ends_with('Z')) key.bits = ++unequal_keys_;
  }
  return key;
}

void Decoder::decode_scalar(std::uint32_t record) {
  DecodedNode& node = out_.nodes[record];
  if (node.rewriting != Rewriting::none) return;
  const ScalarSource source = source_of(tree_, record);
  if (source.tag.empty()) node.rewriting = obvious_rewriting(source.style, source.text);
  if (node.rewriting != Rewriting::none) return;
  if (source.text.size() > free_numeral_bytes && may_be_tried_as_number(source))
    charge(source.text.size() * for_numeral_byte);
  const auto resolved = resolve_unless_string(source);
  if (!resolved) return note_string(record, source.text);
  charge(for_other_value);
  if (!*resolved) {
    node.rewriting = Rewriting::text;
    return report(diagnostic(code::yaml_tag, position(record), resolved->error().message,
                             "remove the tag, or write a value that matches it"));
  }
  const Scalar& value = **resolved;
  if (std::holds_alternative<Null>(value)) {
    node.rewriting = Rewriting::null;
  } else if (const auto* text = std::get_if<std::string>(&value)) {
    note_string(record, *text);
    if (*text != source.text) out_.set_new_text(record, Rewriting::new_text, *text);
  } else {
    const std::string rewritten = go_plain_text(value);
    node.rewriting = Rewriting::plain;
    if (rewritten != source.text) out_.set_new_text(record, Rewriting::new_plain, rewritten);
  }
}

void Decoder::note_string(std::uint32_t record, std::string_view text) {
  if (out_.nodes[record].rewriting != Rewriting::none) return;
  out_.nodes[record].rewriting = Rewriting::text;
  has_indented_literals_ = has_indented_literals_ || literal_trouble(text) != LiteralTrouble::none;
}

// If two keys are the same Go value, the later one wins.
void Decoder::set_entry(OutMap& out, const GoKey& key, const DecodedEntry& entry) {
  charge_key(key, out.entries.size());
  const auto [place, is_new] = out.places.try_emplace(key, out.entries.size());
  if (is_new) out.entries.emplace_back();
  out.entries[place->second] = entry;
}

void Decoder::forbid_keys_of(const Record& mapping, std::set<GoKey>& merged) {
  for (std::uint32_t i = 0; i < mapping.count; i += 2) {
    const std::uint32_t key = tree_.children[mapping.first + i];
    const std::uint32_t target = tree_.behind_alias(key);
    if (record_at(target).kind != RecordKind::scalar) continue;  // reported already
    if (target != key) spend(1);
    spend(1, target != key);
    const auto place = go_key(target, false);
    if (!place) continue;
    charge_key(*place, mapping.count);
    merged.insert(*place);
  }
}

void Decoder::spend(std::uint64_t steps, bool behind_alias) {
  if (budget_.spend(steps, behind_alias || open_aliases_ > 0) || gave_up_) return;
  gave_up_ = true;
  report(diagnostic(code::yaml_alias_expansion, position(last_alias_),
                    "aliases expand this file to many times its size",
                    "use fewer aliases, and write out what is used once"));
}

// Does not stop here: the loop checks gave_up_ before each step.
void Decoder::charge(std::uint64_t instructions) {
  if (effort_.spend(steps_of(instructions), "following aliases and merge keys") || gave_up_) return;
  gave_up_ = true;
  report(too_costly(effort_, position(frames_.empty() ? 0 : frames_.back().record)));
}

bool Decoder::charge_walk() {
  charge(budget_.steps() * for_step);
  return !gave_up_;
}

// A look-up compares about log2(keys) keys.
void Decoder::charge_key(const GoKey& key, std::size_t keys) {
  charge(for_key + static_cast<std::uint64_t>(std::bit_width(keys)) * (key.text.size() / 4 + 80));
}

void Decoder::finish() {
  // go-yaml v2 reads what v3 wrote, all in block style.
  const std::size_t v2_limit = Limits{}.max_depth;
  if (!gave_up_ && out_.nodes[0].height > v2_limit) {
    report(too_deep(out_.nodes[0].height, position(0),
                    "with aliases expanded, the file is nested deeper than " +
                        std::to_string(v2_limit) + " levels"));
  }
}

}  // namespace tempo_admission::yaml
