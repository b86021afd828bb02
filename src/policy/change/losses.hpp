// A change of Tempo's settings can lose stored traces, for example by a shorter retention. These
// functions turn the causes of such losses into findings. A user who intends a loss adds a
// confirmation to the policy, which lets that change pass.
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
  std::string_view writer;  // This names the chart or kind of resource that generates the files.
  std::optional<std::chrono::sys_seconds> now;
  // One of Tempo's files is in a Kubernetes Secret, so findings show no tenant or duration.
  bool has_secret = false;
  // This is a hash of what the request writes, or empty. A confirmation quotes the hash in place of
  // the changed values if those must not be shown.
  std::string digest_of_write = {};
  // If tempo.yaml and the overrides file are in two ConfigMaps, this names the ConfigMap that the
  // request does not write.
  std::string_view neighbour = {};
  Write write = Write::stored;  // This says whether the request is stored or is only a dry run.
  std::string_view config_map = {};  // This names the updated ConfigMap, if there is one.
  std::string_view release = {};     // This is the object's Helm release, if it is known.
  // The overrides file was read, so it is known which tenants have an entry of their own in it.
  bool sees_all_entries = true;
};

// Returns one Loss, which is a finding and its place, for each group of similar causes. Certain
// losses come first. The caller fills in each finding's rule name and ConfigMap key.
[[nodiscard]] std::vector<Loss> losses_of(const Model& model, const ChangeContext& context,
                                          std::vector<LossCause> causes);

// Messages give this as the reason why a loss is uncertain.
inline constexpr std::string_view new_file_is_refused = "Tempo does not load the new file as it is";

// Call this if Tempo refuses the new file, which therefore loses nothing yet. If the policy only
// warns of losses, the causes are marked as uncertain. If the policy refuses losses, the causes
// stay certain, because this is the last chance to refuse: the update that repairs the file will be
// compared with the broken file, and show no loss.
void downgrade_if_losses_only_warn(std::vector<LossCause>& causes, const Model& model);

}  // namespace tempo_admission::policy
