// Distinguishes existing findings from new ones, so that a change elsewhere in the file is not
// denied for existing findings.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <unordered_map>
#include <utility>
#include <vector>

#include "policy/tenants/tenant_changes.hpp"
#include "tempo_admission/tempo/overrides.hpp"

namespace tempo_admission::policy {

struct RatchetView {
  bool is_on = true;  // enabled by the policy, and there is a stored file
  bool is_same_text = false;
  bool is_same_version = false;
  const tempo::OverridesJudgement& before;  // of the stored file, for its own version
  const tempo::OverridesJudgement& after;
  std::vector<std::string_view> new_fields =
      {};                           // that have a limit, and that the stored file's Tempo lacks
  bool edits_every_tenant = false;  // see Terms
};

// A finding that makes Tempo reject the file or crash is old only if the key's value is unchanged;
// any other, if its tenant is unchanged: what a rule finds, if the tenant's fields are, however
// they are written. Too many tenants are old if they do not get more, and any other finding about
// the whole file if the stored one has it. If the Tempo version changed,
// it must also have been a finding before. The judgements in the view must outlive this.
class Ratchet {
 public:
  explicit Ratchet(const RatchetView& view);
  // `tenant` is the tenant in the new file that the finding belongs to; null if it concerns the
  // whole file. It is never derived from the path, because a tenant's name can imitate another
  // tenant's path.
  [[nodiscard]] bool is_old(const Diagnostic& fault, const tempo::Tenant* tenant) const;
  // The same for a finding that the stored object is known to have had.
  [[nodiscard]] bool tolerates_again(const Diagnostic& fault) const;
  // The same for a finding without a description; it has no path, so it counts as new if the
  // version changed.
  [[nodiscard]] bool is_old(const tempo::UnlistedFinding& finding) const;
  // An edit of a tenant must correct its errors, but it does not cause the warnings that it keeps.
  [[nodiscard]] bool was_warned_of(const Diagnostic& warning, const tempo::Tenant* tenant) const;

 private:
  // Holds the stored tenant, and the finding's code, path and offending value.
  using FindingInTenant =
      std::tuple<const tempo::Tenant*, std::string_view, std::string_view, std::string_view>;
  enum Sameness : unsigned char { different, same_fields, same_text };
  [[nodiscard]] bool is_caused_by_version(const Diagnostic& fault,
                                          const tempo::Tenant* tenant) const;
  [[nodiscard]] bool was_in_stored_file(const Diagnostic& fault) const;
  [[nodiscard]] Sameness sameness_of(const tempo::Tenant* after) const;
  // Returns null if the stored file lacks the tenant, or has the same text as the new file.
  [[nodiscard]] const tempo::Tenant* stored_tenant(std::string_view name) const;

  RatchetView view_;
  // This index is built on first use, because most files have no finding.
  mutable std::optional<TenantsByName> stored_tenants_;
  std::set<std::pair<std::string_view, std::string_view>> old_faults_;  // code and path
  std::set<FindingInTenant> stored_findings_;
  mutable std::unordered_map<const tempo::Tenant*, Sameness> compared_;
};

}  // namespace tempo_admission::policy
