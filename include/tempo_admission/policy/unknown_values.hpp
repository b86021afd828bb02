// When a user's deployment files are checked, some of the input may be unreadable. For example, a
// Helm value may be filled in only at deployment. Such a part of the input is a "gap". This header
// estimates which of Tempo's settings a gap makes uncertain: an unknown storage.trace.s3.bucket may
// move the storage, but an unknown gateway.port cannot.
#pragma once

#include <span>
#include <string_view>
#include <vector>
#include "tempo_admission/base/gap.hpp"

namespace tempo_admission::policy {

// Returns why this field of tempo.yaml may have an unknown value, or "" if it is certain. Each of
// `gaps` is an input that could not be read, and the reason comes from the first that may set the
// field. The field must be about retention, storage or multitenancy.
[[nodiscard]] std::string_view explain_why_field_is_uncertain(std::span<const Gap> gaps,
                                                              std::string_view field);

// Returns whether the gap may give Tempo's pods a volume. A single value, such as a password,
// cannot.
[[nodiscard]] bool may_add_volume(const Gap& gap);

// Returns whether a line mentions retention, storage or multitenancy, so that editing it may lose
// stored traces. This is for files that cannot be evaluated at all, such as the templates of a
// user's own Helm chart.
[[nodiscard]] bool may_affect_stored_traces(std::string_view line);

// A Helm value whose path is known, but whose content is not. The class infers from the path which
// of Tempo's per-tenant limits the value may set.
class UnknownHelmValue {
 public:
  // Borrows the path, for example "overrides.shop.ingestion.rate_limit_bytes".
  explicit UnknownHelmValue(std::string_view path);

  // Returns whether the value sets this limit of Tempo, such as "ingestion.rate_limit_bytes". Only
  // the last keys of the two paths are compared.
  [[nodiscard]] bool sets_tenant_limit(std::string_view limit) const;
  // Returns whether the path shows which of Tempo's per-tenant limits the value sets. True for the
  // path of a single limit, and for one that sets none, like "gateway.port". False for a path like
  // "overrides", which may contain any limit.
  [[nodiscard]] bool has_known_effect_on_tenant_limits() const;
  // Returns whether the value belongs to this tenant, as "overrides.shop.ingestion" belongs to the
  // tenant shop.
  [[nodiscard]] bool is_in_overrides_of(std::string_view tenant) const;

 private:
  std::vector<std::string_view> keys_;  // This is the path, split into its keys.
};

}  // namespace tempo_admission::policy
