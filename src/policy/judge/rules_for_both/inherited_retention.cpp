// Checks the retention that tenants inherit, which only tempo.yaml and the overrides file together
// show. Both are in the reviewed object, or one is in its neighbour, a ConfigMap that was fetched
// and must not be quoted. An Effort is a budget of work, and a rule's ratchet excuses the errors
// that the stored object already had.
#include "policy/judge/rules_for_both/inherited_retention.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <tuple>
#include <utility>

#include "policy/change/retention_and_storage.hpp"
#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/files/object_files.hpp"
#include "policy/judge/rules_for_both/retention_limits.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/verdict/tenant_findings.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::policy {
namespace {

ConfigMapUnderRule* first_rule_for(TextFormat format,
                                   std::span<ConfigMapUnderRule* const> evaluations) {
  const auto match = std::ranges::find(
      evaluations, format,
      [](const ConfigMapUnderRule* evaluation) { return evaluation->rule.format; });
  return match == evaluations.end() ? nullptr : *match;
}

// Checks the two files against the policy's limits on retention, and adds the findings to the
// decision of `config_map`. `evaluations` has the results of all rules that checked the object.
// Their findings are not repeated.
class InheritedRetention {
 public:
  InheritedRetention(ConfigMapUnderRule& config_map,
                     std::span<ConfigMapUnderRule* const> evaluations)
      : config_map_(config_map) {
    for (const ConfigMapUnderRule* evaluation : evaluations)
      for (const Finding& finding : evaluation->decision.findings)
        if (finding.evidence.has(Evidence::retention_limit)) remember_if_new(finding);
  }

  void check_in_one_object(const ObjectFiles& before, const ObjectFiles& after) {
    Effort& effort = config_map_.readings.after.effort();
    if (!config_map_.was_selected || !after.has_config() || effort.is_spent()) return;
    check(before, after, effort);
    if (effort.is_spent())
      add_finding(config_map_.rule.mode, {.diagnostic = yaml::too_costly(effort, Position())});
  }

  void check_beside(Neighbour& neighbour, const ObjectFiles& before, const ObjectFiles& after) {
    if (!neighbour.stored.object().present()) return;
    // All rules have run, so the stored object no longer needs its budget.
    neighbour.effort.take_rest_of(config_map_.readings.before.effort());
    NeighbourFile& file = neighbour_file(config_map_.review, config_map_.readings.after);
    const ObjectFile fetched_file{.rule = &neighbour.rule,
                                  .readings = &file.readings,
                                  .version = &file.version,
                                  .text = file.text};
    const bool is_read = file.text != nullptr && !after.beside(fetched_file).is_unreadable();
    fetched_format_ = neighbour.rule.format;
    if (is_read) check(before.beside(fetched_file), after.beside(fetched_file), neighbour.effort);
    neighbour.is_missed |= !is_read || neighbour.effort.is_spent();
  }

 private:
  void check(const ObjectFiles& stored, const ObjectFiles& written, Effort& effort) {
    const auto& model = config_map_.model;
    // The check is paid for in advance: instructions() estimates its cost in CPU instructions.
    if (!effort.spend(steps_of(stored.instructions(model) + written.instructions(model)),
                      checking_retention))
      return;
    const RetentionAndStorage before = stored.state();
    const RetentionAndStorage after = written.state();
    // `more_blocks` is unknown if the overrides may have further entries that could not be read.
    const bool are_all_entries_known = after.more_blocks.is_known();
    if (!are_all_entries_known) return;
    // The path in tempo.yaml may show that Tempo gets its overrides from some other ConfigMap.
    if (fetched_format_ && !config_map_.review.neighbour->is_paired_for(after.overrides_path))
      return;
    key_ = written.key_of(config_map_.rule.format);
    const RetentionChange change{.before = config_map_.was_selected ? &before : nullptr,
                                 .after = after,
                                 .fetched = fetched_format_};
    // The limits of this namespace are first narrowed, so that one default can meet them all.
    for (const Limit& limit : with_a_possible_default(config_map_.limits_here(model.retention))) {
      if (!pay_for_limit(limit, after, model, effort)) return;
      findings_of_limit_ = 0;
      check_inherited_retention(limit, change, [&](RetentionFinding violation) {
        return add_finding(limit.mode, std::move(violation));
      });
      // The check also went through the stored entries, to find the removed ones.
      if (!pay_for_limit(limit, before, model, effort)) return;
    }
  }

  // Returns whether more findings are wanted. Fetched tenants get only one for each limit, because
  // the number of findings would reveal something about them.
  bool add_finding(Mode mode, RetentionFinding violation) {
    if (violation.is_old && config_map_.has_ratchet_in(mode)) return true;
    EvidenceSet evidence{Evidence::retention_limit, Evidence::inherited};
    evidence.add(evidence_if(fetched_format_.has_value(), Evidence::stored_file));
    violation.diagnostic.tenant_name = violation.tenant;
    Finding finding =
        config_map_.findings.finding(mode, key_, std::move(violation.diagnostic), evidence);
    if (remember_if_new(finding) &&
        config_map_.findings.collector().add(std::move(finding), config_map_.decision,
                                             {.path = retention_path}))
      ++findings_of_limit_;
    return findings_of_limit_ < (fetched_format_ == TextFormat::overrides ? 1 : max_findings);
  }

  bool remember_if_new(const Finding& finding) {
    return reported_.emplace(finding.mode, finding.what.code, finding.what.tenant_name).second;
  }

  ConfigMapUnderRule& config_map_;
  std::string key_ = config_map_.rule.keys.front();
  // This is the kind of file that comes from the neighbour, if any does.
  std::optional<TextFormat> fetched_format_;
  std::set<std::tuple<Mode, std::string, std::string>> reported_;
  std::size_t findings_of_limit_ = 0;  // The count starts again for each limit.
};

}  // namespace

void note_inherited_retention(std::span<ConfigMapUnderRule* const> evaluations) {
  ConfigMapUnderRule* under_config_rule = first_rule_for(TextFormat::config, evaluations);
  ConfigMapUnderRule* under_tenant_rule = first_rule_for(TextFormat::overrides, evaluations);
  ConfigMapUnderRule* config_map =
      under_tenant_rule != nullptr ? under_tenant_rule : under_config_rule;
  if (config_map == nullptr || !config_map->judges_new() ||
      config_map->limits_here(config_map->model.retention).empty())
    return;
  const auto [before, after] =
      files_of_write(under_config_rule, under_tenant_rule, config_map->readings);
  const bool keeps_files =
      config_map->was_selected && config_map->has_ratchet() && before.is_same(after);
  if (keeps_files || after.is_unreadable()) return;
  InheritedRetention retention(*config_map, evaluations);
  if (Neighbour* neighbour = config_map->review.neighbour)
    retention.check_beside(*neighbour, before, after);
  else
    retention.check_in_one_object(before, after);
}

}  // namespace tempo_admission::policy
