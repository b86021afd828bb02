#include "policy/judge/rules_for_both/neighbour_warnings.hpp"

#include <algorithm>
#include <cstddef>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/files/object_files.hpp"
#include "policy/judge/review.hpp"
#include "policy/judge/rules_for_both/both_files.hpp"
#include "policy/model/model.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/finding_identity.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/effective_config.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::size_t max_warnings_beside = 20;

// Two ConfigMaps that are created at once may each miss the other. So it is the review of the
// distributor, which comes after both, that tells a first install of an idle generator.
bool is_left_to_workload(const Review& review, const Diagnostic& what) {
  return what.detail == Detail::lacks_processors && !review.request.old_object.present() &&
         std::ranges::count(review.model.rollouts, workload_group, &RolloutRule::group) > 0;
}

Diagnostics findings_of_pair(const ObjectFiles& files, const ConfigMapUnderRule& judged) {
  Neighbour& neighbour = *judged.review.neighbour;
  if (!files.has_config() || files.is_unreadable() || files.is_refused() ||
      !neighbour.is_paired_for(files.config()->effective().value(tempo::overrides_path_field)))
    return {};
  Diagnostics found = check_both_files({.collector = judged.findings.collector(),
                                        .config = *files.config(),
                                        .tenants = files.tenants().tenants,
                                        .key = files.key_of(TextFormat::overrides)},
                                       neighbour.effort);
  std::erase_if(found,
                [&](const Diagnostic& what) { return is_left_to_workload(judged.review, what); });
  return found;
}

// A fetched tenant is named by its line.
void hide_neighbour(const Review& review, Diagnostic& what) {
  const std::string name = in_quotes(review.neighbour->name);
  what.message = meaning_of(what);
  what.hint = advice_for(what.detail);
  if (what.hint.empty())
    what.hint = "for details, run: " + scan_command(review.request.namespace_name).text();
  what.edits.clear();
  what.offending_value.clear();
  if (has_config_elsewhere(review)) return;
  if (what.position.known())
    what.message.insert(0, "line " + std::to_string(what.position.line) + " of " + name + ": ");
  what.position = {};
  what.path = what.tenant_name = {};
}

// New findings come first.
Diagnostics with_old_marked(Diagnostics found, const Diagnostics& stored) {
  std::set<std::string> known;
  for (const Diagnostic& what : stored) known.insert(identity_across_states(what));
  for (Diagnostic& what : found) what.is_old = known.contains(identity_across_states(what));
  std::ranges::stable_sort(found, {}, &Diagnostic::is_old);
  return found;
}

bool holds_other_file(const ConfigMapUnderRule* one) {
  const Neighbour* neighbour = one->review.neighbour;
  return neighbour != nullptr && one->is_selected && !one->review.is_of_copy &&
         one->rule.format ==
             (has_config_elsewhere(one->review) ? TextFormat::overrides : TextFormat::config);
}

}  // namespace

void warn_beside_neighbour(std::span<ConfigMapUnderRule* const> judged) {
  const auto first = std::ranges::find_if(judged, holds_other_file);
  if (first == judged.end()) return;
  const ConfigMapUnderRule& own = **first;
  Neighbour& neighbour = *own.review.neighbour;
  const ObjectFile written = file_under(&own, own.readings.after, &ConfigMapUnderRule::new_version);
  const ObjectFile stored =
      file_under(&own, own.readings.before, &ConfigMapUnderRule::stored_version);
  if (written.text == nullptr || (stored.text != nullptr && stored.text->is_same(*written.text)))
    return;

  NeighbourFile& file = neighbour_file(own.review, own.readings.after);
  if (file.text == nullptr) return;
  const ObjectFiles other =
      ObjectFiles({}, {}).beside({&neighbour.rule, &file.readings, &file.version, file.text});
  Diagnostics found = findings_of_pair(other.beside(written), own);
  if (!found.empty() && stored.text != nullptr)
    found = with_old_marked(std::move(found), findings_of_pair(other.beside(stored), own));
  if (neighbour.effort.is_spent()) return;

  for (Diagnostic& what : found) {
    if (neighbour.warnings.findings.size() == max_warnings_beside) return;
    if (own.findings.collector().suppresses(what)) continue;
    hide_neighbour(own.review, what);
    own.findings.collector().add(
        {own.rule.name, own.rule.mode, written.text->key, std::move(what), {Evidence::advice}},
        neighbour.warnings);
  }
}

}  // namespace tempo_admission::policy
