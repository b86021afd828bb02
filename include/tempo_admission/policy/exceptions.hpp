// Describes, for reports, the exceptions that a policy makes on purpose.
#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {

struct PolicyException {
  std::string_view kind;  // "exempt user", "exempt namespace", "suppression" or "limit"
  std::string subject;
  std::string reason = {};
  std::string until = {};  // The last day on which the exception applies, or empty.
};

// Returns the users and groups that the policy exempts. A group is listed as "group NAME".
[[nodiscard]] std::vector<std::string> exempt_users(const Policy& policy);

// Tracks which of the policy's suppressions have suppressed a finding. Borrows the policy.
class UsedSuppressions {
 public:
  UsedSuppressions(const Policy& policy, std::optional<std::chrono::sys_seconds> now)
      : model_(policy.model()), now_(now) {}

  void add(const Diagnostic& suppressed, std::string_view reason, std::string_view namespace_name);
  // Marks every suppression that is active in the namespace as used. Call this if a result only
  // counts some suppressed findings, without listing them. It is then unknown which suppressions
  // matched.
  void add_unlisted(std::string_view namespace_name);
  // Returns the used suppressions, in the policy's order.
  [[nodiscard]] std::vector<PolicyException> exceptions() const;

 private:
  [[nodiscard]] bool is_active_in_namespace(std::size_t index,
                                            std::string_view namespace_name) const;

  const Model& model_;
  std::optional<std::chrono::sys_seconds> now_;
  std::set<std::size_t> indexes_;
};

}  // namespace tempo_admission::policy
