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

// A cause is one way in which a change loses traces, or may lose them.
struct LossCause {
  enum class Kind : std::uint8_t {
    retention,         // Traces are kept for a shorter time.
    unseen_overrides,  // Tenants' blocks may change in a file that was not read.
    storage,           // The backend, bucket, prefix or local path changes.
    endpoint,          // The object store has another host.
    volume,            // The volume with the traces is dropped or replaced.
    claims,            // A scale-down deletes the volume claims of the removed pods.
    config_file,       // The ConfigMap loses its tempo.yaml.
    bundled_store,     // The MinIO that came with Tempo's chart is removed.
    multitenancy,      // Multitenancy is switched on or off.
    tenant_id,         // A tenant's traces are looked up under another ID.
    overrides_path     // tempo.yaml names another overrides file.
  };
  // This says whose retention changes.
  enum class Affects : std::uint8_t {
    tenant,                       // The member `tenant` names the one affected tenant.
    others,                       // All tenants without a block are affected.
    overrides_without_retention,  // A tenant is affected if its block sets no retention.
    // A tenant is affected if it has no block, or one without a retention. No comparison gives
    // this value. It is only used for the message that two findings share.
    all_without_retention
  };

  Kind kind = Kind::retention;
  // These point to the old and the new value of the setting, which must outlive the cause.
  const Setting* before = nullptr;
  const Setting* after = nullptr;
  // If the loss is only possible, this gives the reason for the doubt. Otherwise it is empty.
  std::string_view missing = {};
  // These facts decide whether to refuse or to warn. An example is "only the neighbour shows the
  // loss".
  EvidenceSet evidence = {};
  // If the storage certainly moves, this lists its new settings. Only a digest of the text is
  // printed, with which the user can confirm a move to exactly this place.
  std::string new_storage_location = {};

  Affects affects = Affects::others;
  std::string_view tenant = {};
  // This says whose block was edited to cause the loss: `tenant` itself, or the wildcard "*". It is
  // empty if the cause is in tempo.yaml.
  std::string_view edited_tenant = {};
  bool removes_overrides = false;    // The edit removes that whole block.
  bool adds_overrides = false;       // The edit gives one of several tenants its first block.
  Position block_position = {};      // This locates the block that applies after the change.
  bool lasts_until_restart = false;  // The loss ends once the pods read the new tempo.yaml.
  bool is_of_new_tenant = false;     // The change adds the tenant, so it should have no traces yet.
  bool is_only_in_tempo_2 =
      false;  // The file suits Tempo 3, but nothing says which Tempo reads it.
  // These flags mark what the webhook knows only from a ConfigMap that it fetched. Any pod can ask
  // the webhook, so no answer may show those parts.
  struct Hidden {
    bool before = false;
    bool after = false;
    bool tenant = false;
  } hidden = {};

  // The subject is equal for two causes that are about the same setting of the same tenants.
  using Subject = std::tuple<Kind, Affects, std::string_view>;
  [[nodiscard]] Subject subject() const { return {kind, affects, tenant}; }

  [[nodiscard]] bool is_about_retention() const {
    return kind == Kind::retention || kind == Kind::unseen_overrides ||
           kind == Kind::overrides_path;
  }
  [[nodiscard]] bool is_about_volume() const {
    return kind == Kind::volume || kind == Kind::claims;
  }
  // Whether a hidden tenant has an entry is hidden too.
  [[nodiscard]] bool shows_added_entry() const { return adds_overrides && !hidden.tenant; }
  [[nodiscard]] bool shows_removed_entry() const {
    return removes_overrides && edited_tenant == tenant && !hidden.tenant;
  }
  [[nodiscard]] bool is_certain() const { return missing.empty(); }
  [[nodiscard]] bool is_revealed_by_neighbour() const { return evidence.has(Evidence::neighbour); }
  // Returns whether the write only takes back the previous change of the object, as in a rollback.
  [[nodiscard]] bool is_undo() const { return evidence.has(Evidence::undo); }
};

// Returns the causes in this order: storage, then tenants by name, then all other tenants.
[[nodiscard]] std::vector<LossCause> find_loss_causes(const RetentionAndStorage& before,
                                                      const RetentionAndStorage& after,
                                                      std::string_view namespace_name = {});

// A neighbour is guarded if the webhook will refuse an edit of the neighbour that loses traces.
// Only then can a review rely on what the neighbour says today.
enum class NeighbourTrust : bool { unguarded, guarded };

// Merges the results of two comparisons: of the reviewed ConfigMap `alone`, and of both ConfigMaps
// `together`. The second knows more, so its causes replace the uncertain causes about retention.
//
// If the neighbour is guarded and shows that no tenant uses the default retention, a cut of that
// default is dropped as harmless.
[[nodiscard]] std::vector<LossCause> merge_neighbour_causes(std::vector<LossCause> alone,
                                                            const std::vector<LossCause>& together,
                                                            NeighbourTrust trust);

// Returns a possible loss for a setting whose old and new values are both unknown. `unknown` stands
// for both values, gives the reason for the doubt, and must outlive the cause.
[[nodiscard]] inline LossCause cause_for_unknown_setting(LossCause::Kind kind,
                                                         const Setting& unknown) {
  return {.kind = kind, .before = &unknown, .after = &unknown, .missing = unknown.missing};
}

// Returns the cause for a change whose files do not fit the budget of a review.
[[nodiscard]] inline LossCause cause_for_oversized_files() {
  static const Setting unread{.missing = "the files are too large to compare"};
  LossCause cause = cause_for_unknown_setting(LossCause::Kind::unseen_overrides, unread);
  cause.evidence = {Evidence::certain_if_strict};
  return cause;
}

}  // namespace tempo_admission::policy
