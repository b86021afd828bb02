#include "policy/load/allowed_names.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "policy/load/name_globs.hpp"
#include "policy/load/rule_readers.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/model/value_template.hpp"
#include "policy/policy_reader.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/yaml/kinds.hpp"

namespace tempo_admission::policy {
namespace {

ValueTemplate read_name_template(const Location& item) {
  using enum ValueTemplate::Piece::Kind;
  const auto written = read_string(item);
  if (!written) return {};
  auto parsed = parse_template(*written);
  const auto is_supported = [](const ValueTemplate::Piece& piece) {
    return piece.kind == text || piece.kind == namespace_name;
  };
  if (!parsed || !std::ranges::all_of(parsed->pieces, is_supported)) {
    item.error(code::policy_bad_template,
               parsed ? "a tenant's name may have only {{ namespace }}" : parsed.error().message);
    return {};
  }
  const std::string fault =
      written->empty() ? "must not be empty" : glob_fault(with_namespace(*parsed, "*"));
  if (!fault.empty()) item.bad_value(fault);
  if (parsed->literal()) warn_if_unmatchable(item, NameOf::tenant);
  return *std::move(parsed);
}

// A tenant that the form gives to this namespace.
std::string example_tenant(const ValueTemplate& form, const std::string& namespace_name) {
  std::string name;
  for (const char c : with_namespace(form, namespace_name))
    name += c == '*' ? "shop" : std::string(1, c == '?' ? 'x' : c);
  return name.substr(0, max_tenant_bytes);
}

// A namespace that a form gives the tenant to is a part of the tenant's name.
std::optional<std::string> other_owner(const std::string& tenant, const std::string& owner,
                                       const ValueTemplate& form) {
  for (std::size_t size = tenant.size(); size > 0; --size)
    for (std::size_t start = 0; start + size <= tenant.size(); ++start) {
      std::string other = tenant.substr(start, size);
      if (other != owner && has_dns_label_form(other) &&
          matches_glob(with_namespace(form, other), tenant))
        return other;
    }
  return std::nullopt;
}

struct SharedTenant {
  std::string name;
  std::string owner;
  std::string other_owner;
};

// Looks for a tenant that `form` gives to one namespace, and `rival` to another. It tries a plain
// namespace, and one whose own name fits the rival. For example, "team-web-dev" goes to "web-dev"
// by "team-{{ namespace }}", and to "team-web" by "{{ namespace }}-dev".
std::optional<SharedTenant> tenant_shared_by(const ValueTemplate& form,
                                             const ValueTemplate& rival) {
  if (rival.literal()) return std::nullopt;
  for (const std::string& owner : {std::string("web"), example_tenant(rival, "web")}) {
    if (!has_dns_label_form(owner)) continue;
    const std::string tenant = example_tenant(form, owner);
    if (const auto other = other_owner(tenant, owner, rival))
      return SharedTenant{tenant, owner, *other};
  }
  return std::nullopt;
}

// The work grows with the pairs of forms, so only the first ones are compared.
void warn_of_shared_tenants(const Location& allow, std::span<const ValueTemplate> forms) {
  constexpr std::size_t max_compared_forms = 10;
  forms = forms.first(std::min(forms.size(), max_compared_forms));
  for (const ValueTemplate& form : forms)
    for (const ValueTemplate& rival : forms)
      if (const auto shared = tenant_shared_by(form, rival))
        return allow.warning(code::policy_no_effect,
                             "the namespaces " + in_quotes(shared->owner) + " and " +
                                 in_quotes(shared->other_owner) + " could both write the tenant " +
                                 in_quotes(shared->name),
                             "start each name with the namespace, and separate the rest with "
                             "'_', as in {{ namespace }}_*");
}

}  // namespace

void read_allowed_names(const Section& tenant_ids, TenantNameRules& names) {
  const Location* allow = tenant_ids.find("allow");
  const auto has_template = [](const Location& item) {
    return item.node.text().find("{{") != std::string::npos;
  };
  if (allow == nullptr || !allow->is(yaml::NodeKind::sequence) ||
      std::ranges::none_of(read_list(*allow), has_template))
    return tenant_ids.read_restriction("allow", "allows every name", names.allow, read_name_globs,
                                       NameOf::tenant);
  for (const Location& item : read_list(*allow)) {
    names.allow_by_namespace.push_back(read_name_template(item));
    names.allow.push_back(with_namespace(names.allow_by_namespace.back(), "*"));
  }
  names.wildcard = WildcardTenant::forbidden;
  warn_of_shared_tenants(*allow, names.allow_by_namespace);
}

}  // namespace tempo_admission::policy
