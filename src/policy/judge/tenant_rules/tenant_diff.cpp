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

// Instructions per field that a change rule may have to look at; measured, rounded up.
constexpr std::uint64_t for_ruled_field = 100;

// The same for comparing by a rule for changes.
constexpr std::uint64_t for_change_rule = 500;

// In lists of tenants: those that only the environment knows.
constexpr std::string_view hidden_tenants = "${...}";

// Pairs each added tenant with the one of its name in `elsewhere`, if there is one.
void add_moved(const std::vector<TenantPair>& pairs, const TenantsByName& elsewhere,
               std::vector<TenantPair>& moved) {
  for (const auto& [before, after] : pairs) {
    if (before) continue;
    if (const auto stored = elsewhere.find(after->name); stored != elsewhere.end())
      moved.push_back({stored->second, after});
  }
}

// `part` has the tenants that the file got from another key.
void add_first_entries(const FileDiff& file, FileDiff& part) {
  std::set<const tempo::Tenant*> moved;
  for (const TenantPair& pair : file.moved) moved.insert(pair.after);
  for (const TenantPair& pair : part.moved) moved.insert(pair.after);
  for (const auto& [before, after] : file.pairs) {
    if (before && before->name == "*") part.stored_wildcard = before;
    if (!before && !moved.contains(after)) part.first_entries.push_back(after);
  }
}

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
      for (const auto& old : stored_texts_) add_removal(old);
    if (config_map_.is_left())
      diff_.leaves_by_labels = !new_texts_.empty() && concerns_tenants();
    else
      keep_in_other_form();
    return std::move(diff_);
  }

 private:
  [[nodiscard]] Readings& after() const { return config_map_.readings.after; }
  [[nodiscard]] Readings& before() const { return config_map_.readings.before; }
  [[nodiscard]] std::uint64_t steps_for(const OverridesJudgement& judgement) const {
    return steps_to_compare(judgement, config_map_.rule.changes);
  }

  // False if the file has no tenants in either form, neither stored nor new.
  [[nodiscard]] bool concerns_tenants() const {
    for (const auto& text : new_texts_)
      if (may_hold_tenants(config_map_.read_new(text))) return true;
    return std::ranges::any_of(stored_texts_, [&](const ConfigMapText& old) {
      return may_hold_tenants(config_map_.read_stored(old));
    });
  }

  // Each form is compared with what a Tempo that reads this form got before, so that no tenant is
  // lost or changed on a way through the other form.
  void compare_forms() {
    std::set<std::pair<const ConfigMapText*, const ConfigMapText*>> seen;
    for (const auto& form : with_twins({key_})) {
      const auto* old = read_as(form, stored_texts_);
      const auto* text = read_as(form, new_texts_);
      if (seen.emplace(old, text).second) add_write(old, *text);
    }
  }

  void add_write(const ConfigMapText* old, const ConfigMapText& text) {
    const bool is_same_text = old && old->is_same(text);
    if (is_same_text && old->key == text.key) return;
    const auto& updated = config_map_.read_new(text);
    // A broken file that may stay as it is keeps nothing of the form that is removed.
    if (!config_map_.is_left() && old && !is_same_text && !is_readable(updated) &&
        read_as(text.key, stored_texts_)->is_same(text))
      return add_removal(*old);
    FileDiff& file = diff_.files.emplace_back(FileDiff{.key = text.key});
    file.needs_changer = !config_map_.is_left() && concerns_tenants();
    if (is_same_text) return;
    diff_.has_new_content = true;
    compare(old ? &config_map_.read_stored(*old) : nullptr, updated, file);
  }

  void compare(const OverridesJudgement* stored, const OverridesJudgement& updated,
               FileDiff& file) {
    if (after().effort().is_spent()) return;  // the request is refused
    const bool is_comparable = !stored || can_compare(*stored, updated);
    if (is_comparable && is_readable(updated) && (!stored || is_readable(*stored)))
      pair_up(stored, updated, file);
    else if (stored)
      lose_all(*stored);
    if (after().effort().is_spent()) diff_.too_costly = file.key;
    if (!is_comparable) mark_unread(updated, file);
  }

  // A new file without tenants removes whatever the stored one has.
  void mark_unread(const OverridesJudgement& updated, FileDiff& file) const {
    if (!is_readable(updated) || !updated.tenants.empty())
      file.unread = FileDiff::Unread::replaced;
    else if (!config_map_.is_left())
      file.unread = FileDiff::Unread::removed;
  }

  // A comparison that is too costly leaves as much unknown as a file that is.
  bool can_compare(const OverridesJudgement& stored, const OverridesJudgement& updated) {
    if (!stored.is_complete) return false;
    const auto for_stored = steps_for(stored);
    const auto for_updated = steps_for(updated);
    if (!protects_tenants(config_map_.rule))
      return before().effort().spend(for_stored + for_updated, comparing);
    // Both have paid for one comparison. For any more, with the other form, the new object pays: it
    // is refused if it cannot.
    const bool is_first = compared_.insert(&stored).second;
    const auto more =
        (is_first ? 0 : for_stored) + (compared_.insert(&updated).second ? 0 : for_updated);
    if (!after().effort().spend(more, comparing)) return false;
    return !is_first || before().effort().spend(for_stored, comparing);
  }

  void pair_up(const OverridesJudgement* stored, const OverridesJudgement& updated,
               FileDiff& file) {
    static const std::vector<tempo::Tenant> none;
    file.pairs = pair_tenants(stored ? stored->tenants : none, updated.tenants);
    file.hides_tenants = updated.hides_tenants;
    record(stored, &updated, file);
    find_in_other_form(stored, file);
    if (!stored || config_map_.is_left()) return;  // add_removal() finds what is lost
    if (stored->hides_tenants && !updated.hides_tenants && updated.tenants.empty())
      file.removed.emplace_back(hidden_tenants);
    file.removes_all = true;
    for (const auto& pair : file.pairs) {
      if (pair.before && pair.after) file.removes_all = false;
      if (!pair.after) file.removed.push_back(pair.before->name);
    }
    diff_.lost.insert(diff_.lost.end(), file.removed.begin(), file.removed.end());
  }

  // If both forms stay, Tempo may read the other one: a tenant that this one gains comes from
  // there.
  void find_in_other_form(const OverridesJudgement* stored, FileDiff& file) {
    if (stored_texts_.size() < 2 || new_texts_.size() < 2 || !protects_fields(config_map_.rule) ||
        std::ranges::all_of(file.pairs, &TenantPair::before))
      return;
    const auto& first = config_map_.read_stored(stored_texts_.front());
    const auto& other = &first == stored ? config_map_.read_stored(stored_texts_.back()) : first;
    if (after().effort().spend(steps_for(other), comparing))
      add_moved(file.pairs, by_name(other.tenants), file.moved);
  }

  // The key, the label or the whole object is removed.
  void add_removal(const ConfigMapText& old) {
    const auto& stored = config_map_.read_stored(old);
    FileDiff& file = diff_.files.emplace_back(FileDiff{.key = old.key, .removes_all = true});
    file.needs_changer = concerns_tenants();
    if (!stored.is_complete || !before().effort().spend(steps_for(stored), comparing)) {
      file.unread = FileDiff::Unread::removed;
      diff_.are_lost_known = false;
      return;
    }
    lose_all(stored);
    for (const auto& tenant : stored.tenants) file.removed.push_back(tenant.name);
    if (stored.hides_tenants) {
      file.removed.emplace_back(hidden_tenants);
      diff_.lost.emplace_back(hidden_tenants);
      diff_.are_lost_known = false;
    }
    if (!new_texts_.empty()) return;
    file.pairs = pair_tenants(stored.tenants, {});
    record(&stored, nullptr, file);
  }

  void lose_all(const OverridesJudgement& stored) {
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

  void record(const OverridesJudgement* stored, const OverridesJudgement* updated, FileDiff& file) {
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
  TenantsByName gone;
  for (const auto& diff : diffs)
    for (const auto& file : diff.files)
      for (const auto& [before, after] : file.pairs)
        if (!after) gone.emplace(before->name, before);
  std::vector<FileDiff> added;
  for (const auto& diff : diffs)
    for (const auto& file : diff.files) {
      FileDiff& part = added.emplace_back(FileDiff{.key = file.key});
      if (diffs.size() > 1) add_moved(file.pairs, gone, part.moved);
      add_first_entries(file, part);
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
  for (const auto& most : rules.maximum) {
    globs.for_text += cost_of(most.tenants).for_text;
    globs.for_byte += cost_of(most.tenants).for_byte;
  }
  std::uint64_t fields = 0;
  for (const auto& tenant : judgement.tenants)
    fields += tenant.fields.size() + tenant.placeholders.size();
  std::uint64_t bytes = 0;
  if (globs.for_byte > 0)
    for (const auto& tenant : judgement.tenants) bytes += tenant.name.size();
  return steps_of(judgement.tenants.size() *
                      (for_tenant + checks * for_change_rule + globs.for_text) +
                  fields * (for_field + checks * for_ruled_field) + bytes * globs.for_byte);
}

}  // namespace tempo_admission::policy
