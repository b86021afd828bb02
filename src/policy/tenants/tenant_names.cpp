#include "policy/tenants/tenant_names.hpp"

#include <algorithm>

#include "policy/verdict/tenant_findings.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::string_view wildcard = "*";

struct Charset {
  std::string_view characters;
  std::string_view words;
};

Charset charset_of(NameCharset charset) {
  switch (charset) {
    case NameCharset::any:
      break;
    case NameCharset::tempo:  // dskit tenant.ValidTenantID
      return {"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789!-_.*'()",
              "A-Z a-z 0-9 ! - _ . * ' ( )"};
    case NameCharset::admin_api:  // Grafana Enterprise admin API v3
      return {"abcdefghijklmnopqrstuvwxyz0123456789-_", "a-z 0-9 - _"};
    case NameCharset::dns_label:  // has_dns_label_form()
      return {{}, "a-z 0-9 -, with a letter or digit at both ends"};
  }
  return {};
}

bool fits_charset(NameCharset charset, std::string_view name) {
  if (charset == NameCharset::any) return true;
  if (charset == NameCharset::dns_label) return has_dns_label_form(name);
  return name.find_first_not_of(charset_of(charset).characters) == name.npos;
}

std::string why_not_allowed(const TenantNameRules& rules, const Globs& allowed) {
  constexpr std::size_t max_named = 3;
  if (rules.allow_by_namespace.empty()) return "is not on the policy's list of allowed tenants";
  return "is not allowed in this namespace, where the policy allows only " +
         first_few(allowed, max_named);
}

void check_name(const TenantNameRules& rules, const Globs& allowed, const TenantName& tenant,
                Diagnostics& out) {
  const auto name = tenant.name;
  const auto note = [&](const FindingInfo& info, const std::string& what) {
    out.push_back(tenant_fault(info, "the name " + what, std::string(name), tenant.position));
    out.back().tenant_name = name;
  };
  if (!fits_charset(rules.charset, name))
    note(code::tenants_name_charset,
         "breaks the policy, which allows only " + std::string(charset_of(rules.charset).words));
  if (name.size() < rules.min_length)
    note(code::tenants_name_length, "is shorter than the policy's minimum of " +
                                        std::to_string(rules.min_length) + " characters");
  if (rules.max_length && name.size() > *rules.max_length)
    note(code::tenants_name_length, "is longer than the policy's maximum of " +
                                        std::to_string(*rules.max_length) + " characters");
  if (rules.pattern &&
      !re2::RE2::FullMatch(re2::StringPiece(name.data(), name.size()), *rules.pattern))
    note(code::tenants_name_pattern,
         "does not match the policy's pattern " + in_quotes(rules.pattern->pattern()));
  if (std::find(rules.reserved.begin(), rules.reserved.end(), name) != rules.reserved.end())
    note(code::tenants_name_reserved, "is reserved by the policy");
  if (!allowed.empty() && !matches_any(allowed, name))
    note(code::tenants_name_not_allowed, why_not_allowed(rules, allowed));
  if (matches_any(rules.deny, name))
    note(code::tenants_name_denied, "is on the policy's list of denied tenants");
}

void check_wildcard(const TextRule& rule, const std::vector<TenantName>& tenants,
                    Diagnostics& out) {
  const auto found = std::ranges::find(tenants, wildcard, &TenantName::name);
  const bool is_there = found != tenants.end();
  if (is_there && rule.names.wildcard == WildcardTenant::forbidden)
    out.push_back(tenant_fault(code::tenants_wildcard_forbidden,
                               "the policy forbids the wildcard tenant \"*\"",
                               std::string(wildcard), found->position));
  if (!is_there && rule.names.wildcard == WildcardTenant::required)
    out.push_back(
        tenant_fault(code::tenants_wildcard_required,
                     "the policy requires the wildcard tenant \"*\", for tenants that are "
                     "not listed",
                     {}, {}));
}

}  // namespace

Globs allowed_names(const TenantNameRules& rules, std::optional<std::string_view> namespace_name) {
  if (rules.allow_by_namespace.empty() || !namespace_name) return rules.allow;
  // No namespace has a longer name, and a review that claims one must not make the globs costly.
  constexpr std::size_t max_namespace_bytes = 63;
  Globs globs;
  for (const ValueTemplate& form : rules.allow_by_namespace)
    globs.push_back(with_namespace(form, namespace_name->substr(0, max_namespace_bytes)));
  return globs;
}

void check_names(const TextRule& rule, std::optional<std::string_view> namespace_name,
                 const std::vector<TenantName>& tenants,
                 const std::function<bool(const Diagnostic&)>& note) {
  const Globs allowed = allowed_names(rule.names, namespace_name);
  Diagnostics found;
  const auto pass = [&](std::uint32_t tenant) {
    for (Diagnostic& what : found) what.tenant = tenant;
    const bool goes_on = std::ranges::all_of(found, std::cref(note));
    found.clear();
    return goes_on;
  };
  if (rule.format == TextFormat::overrides) check_wildcard(rule, tenants, found);
  const auto entry =
      found.empty() ? tenants.end() : std::ranges::find(tenants, wildcard, &TenantName::name);
  if (!pass(entry == tenants.end() ? no_tenant
                                   : static_cast<std::uint32_t>(entry - tenants.begin())))
    return;
  for (std::size_t i = 0; i < tenants.size(); ++i) {
    if (tenants[i].name != wildcard) check_name(rule.names, allowed, tenants[i], found);
    if (!pass(static_cast<std::uint32_t>(i))) return;
  }
  if (rule.max_tenants && tenants.size() > *rule.max_tenants) {
    const auto& first_over = tenants[*rule.max_tenants];
    found.push_back(tenant_fault(code::tenants_too_many,
                                 "the file has " + counted(tenants.size(), "tenant") +
                                     ", but the policy allows at most " +
                                     std::to_string(*rule.max_tenants),
                                 {}, first_over.position));
    found.back().offending_value = std::to_string(tenants.size());
  }
  pass(no_tenant);
}

std::uint64_t steps_for_names(const TextRule& rule, std::optional<std::string_view> namespace_name,
                              const std::vector<TenantName>& tenants) {
  // Instructions, measured with callgrind, rounded up.
  constexpr std::uint64_t for_name = 150;
  constexpr std::uint64_t for_pattern = 600;
  constexpr std::uint64_t for_byte = 60;  // the charset and the pattern
  constexpr std::uint64_t for_entry = 60;
  const auto& names = rule.names;
  const auto allow = cost_of(allowed_names(names, namespace_name));
  const auto deny = cost_of(names.deny);
  std::uint64_t bytes = 0;
  for (const auto& tenant : tenants) bytes += tenant.name.size();
  const auto for_one = for_name + (names.pattern ? for_pattern : 0) +
                       names.reserved.size() * for_entry + allow.for_text + deny.for_text;
  const bool reads_bytes = names.pattern || names.charset != NameCharset::any;
  return steps_of(tenants.size() * for_one +
                  bytes * ((reads_bytes ? for_byte : 0) + allow.for_byte + deny.for_byte));
}

}  // namespace tempo_admission::policy
