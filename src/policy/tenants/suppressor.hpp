// Findings that the policy has turned off.
#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

#include "policy/model/model.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/tempo/overrides.hpp"

namespace tempo_admission::policy {

// Collects findings that the policy has turned off. Borrows the model and the name.
class Suppressor {
 public:
  Suppressor(const Model& model, std::optional<std::chrono::sys_seconds> now,
             std::string_view namespace_name = {})
      : model_(model), now_(now), namespace_name_(namespace_name) {}

  // Takes the finding if it is turned off; never one that stops Tempo.
  [[nodiscard]] bool takes(const Finding& finding);
  // The same for the finding of a limit that goes by another path than the field at fault.
  [[nodiscard]] bool takes(const Finding& finding, std::string_view limit);
  // The same for a finding without a description, which is only counted.
  [[nodiscard]] bool takes(const tempo::UnlistedFinding& finding, std::string_view tenant);

  // Whether takes() would take the finding.
  [[nodiscard]] bool suppresses(const Diagnostic& what) const {
    return find_suppression(model_.suppressions, what.code, concern_of(what, namespace_name_),
                            now_) != nullptr;
  }
  // Adds what was taken to the decision; call it once.
  void hand_over(Decision& decision);

 private:
  const Model& model_;
  std::optional<std::chrono::sys_seconds> now_;
  std::string_view namespace_name_;
  std::vector<SuppressedFinding> taken_;
  std::size_t count_ = 0;
};

}  // namespace tempo_admission::policy
