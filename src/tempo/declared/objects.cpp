#include "tempo_admission/tempo/declared_objects.hpp"

#include <cstddef>
#include <deque>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tempo/declared/checks.hpp"
#include "tempo/declared/report.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/declared_tenants.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::tempo {
namespace {

// Returns true for an error that makes the declaration unusable. The three codes listed here are
// exempt: they report something that the administrator forbids, but the declaration is still valid.
template <class Finding>
bool invalidates_declaration(const Finding& finding) {
  return finding.severity == Severity::error && finding.code != code::declared_admin_scope.code &&
         finding.code != code::declared_wildcard_realm.code &&
         finding.code != code::declared_secret_in_clear.code;
}

std::string text_or_empty(const std::optional<LocatedText>& scalar) {
  return std::string(scalar ? scalar->text : "");
}

// If a name is declared twice, the object is active only if both declarations are.
template <class Declared, class Objects>
bool is_declared_active(const Declared& declared, const Objects& earlier_objects) {
  const auto duplicate = earlier_objects.find(text_or_empty(declared.name));
  return text_or_empty(declared.status) != "inactive" &&
         (duplicate == earlier_objects.end() || duplicate->second.is_active);
}

std::set<std::string> to_string_set(const std::vector<LocatedText>& scalars) {
  std::set<std::string> texts;
  for (const auto& scalar : scalars) texts.emplace(scalar.text);
  return texts;
}

}  // namespace

DeclaredObjects objects_in(const Declaration& declaration) {
  DeclaredObjects objects;
  for (const auto& tenant : declaration.tenants)
    objects.tenants[text_or_empty(tenant.name)] = {
        .display_name = text_or_empty(tenant.display_name),
        .is_active = is_declared_active(tenant, objects.tenants),
        .cluster = text_or_empty(tenant.cluster),
        .secret_namespace = text_or_empty(tenant.secret_namespace)};
  for (const auto& policy : declaration.access_policies) {
    auto& added = objects.access_policies[text_or_empty(policy.name)];
    added = {.display_name = text_or_empty(policy.display_name),
             .is_active = is_declared_active(policy, objects.access_policies),
             .realms = {},
             .scopes = to_string_set(policy.scopes)};
    for (const auto& realm : policy.realms)
      added.realms.push_back({.tenant = text_or_empty(realm.tenant),
                              .cluster = text_or_empty(realm.cluster),
                              .selectors = to_string_set(realm.selectors)});
  }
  for (const auto& token : declaration.tokens)
    objects.tokens[text_or_empty(token.name)] = {
        .display_name = text_or_empty(token.display_name),
        .is_active = is_declared_active(token, objects.tokens),
        .access_policy = text_or_empty(token.access_policy),
        .expiration = text_or_empty(token.expiration),
        .secret_namespace = text_or_empty(token.secret_namespace),
        .generation = token.generation,
        .old_value_until = text_or_empty(token.old_value_until)};
  return objects;
}

Result<DeclaredObjects> read_declared_objects(const std::vector<DeclaredTenantsPart>& parts,
                                              const yaml::Limits& limits,
                                              std::string_view backend) {
  DeclaredTenantsSettings settings;
  settings.backend = backend;
  settings.yaml = limits;
  const auto judgement = judge_declared_tenants(parts, settings);
  const auto refusal = [](std::string_view code, const std::string& suffix) {
    return failure("the declaration has the error " + std::string(code) +
                   ", which must be fixed even if the policy accepts it" + suffix);
  };
  for (const auto& finding : judgement.diagnostics)
    if (invalidates_declaration(finding)) return refusal(finding.code, ": " + finding.message);
  for (const auto& finding : judgement.unlisted)
    if (invalidates_declaration(finding)) return refusal(finding.code, "");
  return judgement.written;
}

DeclaredObjects read_written_objects(const std::vector<DeclaredTenantsPart>& parts,
                                     const yaml::Limits& limits) {
  DeclaredReport unused(parts, 0);
  std::deque<yaml::Document> documents;
  Declaration declaration;
  for (std::size_t part = 0; part < parts.size(); ++part) {
    auto document = yaml::read(parts[part].text, limits);
    if (!document) continue;
    read_declared(documents.emplace_back(*std::move(document)), part, unused, declaration);
  }
  return objects_in(declaration);
}

}  // namespace tempo_admission::tempo
