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

// These errors say what the operator does not allow, and the declaration still has a meaning.
template <class Finding>
bool leaves_meaning_unclear(const Finding& finding) {
  return finding.severity == Severity::error && finding.code != code::declared_admin_scope.code &&
         finding.code != code::declared_wildcard_realm.code &&
         finding.code != code::declared_secret_in_clear.code;
}

std::string text_or_empty(const std::optional<LocatedText>& written) {
  return std::string(written ? written->text : "");
}

template <class Written, class Objects>
bool means_active(const Written& written, const Objects& earlier) {
  const auto same = earlier.find(text_or_empty(written.name));
  return text_or_empty(written.status) != "inactive" &&
         (same == earlier.end() || same->second.is_active);
}

std::set<std::string> set_of_texts(const std::vector<LocatedText>& written) {
  std::set<std::string> texts;
  for (const auto& each : written) texts.emplace(each.text);
  return texts;
}

}  // namespace

DeclaredObjects objects_in(const Declaration& declaration) {
  DeclaredObjects objects;
  for (const auto& tenant : declaration.tenants)
    objects.tenants[text_or_empty(tenant.name)] = {
        .display_name = text_or_empty(tenant.display_name),
        .is_active = means_active(tenant, objects.tenants),
        .cluster = text_or_empty(tenant.cluster),
        .secret_namespace = text_or_empty(tenant.secret_namespace)};
  for (const auto& policy : declaration.access_policies) {
    auto& added = objects.access_policies[text_or_empty(policy.name)];
    added = {.display_name = text_or_empty(policy.display_name),
             .is_active = means_active(policy, objects.access_policies),
             .realms = {},
             .scopes = set_of_texts(policy.scopes)};
    for (const auto& realm : policy.realms)
      added.realms.push_back({.tenant = text_or_empty(realm.tenant),
                              .cluster = text_or_empty(realm.cluster),
                              .selectors = set_of_texts(realm.selectors)});
  }
  for (const auto& token : declaration.tokens)
    objects.tokens[text_or_empty(token.name)] = {
        .display_name = text_or_empty(token.display_name),
        .is_active = means_active(token, objects.tokens),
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
  const auto refusal = [](std::string_view code, const std::string& more) {
    return failure("the declaration has the error " + std::string(code) +
                   ", which must be fixed even if the policy accepts it" + more);
  };
  for (const auto& finding : judgement.diagnostics)
    if (leaves_meaning_unclear(finding)) return refusal(finding.code, ": " + finding.message);
  for (const auto& finding : judgement.unlisted)
    if (leaves_meaning_unclear(finding)) return refusal(finding.code, "");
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
