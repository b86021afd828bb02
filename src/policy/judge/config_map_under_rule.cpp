#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/change_record.hpp"
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/tenant_rules/binding_limits.hpp"
#include "policy/model/limit_exceptions.hpp"
#include "policy/tenants/field_limits.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/tempo/version.hpp"

#include <algorithm>
#include <functional>
#include <iterator>
#include <string_view>
#include <utility>

namespace tempo_admission::policy {
namespace {

bool may_have_field(const ChosenVersion& tempo, const Limit& limit) {
  const auto has_field = [&](tempo::Version version) { return limit.versions.contains(version); };
  return has_field(tempo.version) || std::ranges::any_of(tempo.other_versions, has_field);
}

bool has_same_doubt(const ChosenVersion& a, const ChosenVersion& b) {
  return a.doubt && b.doubt && a.doubt->code == b.doubt->code && a.doubted == b.doubted;
}

bool has_overrides_api(const ConfigMapUnderRule& config_map, Side side) {
  if (config_map.review.terms.has_overrides_api) return true;
  const ReadConfig* config = config_map.files.config_for_tenants(config_map, side);
  return config != nullptr && config->effective(config_map.review.setup.containers)
                                  .value("overrides.user_configurable_overrides.enabled")
                                  .is_on();
}

}  // namespace

RuleResult ConfigMapUnderRule::close() {
  const Mode mode = is_unlabelled && findings.refusals().empty()
                        ? findings.collector().mode_of(rule.mode, {Evidence::unlabelled})
                        : rule.mode;
  return {.hit = {.rule = model.services.size() + rule_index(),
                  .mode = mode,
                  .is_unlabelled = is_unlabelled},
          .weighed = std::move(findings).close(),
          .changes = std::move(changes),
          .lacks_changes = lacks_changes,
          .verdict = verdict,
          .tempo_version = has_versions ? std::optional(new_version.version) : std::nullopt,
          .tempo_version_from = new_version.from,
          .tempo_fit = new_version.fit};
}

// Tenants without a label are for the Tempo of their tempo.yaml. A doubt would quote its label.
ChosenVersion ConfigMapUnderRule::version_of(const kube::Object& object,
                                             const TextRule& under) const {
  const VersionFacts facts{.settings = model.tempo, .setup = review.setup, .terms = review.terms};
  ChosenVersion own = choose_version(facts, under, object);
  if (own.from != VersionSource::unknown || own.doubt || !has_config_elsewhere(review)) return own;
  ChosenVersion beside = choose_version(facts, under, review.neighbour->stored.object());
  if (beside.doubt && beside.doubt->code != code::tempo_version_newer.code) return own;
  beside.doubt.reset();
  return beside;
}

// A record that anybody could have forged must not lift a limit.
EvidenceSet ConfigMapUnderRule::evidence_of_undo(const TextRule& limiting) const {
  if (review.history == nullptr || !review.history->is_undo()) return {};
  if (!review.history->is_by_same_writer()) return {Evidence::just_corrected};
  const bool refuses_forgery = model.loss_mode == Mode::enforce && rule.mode == Mode::enforce &&
                               findings.collector().is_error_for(code::configmap_bad_record, {});
  return evidence_if(refuses_forgery && was_selected && limiting.ratchet &&
                         limiting.format != TextFormat::declared_tenants,
                     Evidence::undo);
}

void ConfigMapUnderRule::choose_versions() {
  new_version = version_of(is_selected ? request.object : request.old_object,
                           checks_only_changes() ? *later_rule : rule);
  const bool has_stored = was_selected || (is_unlabelled && request.old_object.present());
  stored_version = has_stored ? version_of(request.old_object, stored_rule()) : new_version;
  has_versions = true;
  if (new_version.is_foreign) findings.withhold_edits();
  const auto& doubt = new_version.doubt;
  if (!doubt || !is_selected || checks_only_changes()) return;
  const bool is_old = was_selected && has_ratchet() && has_same_doubt(stored_version, new_version);
  Diagnostic what = *doubt;
  what.is_old = is_old;
  findings.note(rule.keys.front(), std::move(what), evidence_if(is_old, Evidence::no_worse));
}

bool ConfigMapUnderRule::may_have_had_overrides_api() const {
  return was_selected && (has_overrides_api(*this, Side::stored) ||
                          files.counterpart(*this, Side::stored).is_unreadable());
}

std::vector<Limit> ConfigMapUnderRule::limits_here(std::vector<Limit> limits) const {
  if (rule.format == TextFormat::overrides &&
      std::ranges::any_of(limits, is_cap_of_generator, &Limit::path) &&
      has_overrides_api(*this, Side::written))
    for (Limit& limit : limits) limit.may_gain_processors = true;
  return limits_at(review.known_namespace(), review.now, std::move(limits));
}

std::vector<Limit> ConfigMapUnderRule::limits_in(Mode mode) const {
  const auto is_in_other = [&](const Limit& one) {
    return under_ceiling(one.mode, rule.mode) != mode;
  };
  if (std::ranges::all_of(rule.limits, is_in_other)) return {};
  std::vector<Limit> limits = limits_here(rule.limits);
  std::erase_if(limits, is_in_other);
  return limits;
}

std::vector<Limit> ConfigMapUnderRule::tenant_limits_in(Mode mode) const {
  std::vector<Limit> limits = limits_in(mode);
  std::erase_if(limits, [this](const Limit& one) { return !may_have_field(new_version, one); });
  return limits;
}

std::vector<std::string_view> ConfigMapUnderRule::newly_limited_fields() const {
  std::vector<std::string_view> paths;
  for (const Limit& limit : rule.limits)
    if (!may_have_field(stored_version, limit)) paths.emplace_back(limit.path);
  return paths;
}

void ConfigMapUnderRule::note_lowered() {
  findings.note_all(rule.keys.front(), check_lowered(model.tempo, stored_version, new_version));
}

void ConfigMapUnderRule::check_diff(FileDiff& diff) {
  BindingLimits limits(*this, rule.mode, readings.after.effort());
  check_changes(rule, diff, request, review.terms.asker, announced(),
                std::bind_front(&BindingLimits::of, &limits), findings, readings.after.effort());
  std::ranges::move(diff.changes, std::back_inserter(changes));
  lacks_changes |= diff.lacks_changes || diff.unread != FileDiff::Unread::none;
}

void ConfigMapUnderRule::check_way_of_leaving(
    const WayOfLeaving& way, const std::optional<std::vector<std::string>>& tenants) {
  findings.note_all(rule.keys.front(),
                    check_leaving(rule, way, tenants, request, review.terms.asker, announced()));
}

}  // namespace tempo_admission::policy
