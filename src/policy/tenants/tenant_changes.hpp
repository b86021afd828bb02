// How an update changes the tenants of a file. Knows nothing of what is allowed.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/tempo/overrides.hpp"

namespace tempo_admission::policy {

// One tenant before and after; null if it does not exist there, never both. Does not own them.
struct TenantPair {
  const tempo::Tenant* before = nullptr;
  const tempo::Tenant* after = nullptr;
};

// What a request does to the tenants of one file.
struct FileDiff {
  // What happens to a stored file whose tenants are unknown, because a limit stopped the reading.
  enum class Unread : std::uint8_t { none, replaced, removed };

  std::string key;
  bool needs_changer = false;  // the request writes or removes a file that may hold tenants
  Unread unread = Unread::none;
  std::vector<TenantPair> pairs = {};  // added, kept and removed tenants
  bool hides_tenants = false;          // ${NAME} may provide those that seem to be removed
  std::vector<TenantPair> moved = {};  // `before` is in another file of the rule
  const tempo::Tenant* stored_wildcard = nullptr;
  // Tenants that had no entry in any file of the rule, and so got that of the wildcard.
  std::vector<const tempo::Tenant*> first_entries = {};
  std::vector<std::string> removed = {};  // names
  bool removes_all = false;               // none of the stored tenants remains
  // For the audit record; empty if another rule has compared the same files.
  std::vector<TenantChange> changes = {};
  bool lacks_changes = false;  // one of the files is broken, or the budget has run out
};

// The tenants of one file by name; the first one if a name is duplicated. Views `tenants`.
using TenantsByName = std::map<std::string_view, const tempo::Tenant*>;
[[nodiscard]] TenantsByName by_name(const std::vector<tempo::Tenant>& tenants);

// In the order of the new file, then removed tenants in the order of the old one.
[[nodiscard]] std::vector<TenantPair> pair_tenants(const std::vector<tempo::Tenant>& before,
                                                   const std::vector<tempo::Tenant>& after);

// How the compared fields hold strings that a user has chosen. The reader of a tempo.yaml redacts
// them, and the reader of the overrides does not.
enum class FreeText : std::uint8_t { as_written, already_redacted };

// Free text and credentials appear as "<redacted>". An added tenant shares its entry with
// `new_file`, so that only a reader of its values pays for them.
[[nodiscard]] std::vector<TenantChange> changes_between(const std::vector<TenantPair>& pairs,
                                                        const tempo::SharedJudgement& new_file = {},
                                                        FreeText free_text = FreeText::as_written);

// A tenant that was added or removed.
[[nodiscard]] TenantChange whole_change(TenantChange::What what, const std::string& tenant);

// Returns true if both mean the same to every rule, however they are written.
[[nodiscard]] bool has_same_fields(const tempo::Tenant& before, const tempo::Tenant& after);
// The same for only what is not known of them: variables, and fields that were not read. Named
// mistakes that `after` has removed do not count.
[[nodiscard]] bool has_same_unknowns(const tempo::Tenant& before, const tempo::Tenant& after);
// Returns true if both are written alike, comments below them aside. An alias can change the
// meaning of unchanged YAML.
[[nodiscard]] bool is_same_block(const tempo::Tenant& before, const tempo::Tenant& after);

}  // namespace tempo_admission::policy
