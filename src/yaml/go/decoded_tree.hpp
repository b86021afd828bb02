// What the decoder found out about each node, next to the document itself. Knows nothing of
// decoding.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "tempo_admission/yaml/go_document.hpp"
#include "yaml/document.hpp"
#include "yaml/go/resolve.hpp"
#include "yaml/tree.hpp"

namespace tempo_admission::yaml {

// How go-yaml v3 writes a scalar back.
enum class Rewriting : std::uint8_t {
  none,       // not decoded, or not a scalar
  text,       // a string: its own text, which v2 must not resolve
  plain,      // its own text, unquoted
  null,       // "null"
  new_plain,  // a different text, unquoted
  new_text,   // a different text, a string (!!binary, or by a Rewriter)
};

struct DecodedNode {
  std::uint32_t cost = 0;    // of a collection: go-yaml's decoding steps; 0 until decoded
  std::uint16_t height = 0;  // of a collection: levels of nested nonempty collections
  Rewriting rewriting = Rewriting::none;
  bool has_alias : 1 = false;    // somewhere inside
  bool is_open : 1 = false;      // being decoded
  bool is_cut : 1 = false;       // an alias inside the node it refers to
  bool was_checked : 1 = false;  // its keys were checked for duplicates
  bool has_entries : 1 = false;  // its entries differ from those written
  bool is_marked : 1 = false;    // by a Rewriter
  bool is_decimal : 1 = false;   // known to be a short_decimal()
};

// An entry of a Go map; key and value are record numbers.
struct DecodedEntry {
  std::uint32_t key = 0;
  std::uint32_t value = 0;
  bool merged = false;
  bool key_is_text = false;  // decoded into a Go string: keeps its text
};

// The data of a GoDocument. Records are numbered as in `document`.
struct DecodedTree {
  Document document;
  std::vector<DecodedNode> nodes;                            // by record
  std::map<std::uint32_t, std::string> new_texts;            // of Rewriting::new_plain and new_text
  std::map<std::uint32_t, std::vector<DecodedEntry>> lists;  // of mappings with has_entries
  bool has_root = false;
  bool has_keys_as_written = false;  // all are strings that no Rewriter saw; no aliases or merges
  bool may_hold_merge_text = true;   // false only if no string is "<<"
  bool is_direct = false;            // of read_as_go_v2(): `nodes` has only the texts of !!binary
  GoOutcome outcome = GoOutcome::accepted;
  Diagnostics diagnostics;

  [[nodiscard]] const DocumentTree& written() const { return TreeAccess::tree(document); }
  // Follows an alias; no_record if it leads nowhere.
  [[nodiscard]] std::uint32_t target_of(std::uint32_t record) const {
    const auto& tree = written();
    if (tree.records[record].kind != RecordKind::alias) return record;
    const std::uint32_t target = tree.behind_alias(record);
    const bool leads_nowhere =
        nodes[record].is_cut || tree.records[target].kind == RecordKind::alias;
    return leads_nowhere ? no_record : target;
  }
  void set_new_text(std::uint32_t record, Rewriting rewriting, std::string text) {
    nodes[record].rewriting = rewriting;
    new_texts[record] = std::move(text);
  }
};

[[nodiscard]] inline ScalarSource source_of(const DocumentTree& tree, std::uint32_t record) {
  const Record& scalar = tree.records[record];
  ScalarSource source{.tag = {}, .style = scalar.style, .text = tree.text_of(scalar)};
  if (scalar.has_properties) source.tag = tree.tag_of(record);
  return source;
}

}  // namespace tempo_admission::yaml
