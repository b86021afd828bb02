#include "tempo_admission/policy/exceptions.hpp"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/suppression.hpp"

namespace tempo_admission::policy {

std::vector<std::string> exempt_users(const Policy& policy) {
  const Users& users = policy.model().exempt.users;
  std::vector<std::string> names = users.names;
  for (const std::string& group : users.groups) names.push_back("group " + group);
  return names;
}

bool UsedSuppressions::is_active_in_namespace(std::size_t index,
                                              std::string_view namespace_name) const {
  const Suppression& suppression = model_.suppressions[index];
  return !suppression.has_expired(now_) &&
         (suppression.namespaces.empty() || matches_any(suppression.namespaces, namespace_name));
}

void UsedSuppressions::add(const Diagnostic& suppressed, std::string_view reason,
                           std::string_view namespace_name) {
  for (std::size_t i = 0; i < model_.suppressions.size(); ++i) {
    const Suppression& suppression = model_.suppressions[i];
    if (suppression.code == suppressed.code && suppression.reason == reason &&
        is_active_in_namespace(i, namespace_name) &&
        (suppression.tenants.empty() || suppressed.tenant_name.empty() ||
         matches_any(suppression.tenants, suppressed.tenant_name)))
      indexes_.insert(i);
  }
}

void UsedSuppressions::add_unlisted(std::string_view namespace_name) {
  for (std::size_t i = 0; i < model_.suppressions.size(); ++i)
    if (is_active_in_namespace(i, namespace_name)) indexes_.insert(i);
}

std::vector<PolicyException> UsedSuppressions::exceptions() const {
  std::vector<PolicyException> exceptions;
  for (const std::size_t index : indexes_) {
    const Suppression& suppression = model_.suppressions[index];
    std::string subject = suppression.code;
    if (!suppression.paths.empty()) subject += " of " + suppression.paths.front();
    if (!suppression.tenants.empty()) subject += ", for " + joined(suppression.tenants);
    if (!suppression.namespaces.empty()) subject += ", in " + joined(suppression.namespaces);
    exceptions.push_back({.kind = "suppression",
                          .subject = subject,
                          .reason = suppression.reason,
                          .until = suppression.until ? text_of_day(*suppression.until) : ""});
  }
  return exceptions;
}

}  // namespace tempo_admission::policy
