// The one rule about lost traces, for every command: turns causes into findings.
#pragma once

#include <chrono>
#include <optional>
#include <string_view>
#include <vector>
#include "policy/change/loss_causes.hpp"
#include "policy/model/model.hpp"
#include "tempo_admission/policy/loss.hpp"

namespace tempo_admission::policy {

// Where and when a change is made.
struct ChangeContext {
  std::string_view namespace_name;  // empty: not known, so a confirmation for any one counts
  std::string_view writer;          // as in a Change
  std::optional<std::chrono::sys_seconds> now;
  bool has_secret = false;  // the settings may come from one, so no tenant or duration is shown
};

// The findings have the policy's mode for losses, and no rule or key yet.
[[nodiscard]] std::vector<Loss> losses_of(const Model& model, const ChangeContext& context,
                                          std::vector<LossCause> causes);

// Between the advice in a hint and the suppression that ends it.
inline constexpr const char* or_confirm = "; or confirm the change in the policy's suppressions:\n";

inline constexpr std::string_view new_file_is_refused = "Tempo does not load the new file as it is";

// Makes each certain cause one that only may happen. `why` must outlive them.
void mark_uncertain(std::vector<LossCause>& causes, std::string_view why);

}  // namespace tempo_admission::policy
