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

constexpr const char* not_plain =
    "it is inside a base64, quoted or folded string, an alias repeats it, or its style does not "
    "fit the new place";

// Each step reads the document again, and each release in a document has its own steps.
constexpr std::size_t max_steps = 64;
constexpr std::size_t max_nodes_of_others = 10'000;

// The sections of a tenant, and the starts of its fields in the flat format.
constexpr auto starts_of_limits = std::to_array<std::string_view>(
    {"ingestion", "read", "compaction", "metrics_generator", "global", "storage", "forwarders",
     "cost_attribution", "max_", "block_retention", "parquet_"});

bool starts_like_limit(const Member& member) {
  return std::ranges::any_of(starts_of_limits,
                             [&](std::string_view start) { return member.key.starts_with(start); });
}

// It has a limit, and its own name is not that of a setting.
bool is_tenant_entry(const Member& member) {
  const bool is_own_setting = is_one_of(member.key, starts_of_limits) ||
                              member.key.starts_with("metrics_generator_") ||
                              member.key == "defaults" || is_one_slip(member.key, "defaults");
  return !is_own_setting && std::ranges::any_of(member.value.members, starts_like_limit);
}

KeyPath keys_in(std::string_view path) {
  const auto names = names_in_path(path);
  return {names.begin(), names.end()};
}

KeyPath with_key(KeyPath path, std::string key) {
  path.push_back(std::move(key));
  return path;
}

// Null if there is none. A key may have dots, as a tenant's name does.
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

bool have_equal_content(const Value& one, const Value& other) {
  const auto same_member = [](const Member& a, const Member& b) {
    return a.key == b.key && have_equal_content(a.value, b.value);
  };
  return one.scalar == other.scalar &&
         std::ranges::equal(one.items, other.items, have_equal_content) &&
         std::ranges::equal(one.members, other.members, same_member);
}

// Whether no later layer replaces anything of what one document says.
bool is_in_force(const Value& own, const Value* merged) {
  if (merged == nullptr) return false;
  if (own.kind != NodeKind::mapping) return own.source == merged->source;
  return std::ranges::all_of(own.members, [&](const Member& member) {
    return is_in_force(member.value, find_member(*merged, member.key));
  });
}

std::size_t count_nodes_in(const Value& value) {
  std::size_t count = 1;
  for (const Value& item : value.items) count += count_nodes_in(item);
  for (const Member& member : value.members) count += 1 + count_nodes_in(member.value);
  return count;
}

// Applies rows to the values that one document has.
class Carrier {
 public:
  // `own` are the values in the document, and `merged` those that the chart gets.
  Carrier(yaml::MappingEditor& editor, Value own, Value merged)
      : editor_(editor), own_(std::move(own)), merged_(std::move(merged)) {}

  void apply(const MovedKey& row) {
    const KeyPath from = keys_in(row.from);
    if (row.moves != MoveKind::flag && is_unset(value_at_keys(own_, from))) return;
    switch (row.moves) {
      case MoveKind::value:
        return carry_value(from, keys_in(row.to));
      case MoveKind::settings:
        return carry_settings(from, keys_in(row.to));
      case MoveKind::tenants:
        return carry_tenants(from, keys_in(row.to));
      case MoveKind::flag:
        return carry_flag(row);
      case MoveKind::nothing:
        return leave_decision(row);
    }
  }

  // The first reason why a value stays where it is; empty if none does.
  [[nodiscard]] const std::string& obstacle() const { return obstacle_; }

 private:
  bool refuse(std::string why) {
    if (obstacle_.empty()) obstacle_ = std::move(why);
    return false;
  }

  bool may_take(const KeyPath& from) {
    if (++steps_ > max_steps) return refuse("too many entries would have to be merged");
    const Value* own = value_at_keys(own_, from);
    return (own != nullptr && is_in_force(*own, value_at_keys(merged_, from))) ||
           refuse("other values of the release set " + in_quotes(joined(from, ".")) + " too");
  }

  void forget(const KeyPath& path) {
    for (Value* values : {&own_, &merged_})
      if (Value* parent = value_at_keys(*values, std::span(path).first(path.size() - 1)))
        std::erase_if(parent->members, [&](const Member& one) { return one.key == path.back(); });
  }

  void refuse_as_taken(const KeyPath& to) {
    refuse(in_quotes(joined(to, ".")) + " has another value already");
  }

  // A value that is at the new place already is only removed from the old one.
  void carry_whole(const KeyPath& from, const KeyPath& to) {
    if (!may_take(from)) return;
    const Value* there = value_at_keys(merged_, to);
    const bool is_free = is_unset(there);
    if (!is_free && !have_equal_content(*there, *value_at_keys(merged_, from)))
      return refuse_as_taken(to);
    if (is_free ? editor_.move(from, to) : editor_.remove(from))
      forget(from);
    else
      refuse(not_plain);
  }

  void carry_value(const KeyPath& from, const KeyPath& to) {
    const Value* there = value_at_keys(merged_, to);
    std::vector<std::string> keys;
    if (there != nullptr && !there->members.empty())
      for (const Member& member : value_at_keys(own_, from)->members) keys.push_back(member.key);
    if (keys.empty()) return carry_whole(from, to);
    for (const std::string& key : keys) carry_value(with_key(from, key), with_key(to, key));
  }

  // The chart adds `defaults`, beside which Tempo refuses the flat format.
  void carry_settings(const KeyPath& from, const KeyPath& to) {
    if (std::ranges::none_of(value_at_keys(own_, from)->members, starts_like_limit))
      return carry_value(from, to);
    refuse("its limits are in the legacy format; write them below " +
           in_quotes(joined(with_key(to, "defaults"), ".")));
  }

  // Tempo takes a tenant as a whole, so two blocks of one tenant are not merged.
  void carry_tenants(const KeyPath& from, const KeyPath& to) {
    const Value& overrides = *value_at_keys(own_, from);
    const auto tenants = tenant_names_in(overrides);
    const bool are_all_tenants = tenants.size() == overrides.members.size() && !tenants.empty();
    if (are_all_tenants && is_unset(value_at_keys(merged_, to))) return carry_whole(from, to);
    for (const std::string& name : tenants) carry_whole(with_key(from, name), with_key(to, name));
  }

  void carry_flag(const MovedKey& row) {
    const KeyPath list = keys_in(row.from);
    const KeyPath to = keys_in(row.to);
    const Value* arguments = value_at_keys(merged_, list);
    const std::string value = arguments == nullptr ? "" : find_flag_value(*arguments, row.words);
    if (value.empty()) return;
    // The key that the flag wins over must not take its place, even if the flag cannot move.
    forget(keys_in(old_retention_key));
    if (!may_take(list)) return;
    const Value* there = value_at_keys(merged_, to);
    if (!is_unset(there) && string_of(there) != value) return refuse_as_taken(to);
    if (value.find('$') != std::string::npos)
      refuse("the value of the flag is a variable");
    else if ((is_unset(there) && !editor_.add(to, value, list)) || !remove_flag(list, row.words))
      refuse(not_plain);
  }

  // The value of a flag may be the next argument.
  bool remove_flag(const KeyPath& list, std::string_view flag) {
    std::vector<Value>& arguments = value_at_keys(own_, list)->items;
    for (std::size_t i = arguments.size(); i-- > 0;) {
      const std::string_view argument = string_of(&arguments[i]);
      if (go_flag_name(argument) != flag) continue;
      const bool has_value = argument.find('=') != std::string_view::npos;
      if (!has_value && !editor_.remove(with_key(list, std::to_string(i + 1)))) return false;
      if (!editor_.remove(with_key(list, std::to_string(i)))) return false;
      const auto first = arguments.begin() + static_cast<std::ptrdiff_t>(i);
      arguments.erase(first, first + (has_value ? 1 : 2));
    }
    return true;
  }

  // A block stays as it is while a setting in it waits to be moved by hand. One that the user has
  // switched off needs no decision.
  void leave_decision(const MovedKey& row) {
    const Value* enabled = find_path(merged_, path_below(row.from, "enabled"));
    if (!obstacle_.empty() || (enabled != nullptr && !is_true(enabled))) return;
    if (!editor_.comment_out(keys_in(row.from), std::string(row.words)))
      refuse("no key replaces it, and it cannot be commented out as it is written");
  }

  yaml::MappingEditor& editor_;
  Value own_;
  Value merged_;
  std::string obstacle_;
  std::size_t steps_ = 0;
};

// Those of the group that the key at `path` belongs to; none if the release has no row for it.
std::vector<MovedKey> rows_for(std::string_view path, const ChartValues& values) {
  const std::string label = values.release->label();
  const auto own = std::ranges::find_if(moved_keys, [&](const MovedKey& row) {
    return row.from == path && is_in_range(label, row.charts);
  });
  std::vector<MovedKey> rows;
  if (own == moved_keys.end()) return rows;
  for (const MovedKey& row : moved_keys)
    if (row.group == own->group && is_in_range(label, row.charts) &&
        !is_read_by_template(*values.users, row.from))
      rows.push_back(row);
  return rows;
}

// The path in the document of the values that have `member` at `path`.
std::optional<KeyPath> path_of_values(const yaml::Node& root, const Member& member,
                                      const KeyPath& path) {
  auto whole = yaml::path_to_key(root, member.written);
  if (!whole || whole->size() < path.size() ||
      !std::ranges::equal(std::span(*whole).last(path.size()), path))
    return std::nullopt;
  whole->resize(whole->size() - path.size());
  return whole;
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
  const auto rows = rows_for(path, values);
  const Member* member = member_at(*values.users, path);
  if (rows.empty() || member == nullptr) return;
  finding.no_edits_because = not_plain;
  const auto text = texts.editable(member->value.text);
  if (!text) return;
  if (text->document.node_count() > count_nodes_in(*values.users) + max_nodes_of_others) {
    finding.no_edits_because = "its document is too large";
    return;
  }
  const auto start = path_of_values(text->document.root(), *member, keys_in(path));
  const auto all = yaml::to_value(text->document.root(), {}, member->value.text);
  const Value* own = start && all ? value_at_keys(*all, *start) : nullptr;
  if (own == nullptr) return;
  yaml::MappingEditor editor(text->lines, *start);
  Carrier carrier(editor, *own, *values.users);
  for (const MovedKey& row : rows) carrier.apply(row);
  if (auto edit = editor.edit(text->origin)) finding.edits = {*std::move(edit)};
  finding.no_edits_because = finding.edits.empty() ? carrier.obstacle() : "";
}

}  // namespace tempo_admission::helm
