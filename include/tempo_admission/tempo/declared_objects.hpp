// The tenants, access policies and tokens of a valid declaration, as plain values without source
// positions.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

namespace tempo_admission::tempo {

// Every name is valid, and every reference except the tenant "*" refers to a declared object. An
// omitted string field is empty.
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
    std::set<std::string> selectors;  // the selectors of the realm's label policies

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
    int generation = 1;                // Each rotation of the token's value increases this.
    std::string old_value_until = {};  // RFC 3339; set only after a rotation

    friend bool operator==(const Token&, const Token&) = default;
  };

  // The maps are keyed by the object's name.
  std::map<std::string, Tenant> tenants;
  std::map<std::string, AccessPolicy> access_policies;
  std::map<std::string, Token> tokens;
};

}  // namespace tempo_admission::tempo
