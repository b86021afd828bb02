// What a valid declaration of tenants asks for, as plain values. Knows nothing of where it was
// written or of how it is provisioned.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/result.hpp"
#include "tempo_admission/tempo/declared_tenants.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::tempo {

// Every name is valid, and every reference but the tenant "*" names a declared object. A string
// that was not written is empty.
struct DeclaredObjects {
  struct Tenant {
    std::string display_name;
    bool is_active = true;
    std::string cluster;
    std::string secret_namespace;
  };
  struct Realm {
    std::string tenant;
    std::string cluster;
    std::set<std::string> selectors;  // of its label policies
  };
  struct AccessPolicy {
    std::string display_name;
    bool is_active = true;
    std::vector<Realm> realms;
    std::set<std::string> scopes;
  };
  struct Token {
    std::string display_name;
    bool is_active = true;
    std::string access_policy;
    std::string expiration;  // RFC 3339
    std::string secret_namespace;
    int generation = 1;                // of its value, which each rotation raises
    std::string old_value_until = {};  // RFC 3339; only after a rotation
  };

  // Each by its name.
  std::map<std::string, Tenant> tenants;
  std::map<std::string, AccessPolicy> access_policies;
  std::map<std::string, Token> tokens;
};

// Does not ask what the operator allows. The error is the first one that leaves the meaning of the
// declaration unclear or that `backend` cannot carry out, which no policy can excuse.
[[nodiscard]] Result<DeclaredObjects> read_declared_objects(
    const std::vector<DeclaredTenantsPart>& parts, const yaml::Limits& limits,
    std::string_view backend);

// Returns what can be read of a declaration with any errors: names may be invalid, and references
// may dangle. An object is inactive only if an entry of its name says exactly that.
[[nodiscard]] DeclaredObjects read_written_objects(const std::vector<DeclaredTenantsPart>& parts,
                                                   const yaml::Limits& limits);

}  // namespace tempo_admission::tempo
