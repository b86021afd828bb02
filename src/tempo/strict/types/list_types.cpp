// Types that are decoded as a list of strings, or as a map with default entries.
#include <cstddef>
#include <cstdint>
#include <set>
#include <variant>

#include "tempo/findings/messages.hpp"
#include "tempo/strict/types/block_fields.hpp"
#include "tempo/strict/types/own_types.hpp"
#include "tempo/values/values.hpp"

namespace tempo_admission::tempo::own_types {
namespace {

using yaml::GoNode;
using yaml::NodeKind;

// Items that go-yaml v2 decodes into Go strings. A null is "".
TypeFault items_fault(GoNode list, TenantRegexes& regexes, ReadOwnType read_item) {
  for (std::size_t i = 0; i < list.size(); ++i) {
    const auto item = list.item(i);
    if (item.kind() == NodeKind::scalar && !item.fits_its_tag())
      return ValueFault{item, "expected a value that fits its tag", "remove the tag"};
    if (item.keeps_old_value()) continue;
    if (auto fault = read_item(item, regexes)) return fault;
  }
  return std::nullopt;
}

TypeFault read_item(GoNode node, TenantRegexes&) {
  return refused_unless_scalar(node, "a list of strings");
}

TypeFault list_fault(GoNode node, TenantRegexes& regexes, ReadOwnType read_item,
                     std::string_view wanted, std::string_view example) {
  if (node.kind() == NodeKind::sequence) return items_fault(node, regexes, read_item);
  // go-yaml v2 sets a slice to nil for a null, unless it keeps the old value.
  if (node.kind() == NodeKind::scalar && node.is_null()) return std::nullopt;
  return unexpected(node, wanted, "for example " + std::string(example));
}

// spanmetrics.Subprocessor is an int, and Tempo's default has these, each true.
constexpr std::int64_t default_subprocessors = 3;

TypeFault add_subprocessor(const yaml::GoEntry& entry, std::set<std::int64_t>& seen) {
  const auto number =
      entry.key.kind() == NodeKind::scalar ? go_int(entry.key.value()) : std::nullopt;
  if (!number)
    return unexpected(entry.key, "the number of a subprocessor",
                      "use 'overrides' to choose the subprocessors of a tenant");
  if (entry.value.kind() != NodeKind::scalar ||
      (!entry.value.is_null() && !std::holds_alternative<bool>(entry.value.value())))
    return unexpected(entry.value, "true or false", "");
  const bool is_default = *number >= 0 && *number < default_subprocessors;
  if (!is_default && seen.insert(*number).second) return std::nullopt;
  return ValueFault{entry.key,
                    "duplicate key " + quoted_excerpt(entry.key.as_string()) +
                        (is_default ? " (Tempo's defaults contain it)" : ""),
                    "remove the line"};
}

}  // namespace

TypeFault read_texts(GoNode node, TenantRegexes& regexes) {
  return list_fault(node, regexes, read_item, "a list of strings", "[service-graphs]");
}

TypeFault read_label_names(GoNode node, TenantRegexes& regexes) {
  return list_fault(node, regexes, read_label_name, "a list of label names", "[__name__]");
}

TypeFault read_classic_label_names(GoNode node, TenantRegexes& regexes) {
  return list_fault(node, regexes, read_classic_label_name, "a list of label names", "[__name__]");
}

TypeFault read_text_or_texts(GoNode node, TenantRegexes& regexes) {
  if (node.kind() == NodeKind::scalar) return std::nullopt;
  return list_fault(node, regexes, read_item, "a list of strings", "[gossip-ring:7946]");
}

TypeFault read_subprocessors(GoNode node, TenantRegexes&) {
  if (node.kind() == NodeKind::scalar && node.is_null()) return std::nullopt;
  if (node.kind() != NodeKind::mapping)
    return unexpected(node, "a mapping of numbers to true or false", "");
  std::set<std::int64_t> seen;
  for (const auto& entry : BlockFields(node).entries())
    if (auto fault = add_subprocessor(entry, seen)) return fault;
  return std::nullopt;
}

}  // namespace tempo_admission::tempo::own_types
