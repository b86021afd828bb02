#include "policy/judge/config_map_under_rule.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "policy/judge/config_rules/limited_fields.hpp"
#include "policy/judge/config_rules/missing_volume.hpp"
#include "policy/judge/config_rules/unused_defaults.hpp"
#include "policy/judge/files/config_map_text.hpp"
#include "policy/tenants/bound_words.hpp"
#include "policy/tenants/comparison_cost.hpp"
#include "policy/tenants/field_limits.hpp"
#include "policy/tenants/quotas.hpp"
#include "policy/tenants/tenant_changes.hpp"
#include "policy/tenants/tenant_fields.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/tempo/config_contents.hpp"

namespace tempo_admission::policy {
namespace {

bool are_same(const ConfigFields& old, const ConfigFields& now) {
  return std::ranges::equal(old, now, [](const auto* a, const auto* b) {
    return a->path == b->path && a->value.value == b->value.value;
  });
}

bool is_unchanged(const tempo::Tenant& before, const tempo::Tenant& after, std::string_view path) {
  return are_same(fields_at(before, path), fields_at(after, path)) &&
         are_same(open_places_at(before, path), open_places_at(after, path));
}

// tempo-operator writes its file for the Tempo that it runs, and nobody can change the form.
bool is_operators_choice(const Diagnostic& what, const kube::Object& config_map) {
  return what.severity == Severity::warning &&
         is_one_of(what.code, {code::config_unknown_field.code, code::config_legacy_overrides.code,
                               code::config_legacy_overrides_disabled.code}) &&
         is_managed_by_operator(config_map);
}

class ConfigJudge {
 public:
  explicit ConfigJudge(ConfigMapUnderRule& config_map) : config_map_(config_map) {}

  void judge() {
    config_map_.choose_versions();
    bool is_changed = false;
    for (const auto& key : config_map_.rule.keys) {
      text_ = config_map_.judges_new() ? after_.plain_text(key) : nullptr;
      old_ = config_map_.was_selected ? before_.plain_text(key) : nullptr;
      is_same_text_ = text_ && old_ && old_->is_same(*text_);
      if (text_) judge_text();
      if (!is_same_text_) record_change();
      if (leaves_rule()) note_leaving();
      is_changed = is_changed || (text_ && !is_same_text_);
    }
    if (is_changed) config_map_.note_lowered();
  }

 private:
  void judge_text() {
    if (text_->fault) {
      verdict_.add(std::nullopt, std::nullopt);
      verdict_.loaded_by = {};
      return note(*text_->fault, is_same_text_);
    }
    const auto& judgement = after_.config(*text_, version_);
    // Of a build that is not known here nothing is said, but what the policy limits it has as well.
    const auto accepts = accepted_by_tempo(judgement);
    verdict_.add(accepts, accepts == judgement.tempo_accepts ? judgement.tempo_runs : std::nullopt);
    verdict_.note_versions(judgement);
    for (const auto& what : judgement.diagnostics)
      if (!is_operators_choice(what, config_map_.request.object)) note(what, is_old(what));
    // Without a path, a finding is old only while the text is.
    const bool are_old = config_map_.has_ratchet() && is_same_text_ && config_map_.keeps_version();
    findings_.note_unlisted(text_->key, judgement, after_.effort(),
                            [&](const auto&) { return are_old; });
    if (accepts != false) check_limits();
    if (accepts != false) check_volume(judgement.diagnostics);
    if (config_map_.is_readable_by_many()) check_credentials();
  }

  void note(Diagnostic what, bool is_old) {
    if (what.impact == Impact::outage &&
        is_one_of(what.code,
                  {code::overrides_tiny_size.code, code::overrides_no_rate_limit.code}) &&
        may_be_unused_default(tempo::scoped_config_path(what.path), new_config(), config_map_))
      doubt_outage(what);
    findings_.note(text_->key, std::move(what),
                   evidence_if(is_old && config_map_.has_ratchet(), Evidence::old));
  }

  // What stops Tempo is old only while the text is; anything else while what it is about is.
  bool is_old(const Diagnostic& what) {
    if (!old_ || (!is_same_text_ && what.stops_tempo())) return false;
    if (is_same_text_ && config_map_.keeps_version()) return true;
    if (what.from_policy && !implies_same(what.path)) return false;
    const auto& stored = before_.config(*old_, config_map_.stored_version).diagnostics;
    const bool was_there =
        what.from_policy || std::ranges::any_of(stored, [&](const Diagnostic& old) {
          return old.code == what.code && old.path == what.path;
        });
    return was_there && (is_same_text_ || is_unchanged(stored_contents(), contents(),
                                                       tempo::scoped_config_path(what.path)));
  }

  // Requires a stored file.
  bool applied_before(const Limit& limit) {
    return (is_same_text_ && config_map_.keeps_version()) ||
           limit.versions.contains(stored_config().contents.version);
  }

  // What the file does not set is up to its nulls and to the version.
  bool implies_same(std::string_view path) {
    if (!fields_at(contents(), path).empty()) return true;
    const auto now = implied_field(new_config().contents, path);
    const auto before = implied_field(stored_config().contents, path);
    return now ? before && now->value.value == before->value.value : !before;
  }

  const ReadConfig& new_config() { return after_.config_contents(*text_, version_); }
  const ReadConfig& stored_config() {
    return before_.config_contents(*old_, config_map_.stored_version);
  }
  const tempo::Tenant& contents() { return new_config().as_tenant; }
  const tempo::Tenant& stored_contents() { return stored_config().as_tenant; }

  void check_limits() {
    check_limits_in(config_map_.rule.mode, after_.effort());
    Effort spare = config_map_.spare_effort();
    for (const Mode mode : {Mode::warn, Mode::audit})
      if (mode < config_map_.rule.mode) check_limits_in(mode, spare);
  }

  EvidenceSet evidence_of_violation(const Diagnostic& violation, bool was_there) {
    if (!config_map_.has_ratchet()) return {};
    if (was_there) return {Evidence::old};
    return evidence_if(old_ && config_map_.keeps_version() &&
                           violation.code == code::tenants_above_maximum.code &&
                           lowers_default_quota(violation.path, stored_config().effective(),
                                                new_config().effective()),
                       Evidence::improved);
  }

  void check_limits_in(Mode mode, Effort& effort) {
    // Returns whether there is room for more.
    const auto report = [&](const Diagnostic& what, bool was_there,
                            std::optional<BrokenLimit> broken = {}) {
      findings_.add({.mode = mode,
                     .key = text_->key,
                     .what = what,
                     .evidence = evidence_of_violation(what, was_there),
                     .broken_limit = std::move(broken)});
      return findings_.wants_more(mode);
    };
    for (const auto& limit : config_map_.limits_in(mode)) {
      if (!limit.versions.contains(new_config().contents.version)) continue;
      const auto one = part_under(limit, new_config(), after_.variables());
      if (!effort.spend(steps_for_config_limit(limit, one), "checking the limits")) {
        report(yaml::too_costly(effort, {}), is_same_text_ && config_map_.keeps_version());
        return;
      }
      policy::check_limits({limit}, one, effort, [&](Diagnostic what) {
        what.path.erase(0, one.name.size() + 1);
        return report(what, is_old(what) && applied_before(limit),
                      broken_limit(limit, limit.path, /*field=*/""));
      });
    }
  }

  // If the pod has a volume elsewhere, Tempo's own findings have the better advice.
  void check_volume(const Diagnostics& of_tempo) {
    if (std::ranges::count(of_tempo, code::config_unkept_path.code, &Diagnostic::code) > 0) return;
    if (auto warning = check_for_missing_volume(config_map_, *text_))
      findings_.note(text_->key, *std::move(warning));
  }

  void check_credentials() {
    for (const auto& credential : new_config().contents.credentials) {
      auto what = credential.in_config_map();
      what.from_policy = true;
      note(what, is_old(what));
    }
  }

  // Several rules may compare the same files.
  void record_change() {
    const auto* before = old_ ? &stored_contents() : nullptr;
    const auto* after = text_ ? &contents() : nullptr;
    const auto fields = (before ? before->fields.size() : 0) + (after ? after->fields.size() : 0);
    if (fields == 0 || !before_.effort().spend(steps_of(fields * for_field), "comparing the files"))
      return;
    if (!config_map_.readings.recorded.emplace(before, after).second) return;
    for (auto& change : changes_between({{before, after}}, {}, FreeText::already_redacted))
      config_map_.changes.push_back(std::move(change));
  }

  // Tempo mounts a ConfigMap by name, and a pod can mount any key of it. So the next update of a
  // file that loses its labels or its key would not be judged.
  bool leaves_rule() {
    if (!old_ || config_map_.request.operation != kube::Operation::update) return false;
    if (text_ && config_map_.is_left()) return true;
    const bool is_gone = !text_ || (!is_same_text_ && sets_nothing());
    return is_gone && is_kept_elsewhere();
  }

  // Unknown, and so false, if the file was not read to its end.
  bool sets_nothing() { return contents().fields.empty() && !after_.effort().is_spent(); }

  // What cannot be read may be the file, but not what cannot be unpacked: Tempo does not unpack its
  // configuration.
  bool is_kept_elsewhere() {
    for (const auto& other : after_.other_texts(config_map_.rule.keys)) {
      if (old_->is_same(other)) return true;
      if (other.fault && other.key.ends_with(".gz")) continue;
      if (other.fault) return true;
      const bool may_load = accepted_by_tempo(after_.config(other, version_)) != false;
      if (may_load && !after_.config_contents(other, version_).as_tenant.fields.empty())
        return true;
    }
    return after_.effort().is_spent();
  }

  void note_leaving() {
    findings_.note(old_->key,
                   caller_fault(code::configmap_leaves_rule,
                                "rule '" + config_map_.rule.name +
                                    "' would no longer check this file, but the ConfigMap keeps it",
                                "keep the labels and the key, or remove the file"));
  }

  ConfigMapUnderRule& config_map_;
  TenantFindings& findings_ = config_map_.findings;
  TempoVerdict& verdict_ = config_map_.verdict;
  Readings& after_ = config_map_.readings.after;
  Readings& before_ = config_map_.readings.before;
  const ChosenVersion& version_ = config_map_.new_version;
  const ConfigMapText* text_ = nullptr;  // of the key that is being judged; null if there is none
  const ConfigMapText* old_ = nullptr;   // the stored one
  bool is_same_text_ = false;
};

}  // namespace

void check_tempo_yaml(ConfigMapUnderRule& config_map) {
  ConfigJudge(config_map).judge();
}

}  // namespace tempo_admission::policy
