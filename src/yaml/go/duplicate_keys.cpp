// Finds keys written twice in one mapping. Knows nothing of what keys mean.
#include <algorithm>
#include <bit>
#include <string>
#include <tuple>

#include "tempo_admission/catalog/findings.hpp"
#include "yaml/document.hpp"
#include "yaml/go/decoder.hpp"

namespace tempo_admission::yaml {
namespace {

// Instructions, measured with callgrind on 60,000 keys, rounded up.
constexpr std::uint64_t for_duplicate = 10'000;  // until a report has it
constexpr std::uint64_t for_comparison = 180;

std::string_view text_of_key(const DocumentTree& tree, std::uint32_t key) {
  const Record& record = tree.records[key];
  if (record.kind == RecordKind::scalar) return tree.text_of(record);
  return record.kind == RecordKind::alias ? tree.anchor_of(key) : std::string_view();
}

inline bool is_same_key(const DocumentTree& tree, std::uint32_t a, std::uint32_t b) {
  const Record& first = tree.records[a];
  const Record& second = tree.records[b];
  if (first.kind == RecordKind::scalar && first.count != second.count) return false;
  return first.kind == second.kind && text_of_key(tree, a) == text_of_key(tree, b);
}

// False if the effort is spent.
bool add_duplicate(const DocumentTree& tree, std::uint32_t first, std::uint32_t again,
                   Effort& effort, Diagnostics& diagnostics) {
  if (!effort.spend(steps_of(for_duplicate), "reporting duplicate keys")) return false;
  const std::string text(text_of_key(tree, again));
  const auto line = std::to_string(tree.position_of(first).line);
  diagnostics.push_back(
      diagnostic(code::yaml_duplicate_key, tree.position_of(again),
                 text.empty() ? "duplicate key" : "duplicate key '" + text + "'",
                 "the first one is on line " + line + " of this YAML; keep one of them"));
  return true;
}

// Sorts the keys, which makes equal ones neighbours.
void report_many_keys(const DocumentTree& tree, const Record& mapping, Effort& effort,
                      Diagnostics& diagnostics) {
  std::vector<std::tuple<std::size_t, RecordKind, std::string_view, std::uint32_t>> keys;
  keys.reserve(size_of(mapping));
  for (std::uint32_t i = 0; i < mapping.count; i += 2) {
    const std::uint32_t key = tree.children[mapping.first + i];
    const auto text = text_of_key(tree, key);
    keys.emplace_back(text.size(), tree.records[key].kind, text, key);
  }
  // Programs write keys in order, and often of one length.
  if (!std::ranges::is_sorted(keys)) {
    const auto comparisons = keys.size() * static_cast<std::size_t>(std::bit_width(keys.size()));
    if (!effort.spend(steps_of(comparisons * for_comparison), "looking for duplicate keys")) return;
    std::ranges::sort(keys);
  }
  std::uint32_t first = no_record;
  for (const auto& [size, kind, text, key] : keys) {
    if (first == no_record || !is_same_key(tree, first, key))
      first = key;
    else if (!add_duplicate(tree, first, key, effort, diagnostics))
      return;
  }
}

}  // namespace

void report_duplicate_keys(const DocumentTree& tree, const Record& mapping, Effort& effort,
                           Diagnostics& diagnostics) {
  constexpr std::size_t few = 12;
  if (size_of(mapping) > few) return report_many_keys(tree, mapping, effort, diagnostics);
  const auto* const keys = tree.children.data() + mapping.first;  // each before its value
  for (std::uint32_t again = 2; again < mapping.count; again += 2) {
    std::uint32_t first = 0;
    while (first < again && !is_same_key(tree, keys[first], keys[again])) first += 2;
    if (first < again && !add_duplicate(tree, keys[first], keys[again], effort, diagnostics))
      return;
  }
}

Diagnostics duplicate_keys(const Document& document) {
  const DocumentTree& tree = TreeAccess::tree(document);
  Effort unbounded(UINT64_MAX);
  Diagnostics found;
  for (const Record& record : tree.records)
    if (record.kind == RecordKind::mapping) report_duplicate_keys(tree, record, unbounded, found);
  std::ranges::stable_sort(found, {}, &Diagnostic::position);
  return found;
}

}  // namespace tempo_admission::yaml
