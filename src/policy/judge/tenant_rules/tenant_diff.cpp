// Works out which tenants a request adds, keeps, moves and removes in the overrides files of a
// ConfigMap, so that a rule of the policy can restrict such changes.
//
// A file can exist in two forms: plain under a key such as "overrides.yaml", and gzipped under
// "overrides.yaml.gz". The result for a file is a TenantDiff, with a FileDiff per changed form.
// FileDiff::removed lists the tenants that are removed from that one form. TenantDiff::lost lists
// the tenants that may be gone from both forms; the caller searches for them under other keys.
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
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

// Picks the plain or the gzipped file from `forms`, whichever has the key `form_key`. If only one
// exists, Tempo is assumed to read that one. Returns null if neither exists.
const ConfigMapText* read_as(const std::string& form_key, std::span<const ConfigMapText> forms) {
  for (const auto& form : forms)
    if (form.key == form_key) return &form;
  return forms.empty() ? nullptr : &forms.front();
}

// Returns the cost of comparing this parsed file with another file. The costs are measured CPU
// instructions, and steps_of() converts their sum to the budget's unit.
std::uint64_t steps_to_compare(const tempo::OverridesJudgement& file, const ChangeRules& rules) {
  // The base costs come from comparison_cost.hpp. Each restriction on changes adds to them.
  constexpr std::uint64_t base_cost_per_tenant = for_tenant;
  constexpr std::uint64_t base_cost_per_field = for_field;
  constexpr std::uint64_t restriction_cost_per_tenant = 500;
  constexpr std::uint64_t restriction_cost_per_field = 100;
  const std::uint64_t restrictions = rules.immutable.size() + rules.maximum.size();
  std::uint64_t cost_per_tenant =
      base_cost_per_tenant + (restrictions * restriction_cost_per_tenant);
  const std::uint64_t cost_per_field =
      base_cost_per_field + (restrictions * restriction_cost_per_field);
  // A `maxChange` rule selects its tenants by globs, which are matched with each tenant's name.
  std::uint64_t cost_per_name_byte = 0;
  for (const auto& max_change : rules.maximum) {
    const auto [match_cost_per_name, match_cost_per_byte] = cost_of(max_change.tenants);
    cost_per_tenant += match_cost_per_name;
    cost_per_name_byte += match_cost_per_byte;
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

// A parsed overrides file, plain or gzipped. It is "readable" if the parser could determine its
// tenants, and unreadable if it has broken YAML or is too large to parse.
using ParsedOverridesFile = tempo::OverridesJudgement;

// In a list of tenant names, this stands for the unknown tenants that a ${VARIABLE} may define.
constexpr std::string_view hidden_tenants = "${...}";

// Finds the tenants that are new in `pairs` but have a stored entry in `elsewhere`, and appends
// them to `moved`. A TenantPair is a tenant's entry before and after the request, with null where
// there is none.
void append_moved_tenants(const std::vector<TenantPair>& pairs, const TenantsByName& elsewhere,
                          std::vector<TenantPair>& moved) {
  for (const auto& [before, after] : pairs) {
    if (before) continue;
    if (const auto stored = elsewhere.find(after->name); stored != elsewhere.end())
      moved.push_back({.before = stored->second, .after = after});
  }
}

// Compares the stored and the new overrides file under one key. Each may exist in two "forms":
// plain and gzipped.
class TenantFileComparison {
 public:
  TenantFileComparison(const ConfigMapUnderRule& config_map, const std::string& key)
      : config_map_(config_map),
        key_(key),
        new_forms_(config_map.new_texts(key)),
        stored_forms_(config_map.stored_texts(key)) {}

  TenantDiff compute_diff() {
    if (new_forms_.empty()) {
      record_removal_of_all_stored_files();
    } else if (is_deselected()) {
      // The update keeps the file, but drops a label that the rule selects, for example. Tempo
      // still reads the file, so edits count as usual. But the rule no longer covers any of the
      // tenants, so the update also counts as the removal of the whole file.
      compare_plain_and_gzipped_files();
      record_removal_of_all_stored_files();
      diff_.leaves_by_labels = stored_or_new_file_may_hold_tenants();
    } else {
      compare_plain_and_gzipped_files();
      unmark_lost_tenants_still_in_plain_or_gzipped();
    }
    return std::move(diff_);
  }

 private:
  [[nodiscard]] bool is_deselected() const { return config_map_.is_left(); }
  // Returns whether the removal of the whole file will be recorded after
  // compare_plain_and_gzipped_files(). If so, compare_plain_and_gzipped_files() must not record the
  // same facts again.
  [[nodiscard]] bool will_record_whole_file_removal() const { return is_deselected(); }

  [[nodiscard]] Effort& budget_for_new_files() const { return config_map_.readings.after.effort(); }
  [[nodiscard]] Effort& budget_for_stored_files() const {
    return config_map_.readings.before.effort();
  }
  [[nodiscard]] std::uint64_t estimate_comparison_cost(const ParsedOverridesFile& form) const {
    return steps_to_compare(form, config_map_.rule.changes);
  }

  // Returns whether the stored or the new file, plain or gzipped, may hold tenants.
  [[nodiscard]] bool stored_or_new_file_may_hold_tenants() const {
    for (const auto& text : new_forms_)
      if (may_hold_tenants(config_map_.read_new(text))) return true;
    return std::ranges::any_of(stored_forms_, [&](const ConfigMapText& stored_text) {
      return may_hold_tenants(config_map_.read_stored(stored_text));
    });
  }

  void record_removal_of_all_stored_files() {
    for (const auto& stored_text : stored_forms_) record_file_removal(stored_text);
  }

  // Records that a stored file (plain or gzipped) is removed with all its tenants. If some of their
  // names cannot be read, `are_lost_known` becomes false to show that the list `lost` is
  // incomplete.
  void record_file_removal(const ConfigMapText& stored_text) {
    const auto& stored = config_map_.read_stored(stored_text);
    FileDiff& file =
        diff_.files.emplace_back(FileDiff{.key = stored_text.key, .removes_all = true});
    // If tenants may be affected, the user must be one of the rule's `allowedChangers`.
    file.needs_changer = stored_or_new_file_may_hold_tenants();
    const bool is_too_large =
        !stored.is_complete ||
        !budget_for_stored_files().spend(estimate_comparison_cost(stored), comparing);
    if (is_too_large) {
      file.unread = FileDiff::Unread::removed;  // The file is removed without being examined.
      diff_.are_lost_known = false;
      return;
    }
    mark_all_tenants_lost(stored);
    file.lacks_changes = !is_readable(stored);
    for (const auto& tenant : stored.tenants) file.removed.push_back(tenant.name);
    if (stored.hides_tenants) {
      file.removed.emplace_back(hidden_tenants);
      diff_.lost.emplace_back(hidden_tenants);
      diff_.are_lost_known = false;
    }
    // If a new file exists, the comparison with it lists the changes of single entries instead.
    if (!new_forms_.empty()) return;
    file.pairs = pair_tenants(stored.tenants, {});
    record_changes_for_audit_log_once(&stored, nullptr, file);
  }

  void mark_all_tenants_lost(const ParsedOverridesFile& stored) {
    diff_.are_lost_known = diff_.are_lost_known && is_readable(stored);
    for (const auto& tenant : stored.tenants) diff_.lost.push_back(tenant.name);
  }

  // Compares the file that Tempo reads before and after the write. Tempo may be configured with the
  // plain or the gzipped key, so both cases are compared. Thus a switch from plain to gzip hides no
  // change.
  void compare_plain_and_gzipped_files() {
    std::set<std::pair<const ConfigMapText*, const ConfigMapText*>> compared_pairs;
    const std::vector<std::string> keys_of_both_forms = with_twins({key_});
    for (const std::string& form_key : keys_of_both_forms) {
      const auto* stored_text = read_as(form_key, stored_forms_);
      const auto* text = read_as(form_key, new_forms_);
      const bool is_new_pair = compared_pairs.emplace(stored_text, text).second;
      if (is_new_pair) record_file_replacement(stored_text, *text);
    }
  }

  // Returns whether `text` is a broken file that was already stored, and that this write leaves
  // unchanged.
  [[nodiscard]] bool is_unchanged_unreadable_file(const ConfigMapText& text,
                                                  const ParsedOverridesFile& parsed) const {
    return !is_readable(parsed) && read_as(text.key, stored_forms_)->is_same(text);
  }

  // Adds a FileDiff for a plain or gzipped file that the request writes, and returns it to be
  // filled in.
  FileDiff& add_diff_for_written_file(const ConfigMapText& text) {
    FileDiff& file = diff_.files.emplace_back(FileDiff{.key = text.key});
    file.needs_changer = !will_record_whole_file_removal() && stored_or_new_file_may_hold_tenants();
    return file;
  }

  // Records that Tempo reads `text` instead of `stored_text`, which is null for a new file.
  void record_file_replacement(const ConfigMapText* stored_text, const ConfigMapText& text) {
    const bool is_same_content = stored_text && stored_text->is_same(text);
    const bool is_untouched = is_same_content && stored_text->key == text.key;
    if (is_untouched) return;
    const auto& updated = config_map_.read_new(text);
    if (is_same_content) {
      // The file is only packed or unpacked, so there is nothing to compare.
      add_diff_for_written_file(text);
    } else if (stored_text && !will_record_whole_file_removal() &&
               is_unchanged_unreadable_file(text, updated)) {
      // For example, the update deletes overrides.yaml (`stored_text`), and an old, broken
      // overrides.yaml.gz (`text`) remains. That is a removal, not a write.
      record_file_removal(*stored_text);
    } else {
      FileDiff& file = add_diff_for_written_file(text);
      diff_.has_new_content = true;
      compare_parsed_overrides(stored_text ? &config_map_.read_stored(*stored_text) : nullptr,
                               updated, file);
    }
  }

  // Fills `file` with the differences between two parsed files. `stored` is null for a new file.
  void compare_parsed_overrides(const ParsedOverridesFile* stored,
                                const ParsedOverridesFile& updated, FileDiff& file) {
    const bool are_both_readable = is_readable(updated) && (!stored || is_readable(*stored));
    file.lacks_changes = !are_both_readable || budget_for_new_files().is_spent();
    if (budget_for_new_files().is_spent()) return;  // The request is refused anyway.
    const bool is_too_large =
        stored && (!stored->is_complete || !charge_for_comparison(*stored, updated));
    if (is_too_large)
      record_file_too_large_to_compare(*stored, updated, file);
    else if (are_both_readable)
      pair_entries_by_tenant(stored, updated, file);
    else if (stored)
      mark_all_tenants_lost(*stored);  // Nothing shows which of the stored tenants remain.
    if (budget_for_new_files().is_spent()) diff_.too_costly = file.key;
  }

  // Records that the stored file is too large to compare, so that any of its tenants may be gone.
  void record_file_too_large_to_compare(const ParsedOverridesFile& stored,
                                        const ParsedOverridesFile& updated, FileDiff& file) {
    mark_all_tenants_lost(stored);
    const bool is_emptied = is_readable(updated) && updated.tenants.empty();
    if (!is_emptied)
      file.unread = FileDiff::Unread::replaced;  // The user is told that checks were skipped.
    else if (!will_record_whole_file_removal())
      file.unread = FileDiff::Unread::removed;  // A rule that forbids removals refuses this.
  }

  // Charges the budgets for the comparison, and returns whether they suffice.
  bool charge_for_comparison(const ParsedOverridesFile& stored,
                             const ParsedOverridesFile& updated) {
    if (protects_tenants(config_map_.rule))
      return charge_stored_and_new_file_budgets(stored, updated);
    // This rule does not restrict changes, so the cost of comparing must not get the request
    // refused. The budget for the new files is therefore not charged.
    return budget_for_stored_files().spend(
        estimate_comparison_cost(stored) + estimate_comparison_cost(updated), comparing);
  }

  // Splits the cost of a comparison between the two budgets. A file is compared twice if the other
  // side of the write exists both plain and gzipped.
  // - A new file's first comparison is free here. The caller of diff_tenants() has paid for it.
  // - A stored file's first comparison is charged to the budget for the stored files.
  // - Any second comparison is charged to the budget for the new files.
  bool charge_stored_and_new_file_budgets(const ParsedOverridesFile& stored,
                                          const ParsedOverridesFile& updated) {
    const bool repeats_stored = !compared_forms_.insert(&stored).second;
    const bool repeats_updated = !compared_forms_.insert(&updated).second;
    const auto steps_for_repeats = (repeats_stored ? estimate_comparison_cost(stored) : 0) +
                                   (repeats_updated ? estimate_comparison_cost(updated) : 0);
    if (!budget_for_new_files().spend(steps_for_repeats, comparing)) return false;
    return repeats_stored ||
           budget_for_stored_files().spend(estimate_comparison_cost(stored), comparing);
  }

  // Pairs the stored and the new entries by tenant, and records which are changed, moved or
  // removed.
  void pair_entries_by_tenant(const ParsedOverridesFile* stored, const ParsedOverridesFile& updated,
                              FileDiff& file) {
    static const std::vector<tempo::Tenant> no_tenants;
    file.pairs = pair_tenants(stored ? stored->tenants : no_tenants, updated.tenants);
    file.hides_tenants = updated.hides_tenants;
    record_changes_for_audit_log_once(stored, &updated, file);
    record_moves_between_plain_and_gzipped(stored, file);
    if (stored && !will_record_whole_file_removal()) list_removed_tenants(*stored, updated, file);
  }

  void list_removed_tenants(const ParsedOverridesFile& stored, const ParsedOverridesFile& updated,
                            FileDiff& file) {
    // Tenants that a ${VARIABLE} defines cannot be looked up by name. They are certainly gone only
    // if the new file has no tenants at all.
    if (stored.hides_tenants && !updated.hides_tenants && updated.tenants.empty())
      file.removed.emplace_back(hidden_tenants);
    file.removes_all = true;
    for (const auto& pair : file.pairs) {
      if (pair.before && pair.after) file.removes_all = false;
      if (!pair.after) file.removed.push_back(pair.before->name);
    }
    diff_.lost.insert(diff_.lost.end(), file.removed.begin(), file.removed.end());
  }

  // Records the tenants that move between the plain and the gzipped file, so that the rule's
  // restrictions on changed fields apply to them. A tenant that is new in one of the two may
  // already be stored in the other, which Tempo may have been reading.
  void record_moves_between_plain_and_gzipped(const ParsedOverridesFile* stored, FileDiff& file) {
    const bool keeps_both_forms = stored_forms_.size() >= 2 && new_forms_.size() >= 2;
    if (!keeps_both_forms || !protects_fields(config_map_.rule)) return;
    const bool adds_no_tenant = std::ranges::all_of(file.pairs, &TenantPair::before);
    if (adds_no_tenant) return;
    const auto& first_form = config_map_.read_stored(stored_forms_.front());
    const bool is_comparing_first_form = &first_form == stored;
    const auto& other_form =
        is_comparing_first_form ? config_map_.read_stored(stored_forms_.back()) : first_form;
    if (budget_for_new_files().spend(estimate_comparison_cost(other_form), comparing))
      append_moved_tenants(file.pairs, by_name(other_form.tenants), file.moved);
  }

  // A tenant that is removed from the plain file is not lost if it remains in the gzipped file, and
  // vice versa.
  void unmark_lost_tenants_still_in_plain_or_gzipped() {
    if (new_forms_.size() < 2 || diff_.lost.empty()) return;
    for (const auto& text : new_forms_) {
      const auto remaining_tenants = by_name(config_map_.read_new(text).tenants);
      std::erase_if(diff_.lost,
                    [&](const std::string& name) { return remaining_tenants.contains(name); });
    }
  }

  // Lists the changes for the audit log, unless another rule has listed them for the same two
  // files.
  void record_changes_for_audit_log_once(const ParsedOverridesFile* stored,
                                         const ParsedOverridesFile* updated, FileDiff& file) {
    if (config_map_.readings.recorded.emplace(stored, updated).second)
      file.changes = changes_between(file.pairs, config_map_.readings.after.owner_of(updated));
  }

  const ConfigMapUnderRule& config_map_;
  const std::string& key_;
  std::span<const ConfigMapText> new_forms_;
  std::span<const ConfigMapText> stored_forms_;
  std::set<const ParsedOverridesFile*> compared_forms_;
  TenantDiff diff_;
};

// Returns the entries that are new in `file`, with the stored entries that applied until now:
// - `moved` pairs a new entry with the tenant's stored entry in `removed_elsewhere`.
// - `first_entries` is for tenants that had no entry at all. They ran with the stored entry "*".
FileDiff find_added_entries(const FileDiff& file, const TenantsByName& removed_elsewhere) {
  FileDiff additions{.key = file.key};
  append_moved_tenants(file.pairs, removed_elsewhere, additions.moved);
  // An entry that moved between the plain and the gzipped file is not a first entry either.
  std::set<const tempo::Tenant*> moved;
  for (const TenantPair& pair : file.moved) moved.insert(pair.after);
  for (const TenantPair& pair : additions.moved) moved.insert(pair.after);
  for (const auto& [before, after] : file.pairs) {
    if (before && before->name == "*") additions.stored_wildcard = before;
    if (!before && !moved.contains(after)) additions.first_entries.push_back(after);
  }
  return additions;
}

TenantsByName collect_removed_entries(const std::vector<TenantDiff>& diffs) {
  TenantsByName removed;
  for (const auto& diff : diffs)
    for (const auto& file : diff.files)
      for (const auto& [before, after] : file.pairs)
        if (!after) removed.emplace(before->name, before);
  return removed;
}

}  // namespace

TenantDiff diff_tenants(const ConfigMapUnderRule& config_map, const std::string& key) {
  return TenantFileComparison(config_map, key).compute_diff();
}

// Returns the new entries of each file. `diffs` has one element for each of the rule's keys.
std::vector<FileDiff> added_tenants(const std::vector<TenantDiff>& diffs) {
  const bool can_move_between_keys = diffs.size() > 1;
  const TenantsByName removed =
      can_move_between_keys ? collect_removed_entries(diffs) : TenantsByName();
  std::vector<FileDiff> added;
  for (const auto& diff : diffs)
    for (const auto& file : diff.files) added.push_back(find_added_entries(file, removed));
  std::ranges::stable_sort(added, {}, &FileDiff::key);
  return added;
}

}  // namespace tempo_admission::policy
