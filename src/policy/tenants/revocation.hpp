// A "declaration" is YAML in a ConfigMap that lists tenants, access policies and tokens. A
// "revocation" is an update of the declaration that only takes access away, for example by setting
// a leaked token to inactive.
//
// A revocation is urgent, so an old mistake elsewhere in the declaration should not block it. This
// header recognises a revocation, and distinguishes its old findings from its new findings. The
// caller lets the old findings pass.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/tempo/declared_tenants.hpp"
#include "tempo_admission/tempo/findings.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::policy {

// A declaration of tenants together with the result of checking it.
struct CheckedDeclaration {
  // Each part is the text under one key of the ConfigMap.
  std::vector<tempo::DeclaredTenantsPart> parts;
  // The findings of the check. Each has a code, which identifies the kind of mistake, and a
  // message.
  const tempo::DeclaredTenantsJudgement& judgement;
};

// An update that only takes access away. It borrows the stored and the new declaration.
class Revocation {
 public:
  // Returns nullopt if the update from `before` to `after` grants any new access, or takes none
  // away. Also returns nullopt if the comparison exceeds `limits.effort`, the request's budget of
  // work, which must not be null.
  [[nodiscard]] static std::optional<Revocation> between(const CheckedDeclaration& before,
                                                         const CheckedDeclaration& after,
                                                         const yaml::Limits& limits);

  // Takes a finding of the new declaration, and returns whether the stored declaration had it too.
  [[nodiscard]] bool inherits(const Diagnostic& finding) const;
  // Returns whether the stored declaration had this "unlisted" finding too. If a declaration has
  // very many mistakes, the later findings keep only their code. Such a finding counts as old if
  // the number of findings with its code has not grown.
  [[nodiscard]] bool inherits(const tempo::UnlistedFinding& finding) const;

 private:
  Revocation(const CheckedDeclaration& before, const CheckedDeclaration& after);
  // Returns false if the update may have added a finding with this code.
  [[nodiscard]] bool may_findings_with_code_be_preexisting(std::string_view finding_code) const;
  // Takes a finding about a credential in clear text, and returns whether the stored declaration
  // has the same credential.
  [[nodiscard]] bool is_credential_already_stored(const Diagnostic& finding) const;

  CheckedDeclaration before_;
  CheckedDeclaration after_;
  // For each code, the number of findings in the new declaration minus the number in the stored
  // one.
  std::map<std::string_view, int> growth_by_code_;
  // Each pair has the code of a stored finding, and the value or the name that it is about.
  std::set<std::pair<std::string_view, std::string_view>> stored_findings_;
  // True if the update may put a token's Secret into a new namespace, by moving the Secret or by
  // declaring a new, inactive token. The policy can forbid namespaces for these Secrets, and such a
  // finding then always counts as new.
  bool may_add_secret_to_namespace_ = false;
};

}  // namespace tempo_admission::policy
