#include "policy/answer/answer.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "policy/answer/finding_text.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/json_patch.hpp"
#include "tempo_admission/policy/loss.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::size_t max_value_bytes = 4096;
constexpr std::size_t max_item_bytes = 300;
constexpr std::size_t usual_annotations = 4;

// The texts of the items; ends in "... and N more" if it would become too long. Those that are only
// counted are not formatted. N includes the `omitted` ones, which are not among the items.
template <class Items, class TextOf>
std::string bounded_list(const Items& items, std::string_view separator, const TextOf& text_of,
                         std::size_t max_bytes = max_value_bytes, std::size_t omitted = 0) {
  std::string list;
  std::size_t more = items.size() + omitted;
  for (const auto& item : items) {
    const auto& text = text_of(item);
    if (list.size() + separator.size() + text.size() > max_bytes - 32) break;
    if (!list.empty()) list += separator;
    list += text;
    --more;
  }
  if (more > 0) list += std::string(separator) + "... and " + std::to_string(more) + " more";
  return list;
}

// One mode for all rules, or each rule's own.
std::string modes_of(const Decision& decision, const Policy& policy) {
  if (decision.is_of_exempt_user) return "exempt";
  const auto& hits = decision.rules;
  const bool is_uniform = std::all_of(
      hits.begin(), hits.end(), [&](const RuleHit& hit) { return hit.mode == hits.front().mode; });
  if (is_uniform) return std::string(to_string(hits.front().mode));
  return bounded_list(hits, ",", [&](const RuleHit& hit) {
    return policy.rules()[hit.rule].name + "=" + std::string(to_string(hit.mode));
  });
}

std::string codes_of(const Decision& decision) {
  std::map<std::string_view, std::size_t> counts;
  for (const auto& finding : decision.findings) {
    ++counts[finding.what.code];
    if (!finding.omitted) continue;
    for (const auto& [kind, count] : finding.omitted->by_code) counts[kind.first] += count;
  }
  return bounded_list(counts, ",", [](const auto& count) {
    return std::string(count.first) + "=" + std::to_string(count.second);
  });
}

// "load,later": each once, the soonest first.
std::string fatal_moments_of(const Decision& decision) {
  std::set<Fatal> moments;
  for (const auto& finding : decision.findings)
    if (finding.what.tempo_fatal != Fatal::never) moments.insert(finding.what.tempo_fatal);
  return bounded_list(moments, ",", [](Fatal moment) { return to_string(moment); });
}

std::string errors_of(const Decision& decision, bool denied) {
  std::vector<const Finding*> errors;
  for (const auto& finding : decision.findings)
    if (denies_if_enforced(finding) && denies(finding) == denied) errors.push_back(&finding);
  return bounded_list(errors, "\n", [](const Finding* error) {
    return "[" + std::string(to_string(error->mode)) + "] " + describe(*error, max_item_bytes);
  });
}

std::string losses_in(const Decision& decision) {
  std::vector<const Finding*> losses;
  for (const auto& finding : decision.findings)
    if (is_about_loss(finding.what)) losses.push_back(&finding);
  return bounded_list(losses, "\n", [](const Finding* loss) {
    return one_line(loss->what.message, max_item_bytes) + " [" + loss->what.code + "]";
  });
}

std::string confirmed_in(const Decision& decision) {
  std::vector<const SuppressedFinding*> losses;
  for (const auto& one : decision.suppressed)
    if (is_about_loss(one.finding.what)) losses.push_back(&one);
  return bounded_list(losses, "\n", [](const SuppressedFinding* one) {
    return one_line(one->finding.what.message + " (" + one->reason + ')', max_item_bytes);
  });
}

std::string change_text(const TenantChange& change) {
  const auto& [what, tenant, field, before, after, sets_number, entry, omitted] = change;
  if (what == TenantChange::What::access) return one_line(after, max_item_bytes);
  if (what == TenantChange::What::changed)
    return one_line("changed " + tenant + " " + field + ": " + before + " -> " + after,
                    max_item_bytes);
  return one_line((what == TenantChange::What::added ? "added " : "removed ") + tenant,
                  max_item_bytes);
}

std::string changes_text(const std::vector<TenantChange>& changes) {
  if (changes.empty()) return {};
  return bounded_list(changes, "; ", change_text, max_value_bytes,
                      full_count(changes) - changes.size());
}

// Each violation has a line, because no tenant's name can forge a line break.
std::string excuses_in(const Excused& excused) {
  constexpr std::size_t last_lines_bytes = 80;
  const auto line_of = [](const ExcusedViolation& one) {
    std::string line(to_string(one.excuse));
    if (!one.code.empty()) line += ": " + one.code;
    if (!one.field.empty()) line += ": " + one.field + '=' + one.value;
    if (!one.tenant.empty()) line += " for " + one.tenant;
    return one_line(line, max_item_bytes);
  };
  std::string text =
      bounded_list(excused.violations, "\n", line_of, max_value_bytes - last_lines_bytes);
  if (excused.old > 0)
    text += (text.empty() ? "ratchet: " : "\nratchet: ") + counted(excused.old, "old violation");
  return excused.is_cut ? text + "\nat least these" : text;
}

std::string held_back_patch(const Decision& decision) {
  if (decision.would_patch.empty()) return {};
  auto patch = kube::encode_patch(decision.would_patch);
  if (patch.size() <= max_value_bytes) return patch;
  return bounded_list(decision.would_patch, ",", std::mem_fn(&kube::PatchOp::path));
}

}  // namespace

std::vector<std::pair<std::string, std::string>> audit_annotations(
    const Decision& decision, const Policy& policy, kube::Phase phase,
    const kube::AdmissionRequest& request) {
  std::vector<std::pair<std::string, std::string>> annotations;
  if (decision.rules.empty() && !decision.is_of_exempt_user) return annotations;
  annotations.reserve(usual_annotations);
  const auto add = [&](std::string_view key, std::string value) {
    if (!value.empty()) annotations.emplace_back(key, std::move(value));
  };
  const bool is_before_patch = phase == kube::Phase::mutate && request.is_core("Service");
  if (!decision.suppressed.empty()) add("confirmed", confirmed_in(decision));
  add("denied", errors_of(decision, true));
  if (!decision.excused.empty()) add("excused", excuses_in(decision.excused));
  add(is_before_patch ? "mutate-findings" : "findings", codes_of(decision));
  add("loses-traces", losses_in(decision));
  add("mode", modes_of(decision, policy));
  const auto name_of_rule = [&](const RuleHit& hit) { return policy.rules()[hit.rule].name; };
  add("rules", bounded_list(decision.rules, ",", name_of_rule));
  add("tempo-fatal", fatal_moments_of(decision));
  if (decision.tempo_runs == false) add("tempo-runs", "false");
  if (decision.tempo_version)
    add("tempo-version", std::string(tempo::to_string(*decision.tempo_version)) + " (" +
                             std::string(to_string(decision.tempo_version_from)) + ")");
  add("tenant-changes", changes_text(decision.changes));
  add(is_before_patch ? "mutate-would-deny" : "would-deny", errors_of(decision, false));
  add("would-patch", held_back_patch(decision));
  if (!decision.findings.empty()) std::ranges::sort(annotations);
  return annotations;
}

}  // namespace tempo_admission::policy
