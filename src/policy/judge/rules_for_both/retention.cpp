#include "policy/judge/rules_for_both/retention.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>
#include "policy/change/retention_and_storage.hpp"
#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/change_record.hpp"
#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/files/tempo_file.hpp"
#include "policy/judge/rules_for_both/retention_limits.hpp"
#include "policy/judge/tenant_rules/improvements.hpp"
#include "policy/judge/tenant_rules/tenant_diff.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/bound_words.hpp"
#include "policy/verdict/tenant_findings.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/retentions.hpp"
#include "tempo_admission/tempo/setting.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::policy {
namespace {

// Clears the tenants' entries unless all of them are known, because the check of tempo.yaml must
// not rely on a partial list.
void clear_tenant_entries_unless_all_known(tempo::Retentions& retentions, const Setup& setup) {
  if (retentions.are_all_tenants_known()) return;
  retentions.blocks.clear();
  // If the caller knows that Tempo's overrides file is empty, the empty list is complete.
  if (!setup.files_without_tenants.empty()) retentions.unknown_tenants = tempo::Setting();
}

// Returns the retentions that result from `checked_file` together with Tempo's other file, or
// nullopt if the CPU budget does not suffice.
std::optional<tempo::Retentions> compute_retentions(const TempoFile& checked_file, Side side,
                                                    const ConfigMapUnderRule& config_map) {
  const TempoFile counterpart = config_map.files.counterpart(config_map, side);
  tempo::ConfigSources sources{.version = checked_file.version->version,
                               .missing_config_reason = "tempo.yaml is not in this object"};
  for (const TempoFile* file : {&checked_file, &counterpart}) {
    // Leave out a tempo.yaml that Tempo would reject. It was never checked against the policy's
    // limits, so its violations must not be tolerated as old in the write that repairs it.
    const bool is_config_in_object =
        file->format == TextFormat::config && file->origin == TempoFile::Origin::object;
    if (!is_config_in_object || !file->is_refused()) file->add_to(sources);
  }
  const bool checks_config = checked_file.format == TextFormat::config;
  if (checks_config) sources.overrides_name = counterpart.key;
  const Setup& setup = config_map.review.setup;
  const auto steps = steps_of(estimate_retention_cpu_cost(sources.overrides, setup));
  if (!checked_file.readings->effort().spend(steps, retention_check_activity)) return std::nullopt;
  tempo::Retentions retentions = effective_config(std::move(sources), setup).retentions();
  if (checks_config) clear_tenant_entries_unless_all_known(retentions, setup);
  return retentions;
}

// Reports where one file breaks one of the policy's limits on retention. The findings have the
// limit's mode (`audit`, `warn` or `enforce`) rather than the rule's. A finding is old if the
// stored ConfigMap has the same violation.
class RetentionLimitReporter {
 public:
  RetentionLimitReporter(ConfigMapUnderRule& config_map, const Limit& limit, const std::string& key,
                         Improvements* improvements)
      : config_map_(config_map), limit_(limit), key_(key), improvements_(improvements) {}

  // Checks the file against the limit, or reports why it cannot be checked. `retentions` is nullopt
  // if the budget did not suffice to compute them. `stored` has the retentions before the write, or
  // is null.
  void check_file(const TempoFile& file, const std::optional<tempo::Retentions>& retentions,
                  const tempo::Retentions* stored, bool is_unchanged) {
    Effort& budget = config_map_.readings.after.effort();
    if (!retentions || !charge_for_retention_check(limit_, *retentions, config_map_.model, budget))
      add_finding({.diagnostic = yaml::too_costly(budget, Position()), .is_old = is_unchanged});
    else if (file.text->fault)
      add_finding({.diagnostic = *file.text->fault, .is_old = is_unchanged});
    else
      check_parsed_file(file, *retentions, stored, is_unchanged);
  }

 private:
  void check_parsed_file(const TempoFile& file, const tempo::Retentions& retentions,
                         const tempo::Retentions* stored, bool is_unchanged) {
    const TextFormat format = config_map_.rule.format;
    if (format == TextFormat::overrides && file.tenants().hides_tenants &&
        !limit_.placeholders_allowed)
      add_finding({.diagnostic = tenant_fault(
                       code::tenants_placeholder,
                       "the tenants depend on the environment (${...}), so their retention "
                       "cannot be checked",
                       "overrides", Position()),
                   .is_old = is_unchanged});
    check_retention(limit_, format, retentions, stored, [this](RetentionFinding violation) {
      if (!is_superseded_by_check_of_both_files(violation)) add_finding(std::move(violation));
      return true;  // The budget has already been charged for every tenant.
    });
  }

  // Returns whether to drop a warning such as "tenant 'a' inherits an unknown retention". It is
  // needless if the webhook has fetched the ConfigMap with Tempo's other file, because a later
  // check of both files gives the real answer.
  [[nodiscard]] bool is_superseded_by_check_of_both_files(const RetentionFinding& violation) const {
    const Neighbour* neighbour = config_map_.review.neighbour;
    return violation.is_advice && neighbour != nullptr && neighbour->stored.object().present();
  }

  [[nodiscard]] bool does_write_improve_tenant(const RetentionFinding& violation) const {
    if (improvements_ == nullptr) return false;
    if (violation.is_closer_to_limit)
      return improvements_->only_improves(violation.tenant, limit_.mode);
    return !violation.is_old && violation.diagnostic.code == code::tenants_above_maximum.code &&
           improvements_->is_tenant_throttled_by_new_entry(violation.tenant, limit_.mode);
  }

  // Adds the finding with the flags (`Evidence`) that decide whether it refuses the write. A merely
  // possible violation only warns. So does an old violation, if the rule tolerates old errors.
  void add_finding(RetentionFinding violation) {
    violation.diagnostic.tenant_name = violation.tenant;
    EvidenceSet evidence{Evidence::retention_limit};
    evidence.add(
        evidence_if(violation.is_old && config_map_.has_ratchet_in(limit_.mode), Evidence::old));
    evidence.add(evidence_if(violation.is_advice, Evidence::advice));
    // If the default retention is too short, the overrides file decides which tenants that affects.
    const bool is_short_default = config_map_.rule.format == TextFormat::config &&
                                  violation.diagnostic.code == code::tenants_below_minimum.code;
    const auto source =
        is_short_default ? RetentionSource::both_files : RetentionSource::written_file;
    if (!violation.is_old && !violation.is_advice)
      evidence.add(evidence_of_undo(config_map_, violation.diagnostic, source));
    evidence.add(evidence_if(does_write_improve_tenant(violation), Evidence::improved));
    if (improvements_ != nullptr && !violation.is_old)
      improvements_->advise_on_wildcard_throttle(violation.diagnostic, limit_.mode);
    Finding finding{.mode = limit_.mode,
                    .key = key_,
                    .what = std::move(violation.diagnostic),
                    .evidence = evidence};
    if (!violation.field.empty())
      finding.broken_limit = broken_limit(limit_, "the retention", violation.field);
    config_map_.broken_retentions.emplace(limit_.mode, finding.what.code, violation.tenant);
    config_map_.findings.add(std::move(finding), {.path = retention_path});
  }

  ConfigMapUnderRule& config_map_;
  const Limit& limit_;
  const std::string& key_;
  Improvements* improvements_;  // This is null unless the write edits stored overrides.
};

// Checks the new file `text` against each limit. `stored_text` is the file that it replaces, or
// null.
void check_file_retention(ConfigMapUnderRule& config_map, const ConfigMapText& text,
                          const ConfigMapText* stored_text) {
  const TempoFile file = config_map.files.under(config_map, Side::written, &text);
  // Skip a file that Tempo would reject, except for overrides that are still readable, as with a
  // typo. If those were skipped, their violations would be tolerated as old in the write that fixes
  // the typo.
  if (file.is_refused() && (file.format == TextFormat::config || file.is_unreadable())) return;
  std::optional<tempo::Retentions> stored_retentions;
  if (stored_text != nullptr)
    stored_retentions = compute_retentions(
        config_map.files.under(config_map, Side::stored, stored_text), Side::stored, config_map);
  const auto retentions = compute_retentions(file, Side::written, config_map);
  auto limits_of_namespace = config_map.limits_here(config_map.model.retention);
  // Tenants without an entry share one default retention, which cannot meet contradictory limits
  // such as "at least 365d for archive-*" and "at most 30d". Exempt the default from some of them.
  const std::vector<Limit> limits =
      resolve_conflicts_over_default_retention(std::move(limits_of_namespace));
  std::optional<Improvements> improvements;
  if (stored_text != nullptr && file.format == TextFormat::overrides)
    improvements.emplace(config_map, config_map.read_stored(*stored_text), file.tenants());
  for (const Limit& limit : limits)
    RetentionLimitReporter(config_map, limit, text.key, improvements ? &*improvements : nullptr)
        .check_file(file, retentions, stored_retentions ? &*stored_retentions : nullptr,
                    stored_text != nullptr && stored_text->is_same(text));
}

// Returns whether the user's policy defines the rule. The program appends a synthetic rule to
// `review.rules` for a file that the policy does not select, and the policy's limits do not apply
// to such a file.
bool is_rule_from_policy(const ConfigMapUnderRule& config_map) {
  const auto rule_index =
      static_cast<std::size_t>(&config_map.rule - config_map.review.rules.data());
  return rule_index < config_map.model.texts.size();
}

}  // namespace

EvidenceSet evidence_of_undo(const ConfigMapUnderRule& config_map, const Diagnostic& violation,
                             RetentionSource source) {
  if (!catalog_row(violation).breaks_a_limit) return {};
  const EvidenceSet evidence = config_map.evidence_of_undo(config_map.rule);
  if (!evidence.has(Evidence::undo)) return evidence;
  return evidence_if(source == RetentionSource::written_file ||
                         config_map.review.neighbour == nullptr ||
                         config_map.review.history->is_retention_kept_by_neighbour(),
                     Evidence::undo);
}

void note_retention(ConfigMapUnderRule& config_map) {
  const TextRule& rule = config_map.rule;
  const bool has_limits = !config_map.model.retention.empty();
  const bool may_set_retention = rule.format != TextFormat::declared_tenants;
  if (!has_limits || !may_set_retention || !is_rule_from_policy(config_map)) return;
  for (const std::string& key : rule.keys)
    for (const ConfigMapText& text : config_map.new_texts(key)) {
      // A file can be stored plain, gzipped or both. This picks the stored one that `text`
      // replaces.
      const ConfigMapText* stored_text = read_as(text.key, config_map.stored_texts(key));
      check_file_retention(config_map, text, stored_text);
    }
}

}  // namespace tempo_admission::policy
