// What a policy lets pass on purpose, in words for the reader of a report.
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
  std::string until = {};  // the last day, or empty
};

// A group is named as "group NAME".
[[nodiscard]] std::vector<std::string> exempt_users(const Policy& policy);

// The suppressions that have turned off some finding. Borrows the policy.
class UsedSuppressions {
 public:
  UsedSuppressions(const Policy& policy, std::optional<std::chrono::sys_seconds> now)
      : model_(policy.model()), now_(now) {}

  void add(const Diagnostic& suppressed, std::string_view reason, std::string_view namespace_name);
  // For suppressed findings that were only counted: any suppression of the namespace may have them.
  void add_unlisted(std::string_view namespace_name);
  // In policy order.
  [[nodiscard]] std::vector<PolicyException> exceptions() const;

 private:
  [[nodiscard]] bool holds_in(std::size_t index, std::string_view namespace_name) const;

  const Model& model_;
  std::optional<std::chrono::sys_seconds> now_;
  std::set<std::size_t> indexes_;
};

}  // namespace tempo_admission::policy
