// A YAML file as Tempo reads it: go-yaml v3 decodes it into map[string]any (applying merge keys,
// following aliases, resolving scalars) and marshals the result, which go-yaml v2 then parses.
// Knows nothing of the fields that v2 looks for. Pure: const members may be called from any thread.
//
//   const GoDocument generic = read_as_go(text);
//   generic.outcome()      whether go-yaml accepts the file (not whether Tempo knows its fields)
//   generic.diagnostics()  every problem found, with positions in the user's file
//   generic.root()         the tree as go-yaml v2 sees it: best effort if problems were found,
//                          empty after a syntax error
//
// A GoNode is what go-yaml v2 sees. For a scalar, text() is what v3 writes (1_000 is "1000", 0x10
// is "16", 1e3 is "1000", 2024-01-01 is "2024-01-01T00:00:00Z"), is_plain() is whether v3 leaves it
// unquoted, and value() is what v2 reads. source() is the node that the user wrote.
#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/scalar.hpp"

namespace tempo_admission::yaml {

class GoDocument;
struct DecodedTree;  // this room's representation
struct GoEntry;

// Total: any bytes, bounded work, no exception but std::bad_alloc. `text` must outlive the result.
[[nodiscard]] GoDocument read_as_go(std::string_view text, const Limits& limits = {});
template <std::same_as<std::string> Temporary>
GoDocument read_as_go(Temporary&& text, const Limits& limits = {}) = delete;

// A file that go-yaml v2 decodes itself, as tempo.yaml is: nothing is rewritten, merged or checked
// for duplicates. A GoNode is the node as written: text() is its own, is_plain() is whether v2
// resolves it, entries are in the order of the file, "<<" among them, and root() may be any node.
// The outcome is that of the parser alone; a tag that does not fit is found by those who decode the
// value (GoNode::fits_its_tag).
[[nodiscard]] GoDocument read_as_go_v2(std::string_view text, const Limits& limits = {});
template <std::same_as<std::string> Temporary>
GoDocument read_as_go_v2(Temporary&& text, const Limits& limits = {}) = delete;

// What a decoder asks of every node, in one call; the members are those of GoNode.
struct GoView {
  std::string_view string;  // as_string()
  std::uint32_t size = 0;   // bytes to read for a scalar's value
  bool is_null = false;
  bool is_marked = false;
  bool is_alias = false;
  bool is_merge_key = false;
  bool keeps_old_value = false;
  bool fits_its_tag = true;
  bool is_decimal = false;  // a shortcut, as decimal() is: false says nothing
};

// A two-word handle: cheap to copy, valid while its GoDocument lives. An index must be less than
// size().
class GoNode {
 public:
  GoNode() = default;
  [[nodiscard]] explicit operator bool() const { return tree_ != nullptr; }
  [[nodiscard]] NodeKind kind() const { return kind_; }
  [[nodiscard]] Node source() const;            // as written; for an alias, the alias itself
  [[nodiscard]] bool is_null() const;           // a scalar that v2 decodes to nil
  [[nodiscard]] bool is_plain() const;          // of a scalar: unquoted, so that v2 resolves it
  [[nodiscard]] std::string_view text() const;  // of a scalar, as v3 writes it
  [[nodiscard]] Scalar value() const;           // of a scalar, as v2 resolves it
  // A shortcut for value(): the number if text() is nothing but its digits, up to 18 of them.
  // nullopt says nothing about the value.
  [[nodiscard]] std::optional<std::int64_t> decimal() const;
  // What v2 stores in a Go string (a map key, a struct field name, a string field); "" for null.
  [[nodiscard]] std::string_view as_string() const;
  [[nodiscard]] bool is_marked() const;        // by GoDocument::rewrite_strings()
  [[nodiscard]] std::size_t size() const;      // items or entries; 0 for a scalar
  [[nodiscard]] std::uint64_t weight() const;  // number of nodes, following aliases and merge keys
  [[nodiscard]] GoNode item(std::size_t index) const;    // of a sequence
  [[nodiscard]] GoEntry entry(std::size_t index) const;  // of a mapping; see GoEntry
  [[nodiscard]] GoView view() const;
  // v2 keeps the value that was there, without asking the type: null, "~", nothing, !!null, and
  // for their own sake the quoted "null" and "~".
  [[nodiscard]] bool keeps_old_value() const;
  [[nodiscard]] bool is_merge_key() const;  // "<<", unless v2 sees it quoted or as an alias
  // False for a scalar whose tag does not fit its text, which makes v2 give up.
  [[nodiscard]] bool fits_its_tag() const;
  [[nodiscard]] bool is_alias() const;  // never in what v3 writes, which has no tags either
  // Equal for two nodes that are the same one in the file, an alias apart from its target.
  [[nodiscard]] std::uint32_t identity() const { return index_; }
  // True only if no mapping of the whole document merges another, or has two keys that are the same
  // string to v2: the search for duplicates can be skipped.
  [[nodiscard]] bool has_distinct_keys() const;
  friend bool operator==(const GoNode&, const GoNode&) = default;

 private:
  friend class DecodingOrder;
  friend class GoDocument;
  friend GoDocument read_as_go(std::string_view text, const Limits& limits);
  GoNode(const DecodedTree* tree, std::uint32_t index);
  [[nodiscard]] std::uint32_t target() const;
  [[nodiscard]] GoView unusual_view() const;
  [[nodiscard]] GoEntry unusual_entry(std::size_t index) const;

  const DecodedTree* tree_ = nullptr;
  std::uint32_t index_ = 0;
  NodeKind kind_ = NodeKind::scalar;  // asked for more often than anything else
  bool is_text_key_ = false;          // decoded into a Go string
  bool is_lost_ = false;              // see GoEntry::value
};

// Entries are in the order of the file, merged ones after the mapping's own. Keys of one mapping
// are distinct Go values, but two may be equal as strings (1 and "1"), which go-yaml v2 rejects in
// strict mode.
struct GoEntry {
  GoNode key;           // always a scalar; a plain "<<" (which the user quoted) merges in v2
  GoNode value;         // null for the key .nan, which v3 cannot look up in its own map
  bool merged = false;  // added by "<<"
};

// The indexes of a mapping's entries, in an order that has the same outcome as v2's.
class DecodingOrder {
 public:
  explicit DecodingOrder(GoNode mapping);
  [[nodiscard]] std::size_t size() const { return size_; }
  // Of the keys that had to be compared: what it took to find the order.
  [[nodiscard]] std::size_t sorted_bytes() const { return sorted_bytes_; }
  [[nodiscard]] std::size_t operator[](std::size_t place) const {
    return indexes_.empty() ? place : indexes_[place];
  }

 private:
  void sort(GoNode mapping);

  std::size_t size_;
  std::size_t sorted_bytes_ = 0;
  std::vector<std::uint32_t> indexes_;  // empty: as they are
};

// What a string becomes between v3's writing and v2's reading.
struct Rewritten {
  std::optional<std::string> text;  // nullopt: it stays as it is
  bool is_marked = false;
};

enum class StringRole : std::uint8_t { key, value };
// Returns what becomes of a string. Called while GoDocument::rewrite_strings() runs.
using Rewriter = std::function<Rewritten(const GoNode& string, StringRole role)>;

// Whether go-yaml accepts the file.
enum class GoOutcome : std::uint8_t {
  accepted,
  refused,  // rejected by go-yaml
  limited,  // one of our limits stopped the reading: go-yaml's verdict is unknown
};

// Owns the tree; scalars may point into the text passed to read_as_go().
class GoDocument {
 public:
  GoDocument(GoDocument&&) noexcept;
  GoDocument& operator=(GoDocument&&) noexcept;
  ~GoDocument();

  [[nodiscard]] GoOutcome outcome() const;
  // Sorted by position. tempo_rejects is true for each problem that makes go-yaml reject the file.
  [[nodiscard]] const Diagnostics& diagnostics() const;
  // A mapping; empty for an empty or null document, or if decoding stopped.
  [[nodiscard]] GoNode root() const;
  [[nodiscard]] const Document& document() const;  // the file as written; its root may be empty
  [[nodiscard]] bool more_documents() const;       // more documents follow, which Tempo ignores
  // Asks what becomes of each scalar that v3 writes with one of these characters in it, once for
  // each role that it has, in no particular order. Only strings may be changed.
  void rewrite_strings(std::string_view characters, const Rewriter& rewriter);

 private:
  friend GoDocument read_as_go(std::string_view text, const Limits& limits);
  friend GoDocument read_as_go_v2(std::string_view text, const Limits& limits);
  explicit GoDocument(std::unique_ptr<DecodedTree> tree);
  std::unique_ptr<DecodedTree> tree_;
};

}  // namespace tempo_admission::yaml
