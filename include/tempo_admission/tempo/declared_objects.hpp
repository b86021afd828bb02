// What a valid declaration of tenants asks for, as plain values. Knows nothing of where it was
// written or of how it is provisioned.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

namespace tempo_admission::tempo {

// Every name is valid, and every reference but the tenant "*" names a declared object. A string
// that was not written is empty.
struct DeclaredObjects {
  struct Tenant {
    std::string display_name;
    bool is_active = true;
    std::string cluster;
    std::string secret_namespace;

    friend bool operator==(const Tenant&, const Tenant&) = default;
  };
  struct Realm {
    std::string tenant;
    std::string cluster;
    std::set<std::string> selectors;  // of its label policies

    friend bool operator==(const Realm&, const Realm&) = default;
  };
  struct AccessPolicy {
    std::string display_name;
    bool is_active = true;
    std::vector<Realm> realms;
    std::set<std::string> scopes;

    friend bool operator==(const AccessPolicy&, const AccessPolicy&) = default;
  };
  struct Token {
    std::string display_name;
    bool is_active = true;
    std::string access_policy;
    std::string expiration;  // RFC 3339
    std::string secret_namespace;
    int generation = 1;                // of its value, which each rotation raises
    std::string old_value_until = {};  // RFC 3339; only after a rotation

    friend bool operator==(const Token&, const Token&) = default;
  };

  // Each by its name.
  std::map<std::string, Tenant> tenants;
  std::map<std::string, AccessPolicy> access_policies;
  std::map<std::string, Token> tokens;
};

}  // namespace tempo_admission::tempo
