// The operator's policy, compiled by load_policy(). Immutable: threads may share one, and copies
// are cheap. Knows nothing of files, clocks or HTTP.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tempo_admission::policy {

// What a rule may do to a request. Ordered, so that a ceiling can lower every mode above it. off:
// the rule is ignored. audit: the request is allowed unchanged; only log, metrics and audit
// annotations show the result. warn: as audit, and the caller sees a warning. enforce: the request
// is patched or denied.
enum class Mode : std::uint8_t { off, audit, warn, enforce };
inline constexpr std::size_t mode_count = 4;

[[nodiscard]] std::string_view to_string(Mode mode);  // "enforce"
// The mode, lowered to the ceiling if it is above it.
[[nodiscard]] constexpr Mode under_ceiling(Mode mode, Mode ceiling) {
  return mode < ceiling ? mode : ceiling;
}

struct Model;  // every compiled rule; src/policy/model/model.hpp

// A handle; copies share the compiled rules.
class Policy {
 public:
  explicit Policy(std::shared_ptr<const Model> model) : model_(std::move(model)) {}
  [[nodiscard]] const Model& model() const { return *model_; }

  struct RuleName {
    std::string name;
    Mode mode = Mode::off;          // under the ceiling
    std::string_view section = {};  // of the policy file: "services"
  };
  // Every rule in policy order, indexed by RuleHit::rule; also the closed set of values for the
  // "rule" label of metrics.
  [[nodiscard]] const std::vector<RuleName>& rules() const;

 private:
  std::shared_ptr<const Model> model_;
};

}  // namespace tempo_admission::policy
