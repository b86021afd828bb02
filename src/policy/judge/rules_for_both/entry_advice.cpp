#include "policy/judge/rules_for_both/entry_advice.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/judge/checked_files.hpp"
#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/files/tempo_file.hpp"
#include "policy/judge/rules_for_both/both_files.hpp"
#include "policy/judge/rules_for_both/completed_entry.hpp"
#include "policy/judge/rules_for_both/entry_hint.hpp"
#include "policy/judge/rules_for_both/lifted_caps.hpp"
#include "policy/judge/rules_for_both/lost_settings.hpp"
#include "policy/judge/tenant_rules/binding_limits.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/quotas.hpp"
#include "policy/tenants/tenant_changes.hpp"
#include "policy/verdict/tenant_findings.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/entry_text.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::size_t max_advised_entries = 20;  // A refusal lists no more errors than that.
constexpr std::size_t max_fields_of_entry = 100;
constexpr std::size_t max_entry_bytes_in_warning = 240;
constexpr std::size_t max_entry_bytes = 1000;

// The findings about one entry. Each pointer may be null.
struct EntryFindings {
  Finding* no_rate = nullptr;
  Finding* broken_limit =
      nullptr;  // This is set only if it is in the webhook's refusal of an update.
  Finding* lost_processors = nullptr;
  Finding* lifted_cap = nullptr;
  Finding* lost_defaults = nullptr;

  // Returns the finding that gets the hint, which is the one that the user reads first.
  [[nodiscard]] Finding* leading() const {
    if (no_rate != nullptr && denies(*no_rate)) return no_rate;
    for (Finding* finding : {broken_limit, lost_processors, no_rate, lifted_cap})
      if (finding != nullptr) return finding;
    return lost_defaults;
  }

  [[nodiscard]] bool is_refused() const { return leading() != nullptr && denies(*leading()); }

  // The leading finding gets the hint, which replaces the partial advice of the others.
  void set_hint(const std::string& hint) const {
    if (hint.empty()) return;
    for (Finding* finding : {no_rate, lifted_cap, lost_defaults})
      if (finding != nullptr) finding->what.hint.clear();
    if (leading() == broken_limit)
      end_hint_with(broken_limit->what, "the entry is also incomplete");
    end_hint_with(leading()->what, hint);
  }
};

bool predates_write(const Finding& finding) {
  return finding.evidence.has(Evidence::old) || finding.what.is_old;
}

// A rate or burst of 0 blocks the tenant on purpose.
bool can_be_completed(const tempo::Tenant& entry) {
  const auto is_blocked_by = [&](std::string_view path) {
    return entry.field(path) != nullptr && !has_positive_value(entry, path);
  };
  return !entry.is_null && is_entry_fully_known(entry) && !is_blocked_by(rate_path) &&
         !is_blocked_by(burst_path) && entry.fields.size() <= max_fields_of_entry;
}

// Returns whether the entry's fields are all that it has. Other entries may refer to an anchor.
bool can_be_replaced(const tempo::Tenant& entry) {
  return entry.unknown_fields.empty() && entry.unread_fields.empty() &&
         entry.block.find('&') == std::string_view::npos;
}

class EntryAdviser {
 public:
  explicit EntryAdviser(const ConfigMapUnderRule& config_map)
      : config_map_(config_map),
        file_(config_map.files.under(config_map, Side::written,
                                     config_map.readings.after.first_text(config_map.rule))),
        effort_(config_map.spare_effort()),
        limits_(config_map, std::min(config_map.rule.mode, Mode::warn), effort_) {}

  void advise(TenantFindings& of_rule) {
    if (!file_.is_usable()) return;
    const std::vector<tempo::Tenant>& entries = file_.tenants().tenants;
    const auto wildcard = std::ranges::find(entries, std::string_view("*"), &tempo::Tenant::name);
    if (wildcard != entries.end()) wildcard_ = &*wildcard;
    collect_findings(of_rule.listed_for_editing());
    if (findings_.empty() && wildcard_ == nullptr) return;
    load_stored_entries();
    std::size_t advised_count = 0;
    for (std::size_t index = 0; index < entries.size(); ++index) {
      const tempo::Tenant& entry = entries[index];
      const auto found = findings_.find(entry.name);
      const EntryFindings findings = found == findings_.end() ? EntryFindings() : found->second;
      const tempo::Tenant* stored = find_stored_entry(entry.name, index);
      if (!needs_advice(entry, findings, stored) || !can_be_completed(entry)) continue;
      if (advised_count++ == max_advised_entries || effort_.is_spent()) break;
      advise_on(entry, stored, findings);
    }
    // These are added last, because adding a finding moves the others.
    for (Diagnostic& warning : new_warnings_)
      of_rule.note(file_.text->key, std::move(warning), {Evidence::advice});
  }

 private:
  void collect_findings(std::span<Finding> listed) {
    for (Finding& finding : listed) {
      const Diagnostic& problem = finding.what;
      if (finding.key != file_.key || predates_write(finding)) continue;
      if (problem.code == code::overrides_no_rate_limit.code)
        findings_[problem.tenant_name].no_rate = &finding;
      else if (problem.detail == Detail::loses_processors)
        findings_[problem.tenant_name].lost_processors = &finding;
      else if (problem.code == code::configmap_cap_lifted.code)
        findings_[problem.tenant_name].lifted_cap = &finding;
      else if (problem.code == code::configmap_defaults_lost.code)
        findings_[problem.tenant_name].lost_defaults = &finding;
      else if (config_map_.review.has_writer() && config_map_.was_selected && denies(finding) &&
               catalog_row(problem).breaks_a_limit)
        findings_[problem.tenant_name].broken_limit = &finding;
    }
  }

  void load_stored_entries() {
    if (!config_map_.was_selected) return;
    const TempoFile stored = config_map_.files.under(
        config_map_, Side::stored, config_map_.readings.before.first_text(config_map_.rule));
    if (!stored.has_same_text(file_) && !stored.is_unreadable() && !stored.tenants().hides_tenants)
      stored_entries_ = &stored.tenants().tenants;
  }

  // Most updates keep the order of the entries, so `index` is tried first.
  const tempo::Tenant* find_stored_entry(std::string_view name, std::size_t index) {
    if (stored_entries_ == nullptr) return nullptr;
    if (index < stored_entries_->size() && (*stored_entries_)[index].name == name)
      return &(*stored_entries_)[index];
    if (stored_by_name_.empty()) stored_by_name_ = by_name(*stored_entries_);
    const auto found = stored_by_name_.find(name);
    return found == stored_by_name_.end() ? nullptr : found->second;
  }

  // The stored file of a preflight copy was fetched, so the advice must not show what it has.
  [[nodiscard]] bool counts_as_new(const tempo::Tenant* stored) const {
    return stored == nullptr || config_map_.review.is_of_copy;
  }

  [[nodiscard]] bool needs_advice(const tempo::Tenant& entry, const EntryFindings& findings,
                                  const tempo::Tenant* stored) const {
    if (findings.no_rate != nullptr || findings.lost_processors != nullptr ||
        findings.lifted_cap != nullptr)
      return true;
    if (stored_entries_ == nullptr || !counts_as_new(stored)) return false;
    const bool may_get_new_warning = is_under_wildcard(entry) && config_map_.review.has_writer() &&
                                     !config_map_.review.is_of_copy;
    return findings.lost_defaults != nullptr || may_get_new_warning;
  }

  const TenantDefaults& defaults() {
    if (!defaults_) defaults_.emplace(config_map_);
    return *defaults_;
  }

  [[nodiscard]] bool is_under_wildcard(const tempo::Tenant& entry) const {
    return wildcard_ != nullptr && wildcard_ != &entry;
  }

  [[nodiscard]] bool gets_defaults(const tempo::Tenant& entry, const tempo::Tenant* stored) const {
    return counts_as_new(stored) && !is_under_wildcard(entry);
  }

  [[nodiscard]] bool is_suppressed(const tempo::Tenant& entry, const LostSetting& setting) const {
    const bool is_cap =
        setting.source == ValueSource::built_in || setting.source == ValueSource::stored_entry;
    Diagnostic warning =
        diagnostic(is_cap ? code::configmap_cap_lifted : code::configmap_defaults_lost,
                   entry.position, {}, {}, entry.name);
    warning.tenant_name = entry.name;
    return config_map_.findings.collector().suppresses(warning);
  }

  // Returns the settings that the tenant has today and that its entry omits. Of a stored entry only
  // the quotas count, because the user has probably removed any other field on purpose.
  std::vector<LostSetting> find_lost_settings(const tempo::Tenant& entry,
                                              const tempo::Tenant* stored,
                                              bool needs_all_defaults) {
    std::vector<LostSetting> lost;
    const auto add = [&](const std::vector<LostSetting>& settings, const auto& is_wanted) {
      for (const LostSetting& setting : settings) {
        const std::string& path = setting.field.path;
        const auto is_same = [&](const LostSetting& other) { return other.field.path == path; };
        if (entry.field(path) != nullptr || std::ranges::any_of(lost, is_same)) continue;
        if (is_one_of(path, {rate_path, burst_path}) ||
            (is_wanted(setting) && !is_suppressed(entry, setting)))
          lost.push_back(setting);
      }
    };
    if (!counts_as_new(stored))
      add(settings_of_entry(*stored, ValueSource::stored_entry),
          [](const LostSetting& setting) { return is_one_of(setting.field.path, built_in_caps); });
    else if (is_under_wildcard(entry))
      add(settings_of_entry(*wildcard_, ValueSource::wildcard), [](const auto&) { return true; });
    add(defaults().settings(), [&](const LostSetting& setting) {
      return gets_defaults(entry, stored) ||
             (needs_all_defaults && setting.source == ValueSource::defaults);
    });
    return lost;
  }

  std::optional<std::int64_t> current_retention(const tempo::Tenant& entry,
                                                const tempo::Tenant* stored) {
    const tempo::Tenant* applying =
        stored == nullptr && is_under_wildcard(entry) ? wildcard_ : stored;
    const tempo::Field* field = applying == nullptr ? nullptr : applying->field(retention_field);
    for (const LostSetting& setting : defaults().settings())
      if (applying == nullptr && setting.field.path == retention_field) field = &setting.field;
    const auto retention = positive_value(field);
    return retention ? retention : defaults().fallback_retention();
  }

  // An empty entry has no format of its own, so the others decide.
  [[nodiscard]] tempo::EntryFormat format_of(const tempo::Tenant& entry) const {
    const bool is_legacy = entry.fields.empty()
                               ? std::ranges::any_of(file_.tenants().tenants, is_flat)
                               : is_flat(entry);
    return is_legacy ? tempo::EntryFormat::flat : tempo::EntryFormat::scoped;
  }

  EntryHintOptions hint_options(const tempo::Tenant& entry, const tempo::Tenant* stored,
                                const EntryFindings& findings) {
    const bool is_warning = config_map_.review.has_writer() && !findings.is_refused();
    return {.version = config_map_.new_version,
            .format = format_of(entry),
            .may_print_entry = defaults().may_be_quoted() && can_be_replaced(entry),
            .max_entry_bytes = is_warning ? max_entry_bytes_in_warning : max_entry_bytes,
            .names_caps_first = is_warning && findings.lifted_cap != nullptr,
            .may_lack_defaults = !defaults().are_all_known() && gets_defaults(entry, stored)};
  }

  void advise_on(const tempo::Tenant& entry, const tempo::Tenant* stored, EntryFindings findings) {
    const bool needs_all_defaults =
        config_map_.findings.collector().is_error_for(code::configmap_defaults_lost, entry.name);
    if (findings.lost_defaults != nullptr && !needs_all_defaults && stored_entries_ != nullptr &&
        counts_as_new(stored) && is_under_wildcard(entry)) {
      // The tenant does not have those defaults today either.
      std::exchange(findings.lost_defaults, nullptr)->what.is_old = true;
    }
    const CompletedEntry completed =
        complete_entry({.entry = entry,
                        .lost = find_lost_settings(entry, stored, needs_all_defaults),
                        .current_retention = current_retention(entry, stored),
                        .fallback_retention = defaults().fallback_retention(),
                        .is_refused = findings.is_refused(),
                        .needs_all_defaults = needs_all_defaults,
                        .may_use_values = defaults().may_be_quoted()},
                       limits_);
    if (effort_.is_spent()) return;
    const std::string hint = entry_hint(completed, hint_options(entry, stored, findings));
    if (findings.leading() == nullptr)
      warn_of_lost_wildcard_settings(entry, completed, hint);
    else
      findings.set_hint(hint);
  }

  void warn_of_lost_wildcard_settings(const tempo::Tenant& entry, const CompletedEntry& completed,
                                      const std::string& hint) {
    if (completed.added.empty() || config_map_.review.is_of_copy) return;
    Diagnostic& warning = new_warnings_.emplace_back(
        diagnostic(code::configmap_defaults_lost, entry.position,
                   "the entry does not get the settings of the entry '*'", hint, entry.name));
    warning.tenant_name = entry.name;
  }

  const ConfigMapUnderRule& config_map_;
  TempoFile file_;
  Effort effort_;
  BindingLimits limits_;
  const tempo::Tenant* wildcard_ = nullptr;  // This is the entry "*" of the new file.
  // This is null unless the write changes a stored file whose tenants are known.
  const std::vector<tempo::Tenant>* stored_entries_ = nullptr;
  TenantsByName stored_by_name_;
  std::map<std::string_view, EntryFindings> findings_;
  std::optional<TenantDefaults> defaults_;
  std::vector<Diagnostic> new_warnings_;
};

}  // namespace

// The files of a Secret or of a workload are never quoted, and tempo-operator cannot write every
// setting.
void advise_on_incomplete_entries(CheckedFiles& checked) {
  for (const ConfigMapUnderRule* config_map : checked.evaluations())
    if (config_map->rule.format == TextFormat::overrides && config_map->is_selected &&
        config_map->review.terms.asker != Asker::rollout &&
        !config_map->request.is_core("Secret") &&
        !is_managed_by_operator(config_map->request.object))
      EntryAdviser(*config_map).advise(checked.findings_of(*config_map));
}

}  // namespace tempo_admission::policy
