#include "policy/tenants/ratchet.hpp"

#include <algorithm>

#include "policy/tenants/tenant_names.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::policy {

Ratchet::Ratchet(const RatchetView& view) : view_(view) {
  if (!view_.is_on) return;
  if (!view_.is_same_text) {
    for (const Diagnostic& old : view_.before.diagnostics)
      stored_findings_.emplace(view_.before.tenant_of(old.tenant), old.code, old.path,
                               old.offending_value);
  }
  if (!view_.is_same_version)
    for (const auto& fault : view_.before.diagnostics) old_faults_.emplace(fault.code, fault.path);
}

bool Ratchet::is_old(const Diagnostic& fault, const tempo::Tenant* tenant) const {
  if (!view_.is_on) return false;
  if (fault.code == code::overrides_legacy_deprecated.code)  // One tenant has it for all.
    return std::ranges::count(view_.before.diagnostics, fault.code, &Diagnostic::code) > 0;
  if (!view_.is_same_version && is_caused_by_version(fault, tenant)) return false;
  if (fault.code == code::tenants_too_many.code)
    return view_.after.tenants.size() <= view_.before.tenants.size();
  if (view_.edits_every_tenant) return tenant == nullptr && !fault.stops_tempo();
  if (view_.is_same_text) return true;
  if (fault.stops_tempo()) return false;
  if (tenant == nullptr) return was_in_stored_file(fault);
  return sameness_of(tenant) >= (fault.from_policy ? same_fields : same_text);
}

bool Ratchet::is_caused_by_version(const Diagnostic& fault, const tempo::Tenant* tenant) const {
  if (!fault.from_policy) return !old_faults_.contains({fault.code, fault.path});
  if (tenant == nullptr || fault.path.size() <= tenant->name.size()) return false;
  const auto path = std::string_view(fault.path).substr(tenant->name.size() + 1);
  return std::ranges::any_of(view_.new_fields,
                             [&](std::string_view field) { return is_at_or_below(path, field); });
}

// Tenants that depend on the environment are never old: a default in the reference can bring any.
bool Ratchet::was_in_stored_file(const Diagnostic& fault) const {
  if (fault.code == code::tenants_wildcard_required.code)
    return view_.before.tempo_accepts != false && stored_tenant("*") == nullptr;
  return std::ranges::any_of(view_.before.diagnostics, [&](const Diagnostic& old) {
    return old.code == fault.code && old.path == fault.path && old.tenant == no_tenant;
  });
}

// The stored file may list only its first findings. One that only some versions have is about the
// field itself, so the field tells.
bool Ratchet::was_warned_of(const Diagnostic& warning, const tempo::Tenant* tenant) const {
  if (!view_.is_on || !view_.is_same_version || tenant == nullptr) return false;
  const tempo::Tenant* before = stored_tenant(tenant->name);
  if (before == nullptr) return false;
  if (warning.is_of_some_versions && warning.path.size() > tenant->name.size()) {
    const auto path = std::string_view(warning.path).substr(tenant->name.size() + 1);
    const tempo::Field* old = before->field(path);
    const tempo::Field* now = tenant->field(path);
    if (old != nullptr && now != nullptr && old->value.value == now->value.value) return true;
  }
  return stored_findings_.contains({before, warning.code, warning.path, warning.offending_value});
}

bool Ratchet::tolerates_again(const Diagnostic& fault) const {
  return fault.stops_tempo() ? is_old(fault, nullptr) : view_.is_on;
}

bool Ratchet::is_old(const tempo::UnlistedFinding& finding) const {
  if (!view_.is_on || !view_.is_same_version) return false;
  if (view_.is_same_text) return true;
  if (finding.stops_tempo() || finding.tenant >= view_.after.tenants.size()) return false;
  return sameness_of(&view_.after.tenants[finding.tenant]) == same_text;
}

Ratchet::Sameness Ratchet::sameness_of(const tempo::Tenant* after) const {
  if (!after) return different;
  const auto [known, is_new] = compared_.try_emplace(after, different);
  if (!is_new) return known->second;
  const tempo::Tenant* before = stored_tenant(after->name);
  if (before == nullptr || !has_same_fields(*before, *after)) return different;
  return known->second = is_same_block(*before, *after) ? same_text : same_fields;
}

const tempo::Tenant* Ratchet::stored_tenant(std::string_view name) const {
  if (view_.is_same_text) return nullptr;
  if (!stored_tenants_) stored_tenants_ = by_name(view_.before.tenants);
  const auto found = stored_tenants_->find(name);
  return found == stored_tenants_->end() ? nullptr : found->second;
}

}  // namespace tempo_admission::policy
