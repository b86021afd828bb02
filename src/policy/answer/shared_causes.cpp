#include "tempo_admission/policy/shared_causes.hpp"

#include <cstddef>
#include <map>
#include <span>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/loss.hpp"

namespace tempo_admission::policy {
namespace {

auto warning_grouping_key(const Finding& finding) {
  const Diagnostic& problem = finding.what;
  const auto field = std::string_view(problem.path).substr(shown_tenant(problem).size());
  return std::tuple(std::string_view(problem.code), field, std::string_view(finding.key),
                    finding.mode, problem.detail, problem.impact, problem.is_old);
}
using CauseKey = decltype(warning_grouping_key(std::declval<Finding>()));

}  // namespace

std::vector<SharedCause> by_cause(std::span<const Finding* const> findings) {
  std::vector<SharedCause> causes;
  // A tenant may have several findings with the same code and field. Its first such finding is
  // grouped with the first of each other tenant, its second with their second, and so on.
  std::map<std::pair<std::string_view, CauseKey>, std::size_t> count_by_tenant;
  std::map<std::pair<CauseKey, std::size_t>, std::size_t> index_of_cause;
  for (const Finding* finding : findings) {
    const Diagnostic& problem = finding->what;
    const std::string_view tenant = shown_tenant(problem);
    std::size_t index = causes.size();
    if (!tenant.empty() && problem.severity == Severity::warning && !is_about_loss(problem)) {
      const CauseKey key = warning_grouping_key(*finding);
      index =
          index_of_cause.try_emplace({key, count_by_tenant[{tenant, key}]++}, index).first->second;
    }
    if (index == causes.size())
      causes.push_back({finding});
    else
      causes[index].other_tenants.push_back(tenant);
  }
  return causes;
}

}  // namespace tempo_admission::policy
