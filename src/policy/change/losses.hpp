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
#include "policy/change/removal_digests.hpp"
#include "policy/model/model.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/loss.hpp"

namespace tempo_admission::policy {

// Describes where and when a change is made. This decides which confirmations apply, and how
// findings are worded.
struct ChangeContext {
  std::string_view namespace_name;  // If empty, confirmations for any namespace apply.
  // The Helm chart or the kind of custom resource that generates Tempo's files.
  std::string_view writer;
  std::optional<std::chrono::sys_seconds> now;  // Confirmations expire by this clock.
  // One of Tempo's files is in a Kubernetes Secret, so findings show no tenant or duration.
  bool has_secret = false;
  // A confirmation normally quotes the changed values. If the values must not be shown, it quotes
  // this hash of the written files instead. The hash may be empty.
  std::string digest_of_write = {};
  // This hash also covers the stored files, so it confirms nothing once those have changed.
  std::string digest_of_update = {};
  // The name of the ConfigMap with Tempo's other file, if tempo.yaml and the overrides file are in
  // two ConfigMaps.
  std::string_view neighbour = {};
  const char* neighbour_setting = "";  // The user can change that name here.
  Write write = Write::stored;         // Distinguishes a real write from a dry run.
  std::string_view config_map = {};    // The name of the updated ConfigMap, if there is one.
  std::string_view release = {};       // The object's Helm release, if it is known.
  // The overrides file was read, so it is known which tenants have an entry in that file.
  bool was_overrides_file_read = true;
  // Computes the digests that confirm the removal of tenants. It is null unless the request writes
  // the overrides file without tempo.yaml.
  RemovalDigests* removals = nullptr;
  // True if the old tenant entries were fetched from the cluster. That happens for a preflight
  // copy, a trial ConfigMap that is compared with the real ConfigMap before an upgrade.
  bool has_fetched_entries = false;
  UnreadFile unread_file = UnreadFile::none;
};

// Groups similar causes, and returns one Loss for each group. A Loss is a finding with its position
// in a file. Certain losses come before uncertain losses. The caller must fill in each finding's
// rule name and ConfigMap key.
[[nodiscard]] std::vector<Loss> build_loss_findings(const Model& model,
                                                    const ChangeContext& context,
                                                    std::vector<LossCause> causes);

// Messages give this as the reason why a loss is uncertain.
inline constexpr std::string_view unloadable_file_reason =
    "Tempo does not load the new file as it is";

// Marks the losses as uncertain, for a new file that Tempo would not load. Such a file loses no
// traces until it is repaired.
//
// If the policy refuses losses, they stay certain, because this write is the last chance to refuse
// them. The repair will be compared with the broken file, and will show no loss.
void mark_uncertain_unless_policy_refuses_losses(std::vector<LossCause>& causes,
                                                 const Model& model);

}  // namespace tempo_admission::policy
