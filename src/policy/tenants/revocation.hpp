// Recognises an update of declared tenants that only takes access away, and the errors that it
// inherits. Knows nothing of who may make the update.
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

struct JudgedDeclaration {
  std::vector<tempo::DeclaredTenantsPart> parts;
  const tempo::DeclaredTenantsJudgement& judgement;
};

// Borrows the texts and judgements of both declarations.
class Revocation {
 public:
  // Returns nullopt if `after` adds or extends anything, takes nothing away, or cannot be compared
  // within `limits`, which must have an effort.
  [[nodiscard]] static std::optional<Revocation> between(const JudgedDeclaration& before,
                                                         const JudgedDeclaration& after,
                                                         const yaml::Limits& limits);

  // Each takes a finding of the new declaration. Paths say nothing, because a removal shifts them.
  [[nodiscard]] bool inherits(const Diagnostic& finding) const;
  [[nodiscard]] bool inherits(const tempo::UnlistedFinding& finding) const;

 private:
  Revocation(const JudgedDeclaration& before, const JudgedDeclaration& after);
  [[nodiscard]] bool has_not_grown(std::string_view code) const;
  [[nodiscard]] bool is_line_stored(const Diagnostic& finding) const;

  JudgedDeclaration before_;
  JudgedDeclaration after_;
  std::map<std::string_view, int> growth_;  // of the number of findings, by code
  std::set<std::pair<std::string_view, std::string_view>> stored_;  // codes and messages
};

}  // namespace tempo_admission::policy
