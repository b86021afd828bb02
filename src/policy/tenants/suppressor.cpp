#include "policy/tenants/suppressor.hpp"

#include <iterator>
#include <utility>

namespace tempo_admission::policy {
namespace {

constexpr std::size_t max_suppressed = 100;

}  // namespace

bool Suppressor::takes(const Finding& finding) {
  return !model_.suppressions.empty() &&
         takes(finding, concern_of(finding.what, namespace_name_).path);
}

bool Suppressor::takes(const Finding& finding, std::string_view limit) {
  if (finding.what.stops_tempo()) return false;
  const Concern concern{finding.what.tenant_name, limit, namespace_name_};
  const auto* why = find_suppression(model_.suppressions, finding.what.code, concern, now_);
  if (why == nullptr) return false;
  ++count_;
  if (taken_.size() < max_suppressed) taken_.push_back({finding, why->reason});
  return true;
}

bool Suppressor::takes(const tempo::UnlistedFinding& finding, std::string_view tenant) {
  if (model_.suppressions.empty() || finding.stops_tempo()) return false;
  const Concern concern{.tenant = tenant, .namespace_name = namespace_name_};
  if (find_suppression(model_.suppressions, finding.code, concern, now_) == nullptr) return false;
  ++count_;
  return true;
}

void Suppressor::hand_over(Decision& decision) {
  std::move(taken_.begin(), taken_.end(), std::back_inserter(decision.suppressed));
  decision.suppressed_count += count_;
}

}  // namespace tempo_admission::policy
