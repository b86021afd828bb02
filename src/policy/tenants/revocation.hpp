// Recognises an update that only takes access away from a declaration, which lists tenants, access
// policies and tokens. Knows nothing of who may make the update.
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

// Holds the texts of a declaration, and the result of checking them.
struct JudgedDeclaration {
  std::vector<tempo::DeclaredTenantsPart> parts;
  const tempo::DeclaredTenantsJudgement& judgement;
};

// Tells which findings such an update inherits from the stored declaration. It borrows the texts
// and judgements of both declarations.
class Revocation {
 public:
  // Returns nullopt if `after` adds or extends anything, takes nothing away, or cannot be compared
  // within `limits`, which must have an effort (a budget of work).
  [[nodiscard]] static std::optional<Revocation> between(const JudgedDeclaration& before,
                                                         const JudgedDeclaration& after,
                                                         const yaml::Limits& limits);

  // Returns whether the stored declaration already had this finding of the new one. Paths are not
  // compared, because a removal shifts them.
  [[nodiscard]] bool inherits(const Diagnostic& finding) const;
  // An unlisted finding has no message, so only the numbers of findings with its code are compared.
  [[nodiscard]] bool inherits(const tempo::UnlistedFinding& finding) const;

 private:
  Revocation(const JudgedDeclaration& before, const JudgedDeclaration& after);
  [[nodiscard]] bool may_inherit_code(std::string_view finding_code) const;
  [[nodiscard]] bool is_line_stored(const Diagnostic& finding) const;

  JudgedDeclaration before_;
  JudgedDeclaration after_;
  // The new declaration has this many more findings with each code than the stored one.
  std::map<std::string_view, int> growth_by_code_;
  // Each pair has the code and the message of a finding of the stored declaration.
  std::set<std::pair<std::string_view, std::string_view>> stored_findings_;
  // If this is true, no finding about the namespace of a token's Secret is inherited.
  bool may_place_secret_anew_ = false;
};

}  // namespace tempo_admission::policy
