// What sigs.k8s.io/yaml, and so kubectl and Helm, makes of a YAML document: JSON by the rules of
// go-yaml v2. Merge keys are applied where they are written, and the last of two equal keys wins.
// Remembers what was written. Knows nothing of Kubernetes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/scalar.hpp"

namespace tempo_admission::yaml {

struct Member;

// Valid while the documents live that it was read from.
struct Value {
  NodeKind kind = NodeKind::scalar;
  Scalar scalar = Null{};         // never a Timestamp, an infinity or NaN
  std::vector<Value> items = {};  // of a sequence
  std::vector<Member> members;    // of a mapping: distinct keys, in the order of first mention
  Node source = {};               // as written; empty if nobody wrote it
  std::uint32_t text = 0;         // the number that the caller gave the text
};

// What became of an equal key that the same mapping has above.
enum class Loss : std::uint8_t {
  replaced,  // the later key wins
  merged,    // a later "<<" wins
  either     // they are two keys in Go (1 and "1"): one wins, at random
};

struct LostEntry {
  Loss loss = Loss::replaced;
  Node key;
  Value value;
  Node later_key;
};

struct Member {
  std::string key;
  Node written;  // the key that won
  Value value;
  std::vector<LostEntry> lost = {};  // without what came from "<<", which is meant to be replaced
  bool is_merged = false;            // from "<<"
};

// The member with this key; null if there is none or the value is not a mapping.
[[nodiscard]] const Value* find_member(const Value& value, std::string_view key);
[[nodiscard]] Value* find_member(Value& value, std::string_view key);

// Bounds of the result, because aliases can multiply a document's size.
struct ConversionLimits {
  std::size_t max_depth = 100;
  std::size_t max_values = 1'000'000;
  std::size_t max_text_bytes = 256U << 20;  // of all keys and scalars
  Effort* effort = nullptr;                 // is charged for the result; not owned
};

// Error: the position of what JSON cannot represent, or the limit exceeded. It has no code: that
// depends on what the file is.
[[nodiscard]] Result<Value, Diagnostic> to_value(const Node& node, ConversionLimits limits = {},
                                                 std::uint32_t text = 0);

}  // namespace tempo_admission::yaml
