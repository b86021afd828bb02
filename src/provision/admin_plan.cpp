// Plans the writes for the admin API back end.
//
// The API reveals a token's secret value only once, in the response to its creation. So the token's
// name is recorded in the Secret as "pending" before the token is created. If a later run finds a
// pending token whose value was never stored, it first marks the token as "abandoned" in the
// Secret. That write makes a slower concurrent run fail to store the value. Only then is the token
// deactivated, because no client can have it.
//
// A token's name encodes the namespace that it was issued for. If the Secret moves to a new
// namespace, an additional token is issued, because the old Secret cannot be read.
#include <algorithm>
#include <chrono>
#include <cstddef>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "provision/admin_objects.hpp"
#include "provision/grant.hpp"
#include "provision/plan.hpp"
#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/crypto/digest.hpp"
#include "tempo_admission/provision/outcome.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"

namespace tempo_admission::provision {
namespace {

using tempo::DeclaredObjects;

constexpr std::size_t max_admin_name = 64;
constexpr std::size_t owner_digits = 8;
constexpr std::size_t suffix_digits = 12;
// The name of an issued token ends in hex digits: this marker, a hash of the namespace of the
// token's Secret, and random digits. Earlier releases of this program used only random digits.
constexpr std::string_view namespace_hash_marker = "00";

std::string namespace_hash_for_token_name(const std::string& namespace_name) {
  constexpr std::size_t digits =
      suffix_digits - namespace_hash_marker.size() - (2 * token_random_bytes);
  return std::string(namespace_hash_marker) + crypto::sha256_hex(namespace_name).substr(0, digits);
}

// Returns the part of an issued token's name that shows which ConfigMap declared the token. `owner`
// is that ConfigMap's "NAMESPACE/NAME".
std::string config_map_hash_for_token_name(const std::string& owner) {
  return owner.empty() ? "_" : '_' + crypto::sha256_hex(owner).substr(0, owner_digits) + '_';
}

// Returns nullopt if the token never expires. The API may represent that as a missing field, as
// null or as a zero time.
std::optional<std::chrono::sys_seconds> expiry_of(const Json& token) {
  const auto time = parse_rfc3339(string_member(token, "expiration"));
  return time > std::chrono::sys_seconds() ? time : std::nullopt;
}

bool is_inactive(const Json& object) {
  return string_member(object, "status") == "inactive";
}

auto normalize_realms_for_comparison(const Json& policy) {
  std::set<std::tuple<std::string, std::string, std::set<std::string>>> realms;
  for (const Json& realm : member(policy, "realms")) {
    std::set<std::string> selectors;
    for (const Json& label_policy : member(realm, "label_policies"))
      selectors.insert(string_member(label_policy, "selector"));
    realms.emplace(string_member(realm, "tenant"), string_member(realm, "cluster"), selectors);
  }
  return realms;
}

std::set<Json> scopes_of(const Json& policy) {
  const Json& scopes = member(policy, "scopes");
  return {scopes.begin(), scopes.end()};
}

// Compares one field by meaning, because the server may sort lists, omit empty fields and return a
// time in another zone.
bool is_field_equal(const std::string& field, const Json& desired, const Json& actual) {
  const Json& desired_value = member(desired, field.c_str());
  const Json& actual_value = member(actual, field.c_str());
  if (field == "expiration") return expiry_of(desired) == expiry_of(actual);
  if (field == "realms")
    return normalize_realms_for_comparison(desired) == normalize_realms_for_comparison(actual);
  if (field == "scopes") return scopes_of(desired) == scopes_of(actual);
  if (field == "status" && actual_value.is_null()) return desired_value == "active";
  return desired_value == actual_value;
}

// Returns whether changing the field from `actual` to `desired` gives nobody additional access.
bool adds_no_access(const std::string& field, const Json& desired, const Json& actual) {
  constexpr auto never = std::chrono::sys_seconds::max();
  if (field == "expiration")
    return expiry_of(desired).value_or(never) <= expiry_of(actual).value_or(never);
  if (field == "realms")
    return std::ranges::includes(normalize_realms_for_comparison(actual),
                                 normalize_realms_for_comparison(desired));
  if (field == "scopes") return std::ranges::includes(scopes_of(actual), scopes_of(desired));
  return field == "display_name" || (field == "status" && is_inactive(desired));
}

// Returns whether both access policies list tenants, but have none in common.
bool has_disjoint_tenants(const DeclaredObjects::AccessPolicy& desired, const Json& actual) {
  const Json& realms = member(actual, "realms");
  const auto is_still_declared = [&](const Json& realm) {
    const std::string tenant = string_member(realm, "tenant");
    return std::ranges::any_of(desired.realms, [&](const DeclaredObjects::Realm& desired_realm) {
      return desired_realm.tenant == tenant || desired_realm.tenant == "*" || tenant == "*";
    });
  };
  return !desired.realms.empty() && !realms.empty() &&
         std::none_of(realms.begin(), realms.end(), is_still_declared);
}

// Removes the fields whose value is "". The user has not declared them, so an update must leave
// them unchanged.
Json without_empty_fields(Json fields) {
  for (auto field = fields.begin(); field != fields.end();)
    field = *field == "" ? fields.erase(field) : std::next(field);
  return fields;
}

template <class Declared>
Json display_name_and_status_fields(const Declared& object) {
  return without_empty_fields({{"display_name", object.display_name},
                               {"status", object.is_active ? "active" : "inactive"}});
}

// Returns the token's fields for the admin API. The status is omitted, because an update must never
// reactivate a token.
Json token_fields(const DeclaredObjects::Token& token) {
  return without_empty_fields({{"display_name", token.display_name},
                               {"access_policy", token.access_policy},
                               {"expiration", token.expiration}});
}

class AdminPlanner {
 public:
  AdminPlanner(const DeclaredObjects& declared, const AdminState& state,
               std::chrono::sys_seconds now)
      : declared_(declared), state_(state), now_(now) {}

  Changes plan(const Grants& grants) && {
    for (const std::string& token : state_.removed_tokens) plan_deactivation(token, "not declared");
    for (const auto& grant : grants) remember_objects_owned_by_token(grant.first);
    for (const auto& grant : grants) deactivate_tokens_with_replaced_tenants(grant.first);
    for (const auto& [name, tenant] : declared_.tenants) plan_tenant(name, tenant);
    for (const auto& [name, policy] : declared_.access_policies) plan_policy(name, policy);
    for (const auto& [name, grant] : grants) plan_token(name, grant);
    report_undeclared(tenant_kind, state_.tenants, declared_.tenants);
    report_undeclared(policy_kind, state_.access_policies, declared_.access_policies);
    report_undeclared(token_kind, state_.tokens, handled_tokens_);
    plan_.has_undeclared_own_token =
        std::ranges::any_of(plan_.undeclared, [&](const Resource& resource) {
          return resource.kind == token_kind.name &&
                 resource.name.find(config_map_hash_for_token_name(state_.owner)) !=
                     std::string::npos;
        });
    return std::move(plan_);
  }

 private:
  // Remembers the tokens that were issued for the declared token `name`, with their access policies
  // and tenants, as belonging to this ConfigMap. Access through these objects may be reduced even
  // if our policy forbids the ConfigMap, for example because it refers to other users' objects.
  void remember_objects_owned_by_token(const std::string& name) {
    const std::string own_prefix = token_prefix(name, state_.owner);
    for (auto token = state_.tokens.lower_bound(own_prefix);
         token != state_.tokens.end() && is_issued_name_with_prefix(own_prefix, token->first);
         ++token) {
      owned_objects_.insert(Resource{token_kind.name, token->first}.text());
      const auto policy =
          state_.access_policies.find(string_member(token->second, "access_policy"));
      if (policy == state_.access_policies.end()) continue;
      owned_objects_.insert(Resource{policy_kind.name, policy->first}.text());
      for (const Json& realm : member(policy->second, "realms"))
        owned_objects_.insert(Resource{tenant_kind.name, string_member(realm, "tenant")}.text());
    }
  }

  // Deactivates an issued token whose declared tenants have all been replaced, so that its secret
  // value never gives access to unrelated tenants. Only the stored access policy still shows the
  // original tenants, so the update of that access policy waits for the deactivation.
  void deactivate_tokens_with_replaced_tenants(const std::string& name) {
    const auto& declared_policy = find_declared_or_default(declared_.access_policies,
                                                           declared_.tokens.at(name).access_policy);
    for (const std::string& issued_name : find_own_active_tokens(name)) {
      const std::string policy = string_member(state_.tokens.at(issued_name), "access_policy");
      const auto found = state_.access_policies.find(policy);
      if (found == state_.access_policies.end() ||
          !has_disjoint_tenants(declared_policy, found->second))
        continue;
      plan_deactivation(issued_name, "it was made for other tenants");
      deactivated_tokens_.insert(issued_name);
      blocking_tokens_[Resource{policy_kind.name, policy}.text()] =
          blocking_tokens_[Resource{token_kind.name, name}.text()] =
              Resource{token_kind.name, issued_name}.text();
    }
  }

  // Returns the token that must be deactivated before `subject` changes, or "" if there is none.
  [[nodiscard]] std::string find_token_to_deactivate_first(const Resource& subject) const {
    const auto found = blocking_tokens_.find(subject.text());
    return found == blocking_tokens_.end() ? "" : found->second;
  }

  void plan_tenant(const std::string& name, const DeclaredObjects::Tenant& tenant) {
    Json fields = display_name_and_status_fields(tenant);
    if (!tenant.cluster.empty()) fields["cluster"] = tenant.cluster;
    if (state_.tenants.contains(name))
      return plan_update(tenant_kind, name, fields, state_.tenants.at(name));
    fields["cluster"] = cluster_of(name);
    if (cluster_of(name).empty()) return report_no_cluster({tenant_kind.name, name});
    plan_creation(tenant_kind, name, std::move(fields), {});
  }

  void plan_policy(const std::string& name, const DeclaredObjects::AccessPolicy& policy) {
    const auto found = state_.access_policies.find(name);
    const bool exists = found != state_.access_policies.end();
    if (!policy.is_active) {
      if (exists)
        plan_update(policy_kind, name, display_name_and_status_fields(policy), found->second);
      return;
    }
    Json fields = display_name_and_status_fields(policy);
    fields["scopes"] = policy.scopes;
    std::string waits_for = find_token_to_deactivate_first({policy_kind.name, name});
    for (const auto& realm : policy.realms) {
      fields["realms"].push_back(realm_fields(realm));
      if (fields["realms"].back()["cluster"] == "")
        return report_no_cluster({policy_kind.name, name});
      if (realm.tenant != "*" && !state_.tenants.contains(realm.tenant))
        waits_for = "tenant " + realm.tenant;
    }
    if (exists) return plan_update(policy_kind, name, fields, found->second, waits_for);
    plan_creation(policy_kind, name, std::move(fields), waits_for);
  }

  Json realm_fields(const DeclaredObjects::Realm& realm) const {
    Json fields = {{"tenant", realm.tenant},
                   {"cluster", realm.cluster.empty() ? cluster_of(realm.tenant) : realm.cluster}};
    for (const std::string& selector : realm.selectors)
      fields["label_policies"].push_back({{"selector", selector}});
    return fields;
  }

  std::string cluster_of(const std::string& tenant) const {
    const auto declared = declared_.tenants.find(tenant);
    if (declared != declared_.tenants.end() && !declared->second.cluster.empty())
      return declared->second.cluster;
    const auto found = state_.tenants.find(tenant);
    return found == state_.tenants.end() ? state_.only_cluster
                                         : string_member(found->second, "cluster");
  }

  void plan_token(const std::string& name, const Grant& grant) {
    std::set<std::string> active_tokens = find_own_active_tokens(name);
    std::erase_if(active_tokens, [&](const std::string& issued_name) {
      return deactivated_tokens_.contains(issued_name);
    });
    const auto& secret = state_.secrets.at(name);
    if (!grant.end_reason.empty()) {
      for (const std::string& issued_name : active_tokens) plan_end_of_token(issued_name, grant);
      // An unreadable Secret may refer to an active token that the admin API's list omits. That
      // token could not be deactivated, so the problem is reported.
      if (!secret && secret.error().retry != Retry::never)
        plan_.problems.push_back(as_tolerable(secret.error()));
      return;
    }
    if (!secret) {
      handled_tokens_.merge(active_tokens);
      return plan_.problems.push_back(as_tolerable(secret.error()));
    }
    const bool has_abandoned_token = active_tokens.erase(secret->abandoned_token) > 0;
    if (has_abandoned_token)
      plan_deactivation(secret->abandoned_token, "its value was never stored");
    keep_tokens_issued_for_former_namespaces(name, *secret, active_tokens);
    if (active_tokens.contains(secret->stored_token))
      return plan_existing_token(name, grant, *secret);
    handled_tokens_.insert(active_tokens.begin(), active_tokens.end());
    active_tokens.erase(secret->pending_token);
    if (!active_tokens.empty())
      return plan_.problems.push_back(
          token_value_not_in_secret_problem(name, *secret, active_tokens));
    if (report_name_conflict(name)) return;
    // The Secret can record only one abandoned token, so the previous one is deactivated first.
    if (grant.is_usable())
      plan_new_token(name, grant, *secret,
                     has_abandoned_token ? "token " + secret->abandoned_token
                                         : find_token_to_deactivate_first({token_kind.name, name}));
  }

  // Handles tokens that were issued while the token's Secret was in a different namespace. They
  // stay valid, and are removed from `active_tokens`. If a token's name shows that it was issued
  // for this ConfigMap, it also keeps receiving the declared updates.
  void keep_tokens_issued_for_former_namespaces(const std::string& name, const Secret& secret,
                                                std::set<std::string>& active_tokens) {
    for (const std::string& issued_name : std::set(active_tokens)) {
      const bool is_in_secret =
          issued_name == secret.stored_token || issued_name == secret.pending_token;
      if (is_in_secret || issued_name == name ||
          is_issued_for_namespace(secret.namespace_name, issued_name))
        continue;
      active_tokens.erase(issued_name);
      if (is_issued_name_with_prefix(token_prefix(name, state_.owner), issued_name))
        plan_token_update(name, issued_name);
    }
  }

  [[nodiscard]] bool is_issued_for_namespace(const std::string& namespace_name,
                                             std::string_view token) const {
    const std::string_view suffix = token.substr(token.size() - suffix_digits);
    return suffix.starts_with(namespace_hash_marker)
               ? suffix.starts_with(namespace_hash_for_token_name(namespace_name))
               : namespace_name == state_.own_namespace;
  }

  // Returns the problem that a token is active, but its Secret lacks the value. This program adds a
  // suffix to each name, so a token with exactly the declared name must come from another tool,
  // such as Grafana's provisioner. That case gets its own hint.
  static Problem token_value_not_in_secret_problem(const std::string& name, const Secret& secret,
                                                   const std::set<std::string>& active_tokens) {
    Problem problem = missing_token_value_problem(name, secret);
    if (active_tokens.contains(name))
      problem.hint =
          "another tool made it; declare a token of another name, move the clients to that one, "
          "and only then set this one to inactive";
    return problem;
  }

  bool report_name_conflict(const std::string& name) {
    if (!state_.tokens.contains(name) || !is_active_and_unexpired(state_.tokens.at(name), now_))
      return false;
    handled_tokens_.insert(name);
    plan_.problems.push_back(as_tolerable({{token_kind.name, name},
                                           "it exists, but with another access policy",
                                           "rename the declared token"}));
    return true;
  }

  // Returns the admin API's names of the active tokens that were issued for the declared token
  // `name`. A name normally includes a hash of the declaring ConfigMap. A token without that hash
  // may belong to another ConfigMap, so it counts only if our Secret refers to it or it has the
  // declared access policy.
  std::set<std::string> find_own_active_tokens(const std::string& name) const {
    const Secret secret = state_.secrets.at(name).value_or(Secret{});
    const std::set names_in_secret = {secret.stored_token, secret.pending_token,
                                      secret.abandoned_token};
    const std::string& policy = declared_.tokens.at(name).access_policy;
    const std::string own_prefix = token_prefix(name, state_.owner);
    const std::string ownerless_prefix = token_prefix(name, {});
    const auto is_ours = [&](const std::string& issued_name, const Json& token) {
      if (is_issued_name_with_prefix(own_prefix, issued_name)) return true;
      if (issued_name != name && !is_issued_name_with_prefix(ownerless_prefix, issued_name))
        return false;
      return names_in_secret.contains(issued_name) ||
             (!policy.empty() && string_member(token, "access_policy") == policy);
    };
    std::set<std::string> own_tokens;
    for (const std::string& prefix : {name, own_prefix, ownerless_prefix})
      for (auto token = state_.tokens.lower_bound(prefix);
           token != state_.tokens.end() && token->first.starts_with(prefix); ++token)
        if (is_ours(token->first, token->second) && is_active_and_unexpired(token->second, now_))
          own_tokens.insert(token->first);
    return own_tokens;
  }

  void plan_token_update(const std::string& name, const std::string& issued) {
    handled_tokens_.insert(issued);
    const auto& token = declared_.tokens.at(name);
    Json fields = token_fields(token);
    fields.emplace("expiration", nullptr);
    plan_update(token_kind, issued, fields, state_.tokens.at(issued),
                find_access_policy_to_wait_for(token));
  }

  void plan_existing_token(const std::string& name, const Grant& grant, Secret secret) {
    plan_token_update(name, secret.stored_token);
    const std::string user = joined(grant.tenants, "|");
    if (!grant.is_usable() || std::exchange(secret.username, user) == user) return;
    const Resource stored{token_kind.name, secret.stored_token};
    plan_.steps.emplace_back(secret_update_step(secret, "username")).waits_for =
        pending_subjects_.contains(stored.text())
            ? stored.text()
            : find_access_policy_to_wait_for(declared_.tokens.at(name));
  }

  void plan_new_token(const std::string& name, const Grant& grant, Secret secret,
                      std::string waits_for) {
    const bool is_new = secret.password.empty() || !secret.pending_token.empty();
    if (!is_new && !state_.tokens.contains(secret.stored_token))
      return plan_.problems.push_back(as_tolerable(
          {{token_kind.name, name},
           "the admin API does not show the token in " + secret.subject().text(),
           "check --admin-url; if the token is gone, delete the Secret to get a new one",
           Retry::until_deadline}));
    if (state_.tokens.contains(secret.pending_token))
      secret.abandoned_token = std::exchange(secret.pending_token, {});
    secret.username = joined(grant.tenants, "|");
    const auto& token = declared_.tokens.at(name);
    Json fields = token_fields(token);
    fields.emplace("display_name", name);
    if (waits_for.empty()) waits_for = find_access_policy_to_wait_for(token);
    const std::string prefix =
        token_prefix(name, state_.owner) + namespace_hash_for_token_name(secret.namespace_name);
    plan_.steps.push_back({{{"issue", {token_kind.name, name}, secret.subject().text()}},
                           IssueToken{name, secret, prefix, std::move(fields)},
                           std::move(waits_for)});
  }

  // Returns the token's access policy if that policy still has to be created or updated, or else
  // "". The token must wait for that change, or it might get too much access.
  std::string find_access_policy_to_wait_for(const DeclaredObjects::Token& token) const {
    const std::string policy = Resource{policy_kind.name, token.access_policy}.text();
    return pending_subjects_.contains(policy) ? policy : "";
  }

  void plan_deactivation(const std::string& token, const std::string& reason) {
    handled_tokens_.insert(token);
    add_step({"deactivate", {token_kind.name, token}, reason},
             UpdateObject{token_kind, token, {{"status", "inactive"}}}, {});
  }

  // Pausing an access policy takes no access from a token that has another one on the server.
  void plan_end_of_token(const std::string& token, const Grant& grant) {
    plan_deactivation(token, grant.end_reason);
    plan_.steps.back().only_prevents_return =
        !grant.paused_policy.empty() &&
        string_member(state_.tokens.at(token), "access_policy") == grant.paused_policy;
  }

  void plan_creation(AdminKind kind, const std::string& name, Json fields,
                     const std::string& waits_for) {
    fields["name"] = name;
    fields.emplace("display_name", name);
    add_step({"create", {kind.name, name}}, CreateObject{kind, std::move(fields)}, waits_for);
  }

  void plan_update(AdminKind kind, const std::string& name, const Json& desired, const Json& actual,
                   const std::string& waits_for = {}) {
    Json fields;
    std::vector<std::string> names;
    for (const auto& [field, value] : desired.items()) {
      if (is_field_equal(field, desired, actual)) continue;
      fields[field] = value;
      names.push_back(field);
    }
    if (names.empty()) return;
    const char* const verb = is_inactive(fields) ? "deactivate" : "update";
    add_step({verb, {kind.name, name}, joined(names)}, UpdateObject{kind, name, std::move(fields)},
             waits_for);
    plan_.steps.back().grants_nothing = owned_objects_.contains(Resource{kind.name, name}.text()) &&
                                        std::ranges::all_of(names, [&](const auto& field) {
                                          return adds_no_access(field, desired, actual);
                                        });
  }

  void add_step(const Action& action, Write write, const std::string& waits_for) {
    pending_subjects_.insert(action.subject.text());
    plan_.steps.push_back({{action}, std::move(write), waits_for});
  }

  void report_no_cluster(const Resource& subject) {
    pending_subjects_.insert(subject.text());
    plan_.problems.push_back({subject,
                              "it names no cluster, and the admin API does not have exactly one",
                              "set cluster in the declaration"});
  }

  // Lists the active objects that exist in the admin API but are not declared. Names that start
  // with two underscores are skipped, because those objects are built into the API.
  template <class Names>
  void report_undeclared(AdminKind kind, const AdminObjects& objects, const Names& declared_names) {
    for (const auto& [name, object] : objects)
      if (!declared_names.contains(name) && !name.starts_with("__") &&
          is_active_and_unexpired(object, now_))
        plan_.undeclared.push_back({kind.name, sanitize_name(name)});
  }

  const DeclaredObjects& declared_;
  const AdminState& state_;
  std::chrono::sys_seconds now_;
  std::set<std::string> pending_subjects_;  // The objects that still need to be created or updated.
  std::set<std::string> owned_objects_;     // Our tokens, with their access policies and tenants.
  std::set<std::string> handled_tokens_;
  // Deactivated because all their tenants were replaced.
  std::set<std::string> deactivated_tokens_;
  // Maps an object to a token that must be deactivated before the object changes.
  std::map<std::string, std::string> blocking_tokens_;
  Changes plan_;
};

}  // namespace

// The prefix ends in "_" or "_HASH_", and a declared name cannot contain an underscore. So the name
// of an issued token matches the prefix of at most one declared token.
std::string token_prefix(const std::string& declared_name, const std::string& owner) {
  const std::string marker = config_map_hash_for_token_name(owner);
  return crypto::shortened(declared_name, max_admin_name - marker.size() - suffix_digits) + marker;
}

bool is_issued_name_with_prefix(const std::string& prefix, const std::string& name) {
  return name.starts_with(prefix) && name.size() == prefix.size() + suffix_digits &&
         name.find_first_not_of("0123456789abcdef", prefix.size()) == name.npos;
}

bool may_be_issued_for(const std::string& declared_name, const std::string& owner,
                       const std::string& name) {
  return is_issued_name_with_prefix(token_prefix(declared_name, owner), name) ||
         is_issued_name_with_prefix(token_prefix(declared_name, {}), name);
}

bool is_active_and_unexpired(const Json& object, std::chrono::sys_seconds now) {
  const auto expiry = expiry_of(object);
  return !is_inactive(object) && (!expiry || *expiry > now);
}

Changes plan_admin_api(const DeclaredObjects& declared, const Grants& grants,
                       const AdminState& state, std::chrono::sys_seconds now) {
  return AdminPlanner(declared, state, now).plan(grants);
}

}  // namespace tempo_admission::provision
