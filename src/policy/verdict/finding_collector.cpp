#include "tempo_admission/policy/finding_collector.hpp"

#include <algorithm>
#include <cstdint>
#include <string_view>
#include "policy/model/model.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/suppression.hpp"
#include "tempo_admission/tempo/findings.hpp"

namespace tempo_admission::policy {
namespace {

Severity severity_in_policy(const Model& model, const auto& what) {
  if (what.stops_tempo()) return Severity::error;
  const auto chosen = model.severities.find(what.code);
  return chosen == model.severities.end() ? what.severity : chosen->second;
}

std::string_view path_without_tenant(const Diagnostic& what) {
  const std::string_view path = what.path;
  const bool starts_with_tenant = !what.tenant_name.empty() && path.starts_with(what.tenant_name);
  return starts_with_tenant ? path.substr(std::min(what.tenant_name.size() + 1, path.size()))
                            : path;
}

}  // namespace

Severity FindingCollector::severity_of(const Diagnostic& what) const {
  return severity_in_policy(model_, what);
}

Severity FindingCollector::severity_of(const tempo::UnlistedFinding& what) const {
  return severity_in_policy(model_, what);
}

bool FindingCollector::is_error(const FindingInfo& info) const {
  return severity_of(diagnostic(info, {}, "")) == Severity::error;
}

const Suppression* FindingCollector::suppression_of(const Diagnostic& what,
                                                    std::string_view namespace_name,
                                                    const Handling& handling) const {
  if (model_.suppressions.empty() || what.stops_tempo()) return nullptr;
  if (is_about_loss(what)) return handling.confirmation;
  const Concern concern{what.tenant_name,
                        handling.path.empty() ? path_without_tenant(what) : handling.path,
                        namespace_name};
  return find_suppression(model_.suppressions, what.code, concern, now_);
}

bool FindingCollector::suppresses(const Diagnostic& what) const {
  return suppression_of(what, namespace_name_, {}) != nullptr;
}

bool FindingCollector::suppresses(const tempo::UnlistedFinding& what,
                                  std::string_view tenant) const {
  const Concern concern{.tenant = tenant, .namespace_name = namespace_name_};
  return !what.stops_tempo() &&
         find_suppression(model_.suppressions, what.code, concern, now_) != nullptr;
}

bool FindingCollector::follows_from_name(const Diagnostic& what) const {
  if (what.tenant_name != "defaults" || severity_of(what) == Severity::error) return false;
  const bool concerns_spans = what.code == code::overrides_no_rate_limit.code ||
                              what.code == code::configmap_single_tenant.code;
  const Concern concern{.tenant = what.tenant_name, .namespace_name = namespace_name_};
  return concerns_spans &&
         find_suppression(model_.suppressions, code::overrides_tenant_named_defaults.code, concern,
                          now_) == nullptr;
}

std::uint64_t FindingCollector::instructions() const {
  return cost_of(model_.suppressions);
}

}  // namespace tempo_admission::policy
