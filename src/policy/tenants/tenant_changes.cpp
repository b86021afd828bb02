#include "policy/tenants/tenant_changes.hpp"

#include <algorithm>
#include <functional>
#include <set>
#include <string_view>

#include "policy/model/limit_value.hpp"
#include "policy/tenants/tenant_fields.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/tempo/secret.hpp"
#include "tempo_admission/tempo/tenant_order.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::string_view unset = "(unset)";

// A name is repeated for every changed field; Tempo rejects longer ones.
constexpr std::size_t max_name_bytes = 256;
// No record has room for more, and a file can have ten times as many.
constexpr std::size_t max_listed_changes = 30'000;

std::string recorded_name(std::string_view name) {
  std::string shown(name);
  tempo::redact(shown);
  return shortened_to_bytes(shown, max_name_bytes);
}

bool same(const tempo::Field& a, const tempo::Field& b) {
  return a.path == b.path && is_same_value(a, b);
}

bool are_same_in_any_order(const std::vector<tempo::Field>& a, const std::vector<tempo::Field>& b) {
  if (a.size() != b.size()) return false;
  if (std::ranges::equal(a, b, {}, &tempo::Field::path, &tempo::Field::path))
    return std::ranges::equal(a, b, same);
  const auto by_path = [](const std::vector<tempo::Field>& fields) {
    std::vector<std::reference_wrapper<const tempo::Field>> sorted(fields.begin(), fields.end());
    std::ranges::stable_sort(sorted, {}, &tempo::Field::path);
    return sorted;
  };
  return std::ranges::equal(by_path(a), by_path(b), same);
}

// Removes comments, blank lines and the end of the document below a tenant.
std::string_view without_comments_below(std::string_view block) {
  while (true) {
    block = without_blanks_behind(block);
    const auto start = block.rfind('\n');
    if (start == std::string_view::npos) return block;
    const auto line = block.substr(start + 1);
    const auto content = line.substr(line.find_first_not_of(" \t"));
    if (!content.starts_with('#') && line != "...") return block;
    block = block.substr(0, start);
  }
}

// SECURITY.md lists what a record may show. The text of a map has only its keys.
bool is_free_text(const tempo::Field& field) {
  const tempo::FieldValue& value = field.value;
  if (number_in(value) || std::holds_alternative<bool>(value.value) || value.is_map) return false;
  const bool takes_only_names_of_tempo =
      is_one_of(field.path, {"ingestion.rate_strategy", "metrics_generator.processors"});
  return !takes_only_names_of_tempo && !value.text.empty() && !tempo::is_tempo_word(value.text);
}

// A credential may be written where no field is for one.
std::string shown(const tempo::Field* field, FreeText free_text) {
  if (!field) return std::string(unset);
  const auto& text = field->value.text;
  const bool is_hidden =
      (free_text == FreeText::as_written && is_free_text(*field)) || tempo::looks_like_secret(text);
  return is_hidden ? "<redacted>" : tempo::without_credentials(text);
}

TenantChange change_of(const std::string& field, const tempo::Field* before,
                       const tempo::Field* after, FreeText free_text) {
  return {.what = TenantChange::What::changed,
          .tenant = {},
          .field = tempo::without_credentials(field),
          .before = shown(before, free_text),
          .after = shown(after, free_text),
          .sets_number = after != nullptr && number_in(after->value).has_value()};
}

void append_field_changes(const tempo::Tenant& before, const tempo::Tenant& after,
                          FreeText free_text, std::vector<TenantChange>& changes) {
  if (std::ranges::equal(before.fields, after.fields, same)) return;
  const TenantFields old_fields(before);
  const TenantFields new_fields(after);
  const auto first = changes.size();
  const auto append = [&](const std::string& path, const tempo::Field* old,
                          const tempo::Field* now) {
    if (changes.size() < max_listed_changes)
      changes.push_back(change_of(path, old, now, free_text));
    else
      ++changes.back().omitted;
  };
  for (const auto& field : after.fields) {
    const auto* old = old_fields.find(field.path);
    if (!old || !same(*old, field)) append(field.path, old, &field);
  }
  for (const auto& field : before.fields)
    if (!new_fields.find(field.path)) append(field.path, &field, nullptr);
  if (changes.size() == first) return;
  const auto name = recorded_name(after.name);
  for (auto i = first; i < changes.size(); ++i) changes[i].tenant = name;
}

// Returns whether both files list the same tenants in the same order, and each of them only once.
bool have_same_unique_names(const std::vector<tempo::Tenant>& before,
                            const std::vector<tempo::Tenant>& after) {
  if (!std::ranges::equal(before, after, {}, &tempo::Tenant::name, &tempo::Tenant::name))
    return false;
  const auto sorted = tempo::sorted_by_name(after);
  return std::ranges::adjacent_find(sorted, {}, &tempo::Tenant::name) == sorted.end();
}

}  // namespace

TenantChange whole_change(TenantChange::What what, const std::string& tenant) {
  return {.what = what, .tenant = recorded_name(tenant), .field = {}, .before = {}, .after = {}};
}

std::size_t full_count(const std::vector<TenantChange>& changes) {
  std::size_t count = changes.size();
  for (const TenantChange& change : changes) count += change.omitted;
  return count;
}

std::vector<TenantChange> first_values_of(const TenantChange& added) {
  std::vector<TenantChange> values;
  if (!added.entry) return values;
  for (const tempo::Field& field : added.entry->fields) {
    if (field.value.is_map) continue;  // Its entries are fields of their own.
    values.push_back(change_of(field.path, nullptr, &field, FreeText::as_written));
  }
  return values;
}

TenantsByName by_name(const std::vector<tempo::Tenant>& tenants) {
  TenantsByName index;
  for (const auto& tenant : tenants) index.emplace_hint(index.end(), tenant.name, &tenant);
  return index;
}

std::vector<TenantPair> pair_tenants(const std::vector<tempo::Tenant>& before,
                                     const std::vector<tempo::Tenant>& after) {
  std::vector<TenantPair> pairs;
  pairs.reserve(after.size());
  // Most edits add and remove no tenant, and so need no index.
  if (have_same_unique_names(before, after)) {
    for (std::size_t i = 0; i < after.size(); ++i) pairs.push_back({&before[i], &after[i]});
    return pairs;
  }
  const auto old_ones = by_name(before);
  const auto new_ones = by_name(after);
  const bool any_twice = new_ones.size() < after.size();
  for (const auto& tenant : after) {
    if (any_twice && new_ones.at(tenant.name) != &tenant) continue;
    const auto old = old_ones.find(tenant.name);
    pairs.push_back({old == old_ones.end() ? nullptr : old->second, &tenant});
  }
  for (const auto& tenant : before)
    if (old_ones.at(tenant.name) == &tenant && !new_ones.contains(tenant.name))
      pairs.push_back({&tenant, nullptr});
  return pairs;
}

std::vector<TenantChange> changes_between(const std::vector<TenantPair>& pairs,
                                          const tempo::SharedJudgement& new_file,
                                          FreeText free_text) {
  std::vector<TenantChange> changes;
  for (const auto& [before, after] : pairs) {
    if (!before)
      changes.emplace_back(whole_change(TenantChange::What::added, after->name)).entry = {
          new_file, new_file ? after : nullptr};
    else if (!after)
      changes.push_back(whole_change(TenantChange::What::removed, before->name));
    else
      append_field_changes(*before, *after, free_text, changes);
  }
  return changes;
}

bool has_same_fields(const tempo::Tenant& before, const tempo::Tenant& after) {
  return are_same_in_any_order(before.fields, after.fields) && has_same_unknowns(before, after);
}

bool has_same_unknowns(const tempo::Tenant& before, const tempo::Tenant& after) {
  return are_same_in_any_order(before.placeholders, after.placeholders) &&
         are_same_in_any_order(before.unknown_fields, after.unknown_fields) &&
         before.unread_fields == after.unread_fields;
}

bool is_same_block(const tempo::Tenant& before, const tempo::Tenant& after) {
  return before.block == after.block ||
         without_comments_below(before.block) == without_comments_below(after.block);
}

}  // namespace tempo_admission::policy
