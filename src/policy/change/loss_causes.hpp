// These functions compare what keeps traces before and after a change, and know nothing of policies
// or wording. A "block" here is one tenant's part of the overrides file. The "neighbour" of a
// ConfigMap is the one with Tempo's other file.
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

// A cause is one way in which a change loses traces, or may. It borrows from both states.
struct LossCause {
  enum class Kind : std::uint8_t {
    retention,
    unseen_blocks,  // Tenants' blocks come or go where they cannot be read.
    storage,
    endpoint,
    volume,
    claims,       // There are fewer replicas, and Kubernetes deletes the spare volume claims.
    config_file,  // The ConfigMap loses its tempo.yaml.
    bundled_store,
    multitenancy,
    tenant_id,
    overrides_path
  };
  // This says whose retention changes. `others` are all tenants without a block.
  enum class Affects : std::uint8_t { tenant, others, blocks_without_retention };

  Kind kind = Kind::retention;
  const Setting* before = nullptr;
  const Setting* after = nullptr;
  std::string_view missing = {};  // This says why the loss is uncertain, or is empty.
  EvidenceSet evidence = {};
  // If the storage certainly moves, this has all its settings that differ. It is never shown.
  std::string new_place = {};

  Affects affects = Affects::others;
  std::string_view tenant = {};
  // This names the block whose change causes the loss: the tenant's, or "*". It is empty if the
  // cause is in tempo.yaml.
  std::string_view changed_block = {};
  bool loses_block = false;          // The changed block is removed.
  Position block_position = {};      // The block that applies afterwards, if any, is here.
  bool lasts_until_restart = false;  // The loss ends once the pods read the new tempo.yaml.
  bool is_of_onboarded = false;      // The tenant had neither a block nor a way to write.
  // These flags mark what is from a fetched ConfigMap, and so must not be shown.
  struct Hidden {
    bool before = false;
    bool after = false;
    bool tenant = false;
  } hidden = {};

  // The subject is equal for two causes that are about the same setting of the same tenants.
  using Subject = std::tuple<Kind, Affects, std::string_view>;
  [[nodiscard]] Subject subject() const { return {kind, affects, tenant}; }

  [[nodiscard]] bool is_about_retention() const {
    return kind == Kind::retention || kind == Kind::unseen_blocks || kind == Kind::overrides_path;
  }
  [[nodiscard]] bool is_about_volume() const {
    return kind == Kind::volume || kind == Kind::claims;
  }
  [[nodiscard]] bool is_certain() const { return missing.empty(); }
  [[nodiscard]] bool rests_on_neighbour() const { return evidence.has(Evidence::neighbour); }
  [[nodiscard]] bool is_undo() const { return evidence.has(Evidence::undo); }
};

// Returns the causes in this order: storage, then tenants by name, then all other tenants.
[[nodiscard]] std::vector<LossCause> loss_causes_between(const RetentionAndStorage& before,
                                                         const RetentionAndStorage& after,
                                                         std::string_view namespace_name = {});

// A neighbour is guarded if a later change of it is refused when it loses traces beside this
// object.
enum class NeighbourIs : bool { unguarded, guarded };

// Joins the causes found in an object `alone` with those found `beside` its neighbour. The latter
// replace the uncertain causes about retention. A guarded neighbour also cancels the cut of a
// default retention, if it shows that no tenant uses that default.
[[nodiscard]] std::vector<LossCause> joined_with_neighbour(std::vector<LossCause> alone,
                                                           const std::vector<LossCause>& beside,
                                                           NeighbourIs trust);

// Returns the cause for a change of which nothing is known. It borrows `unknown`, which says what
// is missing.
[[nodiscard]] inline LossCause unknown_cause(LossCause::Kind kind, const Setting& unknown) {
  return {.kind = kind, .before = &unknown, .after = &unknown, .missing = unknown.missing};
}

// Returns the cause for a change whose files do not fit the budget of a review.
[[nodiscard]] inline LossCause too_large_to_compare() {
  static const Setting unread{.missing = "the files are too large to compare"};
  LossCause cause = unknown_cause(LossCause::Kind::unseen_blocks, unread);
  cause.evidence = {Evidence::unverifiable};
  return cause;
}

}  // namespace tempo_admission::policy
