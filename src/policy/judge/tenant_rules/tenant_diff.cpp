// Works out which tenants a request adds, keeps, moves and removes in the overrides files of a
// ConfigMap. A file has up to two forms: the plain one under its key, and a gzip variant. An
// OverridesJudgement is a parsed file. The stored and the new object each have an effort, which is
// the budget of work that pays for the comparison.
#include "policy/judge/tenant_rules/tenant_diff.hpp"

#include <algorithm>
#include <cstdint>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/comparison_cost.hpp"
#include "policy/tenants/tenant_changes.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/tempo/overrides.hpp"

namespace tempo_admission::policy {
namespace {

using tempo::OverridesJudgement;

// A rule for changes costs this for each field that it may look at. It is measured and rounded up.
constexpr std::uint64_t instructions_per_ruled_field = 100;

// A rule for changes also costs this for each tenant.
constexpr std::uint64_t instructions_per_change_rule = 500;

// In a list of names, this stands for the tenants that only Tempo's environment knows.
constexpr std::string_view hidden_tenants = "${...}";

// Pairs each added tenant with the one of its name in `elsewhere`, if there is one.
void add_moved(const std::vector<TenantPair>& pairs, const TenantsByName& elsewhere,
               std::vector<TenantPair>& moved) {
  for (const auto& [before, after] : pairs) {
    if (before) continue;
    if (const auto stored = elsewhere.find(after->name); stored != elsewhere.end())
      moved.push_back({.before = stored->second, .after = after});
  }
}

// Adds the tenants that had no entry anywhere, and the stored entry "*" that applied to them.
// `additions` must already have the tenants that the file got from another key.
void add_first_entries(const FileDiff& file, FileDiff& additions) {
  std::set<const tempo::Tenant*> moved;
  for (const TenantPair& pair : file.moved) moved.insert(pair.after);
  for (const TenantPair& pair : additions.moved) moved.insert(pair.after);
  for (const auto& [before, after] : file.pairs) {
    if (before && before->name == "*") additions.stored_wildcard = before;
    if (!before && !moved.contains(after)) additions.first_entries.push_back(after);
  }
}

// Compares the stored and the new forms of the file under one key. A ConfigMap "is left" if the
// update takes it out of the rule, for example by removing a label.
class KeyComparison {
 public:
  KeyComparison(const ConfigMapUnderRule& config_map, const std::string& key)
      : config_map_(config_map),
        key_(key),
        new_texts_(config_map.new_texts(key)),
        stored_texts_(config_map.stored_texts(key)) {}

  TenantDiff run() {
    if (!new_texts_.empty()) compare_forms();
    if (config_map_.is_removed() || new_texts_.empty())
      for (const auto& stored_text : stored_texts_) add_removal(stored_text);
    if (config_map_.is_left())
      diff_.leaves_by_labels = !new_texts_.empty() && concerns_tenants();
    else
      keep_in_other_form();
    return std::move(diff_);
  }

 private:
  [[nodiscard]] Readings& new_readings() const { return config_map_.readings.after; }
  [[nodiscard]] Readings& stored_readings() const { return config_map_.readings.before; }
  [[nodiscard]] std::uint64_t steps_for(const OverridesJudgement& judgement) const {
    return steps_to_compare(judgement, config_map_.rule.changes);
  }

  // Returns false if the file has no tenants in either form, neither stored nor new.
  [[nodiscard]] bool concerns_tenants() const {
    for (const auto& text : new_texts_)
      if (may_hold_tenants(config_map_.read_new(text))) return true;
    return std::ranges::any_of(stored_texts_, [&](const ConfigMapText& stored_text) {
      return may_hold_tenants(config_map_.read_stored(stored_text));
    });
  }

  // Tempo may be set to read either form, so this compares what it gets before and after in both
  // cases. A form that exists alone stands for both. Thus a switch from plain to gzip hides no
  // change.
  void compare_forms() {
    std::set<std::pair<const ConfigMapText*, const ConfigMapText*>> compared_forms;
    for (const auto& form : with_twins({key_})) {
      const auto* stored_text = read_as(form, stored_texts_);
      const auto* text = read_as(form, new_texts_);
      if (compared_forms.emplace(stored_text, text).second) add_write(stored_text, *text);
    }
  }

  // Records that `text` replaces `stored_text`, which is null for a new file.
  void add_write(const ConfigMapText* stored_text, const ConfigMapText& text) {
    const bool is_same_text = stored_text && stored_text->is_same(text);
    if (is_same_text && stored_text->key == text.key) return;
    const auto& updated = config_map_.read_new(text);
    // If the update removes one form and leaves only an unchanged, unreadable other form, the
    // tenants of the removed form are gone.
    if (!config_map_.is_left() && stored_text && !is_same_text && !is_readable(updated) &&
        read_as(text.key, stored_texts_)->is_same(text))
      return add_removal(*stored_text);
    FileDiff& file = diff_.files.emplace_back(FileDiff{.key = text.key});
    // A changer is a user whom the rule allows to change tenants.
    file.needs_changer = !config_map_.is_left() && concerns_tenants();
    if (is_same_text) return;
    diff_.has_new_content = true;
    compare(stored_text ? &config_map_.read_stored(*stored_text) : nullptr, updated, file);
  }

  void compare(const OverridesJudgement* stored, const OverridesJudgement& updated,
               FileDiff& file) {
    if (new_readings().effort().is_spent()) return;  // The request is refused anyway.
    const bool is_comparable = !stored || can_compare(*stored, updated);
    if (is_comparable && is_readable(updated) && (!stored || is_readable(*stored)))
      pair_up(stored, updated, file);
    else if (stored)
      mark_all_lost(*stored);
    if (new_readings().effort().is_spent()) diff_.too_costly = file.key;
    if (!is_comparable) mark_unread(updated, file);
  }

  // Records what happens to a stored file that could not be compared. It counts as removed if the
  // new file certainly has no tenants, and otherwise as replaced.
  void mark_unread(const OverridesJudgement& updated, FileDiff& file) const {
    if (!is_readable(updated) || !updated.tenants.empty())
      file.unread = FileDiff::Unread::replaced;
    else if (!config_map_.is_left())
      file.unread = FileDiff::Unread::removed;
  }

  // Pays for the comparison. Returns false if that is too costly, or if the stored file was not
  // read to its end.
  bool can_compare(const OverridesJudgement& stored, const OverridesJudgement& updated) {
    if (!stored.is_complete) return false;
    const auto stored_steps = steps_for(stored);
    const auto updated_steps = steps_for(updated);
    // A rule that restricts no changes must not refuse a write for the cost of comparing, so the
    // stored object's budget pays for it all.
    if (!protects_tenants(config_map_.rule))
      return stored_readings().effort().spend(stored_steps + updated_steps, comparing);
    // Each object pays for the first comparison of its file. The new object pays for any further
    // one, with the other form, and is refused if it cannot.
    const bool is_first = compared_.insert(&stored).second;
    const auto extra_steps =
        (is_first ? 0 : stored_steps) + (compared_.insert(&updated).second ? 0 : updated_steps);
    if (!new_readings().effort().spend(extra_steps, comparing)) return false;
    return !is_first || stored_readings().effort().spend(stored_steps, comparing);
  }

  void pair_up(const OverridesJudgement* stored, const OverridesJudgement& updated,
               FileDiff& file) {
    static const std::vector<tempo::Tenant> no_tenants;
    file.pairs = pair_tenants(stored ? stored->tenants : no_tenants, updated.tenants);
    file.hides_tenants = updated.hides_tenants;
    record_changes_once(stored, &updated, file);
    find_in_other_form(stored, file);
    if (!stored || config_map_.is_left()) return;  // add_removal() finds what is lost.
    if (stored->hides_tenants && !updated.hides_tenants && updated.tenants.empty())
      file.removed.emplace_back(hidden_tenants);
    file.removes_all = true;
    for (const auto& pair : file.pairs) {
      if (pair.before && pair.after) file.removes_all = false;
      if (!pair.after) file.removed.push_back(pair.before->name);
    }
    diff_.lost.insert(diff_.lost.end(), file.removed.begin(), file.removed.end());
  }

  // A tenant that is new in this form may already be stored in the other form, which Tempo may have
  // been reading. This records it as moved, so that the rule's restrictions on changed fields
  // apply.
  void find_in_other_form(const OverridesJudgement* stored, FileDiff& file) {
    if (stored_texts_.size() < 2 || new_texts_.size() < 2 || !protects_fields(config_map_.rule) ||
        std::ranges::all_of(file.pairs, &TenantPair::before))
      return;
    const auto& first_form = config_map_.read_stored(stored_texts_.front());
    const bool is_comparing_first_form = &first_form == stored;
    const auto& other_form =
        is_comparing_first_form ? config_map_.read_stored(stored_texts_.back()) : first_form;
    if (new_readings().effort().spend(steps_for(other_form), comparing))
      add_moved(file.pairs, by_name(other_form.tenants), file.moved);
  }

  // Records that a stored file goes, because its key, the label or the whole object is removed.
  void add_removal(const ConfigMapText& stored_text) {
    const auto& stored = config_map_.read_stored(stored_text);
    FileDiff& file =
        diff_.files.emplace_back(FileDiff{.key = stored_text.key, .removes_all = true});
    file.needs_changer = concerns_tenants();
    if (!stored.is_complete || !stored_readings().effort().spend(steps_for(stored), comparing)) {
      file.unread = FileDiff::Unread::removed;
      diff_.are_lost_known = false;
      return;
    }
    mark_all_lost(stored);
    for (const auto& tenant : stored.tenants) file.removed.push_back(tenant.name);
    if (stored.hides_tenants) {
      file.removed.emplace_back(hidden_tenants);
      diff_.lost.emplace_back(hidden_tenants);
      diff_.are_lost_known = false;
    }
    if (!new_texts_.empty()) return;
    file.pairs = pair_tenants(stored.tenants, {});
    record_changes_once(&stored, nullptr, file);
  }

  void mark_all_lost(const OverridesJudgement& stored) {
    diff_.are_lost_known = diff_.are_lost_known && is_readable(stored);
    for (const auto& tenant : stored.tenants) diff_.lost.push_back(tenant.name);
  }

  // A tenant that one form loses may remain in the other.
  void keep_in_other_form() {
    if (new_texts_.size() < 2 || diff_.lost.empty()) return;
    for (const auto& text : new_texts_) {
      const auto kept = by_name(config_map_.read_new(text).tenants);
      std::erase_if(diff_.lost, [&](const std::string& name) { return kept.contains(name); });
    }
  }

  // Lists the changes for the audit log, unless the same two files have been compared before.
  void record_changes_once(const OverridesJudgement* stored, const OverridesJudgement* updated,
                           FileDiff& file) {
    if (config_map_.readings.recorded.emplace(stored, updated).second)
      file.changes = changes_between(file.pairs);
  }

  const ConfigMapUnderRule& config_map_;
  const std::string& key_;
  std::span<const ConfigMapText> new_texts_;
  std::span<const ConfigMapText> stored_texts_;
  std::set<const OverridesJudgement*> compared_;
  TenantDiff diff_;
};

}  // namespace

TenantDiff diff_tenants(const ConfigMapUnderRule& config_map, const std::string& key) {
  return KeyComparison(config_map, key).run();
}

std::vector<FileDiff> added_tenants(const std::vector<TenantDiff>& diffs) {
  TenantsByName removed_tenants;
  for (const auto& diff : diffs)
    for (const auto& file : diff.files)
      for (const auto& [before, after] : file.pairs)
        if (!after) removed_tenants.emplace(before->name, before);
  std::vector<FileDiff> added;
  for (const auto& diff : diffs)
    for (const auto& file : diff.files) {
      FileDiff& additions = added.emplace_back(FileDiff{.key = file.key});
      if (diffs.size() > 1) add_moved(file.pairs, removed_tenants, additions.moved);
      add_first_entries(file, additions);
    }
  std::ranges::stable_sort(added, {}, &FileDiff::key);
  return added;
}

const ConfigMapText* read_as(const std::string& key, std::span<const ConfigMapText> forms) {
  for (const auto& text : forms)
    if (text.key == key) return &text;
  return forms.empty() ? nullptr : &forms.front();
}

std::uint64_t steps_to_compare(const tempo::OverridesJudgement& judgement,
                               const ChangeRules& rules) {
  const std::uint64_t checks = rules.immutable.size() + rules.maximum.size();
  GlobCost globs;
  for (const auto& max_change : rules.maximum) {
    globs.for_text += cost_of(max_change.tenants).for_text;
    globs.for_byte += cost_of(max_change.tenants).for_byte;
  }
  std::uint64_t field_count = 0;
  for (const auto& tenant : judgement.tenants)
    field_count += tenant.fields.size() + tenant.placeholders.size();
  std::uint64_t name_bytes = 0;
  if (globs.for_byte > 0)
    for (const auto& tenant : judgement.tenants) name_bytes += tenant.name.size();
  return steps_of(judgement.tenants.size() *
                      (for_tenant + checks * instructions_per_change_rule + globs.for_text) +
                  field_count * (for_field + checks * instructions_per_ruled_field) +
                  name_bytes * globs.for_byte);
}

}  // namespace tempo_admission::policy
