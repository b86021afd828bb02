// These functions turn the causes of lost traces into findings, for the webhook and every command.
// A confirmation is an entry of the suppressions that lets an intended loss pass.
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

// The context says where and when a change is made.
struct ChangeContext {
  std::string_view namespace_name;  // If this is empty, a confirmation for any namespace counts.
  std::string_view writer;          // This chart or kind of resource generates the files.
  std::optional<std::chrono::sys_seconds> now;
  bool has_secret = false;  // A Secret may hold the settings, so no tenant or duration is shown.
  // This identifies what the request writes. An entry with it confirms a loss whose values must not
  // be shown.
  std::string digest_of_write = {};
  std::string_view neighbour = {};  // This names the ConfigMap with Tempo's other file.
  Write write = Write::stored;
  std::string_view config_map = {};  // This names the updated ConfigMap, if there is one.
  std::string_view release = {};     // This is the object's Helm release, if it is known.
  // If this is false, any tenant may be among those that a cause does not name.
  bool sees_all_entries = true;
};

// The findings have the policy's mode for losses, and no rule or key yet.
[[nodiscard]] std::vector<Loss> losses_of(const Model& model, const ChangeContext& context,
                                          std::vector<LossCause> causes);

inline constexpr std::string_view new_file_is_refused = "Tempo does not load the new file as it is";

// Call this if Tempo does not load the new file, which therefore loses nothing yet. It marks the
// causes as uncertain, unless the policy refuses losses. Such a policy must refuse them now: the
// update that repairs the file will be compared with the broken file, and show no loss.
void downgrade_if_losses_only_warn(std::vector<LossCause>& causes, const Model& model);

}  // namespace tempo_admission::policy
