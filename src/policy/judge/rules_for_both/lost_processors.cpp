#include "policy/judge/rules_for_both/lost_processors.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/judge/checked_files.hpp"
#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/change_record.hpp"
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/files/tempo_file.hpp"
#include "policy/judge/rules_for_both/both_files.hpp"
#include "policy/judge/tenant_rules/binding_limits.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/field_limits.hpp"
#include "policy/tenants/lost_rates.hpp"
#include "policy/tenants/tenant_changes.hpp"
#include "policy/tenants/tenant_fields.hpp"
#include "policy/verdict/tenant_findings.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/entry_text.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {
namespace {

bool is_nonzero(const tempo::Field* field) {
  return field != nullptr && !is_zero(field->value);
}

// Says which tenants get metrics without an entry of their own, before or after the update.
class InheritedMetrics {
 public:
  InheritedMetrics(const ConfigMapUnderRule& config_map, const TempoFile& overrides, Side side) {
    const std::vector<tempo::Tenant>& entries = overrides.tenants().tenants;
    const auto wildcard = std::ranges::find(entries, std::string_view("*"), &tempo::Tenant::name);
    if (wildcard != entries.end()) wildcard_ = &*wildcard;
    const ReadConfig* config = config_map.files.config_for_tenants(config_map, side);
    if (config == nullptr) return;
    const tempo::EffectiveConfig effective = config->effective(config_map.review.setup.containers);
    has_generator_ = !effective.value("metrics_generator.storage.path").text.empty();
    is_multitenant_ = effective.multitenancy().may_be_on();
    defaults_have_processors_ =
        is_nonzero(config->as_tenant.field("overrides.defaults." + std::string(processors_field)));
  }

  [[nodiscard]] bool reach(std::string_view tenant) const {
    if (!has_generator_ || !(is_multitenant_ || is_one_of(tenant, {"*", "single-tenant"})))
      return false;
    return wildcard_ == nullptr || tenant == "*" ? defaults_have_processors_
                                                 : is_nonzero(wildcard_->field(processors_field));
  }

 private:
  const tempo::Tenant* wildcard_ = nullptr;
  // These three keep their values if tempo.yaml is not known.
  bool has_generator_ = true;
  bool is_multitenant_ = true;
  bool defaults_have_processors_ = false;
};

// A rate or burst of 0 blocks all spans on purpose, so that tenant has no metrics to lose.
std::vector<const tempo::Tenant*> find_new_entries_without_processors(const TempoFile& stored,
                                                                      const TempoFile& written) {
  if (stored.has_same_text(written) || !written.is_usable() || stored.is_unreadable() ||
      stored.tenants().hides_tenants)
    return {};
  const TenantsByName stored_entries = by_name(stored.tenants().tenants);
  std::vector<const tempo::Tenant*> entries;
  for (const tempo::Tenant& entry : written.tenants().tenants)
    if (!stored_entries.contains(entry.name) && !entry.is_null &&
        entry.field(processors_field) == nullptr && !may_be_set(entry, processors_field) &&
        !has_zero_rate_or_burst(entry))
      entries.push_back(&entry);
  return entries;
}

Diagnostic describe_lost_processors(const tempo::Tenant& entry) {
  const auto format = is_flat(entry) ? tempo::EntryFormat::flat : tempo::EntryFormat::scoped;
  Diagnostic problem =
      diagnostic(code::configmap_defaults_lost, entry.position, {},
                 "repeat " + in_quotes(tempo::path_in_entry(processors_field, format)) +
                     " in the entry, or set it to [] if the tenant needs no metrics",
                 entry.name);
  problem.tenant_name = entry.name;
  problem.detail = Detail::loses_processors;
  problem.message = meaning_of(problem);
  return problem;
}

// A TempoStack cannot give a tenant processors, so the operator's ConfigMap only gets the warning.
bool needs_processors_check(const ConfigMapUnderRule& config_map) {
  const ChangeHistory* history = config_map.review.history;
  return config_map.was_selected && config_map.is_selected &&
         (history == nullptr || !history->is_undo()) &&
         !is_managed_by_operator(config_map.request.object);
}

}  // namespace

void refuse_lost_processors(CheckedFiles& checked) {
  const ConfigMapUnderRule* config_map = checked.find_rule_evaluation(TextFormat::overrides);
  if (config_map == nullptr || !needs_processors_check(*config_map)) return;
  const TempoFile stored = checked.get_from_reviewed_object(TextFormat::overrides, Side::stored);
  const TempoFile written = checked.get_from_reviewed_object(TextFormat::overrides, Side::written);
  const auto entries = find_new_entries_without_processors(stored, written);
  if (entries.empty()) return;

  const InheritedMetrics before(*config_map, stored, Side::stored);
  const InheritedMetrics after(*config_map, written, Side::written);
  TenantFindings& findings = checked.findings_of(*config_map);
  Effort effort = config_map->spare_effort();
  BindingLimits limits(*config_map, std::min(config_map->rule.mode, Mode::warn), effort);
  const auto forbids_processors = [](const Limit* limit) {
    return forbids(*limit, processors_field);
  };
  for (const tempo::Tenant* entry : entries) {
    if (!before.reach(entry->name) || !after.reach(entry->name) ||
        std::ranges::any_of(limits.of(*entry, processors_field).refusing, forbids_processors))
      continue;
    Diagnostic problem = describe_lost_processors(*entry);
    // A policy that lowers the severity gets the general warning about lost defaults instead.
    if (findings.collector().severity_of(problem, {Evidence::outage}) != Severity::error) return;
    findings.note(written.text->key, std::move(problem), {Evidence::outage});
    if (!findings.wants_more(config_map->rule.mode)) return;
  }
}

}  // namespace tempo_admission::policy
