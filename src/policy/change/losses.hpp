// The one rule about lost traces, for every command: turns causes into findings.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>
#include "policy/change/loss_causes.hpp"
#include "policy/model/model.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/loss.hpp"

namespace tempo_admission::policy {

// Where and when a change is made.
struct ChangeContext {
  std::string_view namespace_name;  // empty: not known, so a confirmation for any one counts
  std::string_view writer;          // as in a Change
  std::optional<std::chrono::sys_seconds> now;
  bool has_secret = false;  // the settings may come from one, so no tenant or duration is shown
  // Names what the request writes. An entry with it confirms a loss whose values must not be shown.
  std::string digest_of_write = {};
  std::string_view neighbour = {};  // the name of that ConfigMap
  Write write = Write::stored;
  std::string_view config_map = {};  // whose update is reviewed; empty for any other change
  std::string_view release = {};     // to which the reviewed object belongs; empty: not known
  bool sees_all_entries = true;  // false: any tenant may be among those that a cause does not name
};

// The findings have the policy's mode for losses, and no rule or key yet.
[[nodiscard]] std::vector<Loss> losses_of(const Model& model, const ChangeContext& context,
                                          std::vector<LossCause> causes);

inline constexpr std::string_view new_file_is_refused = "Tempo does not load the new file as it is";

// Unless the policy refuses losses, those in a file that Tempo does not load are only possible
// ones. A policy that does must refuse them now, because the update that corrects the file shows no
// loss.
void downgrade_if_losses_only_warn(std::vector<LossCause>& causes, const Model& model);

}  // namespace tempo_admission::policy
