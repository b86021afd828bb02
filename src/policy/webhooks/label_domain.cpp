#include "policy/webhooks/label_domain.hpp"

#include <utility>

namespace tempo_admission::policy {
namespace {

using Set = std::set<std::string>;
using Values = LabelDomain::Values;
using kube::SelectorOperator;

// A configuration must stay small enough for the API server to store.
constexpr std::size_t max_label_values = 1000;

// Accepts what `join` makes of the answers of both. Only the values that they name can get another
// answer than the rest.
template <class Join>
LabelDomain combined(const LabelDomain& a, const LabelDomain& b, Join join) {
  const auto accepts = [](const LabelDomain& domain, const std::string& value) {
    return domain.values.contains(value) == (domain.kind == Values::only);
  };
  const bool has_rest = join(a.kind == Values::all_but, b.kind == Values::all_but);
  LabelDomain result{has_rest ? Values::all_but : Values::only, {}, join(a.absent, b.absent)};
  for (const Set* values : {&a.values, &b.values})
    for (const auto& value : *values)
      if (join(accepts(a, value), accepts(b, value)) != has_rest) result.values.insert(value);
  return result;
}

LabelDomain domain_of(const kube::SelectorRequirement& requirement) {
  const auto& [key, op, values] = requirement;
  if (op == SelectorOperator::in) return only({values.begin(), values.end()});
  if (op == SelectorOperator::not_in) return all_but({values.begin(), values.end()});
  if (op == SelectorOperator::exists) return {.kind = Values::all_but, .absent = false};
  return {.kind = Values::only, .absent = true};
}

void require(kube::LabelSelector& selector, const std::string& key, SelectorOperator op,
             const Set& values = {}) {
  selector.requirements.push_back({key, op, {values.begin(), values.end()}});
}

bool is_listable(const Set& values) {
  return !values.empty() && values.size() <= max_label_values;
}

// "One of these values, or absent" is not a requirement of label selectors.
void require_domain(kube::LabelSelector& selector, const std::string& key,
                    const LabelDomain& domain) {
  const bool is_only = domain.kind == Values::only;
  if (is_only && domain.absent) {
    if (domain.values.empty()) require(selector, key, SelectorOperator::does_not_exist);
    return;
  }
  if (is_only && is_listable(domain.values))
    return require(selector, key, SelectorOperator::in, domain.values);
  if (!domain.absent && !domain.empty()) require(selector, key, SelectorOperator::exists);
  if (!is_only && is_listable(domain.values))
    require(selector, key, SelectorOperator::not_in, domain.values);
}

}  // namespace

LabelDomain only(Set values) {
  return {.kind = Values::only, .values = std::move(values), .absent = false};
}

LabelDomain all_but(Set values) {
  return {.kind = Values::all_but, .values = std::move(values), .absent = true};
}

LabelDomain unite(const LabelDomain& a, const LabelDomain& b) {
  return combined(a, b, std::logical_or());
}

LabelDomain intersect(const LabelDomain& a, const LabelDomain& b) {
  return combined(a, b, std::logical_and());
}

bool contains(const LabelDomain& whole, const LabelDomain& part) {
  return unite(whole, part) == whole;
}

LabelDomains domains_of(const kube::LabelSelector& selector) {
  LabelDomains domains;
  for (const auto& requirement : selector.requirements) {
    LabelDomain& domain = domains[requirement.key];
    domain = intersect(domain, domain_of(requirement));
  }
  return domains;
}

LabelDomains unite(const LabelDomains& a, const LabelDomains& b) {
  LabelDomains both;
  for (const auto& [key, domain] : a)
    if (const auto other = b.find(key); other != b.end())
      both.emplace(key, unite(domain, other->second));
  return both;
}

kube::LabelSelector selector_for(const LabelDomains& domains) {
  kube::LabelSelector selector;
  for (const auto& [key, domain] : domains) require_domain(selector, key, domain);
  return selector;
}

}  // namespace tempo_admission::policy
