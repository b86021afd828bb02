// A ConfigMap under one rule: what the judge of its kind of file reads, and what that finds.
#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "policy/judge/files/readings.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/model.hpp"
#include "policy/verdict/rule_result.hpp"
#include "policy/verdict/tenant_findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/tempo/findings.hpp"

namespace tempo_admission::policy {

class FilesOfWrite;

// References must outlive it.
struct ConfigMapUnderRule {
  const Review& review;
  const TextRule& rule;
  const kube::AdmissionRequest& request;  // the review's, or one that it can cause
  ReviewReadings& readings;
  FilesOfWrite& files;
  bool was_selected = false;   // the stored object was under the rule, perhaps without a text
  bool is_selected = false;    // the new object is
  bool is_unlabelled = false;  // it is selected for its files, not for its labels
  // The rule that had the stored object, if a new version of its chart moves it to this one. The
  // files are then compared as in any update, but no error is old.
  const TextRule* earlier_rule = nullptr;
  // The rule to which such a write moves the object. That rule checks the new files, and this one
  // only who changes what in them.
  const TextRule* later_rule = nullptr;
  ChosenVersion new_version = {};
  ChosenVersion stored_version = {};  // the same if the rule did not select the stored object
  const Model& model = review.model;
  TenantFindings findings{review.collector(), rule, review.terms.max_findings,
                          evidence_if(is_unlabelled, Evidence::unlabelled), review.terms.asker};
  // The mode, the code and the tenant of each violation of `retention`, even beyond the cap.
  std::set<std::tuple<Mode, std::string, std::string>> broken_retentions = {};
  TempoVerdict verdict = {};
  std::vector<TenantChange> changes = {};
  bool lacks_changes = false;  // a file could not be compared
  bool has_versions = false;   // choose_versions() has run

  // The rule's position in `review.rules`.
  [[nodiscard]] std::size_t rule_index() const {
    return static_cast<std::size_t>(&rule - review.rules.data());
  }
  // Ends the rule's part of the review. No finding can be added afterwards.
  [[nodiscard]] RuleResult close();
  [[nodiscard]] const TextRule& stored_rule() const {
    return earlier_rule != nullptr ? *earlier_rule : rule;
  }
  [[nodiscard]] bool checks_only_changes() const { return later_rule != nullptr; }
  [[nodiscard]] bool has_ratchet() const { return has_ratchet_in(rule.mode); }
  [[nodiscard]] bool has_ratchet_in(Mode mode) const {
    return policy::has_ratchet_in(mode, rule) && earlier_rule == nullptr;
  }
  // What an undo means for the limits of `limiting`, this rule or another; empty for other writes.
  [[nodiscard]] EvidenceSet evidence_of_undo(const TextRule& limiting) const;
  // The label, the key or the whole object was removed: in each case its tenants are lost.
  [[nodiscard]] bool is_removed() const { return was_selected && !is_selected; }
  // The update takes an existing object out of the rule. What it writes under the rule's keys is
  // still judged: Tempo mounts a ConfigMap by name, whatever its labels.
  [[nodiscard]] bool is_left() const {
    return is_removed() && request.operation == kube::Operation::update && request.object.present();
  }
  // What the new object announces; without one, the stored object. The real update keeps an
  // annotation that was put on the original by hand, so a copy needs none of its own.
  [[nodiscard]] AnnouncedRemovals& announced() const {
    const bool inherits = review.is_of_copy &&
                          !request.object.annotations().contains(rule.changes.removal_annotation);
    return request.object.present() && !inherits ? readings.announced_after
                                                 : readings.announced_before;
  }
  // Anyone who may read ConfigMaps will see its files.
  [[nodiscard]] bool is_readable_by_many() const {
    return !request.is_core("Secret") && review.holder.is != Holder::Is::file;
  }
  [[nodiscard]] bool judges_new() const { return is_selected || is_left(); }

  // The values of one of the rule's keys and of its gzip variant, as far as the rule covers them.
  [[nodiscard]] std::span<const ConfigMapText> new_texts(const std::string& key) const {
    if (!judges_new()) return {};
    return readings.after.texts(key);
  }
  [[nodiscard]] std::span<const ConfigMapText> stored_texts(const std::string& key) const {
    if (!was_selected) return {};
    return readings.before.texts(key);
  }
  // Such a value as an overrides file.
  [[nodiscard]] const tempo::OverridesJudgement& read_new(const ConfigMapText& text) const {
    return readings.after.overrides(text, rule, new_version);
  }
  [[nodiscard]] const tempo::OverridesJudgement& read_stored(const ConfigMapText& text) const {
    return readings.before.overrides(text, rule, stored_version);
  }
  [[nodiscard]] bool keeps_version() const { return new_version.is_same(stored_version); }

  // Those that hold in this namespace today, with their exceptions applied.
  [[nodiscard]] std::vector<Limit> limits_here(std::vector<Limit> limits) const;
  // Of the rule's limits, those that take effect in this mode.
  [[nodiscard]] std::vector<Limit> limits_in(Mode mode) const;
  // The same without the limits on a field that the new object's Tempo lacks.
  [[nodiscard]] std::vector<Limit> tenant_limits_in(Mode mode) const;
  // Whether Tempo's API for overrides was on before this write. With an unreadable tempo.yaml, the
  // pods still run on an earlier one, which is not known.
  [[nodiscard]] bool may_have_had_overrides_api() const;
  // The paths of the limits on fields that the stored object's Tempo lacks.
  [[nodiscard]] std::vector<std::string_view> newly_limited_fields() const;
  // For the limits in a lower mode than the rule's, which must not use up what the others need.
  [[nodiscard]] Effort spare_effort() const { return Effort(readings.after.effort().left() / 4); }

  [[nodiscard]] ChosenVersion version_of(const kube::Object& object, const TextRule& under) const;
  // Sets both versions, and notes what is wrong with the new object's label.
  void choose_versions();
  // For a request that changes a file of the rule: warns if it also lowers the label.
  void note_lowered();
  // Checks the diff against the rule, and moves its changes to `changes`.
  void check_diff(FileDiff& diff);
  // See check_leaving().
  void check_way_of_leaving(const WayOfLeaving& way,
                            const std::optional<std::vector<std::string>>& tenants);
};

// The judges of per-tenant overrides, of declared tenants, and of tempo.yaml. Their table is in
// text_kinds.hpp.
void check_overrides(ConfigMapUnderRule& config_map);
void check_declared_tenants(ConfigMapUnderRule& config_map);
void check_tempo_yaml(ConfigMapUnderRule& config_map);

}  // namespace tempo_admission::policy
