// Works out which tenants a request adds, keeps, moves and removes in the overrides files of a
// ConfigMap, so that a rule of the policy can restrict such changes.
//
// A file can be there in two forms: plain under a key such as "overrides.yaml", and gzipped under
// "overrides.yaml.gz". The result for a file is a TenantDiff, with a FileDiff per changed form.
// FileDiff::removed lists the tenants that go from that one form. TenantDiff::lost lists the
// tenants that may be gone from both forms; the caller searches for them under other keys.
//
// Two budgets of work keep huge files from stalling the webhook. If the budget for the new files
// runs out, the request is refused. The stored files have a separate budget, so that a costly
// stored file can still be replaced.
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

// Returns the form that Tempo reads if it is set to read `key`, or null if there is no form. If
// only the other form exists, Tempo is assumed to read that.
const ConfigMapText* read_as(const std::string& key, std::span<const ConfigMapText> forms) {
  for (const auto& form : forms)
    if (form.key == key) return &form;
  return forms.empty() ? nullptr : &forms.front();
}

// Returns what a budget is charged for comparing this parsed file with another file. The costs are
// measured CPU instructions, and steps_of() converts their sum to the budget's unit.
std::uint64_t steps_to_compare(const tempo::OverridesJudgement& file, const ChangeRules& rules) {
  // Each tenant and each field has a base cost, to which each restriction on changes adds.
  constexpr std::uint64_t restriction_cost_per_tenant = 500;
  constexpr std::uint64_t restriction_cost_per_field = 100;
  const std::uint64_t restrictions = rules.immutable.size() + rules.maximum.size();
  std::uint64_t cost_per_tenant = for_tenant + (restrictions * restriction_cost_per_tenant);
  const std::uint64_t cost_per_field = for_field + (restrictions * restriction_cost_per_field);
  // A maximum change selects its tenants by globs, which are matched with each tenant's name.
  std::uint64_t cost_per_name_byte = 0;
  for (const auto& max_change : rules.maximum) {
    const GlobCost matching = cost_of(max_change.tenants);
    cost_per_tenant += matching.for_text;
    cost_per_name_byte += matching.for_byte;
  }
  std::uint64_t field_count = 0;
  for (const auto& tenant : file.tenants)
    field_count += tenant.fields.size() + tenant.placeholders.size();
  std::uint64_t name_bytes = 0;
  if (cost_per_name_byte > 0)
    for (const auto& tenant : file.tenants) name_bytes += tenant.name.size();
  return steps_of((file.tenants.size() * cost_per_tenant) + (field_count * cost_per_field) +
                  (name_bytes * cost_per_name_byte));
}

namespace {

using ParsedForm = tempo::OverridesJudgement;

// A ${VARIABLE} in a file can hide tenants. In a list of names, this stands for those tenants.
constexpr std::string_view hidden_tenants = "${...}";

// A TenantPair is a tenant's entry before and after the request, with null where there is none.
// This appends to `moved` each added tenant of `pairs` that has a stored entry in `elsewhere`.
void add_moved(const std::vector<TenantPair>& pairs, const TenantsByName& elsewhere,
               std::vector<TenantPair>& moved) {
  for (const auto& [before, after] : pairs) {
    if (before) continue;
    if (const auto stored = elsewhere.find(after->name); stored != elsewhere.end())
      moved.push_back({.before = stored->second, .after = after});
  }
}

// Compares the stored and the new forms of the file under one key.
class KeyComparison {
 public:
  KeyComparison(const ConfigMapUnderRule& config_map, const std::string& key)
      : config_map_(config_map),
        key_(key),
        new_forms_(config_map.new_texts(key)),
        stored_forms_(config_map.stored_texts(key)) {}

  TenantDiff run() {
    if (!new_forms_.empty()) compare_forms();
    // The rule loses the stored file if the ConfigMap is deleted, if an update deselects it (as by
    // removing a label), or if the key is removed.
    const bool is_deleted_or_deselected = config_map_.is_removed();
    if (is_deleted_or_deselected || new_forms_.empty())
      for (const auto& stored_text : stored_forms_) add_removal(stored_text);
    if (is_deselected())
      diff_.leaves_by_labels = !new_forms_.empty() && concerns_tenants();
    else
      drop_lost_that_other_form_keeps();
    return std::move(diff_);
  }

 private:
  // Returns whether the ConfigMap stays, but the rule no longer selects it. Its new forms are still
  // compared, because Tempo mounts a ConfigMap whatever its labels are. That comparison records no
  // removals, because run() records the removal of the whole stored file.
  [[nodiscard]] bool is_deselected() const { return config_map_.is_left(); }

  [[nodiscard]] Effort& budget_for_new() const { return config_map_.readings.after.effort(); }
  [[nodiscard]] Effort& budget_for_stored() const { return config_map_.readings.before.effort(); }
  [[nodiscard]] std::uint64_t steps_for(const ParsedForm& form) const {
    return steps_to_compare(form, config_map_.rule.changes);
  }

  // Returns whether any new or stored form may hold tenants.
  [[nodiscard]] bool concerns_tenants() const {
    for (const auto& text : new_forms_)
      if (may_hold_tenants(config_map_.read_new(text))) return true;
    return std::ranges::any_of(stored_forms_, [&](const ConfigMapText& stored_text) {
      return may_hold_tenants(config_map_.read_stored(stored_text));
    });
  }

  // Tempo may be set to read either form, so this compares what it reads before and after in both
  // cases. Thus a switch from plain to gzip hides no change.
  void compare_forms() {
    std::set<std::pair<const ConfigMapText*, const ConfigMapText*>> compared_pairs;
    const std::vector<std::string> keys_of_both_forms = with_twins({key_});
    for (const std::string& form_key : keys_of_both_forms) {
      const auto* stored_text = read_as(form_key, stored_forms_);
      const auto* text = read_as(form_key, new_forms_);
      const bool is_new_pair = compared_pairs.emplace(stored_text, text).second;
      if (is_new_pair) add_write(stored_text, *text);
    }
  }

  // Returns whether the new form `text` is unreadable, and was stored just like that. There must be
  // a stored form.
  [[nodiscard]] bool is_unreadable_leftover(const ConfigMapText& text,
                                            const ParsedForm& parsed) const {
    return !is_readable(parsed) && read_as(text.key, stored_forms_)->is_same(text);
  }

  // Records that Tempo reads `text` in the place of `stored_text`, which is null for a new file.
  void add_write(const ConfigMapText* stored_text, const ConfigMapText& text) {
    const bool is_same_text = stored_text && stored_text->is_same(text);
    if (is_same_text && stored_text->key == text.key) return;
    const auto& updated = config_map_.read_new(text);
    // An update may delete the plain form and leave only an old, broken gzipped form, or the
    // reverse. Such an update writes nothing, and removes the tenants of the deleted form.
    const bool replaces_content = stored_text && !is_same_text;
    if (!is_deselected() && replaces_content && is_unreadable_leftover(text, updated))
      return add_removal(*stored_text);
    FileDiff& file = diff_.files.emplace_back(FileDiff{.key = text.key});
    // A changer is a user whom the rule allows to change tenants.
    file.needs_changer = !is_deselected() && concerns_tenants();
    if (is_same_text) return;
    diff_.has_new_content = true;
    compare(stored_text ? &config_map_.read_stored(*stored_text) : nullptr, updated, file);
  }

  // Fills `file` with the differences between two forms. If they cannot be compared tenant by
  // tenant, any stored tenant may be gone. `stored` is null for a new file.
  void compare(const ParsedForm* stored, const ParsedForm& updated, FileDiff& file) {
    if (budget_for_new().is_spent()) return;  // The request is refused anyway.
    // A stored form is incomplete if a limit on size or work has stopped its parsing.
    const bool is_comparable =
        !stored || (stored->is_complete && pay_for_comparison(*stored, updated));
    if (is_comparable && is_readable(updated) && (!stored || is_readable(*stored)))
      pair_up(stored, updated, file);
    else if (stored)
      mark_all_lost(*stored);
    if (budget_for_new().is_spent()) diff_.too_costly = file.key;
    if (!is_comparable) mark_unread(updated, file);
  }

  // Records what happens to a stored file that could not be compared. It counts as removed if the
  // new file certainly has no tenants, and otherwise as replaced.
  void mark_unread(const ParsedForm& updated, FileDiff& file) const {
    if (!is_readable(updated) || !updated.tenants.empty())
      file.unread = FileDiff::Unread::replaced;
    else if (!is_deselected())
      file.unread = FileDiff::Unread::removed;
  }

  // Charges the budgets for the comparison, and returns whether they suffice.
  bool pay_for_comparison(const ParsedForm& stored, const ParsedForm& updated) {
    const auto stored_steps = steps_for(stored);
    const auto updated_steps = steps_for(updated);
    // A rule that restricts no changes must not refuse a write for the cost of comparing, so the
    // budget for the stored files pays for both forms.
    if (!protects_tenants(config_map_.rule))
      return budget_for_stored().spend(stored_steps + updated_steps, comparing);
    // The caller has already paid for one comparison of each new form, and the budget for the
    // stored files pays for one comparison of each stored form. A form is compared again if the
    // other side has two forms. The budget for the new files pays for such repeats.
    const bool repeats_stored = !compared_forms_.insert(&stored).second;
    const bool repeats_updated = !compared_forms_.insert(&updated).second;
    const auto steps_for_repeats =
        (repeats_stored ? stored_steps : 0) + (repeats_updated ? updated_steps : 0);
    if (!budget_for_new().spend(steps_for_repeats, comparing)) return false;
    return repeats_stored || budget_for_stored().spend(stored_steps, comparing);
  }

  // Pairs the stored and the new entries by tenant, and records what changes, moves and goes.
  void pair_up(const ParsedForm* stored, const ParsedForm& updated, FileDiff& file) {
    static const std::vector<tempo::Tenant> no_tenants;
    file.pairs = pair_tenants(stored ? stored->tenants : no_tenants, updated.tenants);
    file.hides_tenants = updated.hides_tenants;
    record_changes_once(stored, &updated, file);
    add_moved_from_other_form(stored, file);
    if (stored && !is_deselected()) list_removed_tenants(*stored, updated, file);
  }

  void list_removed_tenants(const ParsedForm& stored, const ParsedForm& updated, FileDiff& file) {
    // Hidden tenants have no names to look for. They are certainly gone only if no tenant remains.
    if (stored.hides_tenants && !updated.hides_tenants && updated.tenants.empty())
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
  void add_moved_from_other_form(const ParsedForm* stored, FileDiff& file) {
    const bool keeps_both_forms = stored_forms_.size() >= 2 && new_forms_.size() >= 2;
    if (!keeps_both_forms || !protects_fields(config_map_.rule)) return;
    const bool adds_no_tenant = std::ranges::all_of(file.pairs, &TenantPair::before);
    if (adds_no_tenant) return;
    const auto& first_form = config_map_.read_stored(stored_forms_.front());
    const bool is_comparing_first_form = &first_form == stored;
    const auto& other_form =
        is_comparing_first_form ? config_map_.read_stored(stored_forms_.back()) : first_form;
    if (budget_for_new().spend(steps_for(other_form), comparing))
      add_moved(file.pairs, by_name(other_form.tenants), file.moved);
  }

  // Records that the rule loses a stored form with all its tenants. If some of their names cannot
  // be read, `are_lost_known` becomes false to say that the list `lost` is incomplete.
  void add_removal(const ConfigMapText& stored_text) {
    const auto& stored = config_map_.read_stored(stored_text);
    FileDiff& file =
        diff_.files.emplace_back(FileDiff{.key = stored_text.key, .removes_all = true});
    file.needs_changer = concerns_tenants();
    if (!stored.is_complete || !budget_for_stored().spend(steps_for(stored), comparing)) {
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
    // The changes of single entries are listed here only if no new form is there to compare with.
    if (!new_forms_.empty()) return;
    file.pairs = pair_tenants(stored.tenants, {});
    record_changes_once(&stored, nullptr, file);
  }

  void mark_all_lost(const ParsedForm& stored) {
    diff_.are_lost_known = diff_.are_lost_known && is_readable(stored);
    for (const auto& tenant : stored.tenants) diff_.lost.push_back(tenant.name);
  }

  // A tenant that one form loses may remain in the other.
  void drop_lost_that_other_form_keeps() {
    if (new_forms_.size() < 2 || diff_.lost.empty()) return;
    for (const auto& text : new_forms_) {
      const auto kept = by_name(config_map_.read_new(text).tenants);
      std::erase_if(diff_.lost, [&](const std::string& name) { return kept.contains(name); });
    }
  }

  // Lists the changes for the audit log, unless another rule has listed them for the same forms.
  void record_changes_once(const ParsedForm* stored, const ParsedForm* updated, FileDiff& file) {
    if (config_map_.readings.recorded.emplace(stored, updated).second)
      file.changes = changes_between(file.pairs);
  }

  const ConfigMapUnderRule& config_map_;
  const std::string& key_;
  std::span<const ConfigMapText> new_forms_;
  std::span<const ConfigMapText> stored_forms_;
  std::set<const ParsedForm*> compared_forms_;
  TenantDiff diff_;
};

// Lists in `additions` the tenants that get their first entry in `file`, and the stored entry "*"
// that applied to them until now. Tenants that either diff lists as moved had an entry before.
void add_first_entries(const FileDiff& file, FileDiff& additions) {
  std::set<const tempo::Tenant*> moved;
  for (const TenantPair& pair : file.moved) moved.insert(pair.after);
  for (const TenantPair& pair : additions.moved) moved.insert(pair.after);
  for (const auto& [before, after] : file.pairs) {
    if (before && before->name == "*") additions.stored_wildcard = before;
    if (!before && !moved.contains(after)) additions.first_entries.push_back(after);
  }
}

}  // namespace

TenantDiff diff_tenants(const ConfigMapUnderRule& config_map, const std::string& key) {
  return KeyComparison(config_map, key).run();
}

// A tenant that is added to a file had settings before: from its entry under another of the rule's
// keys, or else from the entry "*". Only the diffs of all keys together show which, and the caller
// has checked each of those by then. So this returns new FileDiffs, with only the added tenants and
// their earlier settings.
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

}  // namespace tempo_admission::policy
