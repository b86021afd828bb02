// What each declared token may do, after its references are followed. Pure.
#pragma once

#include <chrono>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "tempo_admission/provision/outcome.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"
#include "tempo_admission/tempo/declared_tokens.hpp"

namespace tempo_admission::provision {

struct Grant {
  std::string secret_namespace;
  std::string secret_name;
  std::set<std::string> tenants;  // the active ones, and none if the access policy is inactive
  std::set<std::string> scopes;
  std::string ended;  // "inactive" or "expired"; empty if the token itself is neither
  int generation = 1;
  std::string old_value_until;     // RFC 3339; empty without a rotation
  bool has_overlap_ended = false;  // that time has passed
  // As written, even if the rotation is held back; 0 if the declaration's meaning is unclear.
  int declared_generation = 0;

  [[nodiscard]] bool is_usable() const { return ended.empty() && !tenants.empty(); }
};

using Grants = std::map<std::string, Grant>;  // by the token's name

template <class Object>
[[nodiscard]] const Object& declared_or_default(const std::map<std::string, Object>& objects,
                                                const std::string& name) {
  static const Object active_and_empty{};
  const auto found = objects.find(name);
  return found == objects.end() ? active_and_empty : found->second;
}

// The chart's roles name the same Secrets: templates/_secrets.tpl must agree with this function.
[[nodiscard]] Grants grants_of(const tempo::DeclaredObjects& declared,
                               const std::string& own_namespace, std::chrono::sys_seconds now);

// Leaves out the tokens that are revoked anyway. The expiration nearest to `now` comes first.
[[nodiscard]] std::vector<ExpiringToken> tokens_with(tempo::Expiry expiry,
                                                     const tempo::DeclaredObjects& declared,
                                                     std::chrono::sys_seconds now);

}  // namespace tempo_admission::provision
