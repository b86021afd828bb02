#include "policy/judge/config_map_under_rule.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "policy/judge/files/change_record.hpp"
#include "policy/judge/files/legacy_setting.hpp"
#include "policy/judge/rules_for_both/config_beside.hpp"
#include "policy/judge/tenant_rules/improvements.hpp"
#include "policy/judge/tenant_rules/kept_elsewhere.hpp"
#include "policy/judge/tenant_rules/operator_entries.hpp"
#include "policy/judge/tenant_rules/own_tenants.hpp"
#include "policy/judge/tenant_rules/removed_entries.hpp"
#include "policy/judge/tenant_rules/tenant_diff.hpp"
#include "policy/tenants/change_control.hpp"
#include "policy/tenants/comparison_cost.hpp"
#include "policy/tenants/field_limits.hpp"
#include "policy/tenants/lost_rates.hpp"
#include "policy/tenants/ratchet.hpp"
#include "policy/tenants/tenant_names.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/findings.hpp"

namespace tempo_admission::policy {
namespace {

std::vector<TenantName> names_of(const std::vector<tempo::Tenant>& tenants) {
  std::vector<TenantName> names;
  names.reserve(tenants.size());
  for (const auto& tenant : tenants) names.push_back({tenant.name, tenant.position});
  return names;
}

// Client-side apply stores the whole object in one annotation, and annotations are limited to 256
// KiB; a ConfigMap's data is limited to 1 MiB. The whole object is measured, because the unpacked
// length of a gzipped file does not count.
constexpr std::size_t apply_limit_bytes = 256U << 10;
constexpr std::size_t data_limit_bytes = 1U << 20;

bool is_near(std::size_t bytes, std::size_t limit) {
  return bytes > limit / 10 * 9;
}

std::size_t data_bytes(const kube::Object& object) {
  return object.data().total_bytes() + object.binary_data().total_bytes() * 3 / 4;
}

void check_size(ConfigMapUnderRule& config_map) {
  const auto bytes = data_bytes(config_map.request.object);
  const bool is_no_larger = config_map.has_ratchet() && config_map.was_selected &&
                            bytes <= data_bytes(config_map.request.old_object);
  const auto& key = config_map.rule.keys.front();
  const auto note = [&](const FindingInfo& info, const std::string& limit, std::string hint) {
    auto what = tenant_fault(info, "the data takes " + std::to_string(bytes) + " bytes; " + limit,
                             {}, {}, std::move(hint));
    what.severity = Severity::warning;
    config_map.findings.note(key, std::move(what), evidence_if(is_no_larger, Evidence::no_worse));
  };
  if (is_near(bytes, data_limit_bytes))
    note(code::overrides_configmap_limit, "a ConfigMap can hold 1048576",
         "store it in binaryData as overrides.yaml.gz, which Tempo also reads");
  else if (is_near(bytes, apply_limit_bytes))
    note(code::overrides_apply_limit, "client-side kubectl apply fails near 262144",
         "use kubectl apply --server-side, which has no such limit");
}

class OverridesJudge {
 public:
  explicit OverridesJudge(ConfigMapUnderRule& config_map) : config_map_(config_map) {}

  void check_keys() {
    if (config_map_.is_selected && !config_map_.checks_only_changes()) check_size(config_map_);
    config_map_.choose_versions();
    read_legacy_setting(config_map_);
    const auto& rule = config_map_.rule;
    std::vector<TenantDiff> diffs;
    std::optional<WayOfLeaving> leaving;
    for (const auto& key : rule.keys) {
      for (const auto& text : config_map_.new_texts(key))
        if (config_map_.checks_only_changes())
          after_.effort().spend(steps_to_compare(config_map_.read_new(text), rule.changes),
                                comparing);
        else
          check_file(text, read_as(text.key, config_map_.stored_texts(key)));
      TenantDiff& diff = diffs.emplace_back(diff_tenants(config_map_, key));
      for (FileDiff& file : diff.files) {
        config_map_.check_diff(file);
        warn_of_removed_entries(config_map_, file);
      }
      if (!diff.too_costly.empty())
        findings_.note(diff.too_costly, yaml::too_costly(after_.effort(), {}));
      if (auto way = find_leaving(key, diff); !leaving) leaving = std::move(way);
    }
    check_keys_together(diffs, leaving);
  }

 private:
  void check_keys_together(const std::vector<TenantDiff>& diffs,
                           const std::optional<WayOfLeaving>& leaving) {
    if (protects_fields(config_map_.rule))
      for (FileDiff& file : added_tenants(diffs)) config_map_.check_diff(file);
    if (std::ranges::any_of(diffs, &TenantDiff::has_new_content)) config_map_.note_lowered();
    check_named_file_stays(config_map_);
    if (!leaving) return check_still_read(config_map_);
    std::optional<std::vector<std::string>> lost;
    if (std::ranges::all_of(diffs, &TenantDiff::are_lost_known)) {
      lost.emplace();
      for (const auto& diff : diffs) lost->insert(lost->end(), diff.lost.begin(), diff.lost.end());
    }
    config_map_.check_way_of_leaving(*leaving, lost);
  }

  // How the update takes tenants out of the rule while the ConfigMap keeps them, if it does.
  std::optional<WayOfLeaving> find_leaving(const std::string& key, const TenantDiff& diff) {
    if (config_map_.is_left() && !config_map_.new_texts(key).empty())
      return diff.leaves_by_labels ? std::optional(by_labels(config_map_.rule)) : std::nullopt;
    const bool is_any_lost = !diff.lost.empty() || !diff.are_lost_known;
    if (config_map_.request.operation != kube::Operation::update || !is_any_lost)
      return std::nullopt;
    const bool had_effort = !after_.effort().is_spent();
    auto way = find_elsewhere(config_map_, {.names = {diff.lost.begin(), diff.lost.end()},
                                            .stored = config_map_.stored_texts(key)});
    if (had_effort && after_.effort().is_spent()) findings_.excuse_spent_effort();
    return way;
  }

  [[nodiscard]] bool gets_first_file() const {
    return config_map_.was_selected &&
           config_map_.readings.before.first_text(config_map_.rule) == nullptr;
  }

  [[nodiscard]] const tempo::OverridesJudgement& stored_or_empty(const ConfigMapText* old) const {
    return old != nullptr ? config_map_.read_stored(*old) : tenants_without_a_file();
  }

  // `old` is the stored file that it replaces, if there is one.
  void check_file(const ConfigMapText& text, const ConfigMapText* old) {
    const bool is_same_text = old && old->is_same(text);
    if (text.fault) return note_unreadable(text, is_same_text);
    const auto& judgement = config_map_.read_new(text);
    const bool is_same_version = config_map_.keeps_version();
    // A new object, and a file that Tempo reads as before, have nothing else to be compared with.
    const bool has_past = old != nullptr || gets_first_file();
    const bool is_changed = has_past && !(is_same_text && is_same_version);
    const tempo::OverridesJudgement& before = is_changed ? stored_or_empty(old) : judgement;

    // A stored file that was not read to the end leaves nothing to compare with.
    const bool is_comparable = is_same_text || before.is_complete;
    const Ratchet ratchet({.is_on = config_map_.has_ratchet() && has_past && is_comparable,
                           .is_same_text = is_same_text,
                           .is_same_version = is_same_version,
                           .before = before,
                           .after = judgement,
                           .new_fields = config_map_.newly_limited_fields(),
                           .edits_every_tenant = config_map_.review.terms.edits_every_tenant});
    verdict_.add(judgement.tempo_accepts, judgement.tempo_runs);
    verdict_.note_versions(judgement);
    improvements_.emplace(config_map_, before, judgement);
    lost_rates_ = refused_rates(before, judgement);
    note_content(text, judgement, ratchet);
    for (const Mode mode : {Mode::warn, Mode::audit})
      note_limits_in(mode, text, judgement, ratchet);
    // The cap on findings has hidden these, and must not change the verdict.
    for (const tempo::Tenant* tenant : lost_rates_)
      findings_.note(text.key, lost_rate(*tenant), evidence_of_lost_rate());
  }

  [[nodiscard]] EvidenceSet evidence_of_lost_rate() const {
    const ChangeHistory* history = config_map_.review.history;
    // A policy that raises the code refuses such an entry in any write.
    if (history != nullptr && history->is_undo() &&
        !findings_.collector().is_error(code::overrides_no_rate_limit))
      return {Evidence::outage, Evidence::undo};
    return {Evidence::outage};
  }

  // The tenants whose missing rate is an error in this update.
  [[nodiscard]] std::set<const tempo::Tenant*> refused_rates(
      const tempo::OverridesJudgement& before, const tempo::OverridesJudgement& after) const {
    if (findings_.collector().enforcement_of({Evidence::outage}) !=
        Enforcement::refused_until_confirmed)
      return {};
    auto lost = tenants_that_lose_their_rate(before, after);
    std::erase_if(lost, [&](const tempo::Tenant* one) {
      Diagnostic what = lost_rate(*one);
      lower_to_warning(what);
      return findings_.collector().follows_from_name(what);
    });
    return lost;
  }

  void note_unreadable(const ConfigMapText& text, bool is_same_text) {
    const auto answer = text.fault->tempo_rejects ? std::optional(false) : std::nullopt;
    verdict_.add(answer, answer);
    verdict_.loaded_by = {};
    findings_.note(text.key, *text.fault,
                   evidence_if(is_same_text && config_map_.has_ratchet(), Evidence::old));
  }

  // Under a rule that protects something, every new file pays for being compared, even the first
  // one: what is accepted can be compared once it is the stored file, however it is padded.
  [[nodiscard]] bool can_afford_checks(const std::vector<TenantName>& names,
                                       const std::vector<Limit>& limits,
                                       const tempo::OverridesJudgement& judgement) {
    const auto& rule = config_map_.rule;
    Effort& effort = after_.effort();
    return effort.spend(steps_for_names(rule, owning_namespace(config_map_.review), names),
                        "checking the names of tenants") &&
           effort.spend(steps_for_limits(limits, judgement.tenants), "checking the limits") &&
           (!protects_tenants(rule) ||
            effort.spend(steps_to_compare(judgement, rule.changes), comparing));
  }

  void note_unlisted(const ConfigMapText& text, const tempo::OverridesJudgement& judgement,
                     const Ratchet& ratchet) {
    findings_.note_unlisted(
        text.key, judgement, after_.effort(),
        [&](const auto& finding) { return ratchet.is_old(finding); },
        [&](std::uint32_t index) {
          const tempo::Tenant* tenant = judgement.tenant_of(index);
          return tenant ? std::string_view(tenant->name) : std::string_view();
        });
  }

  // For a finding in a tenant that is new or edited.
  EvidenceSet evidence_of_edit(const Diagnostic& what, const tempo::Tenant& tenant,
                               const Ratchet& ratchet, Mode mode) {
    const auto may_pass = [&] {
      return !what.stops_tempo() && findings_.collector().severity_of(what) == Severity::error;
    };
    if (what.from_policy)
      return may_pass() ? improvements_->evidence_for(what, mode) : EvidenceSet();
    if (!ratchet.was_warned_of(what, &tenant)) return {};
    // The field may be valid, so the edit need not remove it.
    if (is_newer_field(what.code)) return {Evidence::old};
    return {may_pass() && improvements_->only_improves(tenant.name, mode) ? Evidence::improved
                                                                          : Evidence::kept_by_edit};
  }

  // Turning on Tempo's API for overrides gives unchanged tenants a new violation.
  bool is_caused_by_new_api(const Diagnostic& problem) {
    if (problem.detail != Detail::may_gain_processors) return false;
    if (!is_api_new_.has_value()) is_api_new_ = !config_map_.may_have_had_overrides_api();
    return *is_api_new_;
  }

  EvidenceSet evidence_of_age(const Diagnostic& problem, const tempo::Tenant* tenant,
                              const Ratchet& ratchet, Mode mode) {
    if (is_caused_by_new_api(problem)) return {};
    if (ratchet.is_old(problem, tenant)) return {Evidence::old};
    return tenant == nullptr ? EvidenceSet() : evidence_of_edit(problem, *tenant, ratchet, mode);
  }

  // An unlabelled ConfigMap has no ratchet, so its stored file is searched here.
  bool is_newly_empty_in_unlabelled_file(const Diagnostic& what,
                                         const tempo::Tenant* tenant) const {
    if (!config_map_.is_unlabelled || !config_map_.request.old_object.present() ||
        what.code != code::overrides_null_tenant.code || tenant == nullptr)
      return false;
    return std::ranges::none_of(
        stored_or_empty(config_map_.readings.before.first_text(config_map_.rule)).tenants,
        [&](const tempo::Tenant& stored) { return stored.is_null && stored.name == tenant->name; });
  }

  void note_under_ratchet(const ConfigMapText& text, const Ratchet& ratchet, const Diagnostic& what,
                          const tempo::Tenant* tenant) {
    Diagnostic advised = with_way_out(config_map_, what).value_or(what);
    if (tenant != nullptr) advised.tenant_name = tenant->name;
    const bool loses_rate =
        what.code == code::overrides_no_rate_limit.code && lost_rates_.erase(tenant) > 0;
    EvidenceSet evidence = loses_rate ? evidence_of_lost_rate() : EvidenceSet();
    evidence.add(evidence_of_age(advised, tenant, ratchet, config_map_.rule.mode));
    evidence.add(
        evidence_if(is_newly_empty_in_unlabelled_file(what, tenant), Evidence::certain_harm));
    if (improvements_) improvements_->advise_on_wildcard_throttle(advised, config_map_.rule.mode);
    findings_.note(text.key, std::move(advised), evidence);
  }

  void note_content(const ConfigMapText& text, const tempo::OverridesJudgement& judgement,
                    const Ratchet& ratchet) {
    const auto note = [&](const Diagnostic& what, const tempo::Tenant* tenant) {
      note_under_ratchet(text, ratchet, what, tenant);
    };
    findings_.reserve(judgement.diagnostics.size());
    for (const auto& what : judgement.diagnostics) note(what, judgement.tenant_of(what.tenant));
    note_unlisted(text, judgement, ratchet);
    if (!is_readable(judgement)) return;
    const std::vector<Limit> limits = config_map_.tenant_limits_in(config_map_.rule.mode);
    if (judgement.hides_tenants)
      for (const auto& what : check_hidden_tenants(config_map_.rule, limits)) note(what, nullptr);
    for (auto& [what, was_there] : check_beside_config(config_map_, text.key, judgement.tenants)) {
      // A field that seems lost may be misspelled, and its value must not give way to the default.
      if (judgement.tempo_accepts == false) what.edits.clear();
      what.is_old = was_there;
      findings_.note(text.key, what,
                     evidence_if(was_there && ratchet.tolerates_again(what), Evidence::old));
    }
    const auto names = names_of(judgement.tenants);
    if (!can_afford_checks(names, limits, judgement))
      return note(yaml::too_costly(after_.effort(), {}), nullptr);
    check_names(config_map_.rule, owning_namespace(config_map_.review), names,
                [&](const Diagnostic& what) {
                  note(what, judgement.tenant_of(what.tenant));
                  return is_to_go_on(text.key);
                });
    const tempo::Tenant* judged = nullptr;
    const LimitReport report = [&](const Diagnostic& what) {
      if (!spare_operator_entry(config_map_, config_map_.rule.mode, *judged, what))
        note(what, judged);
      return is_to_go_on(text.key);
    };
    for (const auto& tenant : judgement.tenants) {
      judged = &tenant;
      if (!check_limits(limits, tenant, after_.effort(), report)) return;
    }
  }

  void note_limits_in(Mode mode, const ConfigMapText& text,
                      const tempo::OverridesJudgement& judgement, const Ratchet& ratchet) {
    if (mode >= config_map_.rule.mode) return;
    const std::vector<Limit> limits = config_map_.tenant_limits_in(mode);
    if (limits.empty() || !is_readable(judgement)) return;
    Effort effort = config_map_.spare_effort();
    bool goes_on = effort.spend(steps_for_limits(limits, judgement.tenants), "checking the limits");
    for (const tempo::Tenant& tenant : judgement.tenants)
      goes_on = goes_on && check_limits(limits, tenant, effort, [&](Diagnostic what) {
                  what.tenant_name = tenant.name;
                  const EvidenceSet evidence = evidence_of_age(what, &tenant, ratchet, mode);
                  if (!spare_operator_entry(config_map_, mode, tenant, what))
                    findings_.note_in_mode(mode, text.key, std::move(what), evidence);
                  return findings_.wants_more(mode, effort, for_finding);
                });
    if (effort.is_spent()) findings_.note_in_mode(mode, text.key, yaml::too_costly(effort, {}));
  }

  // With all the errors that are kept, the verdict is known.
  bool is_to_go_on(const std::string& key) {
    Effort& effort = after_.effort();
    if (findings_.wants_more(config_map_.rule.mode, effort, for_finding)) return true;
    if (effort.is_spent()) findings_.note(key, yaml::too_costly(effort, {}));
    return false;
  }

  ConfigMapUnderRule& config_map_;
  std::set<const tempo::Tenant*> lost_rates_;  // of the current file, and not reported yet
  std::optional<Improvements> improvements_;   // of the current file
  std::optional<bool> is_api_new_;
  TenantFindings& findings_ = config_map_.findings;
  TempoVerdict& verdict_ = config_map_.verdict;
  Readings& after_ = config_map_.readings.after;
};

}  // namespace

void check_overrides(ConfigMapUnderRule& config_map) {
  OverridesJudge(config_map).check_keys();
}

}  // namespace tempo_admission::policy
