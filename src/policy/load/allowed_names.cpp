// Reads `tenantIds.allow`, the globs that a tenant's name must match. A glob may be a template,
// such as "{{ namespace }}_*", which gives each namespace its own set of tenants. Warns if the
// templates let two namespaces write the same tenant.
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

// Reads one glob of the list. `item` is its YAML node, at which mistakes are reported. The only
// variable that a glob may use is {{ namespace }}.
ValueTemplate read_name_template(const Location& item) {
  using enum ValueTemplate::Piece::Kind;
  const auto glob_text = read_string(item);
  if (!glob_text) return ValueTemplate();
  auto parsed = parse_template(*glob_text);
  const auto is_supported = [](const ValueTemplate::Piece& piece) {
    return piece.kind == text || piece.kind == namespace_name;
  };
  if (!parsed || !std::ranges::all_of(parsed->pieces, is_supported)) {
    item.error(code::policy_bad_template,
               parsed ? "a tenant's name may have only {{ namespace }}" : parsed.error().message);
    return ValueTemplate();
  }
  const std::string problem =
      glob_text->empty() ? "must not be empty" : glob_fault(with_namespace(*parsed, "*"));
  if (!problem.empty()) item.bad_value(problem);
  const bool is_plain_glob = parsed->literal().has_value();
  if (is_plain_glob) warn_if_unmatchable(item, NameOf::tenant);
  return *std::move(parsed);
}

// Returns one tenant name that the template allows in this namespace.
std::string make_example_tenant_name(const ValueTemplate& name_template,
                                     const std::string& namespace_name) {
  std::string name;
  for (const char c : with_namespace(name_template, namespace_name))
    name += c == '*' ? "shop" : std::string(1, c == '?' ? 'x' : c);
  return name.substr(0, max_tenant_bytes);
}

// Looks for a second namespace, other than `owner`, that may also write this tenant under
// `name_template`. The template puts the namespace into the tenant's name, so each substring of
// that name is tried as a namespace.
std::optional<std::string> find_other_namespace_allowing_tenant(
    const std::string& tenant, const std::string& owner, const ValueTemplate& name_template) {
  for (std::size_t size = tenant.size(); size > 0; --size)
    for (std::size_t start = 0; start + size <= tenant.size(); ++start) {
      std::string candidate = tenant.substr(start, size);
      if (candidate != owner && has_dns_label_form(candidate) &&
          matches_glob(with_namespace(name_template, candidate), tenant))
        return candidate;
    }
  return std::nullopt;
}

struct SharedTenant {
  std::string name;
  std::string owner;
  std::string other_owner;
};

// Looks for a tenant that `name_template` assigns to one namespace, and `other_template` to
// another. For example, two namespaces own the tenant "team-web-dev":
//
//   "web-dev"   by the template "team-{{ namespace }}"
//   "team-web"  by the template "{{ namespace }}-dev"
std::optional<SharedTenant> find_tenant_allowed_in_two_namespaces(
    const ValueTemplate& name_template, const ValueTemplate& other_template) {
  // A glob without {{ namespace }} does not assign its tenants to a particular namespace.
  if (other_template.literal()) return std::nullopt;
  // Instead of trying all namespaces, tries two samples as the first owner: "web", and a name that
  // itself matches `other_template`, such as "web-dev" for "{{ namespace }}-dev".
  for (const std::string& owner :
       {std::string("web"), make_example_tenant_name(other_template, "web")}) {
    if (!has_dns_label_form(owner)) continue;
    const std::string tenant = make_example_tenant_name(name_template, owner);
    if (const auto other_namespace =
            find_other_namespace_allowing_tenant(tenant, owner, other_template))
      return SharedTenant{.name = tenant, .owner = owner, .other_owner = *other_namespace};
  }
  return std::nullopt;
}

// Warns of the first tenant that two namespaces share. Every pair of templates is compared, so the
// number of templates is capped.
void warn_if_namespaces_share_a_tenant(const Location& allow,
                                       std::span<const ValueTemplate> templates) {
  constexpr std::size_t max_compared_templates = 10;
  templates = templates.first(std::min(templates.size(), max_compared_templates));
  for (const ValueTemplate& name_template : templates)
    for (const ValueTemplate& other_template : templates)
      if (const auto shared = find_tenant_allowed_in_two_namespaces(name_template, other_template))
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
  // A list without templates is read as plain globs, which apply in every namespace.
  const auto has_template = [](const Location& item) {
    return item.node.text().find("{{") != std::string::npos;
  };
  const bool is_sequence = allow != nullptr && allow->is(yaml::NodeKind::sequence);
  if (!is_sequence || std::ranges::none_of(read_list(*allow), has_template))
    return tenant_ids.read_restriction("allow", "allows every name", names.allow, read_name_globs,
                                       NameOf::tenant);
  // Each template is stored twice: unchanged in `allow_by_namespace`, and in `allow` as a plain
  // glob in which "*" replaces {{ namespace }}.
  for (const Location& item : read_list(*allow)) {
    names.allow_by_namespace.push_back(read_name_template(item));
    names.allow.push_back(with_namespace(names.allow_by_namespace.back(), "*"));
  }
  // Tempo applies the wildcard tenant "*" to unlisted tenants of all namespaces, so no single
  // namespace may configure it.
  names.wildcard = WildcardTenant::forbidden;
  warn_if_namespaces_share_a_tenant(*allow, names.allow_by_namespace);
}

}  // namespace tempo_admission::policy
