#include "helm/carried_values.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "helm/chart_config.hpp"
#include "helm/chart_data.hpp"
#include "helm/moved_keys.hpp"
#include "helm/template_reads.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/tempo_flags.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/mapping_editor.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {
namespace {

using yaml::KeyPath;

constexpr const char* not_editable_reason =
    "it is inside a base64, quoted or folded string, an alias repeats it, or its style does not "
    "fit the new place";

// These maximums bound the work of an edit. Each step of the edit parses the whole YAML document
// again, and each release in the document has its own steps.
constexpr std::size_t max_steps = 64;
constexpr std::size_t max_unrelated_nodes = 10'000;

// The section names of a tenant's limits, and the prefixes of its fields in the legacy flat format.
constexpr auto limit_key_prefixes = std::to_array<std::string_view>(
    {"ingestion", "read", "compaction", "metrics_generator", "global", "storage", "forwarders",
     "cost_attribution", "max_", "block_retention", "parquet_"});

bool is_tenant_limit_key(const Member& member) {
  return std::ranges::any_of(
      limit_key_prefixes, [&](std::string_view prefix) { return member.key.starts_with(prefix); });
}

// An entry is a tenant if it contains a limit, and its key is not the name of one of Tempo's
// settings.
bool is_tenant_entry(const Member& member) {
  const bool is_setting_name = is_one_of(member.key, limit_key_prefixes) ||
                               member.key.starts_with("metrics_generator_") ||
                               member.key == "defaults" || is_one_slip(member.key, "defaults");
  return !is_setting_name && std::ranges::any_of(member.value.members, is_tenant_limit_key);
}

KeyPath parse_key_path(std::string_view path) {
  const auto names = names_in_path(path);
  return {names.begin(), names.end()};
}

KeyPath append_key(KeyPath path, std::string key) {
  path.push_back(std::move(key));
  return path;
}

// Returns the value at `path`, or null if there is none. The path is a list because a key, such as
// a tenant name, may contain dots.
template <class Tree>
Tree* value_at_keys(Tree& value, std::span<const std::string> path) {
  if (path.empty()) return &value;
  for (std::size_t i = 0; i < value.items.size(); ++i)
    if (std::to_string(i) == path.front()) return value_at_keys(value.items[i], path.subspan(1));
  Tree* member = find_member(value, path.front());
  return member == nullptr ? nullptr : value_at_keys(*member, path.subspan(1));
}

bool is_unset(const Value* value) {
  return value == nullptr || is_null(*value) ||
         (value->kind == NodeKind::mapping && value->members.empty());
}

bool have_equal_content(const Value& left, const Value& right) {
  const auto same_member = [](const Member& a, const Member& b) {
    return a.key == b.key && have_equal_content(a.value, b.value);
  };
  return left.scalar == right.scalar &&
         std::ranges::equal(left.items, right.items, have_equal_content) &&
         std::ranges::equal(left.members, right.members, same_member);
}

// Returns whether all of `document_value` is still present in `merged`, the release's final values.
// That is false if a later values file overrides any of it.
bool is_unchanged_in_merged_values(const Value& document_value, const Value* merged) {
  if (merged == nullptr) return false;
  if (document_value.kind != NodeKind::mapping) return document_value.source == merged->source;
  return std::ranges::all_of(document_value.members, [&](const Member& member) {
    return is_unchanged_in_merged_values(member.value, find_member(*merged, member.key));
  });
}

std::size_t count_nodes_in(const Value& value) {
  std::size_t count = 1;
  for (const Value& item : value.items) count += count_nodes_in(item);
  for (const Member& member : value.members) count += 1 + count_nodes_in(member.value);
  return count;
}

// Edits one YAML document to move values from their old keys to their new ones, as the rows of
// `moved_keys` describe.
class KeyMover {
 public:
  // `merged` holds the values that the chart receives from all layers together.
  KeyMover(yaml::MappingEditor& editor, Value document_values, Value merged)
      : editor_(editor), document_values_(std::move(document_values)), merged_(std::move(merged)) {}

  void apply(const MovedKey& row) {
    const KeyPath from = parse_key_path(row.from);
    if (row.kind != MoveKind::flag && is_unset(value_at_keys(document_values_, from))) return;
    switch (row.kind) {
      case MoveKind::value:
        return move_or_merge(from, parse_key_path(row.to));
      case MoveKind::settings:
        return move_overrides_settings(from, parse_key_path(row.to));
      case MoveKind::tenants:
        return move_tenants(from, parse_key_path(row.to));
      case MoveKind::flag:
        return move_flag_value(row);
      case MoveKind::nothing:
        return comment_out_removed_key(row);
    }
  }

  // Returns the first reason why a value could not be moved, or "" if there was none.
  [[nodiscard]] const std::string& failure_reason() const { return failure_reason_; }

 private:
  bool record_failure(std::string reason) {
    if (failure_reason_.empty()) failure_reason_ = std::move(reason);
    return false;
  }

  bool can_move(const KeyPath& from) {
    if (++steps_ > max_steps) return record_failure("too many entries would have to be merged");
    const Value* document_value = value_at_keys(document_values_, from);
    return (document_value != nullptr &&
            is_unchanged_in_merged_values(*document_value, value_at_keys(merged_, from))) ||
           record_failure("other values of the release set " + in_quotes(joined(from, ".")) +
                          " too");
  }

  void erase_from_values(const KeyPath& path) {
    for (Value* values : {&document_values_, &merged_})
      if (Value* parent = value_at_keys(*values, std::span(path).first(path.size() - 1)))
        std::erase_if(parent->members,
                      [&](const Member& member) { return member.key == path.back(); });
  }

  void record_conflict(const KeyPath& to) {
    record_failure(in_quotes(joined(to, ".")) + " has another value already");
  }

  // Moves the value at `from` to `to`. If `to` already has an equal value, `from` is just removed.
  void move_subtree(const KeyPath& from, const KeyPath& to) {
    if (!can_move(from)) return;
    const Value* destination = value_at_keys(merged_, to);
    const bool is_free = is_unset(destination);
    if (!is_free && !have_equal_content(*destination, *value_at_keys(merged_, from)))
      return record_conflict(to);
    if (is_free ? editor_.move(from, to) : editor_.remove(from))
      erase_from_values(from);
    else
      record_failure(not_editable_reason);
  }

  void move_or_merge(const KeyPath& from, const KeyPath& to) {
    const Value* destination = value_at_keys(merged_, to);
    std::vector<std::string> keys;
    if (destination != nullptr && !destination->members.empty())
      for (const Member& member : value_at_keys(document_values_, from)->members)
        keys.push_back(member.key);
    if (keys.empty()) return move_subtree(from, to);
    for (const std::string& key : keys) move_or_merge(append_key(from, key), append_key(to, key));
  }

  // Moves the settings for the `overrides` block of tempo.yaml. Fails if they include tenant limits
  // in the legacy flat format: the chart adds `overrides.defaults`, and Tempo refuses to load both
  // formats together.
  void move_overrides_settings(const KeyPath& from, const KeyPath& to) {
    if (std::ranges::none_of(value_at_keys(document_values_, from)->members, is_tenant_limit_key))
      return move_or_merge(from, to);
    record_failure("its limits are in the legacy format; write them below " +
                   in_quotes(joined(append_key(to, "defaults"), ".")));
  }

  // Tempo treats a tenant's entry as a unit, so two entries for the same tenant are never merged.
  void move_tenants(const KeyPath& from, const KeyPath& to) {
    const Value& overrides = *value_at_keys(document_values_, from);
    const auto tenants = tenant_names_in(overrides);
    const bool are_all_tenants = tenants.size() == overrides.members.size() && !tenants.empty();
    if (are_all_tenants && is_unset(value_at_keys(merged_, to))) return move_subtree(from, to);
    for (const std::string& name : tenants)
      move_subtree(append_key(from, name), append_key(to, name));
  }

  void move_flag_value(const MovedKey& row) {
    const KeyPath list = parse_key_path(row.from);
    const KeyPath to = parse_key_path(row.to);
    const Value* arguments = value_at_keys(merged_, list);
    const std::string value =
        arguments == nullptr ? "" : find_flag_value(*arguments, row.flag_or_advice);
    if (value.empty()) return;
    // In Tempo, the flag took precedence over the old retention key. So the key's value was never
    // in effect and must not be moved, even if moving the flag's value fails.
    erase_from_values(parse_key_path(old_retention_key));
    if (!can_move(list)) return;
    const Value* destination = value_at_keys(merged_, to);
    if (!is_unset(destination) && string_of(destination) != value) return record_conflict(to);
    if (value.find('$') != std::string::npos)
      record_failure("the value of the flag is a variable");
    else if ((is_unset(destination) && !editor_.add(to, value, list)) ||
             !remove_flag(list, row.flag_or_advice))
      record_failure(not_editable_reason);
  }

  // Handles both "-flag=value" and "-flag value".
  bool remove_flag(const KeyPath& list, std::string_view flag) {
    std::vector<Value>& arguments = value_at_keys(document_values_, list)->items;
    for (std::size_t i = arguments.size(); i-- > 0;) {
      const std::string_view argument = string_of(&arguments[i]);
      if (go_flag_name(argument) != flag) continue;
      const bool has_value = argument.find('=') != std::string_view::npos;
      if (!has_value && !editor_.remove(append_key(list, std::to_string(i + 1)))) return false;
      if (!editor_.remove(append_key(list, std::to_string(i)))) return false;
      const auto first = arguments.begin() + static_cast<std::ptrdiff_t>(i);
      arguments.erase(first, first + (has_value ? 1 : 2));
    }
    return true;
  }

  // Comments out a key that the chart has removed without replacement, and adds advice for the
  // user. The key is left alone if an earlier move failed, because it may still hold the setting
  // that could not be moved. It is also left alone if it has `enabled: false`.
  void comment_out_removed_key(const MovedKey& row) {
    const Value* enabled = find_path(merged_, path_below(row.from, "enabled"));
    if (!failure_reason_.empty() || (enabled != nullptr && !is_true(enabled))) return;
    if (!editor_.comment_out(parse_key_path(row.from), std::string(row.flag_or_advice)))
      record_failure("no key replaces it, and it cannot be commented out as it is written");
  }

  yaml::MappingEditor& editor_;
  Value document_values_;
  Value merged_;
  std::string failure_reason_;
  std::size_t steps_ = 0;
};

// Returns the rows of `moved_keys` that must be applied together to move the key at `path`. The
// result is empty if this chart version has not moved that key.
std::vector<MovedKey> find_key_moves_for_path(std::string_view path, const ChartValues& values) {
  const std::string label = values.release->label();
  const auto matching_row = std::ranges::find_if(moved_keys, [&](const MovedKey& row) {
    return row.from == path && is_in_range(label, row.charts);
  });
  std::vector<MovedKey> rows;
  if (matching_row == moved_keys.end()) return rows;
  for (const MovedKey& row : moved_keys)
    if (row.group == matching_row->group && is_in_range(label, row.charts) &&
        !is_read_by_template(*values.users, row.from))
      rows.push_back(row);
  return rows;
}

// Returns the path from the document root to the chart's values, such as spec.values in a
// HelmRelease. It locates `member` in the document and strips `path`, the member's path within the
// values. Returns nullopt if the member is written elsewhere, as under a YAML anchor.
std::optional<KeyPath> find_path_to_chart_values(const yaml::Node& root, const Member& member,
                                                 const KeyPath& path) {
  auto full_path = yaml::path_to_key(root, member.written);
  if (!full_path || full_path->size() < path.size() ||
      !std::ranges::equal(std::span(*full_path).last(path.size()), path))
    return std::nullopt;
  full_path->resize(full_path->size() - path.size());
  return full_path;
}

}  // namespace

std::string find_flag_value(const Value& arguments, std::string_view flag) {
  TempoContainer process;
  for (const Value& item : arguments.items) process.arguments.emplace_back(string_of(&item));
  return std::string(process.value_of(flag));
}

std::vector<std::string> tenant_names_in(const Value& overrides) {
  std::vector<std::string> names;
  for (const Member& member : overrides.members)
    if (is_tenant_entry(member)) names.push_back(member.key);
  return names;
}

void add_carrying_edit(std::string_view path, const ChartValues& values, const Texts& texts,
                       Diagnostic& finding) {
  const auto rows = find_key_moves_for_path(path, values);
  const Member* member = member_at(*values.users, path);
  if (rows.empty() || member == nullptr) return;
  finding.no_edits_because = not_editable_reason;
  const auto text = texts.editable(member->value.text);
  if (!text) return;
  if (text->document.node_count() > count_nodes_in(*values.users) + max_unrelated_nodes) {
    finding.no_edits_because = "its document is too large";
    return;
  }
  const auto values_root =
      find_path_to_chart_values(text->document.root(), *member, parse_key_path(path));
  const auto document_tree = yaml::to_value(text->document.root(), {}, member->value.text);
  const Value* document_values =
      values_root && document_tree ? value_at_keys(*document_tree, *values_root) : nullptr;
  if (document_values == nullptr) return;
  yaml::MappingEditor editor(text->lines, *values_root);
  KeyMover mover(editor, *document_values, *values.users);
  for (const MovedKey& row : rows) mover.apply(row);
  if (auto edit = editor.edit(text->origin)) finding.edits = {*std::move(edit)};
  finding.no_edits_because = finding.edits.empty() ? mover.failure_reason() : "";
}

}  // namespace tempo_admission::helm
