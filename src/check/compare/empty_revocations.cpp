#include "check/compare/empty_revocations.hpp"

#include <algorithm>
#include <chrono>
#include <string>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/comparison.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/tempo/access_changes.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::check {
namespace {

// Returns whether values that could not be read may declare further entries.
bool may_have_unknown_entries(const ResolvedInstallation* declaration) {
  return std::ranges::any_of(declaration->setup.gaps, [](const Gap& gap) {
    return gap.kind != GapKind::file && gap.only_value.empty();
  });
}

void add_entries_of(const std::vector<ResolvedInstallation>& declarations,
                    tempo::DeclaredObjects& known) {
  for (const ResolvedInstallation& declaration : declarations) {
    tempo::DeclaredObjects objects = declared_objects(&declaration);
    known.tenants.merge(objects.tenants);
    known.access_policies.merge(objects.access_policies);
    known.tokens.merge(objects.tokens);
  }
}

Diagnostic empty_revocation_diagnostic(const std::string& kind, const std::string& name) {
  return diagnostic(code::values_not_rendered, {},
                    "the " + kind + ' ' +
                        (tempo::may_repeat(name) ? in_quotes(name) : "<redacted>") +
                        " was not declared before, so setting it to inactive revokes nothing",
                    "correct its name, or delete the entry; for a tenant with only one token, use "
                    "the lists tenants, access_policies and tokens");
}

}  // namespace

Diagnostics find_empty_revocations(const InstallationPair& pair,
                                   const std::vector<ResolvedInstallation>& base,
                                   std::chrono::sys_seconds now) {
  if (may_have_unknown_entries(pair.before) || may_have_unknown_entries(pair.after)) return {};
  tempo::DeclaredObjects before = declared_objects(pair.before);
  const tempo::DeclaredObjects after = declared_objects(pair.after);
  // A declaration for the gateway has a tenant, unless it is unreadable.
  if (before.tenants.empty() || tempo::ends_gateway_access(before, after, now)) return {};
  const auto find_unknown_entries = [&] {
    Diagnostics diagnostics;
    const auto compare_entries = [&](const char* kind, const auto& known, const auto& entries) {
      for (const auto& [name, entry] : entries)
        if (!entry.is_active && !known.contains(name))
          diagnostics.push_back(empty_revocation_diagnostic(kind, name));
    };
    compare_entries("tenant", before.tenants, after.tenants);
    compare_entries("access policy", before.access_policies, after.access_policies);
    compare_entries("token", before.tokens, after.tokens);
    return diagnostics;
  };
  // A values file that no release refers to may be merged with another that declares the entry.
  if (pair.after->installation.tool == discovery::Tool::values && !find_unknown_entries().empty())
    add_entries_of(base, before);
  return find_unknown_entries();
}

}  // namespace tempo_admission::check
