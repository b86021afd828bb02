#include "policy/judge/config_map_under_rule.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include "policy/judge/files/copies.hpp"
#include "policy/judge/tenant_rules/kept_elsewhere.hpp"
#include "policy/judge/tenant_rules/own_tenants.hpp"
#include "policy/tenants/change_control.hpp"
#include "policy/tenants/comparison_cost.hpp"
#include "policy/tenants/revocation.hpp"
#include "policy/tenants/tenant_names.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/tempo/access_changes.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"
#include "tempo_admission/tempo/declared_tokens.hpp"

namespace tempo_admission::policy {
namespace {

using Texts = std::vector<const ConfigMapText*>;

std::uint64_t steps_to_compare(const tempo::DeclaredTenantsJudgement& judgement) {
  return steps_of(judgement.tenants.size() * for_tenant);
}

Texts texts_of(const std::vector<std::string>& keys, Readings& readings) {
  Texts texts;
  for (const auto& key : keys)
    for (const auto& text : readings.texts(key)) texts.push_back(&text);
  return texts;
}

bool same_texts(const Texts& a, const Texts& b) {
  return std::ranges::equal(
      a, b, [](const auto* x, const auto* y) { return x->key == y->key && x->is_same(*y); });
}

std::vector<tempo::DeclaredTenantsPart> parts_of(const Texts& texts) {
  std::vector<tempo::DeclaredTenantsPart> parts;
  for (const auto* text : texts)
    if (!text->fault) parts.push_back({text->key, text->text()});
  return parts;
}

std::vector<std::string> missing_from(std::vector<std::string> names,
                                      const std::vector<std::string>& others) {
  std::vector<std::string_view> sorted(others.begin(), others.end());
  std::sort(sorted.begin(), sorted.end());
  std::erase_if(names, [&](const std::string& name) {
    return std::binary_search(sorted.begin(), sorted.end(), name);
  });
  return names;
}

// The log cuts a string at 256 bytes, and drops a decision's whole line if that exceeds 4 MiB.
std::vector<tempo::AccessChange> access_changes_for_log(const tempo::DeclaredObjects& before,
                                                        const tempo::DeclaredObjects& after) {
  constexpr std::size_t line_bytes = 200;
  constexpr std::size_t max_lines = 15'000;
  auto changes = tempo::access_changes(before, after, line_bytes);
  if (changes.size() > max_lines) {
    changes[max_lines].line =
        "and " + counted(changes.size() - max_lines, "more change") + " of access";
    changes.resize(max_lines + 1);
  }
  return changes;
}

class DeclaredJudge {
 public:
  explicit DeclaredJudge(ConfigMapUnderRule& config_map) : config_map_(config_map) {}

  void judge() {
    const auto& [rule, now] = std::tie(config_map_.rule, config_map_.review.now);
    auto& readings = config_map_.readings;
    if (config_map_.judges_new()) new_texts_ = texts_of(rule.keys, readings.after);
    if (config_map_.was_selected) old_texts_ = texts_of(rule.keys, readings.before);
    is_same_ =
        config_map_.judges_new() && config_map_.was_selected && same_texts(new_texts_, old_texts_);
    static const tempo::DeclaredTenantsJudgement none;
    const auto& after = config_map_.judges_new() ? readings.after.declared(rule, now) : none;
    if (!new_texts_.empty() && !config_map_.checks_only_changes()) judge_content(after);
    if (is_same_ && !config_map_.is_removed() && was_preflight_ == is_preflight_) return;
    judge_change(config_map_.was_selected ? readings.before.declared(rule, now) : none, after);
  }

 private:
  // Another backend has other errors. An object that gains the annotation keeps its backend.
  [[nodiscard]] bool may_errors_be_old() const {
    if (config_map_.review.terms.edits_every_tenant) return false;
    const auto before = config_map_.readings.before.backend();
    return config_map_.was_selected && config_map_.has_ratchet() &&
           (before.empty() || before == config_map_.readings.after.backend());
  }

  [[nodiscard]] bool are_errors_old() const { return is_same_ && may_errors_be_old(); }

  // Outside of the rule, or as a preflight declaration, the object has lost all its tenants.
  [[nodiscard]] bool stays_real() const { return !config_map_.is_removed() && !is_preflight_; }

  [[nodiscard]] bool leaves_no_tenant(const tempo::DeclaredTenantsJudgement& after) const {
    return !stays_real() || (after.is_complete && after.tenants.empty());
  }

  // Null unless the update only takes access away. Both texts are read again for that, so only an
  // error asks for it.
  template <class Found>
  const Revocation* revocation_despite(const Found& finding) {
    const auto& review = config_map_.review;
    if (!may_errors_be_old() || findings_.collector().severity_of(finding) != Severity::error)
      return nullptr;
    if (!is_compared_) {
      is_compared_ = true;
      auto& readings = config_map_.readings;
      auto limits = review.model.text_limits;
      limits.effort = &readings.before.effort();
      if (auto found = Revocation::between(
              {parts_of(old_texts_), readings.before.declared(config_map_.rule, review.now)},
              {parts_of(new_texts_), readings.after.declared(config_map_.rule, review.now)},
              limits))
        revocation_.emplace(*std::move(found));
    }
    return revocation_ ? &*revocation_ : nullptr;
  }

  template <class Found>
  bool is_old(const Found& finding) {
    if (are_errors_old()) return true;
    const Revocation* const revocation = revocation_despite(finding);
    return revocation != nullptr && revocation->inherits(finding);
  }

  void note_content(const std::string& key, const Diagnostic& what) {
    findings_.note(key, what, evidence_if(are_errors_old(), Evidence::old));
  }

  // The chart generates the declaration, so a line or an index in it leads nowhere. Only `check`
  // has it in a file that the user can open.
  [[nodiscard]] Diagnostic without_generated_place(Diagnostic finding) const {
    const Review& review = config_map_.review;
    if ((review.has_writer() || review.terms.is_stored) && tempo::names_its_token(finding) &&
        config_map_.request.object.labels().find("app.kubernetes.io/name") == "tempo-tenants") {
      finding.position = {};
      finding.path.clear();
    }
    return finding;
  }

  void judge_content(const tempo::DeclaredTenantsJudgement& judgement) {
    for (const auto* text : new_texts_)
      if (text->fault) note_content(text->key, *text->fault);
    for (const auto& what : judgement.diagnostics)
      findings_.note(judgement.keys[what.part], without_generated_place(what),
                     evidence_if(is_old(what), Evidence::old));
    findings_.note_unlisted(
        new_texts_.front()->key, judgement, config_map_.readings.after.effort(),
        [&](const auto& finding) { return is_old(finding); },
        [&](std::uint32_t index) {
          return index == no_tenant ? std::string_view()
                                    : std::string_view(judgement.tenants[index]);
        });
    judge_names(judgement);
    // A token under a wrong key is just as readable there, base64 or not.
    const auto& request = config_map_.request;
    look_for_secrets(request.object.data(), request.old_object.data(), false);
    look_for_secrets(request.object.binary_data(), request.old_object.binary_data(), true);
  }

  void judge_names(const tempo::DeclaredTenantsJudgement& judgement) {
    const auto& key = new_texts_.front()->key;
    std::vector<TenantName> names;
    for (const auto& tenant : judgement.tenants) names.push_back({tenant, {}});
    Effort& effort = config_map_.readings.after.effort();
    // Like overrides, it can be compared once it is the stored one.
    if (!effort.spend(
            steps_for_names(config_map_.rule, owning_namespace(config_map_.review), names),
            "checking the names of tenants") ||
        !effort.spend(steps_to_compare(judgement), comparing)) {
      Diagnostic problem = yaml::too_costly(effort, {});
      problem.hint = hint_on_costly_policy;
      return note_content(key, problem);
    }
    check_names(
        config_map_.rule, owning_namespace(config_map_.review), names, [&](const Diagnostic& what) {
          // A revocation has no new name.
          findings_.note(
              key, what,
              evidence_if(are_errors_old() || revocation_despite(what) != nullptr, Evidence::old));
          if (findings_.wants_more(config_map_.rule.mode, effort, for_finding)) return true;
          if (effort.is_spent()) note_content(key, yaml::too_costly(effort, {}));
          return false;
        });
  }

  void look_for_secrets(const kube::StringMap& now, const kube::StringMap& before, bool is_base64) {
    std::map<std::string_view, std::string_view> stored;
    if (config_map_.has_ratchet() && config_map_.was_selected)
      for (const auto& [key, value] : before.entries())
        stored.emplace(key, value.string_or_empty());
    for (const auto& [key, value] : now.entries()) {
      const bool is_judged =
          std::ranges::any_of(new_texts_, [&](const auto* text) { return text->key == key; });
      if (is_judged) continue;
      const auto written = value.string_or_empty();
      const auto old = stored.find(key);
      const bool is_stored = old != stored.end() && old->second == written;
      for (const auto& what : config_map_.readings.after.secrets(key, written, is_base64))
        findings_.note(std::string(key), what, evidence_if(is_stored, Evidence::old));
    }
  }

  void judge_change(const tempo::DeclaredTenantsJudgement& before,
                    const tempo::DeclaredTenantsJudgement& after) {
    if (before.declares_nothing && after.declares_nothing) return;
    // A comparison that is too costly leaves as much unknown as a file that is.
    const bool is_affordable =
        config_map_.readings.before.effort().spend(steps_to_compare(before), comparing);
    const bool is_known = !config_map_.was_selected || (before.is_complete && is_affordable);
    FileDiff diff{.key = config_map_.rule.keys.front(), .needs_changer = true};
    diff.lacks_changes = config_map_.judges_new() && !after.is_complete;
    if (is_known)
      compare(before, after, diff);
    else if (!was_preflight_)
      diff.unread =
          leaves_no_tenant(after) ? FileDiff::Unread::removed : FileDiff::Unread::replaced;
    config_map_.check_diff(diff);
    note_leaving(is_known ? diff.removed : before.tenants, is_known);
  }

  void compare(const tempo::DeclaredTenantsJudgement& before,
               const tempo::DeclaredTenantsJudgement& after, FileDiff& diff) {
    static const tempo::DeclaredTenantsJudgement none;
    const auto& real_before = was_preflight_ ? none : before;
    const auto& remaining = stays_real() ? after : none;
    diff.removed = missing_from(real_before.tenants, remaining.tenants);
    diff.removes_all = diff.removed.size() == before.tenants.size();
    if (config_map_.readings.recorded.emplace(&before, &remaining).second)
      record(real_before, is_preflight_ ? none : after, diff);
  }

  static void record(const tempo::DeclaredTenantsJudgement& before,
                     const tempo::DeclaredTenantsJudgement& after, FileDiff& diff) {
    using What = TenantChange::What;
    auto access = access_changes_for_log(before.written, after.written);
    auto next = access.begin();
    const auto record_access_up_to = [&](tempo::AccessRank last) {
      for (; next != access.end() && next->rank <= last; ++next)
        diff.changes.emplace_back(whole_change(What::access, {})).after = std::move(next->line);
    };
    record_access_up_to(tempo::AccessRank::widening);
    for (const auto& tenant : missing_from(after.tenants, before.tenants))
      diff.changes.push_back(whole_change(What::added, tenant));
    record_access_up_to(tempo::AccessRank::addition);
    for (const auto& tenant : diff.removed)
      diff.changes.push_back(whole_change(What::removed, tenant));
    record_access_up_to(tempo::AccessRank::renewal);
  }

  void note_leaving(const std::vector<std::string>& removed, bool is_known) {
    const bool stays = config_map_.is_left() && !new_texts_.empty();
    const auto way =
        stays ? std::optional(by_labels(config_map_.rule)) : find_elsewhere(removed, is_known);
    if (!way) return;
    const bool is_readable = is_known && std::ranges::none_of(old_texts_, [](const auto* text) {
                               return text->fault.has_value();
                             });
    config_map_.check_way_of_leaving(*way, is_readable ? std::optional(removed) : std::nullopt);
  }

  // A pod can mount any key under any name. What we cannot read may be any tenant, which counts if
  // the rule protects them.
  std::optional<WayOfLeaving> find_elsewhere(const std::vector<std::string>& removed,
                                             bool is_known) {
    const auto& rule = config_map_.rule;
    if (config_map_.request.operation != kube::Operation::update || (is_known && removed.empty()))
      return std::nullopt;
    auto& readings = config_map_.readings.after;
    const bool had_effort = !readings.effort().is_spent();
    const auto& elsewhere = readings.declared_elsewhere(rule);
    if (had_effort && readings.effort().is_spent()) findings_.excuse_spent_effort();
    if (!is_known && !elsewhere.tenants.empty()) return kept_under({}, {}, stored_unknown, rule);
    const auto kept = missing_from(removed, missing_from(removed, elsewhere.tenants));
    if (!kept.empty()) return kept_under({}, kept.front(), {}, rule);
    const bool is_read = elsewhere.is_complete && !readings.effort().is_spent();
    if (is_read || !protects_tenants(rule)) return std::nullopt;
    return kept_under({}, {}, beyond_limits, rule);
  }

  ConfigMapUnderRule& config_map_;
  TenantFindings& findings_ = config_map_.findings;
  // No tenants are made from a preflight declaration, so it has none to protect or to record. A
  // copy of a declaration looks the same, but stands for its original.
  const bool was_preflight_ = is_preflight_declaration(config_map_.request.old_object);
  const bool is_preflight_ =
      !config_map_.review.is_of_copy && is_preflight_declaration(config_map_.request.object);
  Texts new_texts_;
  Texts old_texts_;
  bool is_same_ = false;
  bool is_compared_ = false;
  std::optional<Revocation> revocation_;
};

}  // namespace

// Tempo does not read this file, so it has no verdict on it.
void check_declared_tenants(ConfigMapUnderRule& config_map) {
  DeclaredJudge(config_map).judge();
}

}  // namespace tempo_admission::policy
