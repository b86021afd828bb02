// These functions compare Tempo's settings before and after a change, and list the ways in which
// stored traces are lost, such as a shorter retention or another bucket.
//
// Tempo has two files: tempo.yaml, and the overrides file with a "block" of settings for each
// tenant. They are often in two ConfigMaps. When the webhook reviews one of the two, it may fetch
// the other, which is called the "neighbour".
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>
#include "policy/change/retention_and_storage.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/policy/evidence.hpp"

namespace tempo_admission::policy {

inline constexpr std::string_view unknown_default =
    "this rests on a built-in default, which is not known for this major version of Tempo";

// A cause is one way in which a change loses traces, or may lose them.
struct LossCause {
  enum class Kind : std::uint8_t {
    retention,         // Traces are kept for a shorter time.
    unseen_overrides,  // Tenants' overrides may change in a file that was not read.
    storage,           // The backend, bucket, prefix or local path changes.
    endpoint,          // The object store has another host.
    volume,            // The volume with the traces is dropped or replaced.
    mount,             // The volume is mounted so that Tempo uses another directory on it.
    claims,            // A scale-down deletes the volume claims of the removed pods.
    config_file,       // The ConfigMap loses its tempo.yaml.
    bundled_store,     // The MinIO that came with Tempo's chart is removed.
    multitenancy,      // Multitenancy is switched on or off.
    tenant_id,         // A tenant's traces are looked up under another ID.
    overrides_path,    // tempo.yaml points to a different overrides file.
    new_secret,        // A Secret that may set the storage's variable is added or renamed.
    unshared_disks     // tempo-distributed leaves the backend "local".
  };
  // The tenants whose retention changes.
  enum class AffectedTenants : std::uint8_t {
    tenant,                       // Only the tenant in `LossCause::tenant` is affected.
    without_overrides,            // All tenants that have no overrides are affected.
    overrides_without_retention,  // Tenants whose overrides set no retention are affected.
    // This is the union of the previous two. It is only used to word a message that two findings
    // share, and no comparison of settings produces it.
    all_without_retention
  };

  Kind kind = Kind::retention;
  // These point to the old and the new value of the setting, which must outlive the cause.
  const Setting* before = nullptr;
  const Setting* after = nullptr;
  // The reason why the loss is uncertain, or empty if the loss is certain.
  std::string_view missing = {};
  // The facts that decide whether the write is refused or only gets a warning, such as "the write
  // reverts the previous change".
  EvidenceSet evidence = {};
  // The new storage settings, if they or the mount certainly change. Only a digest of this string
  // is printed, which lets the user confirm a move to exactly this location.
  std::string new_storage_location = {};

  AffectedTenants affects = AffectedTenants::without_overrides;
  std::string_view tenant = {};
  // The tenant whose overrides were edited to cause the loss: `tenant` itself, or the wildcard "*".
  // It is empty if the cause is in tempo.yaml.
  std::string_view edited_tenant = {};
  bool removes_overrides = false;    // The edit removes all overrides of `edited_tenant`.
  bool adds_overrides = false;       // The edit adds overrides for a tenant that had none.
  Position block_position = {};      // The position of the tenant's overrides after the change.
  bool lasts_until_restart = false;  // The loss ends once the pods read the new tempo.yaml.
  bool is_of_new_tenant = false;     // The change adds the tenant, so it should have no traces yet.
  bool had_no_volume = false;        // Nothing is lost, but the webhook cannot know that.
  bool is_confirmed = false;  // The user intends the loss, so the message states it as a fact.
  bool is_doubted = false;  // The files show the loss for certain, and `missing` is Change::doubt.
  bool needs_worker_key = false;  // The chart's usual key does not reach the backend workers.
  // The loss occurs only if Tempo 2 reads the new tempo.yaml, which was written for Tempo 3.
  bool is_only_in_tempo_2 = false;
  // Says which values must be kept out of messages. A value is hidden if the webhook knows it only
  // from a ConfigMap that it fetched, because any pod can call the webhook and read the response.
  struct HiddenDetails {
    bool before = false;
    bool after = false;
    bool tenant = false;
  } hidden = {};

  // Identifies the setting and the tenants that a cause is about, so that causes can be matched.
  using Subject = std::tuple<Kind, AffectedTenants, std::string_view>;
  [[nodiscard]] Subject subject() const { return {kind, affects, tenant}; }

  // Turns a change of the storage into a possible loss that never refuses a write.
  void lower_to_warning(Kind new_kind) {
    kind = new_kind;
    missing = "the change is probably harmless";
    evidence = {Evidence::advice};
  }

  [[nodiscard]] bool is_about_retention() const {
    return kind == Kind::retention || kind == Kind::unseen_overrides ||
           kind == Kind::overrides_path;
  }
  [[nodiscard]] bool is_about_volume() const {
    return kind == Kind::volume || kind == Kind::mount || kind == Kind::claims;
  }
  // These return whether a message may say that the tenant's overrides were added or removed. If
  // the tenant's name must be kept secret (`hidden.tenant`), so must the existence of its
  // overrides.
  [[nodiscard]] bool may_mention_added_entry() const { return adds_overrides && !hidden.tenant; }
  [[nodiscard]] bool may_mention_removed_entry() const {
    return removes_overrides && edited_tenant == tenant && !hidden.tenant;
  }
  // Returns whether the pods get their first value for a variable that the file already has. That
  // is the second step of moving a setting into the variable.
  [[nodiscard]] bool declares_variable() const {
    return before->has_variable && !before->is_declared &&
           (after->is_from_literal || before->value == after->value);
  }
  [[nodiscard]] bool is_certain() const { return missing.empty(); }
  [[nodiscard]] bool is_found_via_fetched_config_map() const {
    return evidence.has(Evidence::neighbour);
  }
  // Returns whether the write only reverts the previous change of the object, as in a rollback.
  [[nodiscard]] bool is_undo() const { return evidence.has(Evidence::undo); }
};

// Returns the ways in which the change from `before` to `after` loses traces, in this order:
// storage, then tenants by name, then all other tenants.
[[nodiscard]] std::vector<LossCause> find_loss_causes(const RetentionAndStorage& before,
                                                      const RetentionAndStorage& after,
                                                      std::string_view namespace_name = {});

// Merges the losses found in the reviewed ConfigMap `alone` with those found in both of Tempo's
// ConfigMaps `together`. Uncertain losses of retention in `alone` are dropped, because the
// comparison of both ConfigMaps has the real answer.
//
// A cut of the default retention is dropped too if `together` shows that no tenant uses the
// default.
[[nodiscard]] std::vector<LossCause> merge_single_and_both_file_causes(
    std::vector<LossCause> alone, const std::vector<LossCause>& together);

// Returns whether the chart tempo-distributed leaves the backend "local". Its components share no
// disk by default, so no querier has ever read the blocks there.
[[nodiscard]] inline bool is_move_off_unshared_disks(std::string_view chart,
                                                     const LossCause& cause) {
  return chart == "tempo-distributed" && cause.kind == LossCause::Kind::storage &&
         cause.before->field == "storage.trace.backend" && cause.before->text == "local";
}

// Returns a possible loss for a setting whose old and new values are both unknown. `unknown` serves
// as both values, supplies the reason for the uncertainty, and must outlive the cause.
[[nodiscard]] inline LossCause cause_for_unknown_setting(LossCause::Kind kind,
                                                         const Setting& unknown) {
  return {.kind = kind, .before = &unknown, .after = &unknown, .missing = unknown.missing};
}

// Returns the possible loss that is reported if the files are too large to compare within a
// review's CPU budget.
[[nodiscard]] inline LossCause cause_for_oversized_files() {
  static const Setting unread{.missing = "the files are too large to compare"};
  LossCause cause = cause_for_unknown_setting(LossCause::Kind::unseen_overrides, unread);
  cause.evidence = {Evidence::unverifiable};
  return cause;
}

}  // namespace tempo_admission::policy
