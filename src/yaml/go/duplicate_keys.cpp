#include "yaml/go/duplicate_keys.hpp"

#include <algorithm>
#include <bit>
#include <string>
#include <tuple>

#include "tempo_admission/catalog/findings.hpp"
#include "yaml/document.hpp"
#include "yaml/reading/fault.hpp"

namespace tempo_admission::yaml {

// Quickly, because most mappings are small.
bool DuplicateKeys::is_distinct_pair(const Record& mapping) const {
  const Record& first = tree_.records[tree_.children[mapping.first]];
  const Record& second = tree_.records[tree_.children[mapping.first + 2]];
  return first.kind == RecordKind::scalar && second.kind == RecordKind::scalar &&
         (first.count != second.count || tree_.text_of(first) != tree_.text_of(second));
}

void DuplicateKeys::collect(const Record& mapping) {
  keys_.clear();
  keys_.reserve(size_of(mapping));
  for (std::uint32_t i = 0; i < mapping.count; i += 2) {
    Key key;
    key.record = tree_.children[mapping.first + i];
    const Record& record = tree_.records[key.record];
    key.kind = record.kind;
    if (record.kind == RecordKind::scalar) key.text = tree_.text_of(record);
    if (record.kind == RecordKind::alias) key.text = tree_.anchor_of(key.record);
    keys_.push_back(key);
  }
}

Diagnostic DuplicateKeys::duplicate(const Key& first, const Key& again) const {
  const LineIndex& lines = tree_.source->lines;
  const Position above = lines.position(tree_.records[first.record].offset);
  return diagnostic(
      code::yaml_duplicate_key, lines.position(tree_.records[again.record].offset),
      again.text.empty() ? "duplicate key" : "duplicate key '" + std::string(again.text) + "'",
      "the first one is on line " + std::to_string(above.line) + " of this YAML; keep one of them");
}

bool DuplicateKeys::add(const Key& first, const Key& again, Diagnostics& diagnostics) const {
  // Instructions until a report has it; measured with callgrind on 60,000 of them, rounded up.
  constexpr std::uint64_t for_duplicate = 10'000;
  if (effort_ != nullptr && !effort_->spend(steps_of(for_duplicate), "reporting duplicate keys"))
    return false;
  diagnostics.push_back(duplicate(first, again));
  return true;
}

bool DuplicateKeys::sort() {
  const auto is_before = [](const Key& a, const Key& b) {
    if (a.text.size() != b.text.size()) return a.text.size() < b.text.size();
    return std::tie(a.kind, a.text, a.record) < std::tie(b.kind, b.text, b.record);
  };
  // Programs write keys in order, and often of one length.
  if (std::is_sorted(keys_.begin(), keys_.end(), is_before)) return true;
  constexpr std::uint64_t for_comparison = 180;  // 16 for each of 60,000 keys
  const auto comparisons = keys_.size() * static_cast<std::size_t>(std::bit_width(keys_.size()));
  if (effort_ != nullptr &&
      !effort_->spend(steps_of(comparisons * for_comparison), "looking for duplicate keys"))
    return false;
  std::sort(keys_.begin(), keys_.end(), is_before);
  return true;
}

void DuplicateKeys::report_few(Diagnostics& diagnostics) const {
  for (std::size_t i = 1; i < keys_.size(); ++i) {
    const auto end = keys_.begin() + static_cast<std::ptrdiff_t>(i);
    const auto first =
        std::find_if(keys_.begin(), end, [&](const Key& key) { return same(key, keys_[i]); });
    if (first != end && !add(*first, keys_[i], diagnostics)) return;
  }
}

void DuplicateKeys::report(const Record& mapping, Diagnostics& diagnostics) {
  constexpr std::size_t few = 12;
  if (mapping.count <= 2 || (mapping.count == 4 && is_distinct_pair(mapping))) return;
  collect(mapping);
  if (keys_.size() <= few) return report_few(diagnostics);
  if (!sort()) return;
  for (std::size_t i = 1, first = 0; i < keys_.size(); ++i) {
    if (!same(keys_[first], keys_[i]))
      first = i;
    else if (!add(keys_[first], keys_[i], diagnostics))
      return;
  }
}

Diagnostics duplicate_keys(const Document& document) {
  const DocumentTree& tree = TreeAccess::tree(document);
  DuplicateKeys duplicates(tree);
  Diagnostics diagnostics;
  for (const Record& record : tree.records) {
    if (record.kind == RecordKind::mapping) duplicates.report(record, diagnostics);
  }
  std::stable_sort(diagnostics.begin(), diagnostics.end(),
                   [](const auto& a, const auto& b) { return a.position < b.position; });
  return diagnostics;
}

}  // namespace tempo_admission::yaml
