#include "policy/webhooks/label_domain.hpp"

#include <utility>

namespace tempo_admission::policy {
namespace {

using Set = std::set<std::string>;
using Values = LabelDomain::Values;
using kube::SelectorOperator;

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

}  // namespace tempo_admission::policy
