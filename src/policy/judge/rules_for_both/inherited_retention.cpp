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
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::policy {
namespace {

ConfigMapUnderRule* first_rule_for(TextFormat format, std::span<ConfigMapUnderRule* const> judged) {
  const auto found = std::ranges::find(
      judged, format, [](const ConfigMapUnderRule* one) { return one->rule.format; });
  return found == judged.end() ? nullptr : *found;
}

// The findings join the part of the rule `own`.
class InheritedRetention {
 public:
  InheritedRetention(ConfigMapUnderRule& own, std::span<ConfigMapUnderRule* const> judged)
      : own_(own) {
    for (const ConfigMapUnderRule* one : judged)
      for (const Finding& finding : one->decision.findings)
        if (finding.evidence.has(Evidence::retention_limit)) is_first(finding);
  }

  void check_in_one_object(const ObjectFiles& before, const ObjectFiles& after) {
    Effort& effort = own_.readings.after.effort();
    if (!own_.was_selected || !after.has_config() || effort.is_spent()) return;
    check(before, after, effort);
    if (effort.is_spent()) note(own_.rule.mode, {yaml::too_costly(effort, {}), {}});
  }

  void check_beside(Neighbour& neighbour, const ObjectFiles& before, const ObjectFiles& after) {
    if (!neighbour.stored.object().present()) return;
    neighbour.effort.take_rest_of(own_.readings.before.effort());  // Every rule has had its turn.
    NeighbourFile& file = neighbour_file(own_.review, own_.readings.after);
    const ObjectFile other{&neighbour.rule, &file.readings, &file.version, file.text};
    const bool is_read = file.text != nullptr && !after.beside(other).is_unreadable();
    fetched_ = neighbour.rule.format;
    if (is_read) check(before.beside(other), after.beside(other), neighbour.effort);
    neighbour.is_missed |= !is_read || neighbour.effort.is_spent();
  }

 private:
  void check(const ObjectFiles& stored, const ObjectFiles& written, Effort& effort) {
    const auto& model = own_.model;
    if (!effort.spend(steps_of(stored.instructions(model) + written.instructions(model)),
                      checking_retention))
      return;
    const RetentionAndStorage before = stored.state();
    const RetentionAndStorage after = written.state();
    if (!after.more_blocks.is_known() ||
        (fetched_ && !own_.review.neighbour->is_paired_for(after.overrides_path)))
      return;
    key_ = written.key_of(own_.rule.format);
    const RetentionChange change{own_.was_selected ? &before : nullptr, after, fetched_};
    for (const Limit& limit : with_a_possible_default(own_.limits_here(model.retention))) {
      if (!pay_for_limit(limit, after, model, effort)) return;
      listed_ = 0;
      check_inherited_retention(limit, change, [&](RetentionFinding found) {
        return note(limit.mode, std::move(found));
      });
      if (!pay_for_limit(limit, before, model, effort)) return;
    }
  }

  // Returns whether more are wanted. Their number would tell of tenants that were fetched.
  bool note(Mode mode, RetentionFinding found) {
    if (found.is_old && own_.has_ratchet_in(mode)) return true;
    EvidenceSet evidence{Evidence::retention_limit, Evidence::inherited};
    evidence.add(evidence_if(fetched_.has_value(), Evidence::stored_file));
    found.what.tenant_name = found.tenant;
    Finding finding = own_.findings.finding(mode, key_, std::move(found.what), evidence);
    if (is_first(finding) &&
        own_.findings.collector().add(std::move(finding), own_.decision, {.path = retention_path}))
      ++listed_;
    return listed_ < (fetched_ == TextFormat::overrides ? 1 : max_findings);
  }

  bool is_first(const Finding& finding) {
    return reported_.emplace(finding.mode, finding.what.code, finding.what.tenant_name).second;
  }

  ConfigMapUnderRule& own_;
  std::string key_ = own_.rule.keys.front();
  std::optional<TextFormat> fetched_;
  std::set<std::tuple<Mode, std::string, std::string>> reported_;
  std::size_t listed_ = 0;  // of the current limit
};

}  // namespace

void note_inherited_retention(std::span<ConfigMapUnderRule* const> judged) {
  ConfigMapUnderRule* of_config = first_rule_for(TextFormat::config, judged);
  ConfigMapUnderRule* of_tenants = first_rule_for(TextFormat::overrides, judged);
  ConfigMapUnderRule* own = of_tenants != nullptr ? of_tenants : of_config;
  if (own == nullptr || !own->judges_new() || own->limits_here(own->model.retention).empty())
    return;
  const auto [before, after] = files_of_write(of_config, of_tenants, own->readings);
  const bool keeps_files = own->was_selected && own->has_ratchet() && before.is_same(after);
  if (keeps_files || after.is_unreadable()) return;
  InheritedRetention retention(*own, judged);
  if (Neighbour* neighbour = own->review.neighbour)
    retention.check_beside(*neighbour, before, after);
  else
    retention.check_in_one_object(before, after);
}

}  // namespace tempo_admission::policy
