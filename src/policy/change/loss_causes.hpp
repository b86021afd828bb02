// Compares what keeps traces before and after a change. Knows nothing of policies or wording.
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

// One way in which a change loses traces, or may. Borrows from both sides.
struct LossCause {
  enum class Kind : std::uint8_t {
    retention,
    unseen_blocks,  // tenants' blocks come or go where they cannot be read
    storage,
    endpoint,
    volume,
    claims,       // fewer replicas, whose claims Kubernetes deletes
    config_file,  // the ConfigMap loses its tempo.yaml
    bundled_store,
    multitenancy,
    tenant_id,
    overrides_path
  };
  // Whose retention it is, if that is not one tenant with a name.
  enum class Affects : std::uint8_t { tenant, others, blocks_without_retention };

  Kind kind = Kind::retention;
  const Setting* before = nullptr;
  const Setting* after = nullptr;
  std::string_view missing = {};  // why the loss is not certain; empty if it is
  EvidenceSet evidence = {};
  std::string new_place = {};  // of a certain move: all its settings that differ; never shown

  Affects affects = Affects::others;
  std::string_view tenant = {};
  // The block in the overrides file whose change causes it: the tenant's, or "*". Empty if the
  // cause is in tempo.yaml.
  std::string_view changed_block = {};
  bool loses_block = false;          // the changed block is removed
  Position block_position = {};      // of the block that applies afterwards, if there is one
  bool lasts_until_restart = false;  // the new tempo.yaml ends it
  bool is_of_onboarded = false;      // as in Loss
  // What is from a fetched ConfigMap, and so must not be shown.
  struct Hidden {
    bool before = false;
    bool after = false;
    bool tenant = false;
  } hidden = {};

  // Equal for two causes that are about the same setting of the same tenants.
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

// In the order: storage, then tenants by name, then all other tenants.
[[nodiscard]] std::vector<LossCause> loss_causes_between(const RetentionAndStorage& before,
                                                         const RetentionAndStorage& after,
                                                         std::string_view namespace_name = {});

// Whether a later change of the neighbour is refused if it loses traces beside this object.
enum class NeighbourIs : bool { unguarded, guarded };

// Joins the causes that an object shows alone with those that it shows beside its neighbour, which
// decides the uncertain ones. Only a guarded neighbour can show that no tenant gets a shortened
// fallback.
[[nodiscard]] std::vector<LossCause> joined_with_neighbour(std::vector<LossCause> alone,
                                                           const std::vector<LossCause>& beside,
                                                           NeighbourIs trust);

// For a change of which nothing is known. Borrows `unknown`, which says what is missing.
[[nodiscard]] inline LossCause unknown_cause(LossCause::Kind kind, const Setting& unknown) {
  return {.kind = kind, .before = &unknown, .after = &unknown, .missing = unknown.missing};
}

// For a change whose files do not fit the budget of a review.
[[nodiscard]] inline LossCause too_large_to_compare() {
  static const Setting unread{.missing = "the files are too large to compare"};
  LossCause cause = unknown_cause(LossCause::Kind::unseen_blocks, unread);
  cause.evidence = {Evidence::unverifiable};
  return cause;
}

}  // namespace tempo_admission::policy
