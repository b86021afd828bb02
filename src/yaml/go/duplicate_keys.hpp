// Finds keys written twice in one mapping, in O(n log n) for any keys. Knows nothing of what keys
// mean.
#pragma once

#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "yaml/tree.hpp"

namespace tempo_admission::yaml {

// Borrows the tree, which must outlive it. Reuses its buffer: not thread-safe.
class DuplicateKeys {
 public:
  // `effort` may be null: then the work is not bounded.
  explicit DuplicateKeys(const DocumentTree& tree, Effort* effort = nullptr)
      : tree_(tree), effort_(effort) {}

  // Adds a yaml/duplicate-key for every key that repeats an earlier key of the mapping, until the
  // effort is spent.
  void report(const Record& mapping, Diagnostics& diagnostics);

 private:
  struct Key {
    RecordKind kind = RecordKind::scalar;
    std::string_view text;
    std::uint32_t record = 0;
  };
  [[nodiscard]] bool is_distinct_pair(const Record& mapping) const;
  void collect(const Record& mapping);
  [[nodiscard]] Diagnostic duplicate(const Key& first, const Key& again) const;

  [[nodiscard]] static bool same(const Key& a, const Key& b) {
    return a.kind == b.kind && a.text == b.text;
  }
  void report_few(Diagnostics& diagnostics) const;
  // These two return false if the effort is spent. Equal keys are neighbours afterwards.
  bool sort();
  bool add(const Key& first, const Key& again, Diagnostics& diagnostics) const;

  const DocumentTree& tree_;
  Effort* effort_;
  std::vector<Key> keys_;
};

}  // namespace tempo_admission::yaml
