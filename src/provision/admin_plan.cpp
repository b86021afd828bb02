// A token's value exists only in one answer, so its name is noted in the Secret before it is
// created. A later run that finds a noted token without its value first marks it as abandoned in
// the Secret. That write makes the store of a slower run fail, and only then is the token
// deactivated: nobody can hold it.
// A token's name says for which namespace it was issued. A Secret in a new namespace gets a further
// token, because the old Secret cannot be read.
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
// A suffix is this mark, a hash of the Secret's namespace, and random digits. Earlier releases
// wrote only random digits.
constexpr std::string_view place_mark = "00";

std::string place_digits(const std::string& namespace_name) {
  constexpr std::size_t digits = suffix_digits - place_mark.size() - (2 * token_random_bytes);
  return std::string(place_mark) + crypto::sha256_hex(namespace_name).substr(0, digits);
}

// The part of a token's name that says for which declaration it was issued.
std::string owner_mark(const std::string& owner) {
  return owner.empty() ? "_" : '_' + crypto::sha256_hex(owner).substr(0, owner_digits) + '_';
}

// "Never" may read back as no field, as null or as a zero time.
std::optional<std::chrono::sys_seconds> expiry_of(const Json& token) {
  const auto time = parse_rfc3339(text_in(token, "expiration"));
  return time > std::chrono::sys_seconds() ? time : std::nullopt;
}

bool is_inactive(const Json& object) {
  return text_in(object, "status") == "inactive";
}

auto comparable_realms(const Json& policy) {
  std::set<std::tuple<std::string, std::string, std::set<std::string>>> realms;
  for (const Json& realm : member(policy, "realms")) {
    std::set<std::string> selectors;
    for (const Json& each : member(realm, "label_policies"))
      selectors.insert(text_in(each, "selector"));
    realms.emplace(text_in(realm, "tenant"), text_in(realm, "cluster"), selectors);
  }
  return realms;
}

std::set<Json> scopes_of(const Json& policy) {
  const Json& scopes = member(policy, "scopes");
  return {scopes.begin(), scopes.end()};
}

// The server may sort lists, leave out empty fields and write a time in another zone.
bool agree_on(const std::string& field, const Json& wanted, const Json& found) {
  const Json& ours = member(wanted, field.c_str());
  const Json& theirs = member(found, field.c_str());
  if (field == "expiration") return expiry_of(wanted) == expiry_of(found);
  if (field == "realms") return comparable_realms(wanted) == comparable_realms(found);
  if (field == "scopes") return scopes_of(wanted) == scopes_of(found);
  if (field == "status" && theirs.is_null()) return ours == "active";
  return ours == theirs;
}

// True if nobody can do more after the field of `found` is set as in `wanted`.
bool adds_no_access(const std::string& field, const Json& wanted, const Json& found) {
  constexpr auto never = std::chrono::sys_seconds::max();
  if (field == "expiration")
    return expiry_of(wanted).value_or(never) <= expiry_of(found).value_or(never);
  if (field == "realms")
    return std::ranges::includes(comparable_realms(found), comparable_realms(wanted));
  if (field == "scopes") return std::ranges::includes(scopes_of(found), scopes_of(wanted));
  return field == "display_name" || (field == "status" && is_inactive(wanted));
}

// True if both name tenants, and none of `found` is among those of `wanted`.
bool has_only_other_tenants(const DeclaredObjects::AccessPolicy& wanted, const Json& found) {
  const Json& realms = member(found, "realms");
  const auto is_kept = [&](const Json& realm) {
    const std::string tenant = text_in(realm, "tenant");
    return std::ranges::any_of(wanted.realms, [&](const DeclaredObjects::Realm& one) {
      return one.tenant == tenant || one.tenant == "*" || tenant == "*";
    });
  };
  return !wanted.realms.empty() && !realms.empty() &&
         std::none_of(realms.begin(), realms.end(), is_kept);
}

// A field that is not declared is not ours.
Json without_empty(Json fields) {
  for (auto field = fields.begin(); field != fields.end();)
    field = *field == "" ? fields.erase(field) : std::next(field);
  return fields;
}

template <class Declared>
Json common_fields(const Declared& object) {
  return without_empty({{"display_name", object.display_name},
                        {"status", object.is_active ? "active" : "inactive"}});
}

// A token's status is missing here, because no update may make a token active.
Json token_fields(const DeclaredObjects::Token& token) {
  return without_empty({{"display_name", token.display_name},
                        {"access_policy", token.access_policy},
                        {"expiration", token.expiration}});
}

class AdminPlanner {
 public:
  AdminPlanner(const DeclaredObjects& declared, const AdminState& state,
               std::chrono::sys_seconds now)
      : declared_(declared), state_(state), now_(now) {}

  Changes plan(const Grants& grants) && {
    for (const auto& grant : grants) note_in_use(grant.first);
    for (const auto& grant : grants) end_tokens_of_other_tenants(grant.first);
    for (const auto& [name, tenant] : declared_.tenants) plan_tenant(name, tenant);
    for (const auto& [name, policy] : declared_.access_policies) plan_policy(name, policy);
    for (const auto& [name, grant] : grants) plan_token(name, grant);
    report_undeclared(tenant_kind, state_.tenants, declared_.tenants);
    report_undeclared(policy_kind, state_.access_policies, declared_.access_policies);
    report_undeclared(token_kind, state_.tokens, accounted_tokens_);
    plan_.has_undeclared_own_token =
        std::ranges::any_of(plan_.undeclared, [&](const Resource& found) {
          return found.kind == token_kind.name &&
                 found.name.find(owner_mark(state_.owner)) != std::string::npos;
        });
    return std::move(plan_);
  }

 private:
  // The policy may forbid a declaration for naming what belongs to others. What our own tokens use
  // is ours.
  void note_in_use(const std::string& name) {
    const std::string ours = token_prefix(name, state_.owner);
    for (auto each = state_.tokens.lower_bound(ours);
         each != state_.tokens.end() && is_issued_with(ours, each->first); ++each) {
      in_use_.insert(Resource{token_kind.name, each->first}.text());
      const auto policy = state_.access_policies.find(text_in(each->second, "access_policy"));
      if (policy == state_.access_policies.end()) continue;
      in_use_.insert(Resource{policy_kind.name, policy->first}.text());
      for (const Json& realm : member(policy->second, "realms"))
        in_use_.insert(Resource{tenant_kind.name, text_in(realm, "tenant")}.text());
    }
  }

  // A value opens only tenants that it was made for. Its access policy shows which those are, so
  // that policy changes only after the token has ended.
  void end_tokens_of_other_tenants(const std::string& name) {
    const auto& meant =
        declared_or_default(declared_.access_policies, declared_.tokens.at(name).access_policy);
    for (const std::string& each : own_tokens_of(name)) {
      const std::string policy = text_in(state_.tokens.at(each), "access_policy");
      const auto found = state_.access_policies.find(policy);
      if (found == state_.access_policies.end() || !has_only_other_tenants(meant, found->second))
        continue;
      deactivate(each, "it was made for other tenants");
      ended_.insert(each);
      ending_[Resource{policy_kind.name, policy}.text()] =
          ending_[Resource{token_kind.name, name}.text()] = Resource{token_kind.name, each}.text();
    }
  }

  // The token that must end before this subject changes; empty if there is none.
  [[nodiscard]] std::string ending_before(const Resource& subject) const {
    const auto found = ending_.find(subject.text());
    return found == ending_.end() ? "" : found->second;
  }

  void plan_tenant(const std::string& name, const DeclaredObjects::Tenant& tenant) {
    Json fields = common_fields(tenant);
    if (!tenant.cluster.empty()) fields["cluster"] = tenant.cluster;
    if (state_.tenants.contains(name))
      return update(tenant_kind, name, fields, state_.tenants.at(name));
    fields["cluster"] = cluster_of(name);
    if (cluster_of(name).empty()) return report_no_cluster({tenant_kind.name, name});
    create(tenant_kind, name, std::move(fields), {});
  }

  void plan_policy(const std::string& name, const DeclaredObjects::AccessPolicy& policy) {
    const auto found = state_.access_policies.find(name);
    const bool exists = found != state_.access_policies.end();
    if (!policy.is_active) {
      if (exists) update(policy_kind, name, common_fields(policy), found->second);
      return;
    }
    Json fields = common_fields(policy);
    fields["scopes"] = policy.scopes;
    std::string missing = ending_before({policy_kind.name, name});
    for (const auto& realm : policy.realms) {
      fields["realms"].push_back(realm_fields(realm));
      if (fields["realms"].back()["cluster"] == "")
        return report_no_cluster({policy_kind.name, name});
      if (realm.tenant != "*" && !state_.tenants.contains(realm.tenant))
        missing = "tenant " + realm.tenant;
    }
    if (exists) return update(policy_kind, name, fields, found->second, missing);
    create(policy_kind, name, std::move(fields), missing);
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
    return found == state_.tenants.end() ? state_.only_cluster : text_in(found->second, "cluster");
  }

  void plan_token(const std::string& name, const Grant& grant) {
    std::set<std::string> valid = own_tokens_of(name);
    std::erase_if(valid, [&](const std::string& each) { return ended_.contains(each); });
    const auto& secret = state_.secrets.at(name);
    if (!grant.ended.empty()) {
      for (const std::string& each : valid) deactivate(each, grant.ended);
      // The Secret may name a token that the list leaves out.
      if (!secret && secret.error().retry != Retry::never)
        plan_.problems.push_back(tolerable(secret.error()));
      return;
    }
    if (!secret) {
      accounted_tokens_.merge(valid);
      return plan_.problems.push_back(tolerable(secret.error()));
    }
    const bool abandons = valid.erase(secret->abandoned_token) > 0;
    if (abandons) deactivate(secret->abandoned_token, "its value was never stored");
    keep_moved(name, *secret, valid);
    if (valid.contains(secret->stored_token)) return keep(name, grant, *secret);
    accounted_tokens_.insert(valid.begin(), valid.end());
    valid.erase(secret->pending_token);
    if (!valid.empty()) return plan_.problems.push_back(value_unknown(name, *secret, valid));
    if (report_namesake(name)) return;
    // The Secret has room for one abandoned name, so the last one is deactivated first.
    if (grant.is_usable())
      issue(name, grant, *secret,
            abandons ? "token " + secret->abandoned_token : ending_before({token_kind.name, name}));
  }

  // Removes from `valid` the tokens that were issued for other namespaces. They follow the
  // declaration until the token is revoked, unless their names have no owner.
  void keep_moved(const std::string& name, const Secret& secret, std::set<std::string>& valid) {
    for (const std::string& each : std::set(valid)) {
      const bool is_noted = each == secret.stored_token || each == secret.pending_token;
      if (is_noted || each == name || is_issued_for(secret.namespace_name, each)) continue;
      valid.erase(each);
      if (is_issued_with(token_prefix(name, state_.owner), each)) update_token(name, each);
    }
  }

  [[nodiscard]] bool is_issued_for(const std::string& namespace_name,
                                   std::string_view token) const {
    const std::string_view suffix = token.substr(token.size() - suffix_digits);
    return suffix.starts_with(place_mark) ? suffix.starts_with(place_digits(namespace_name))
                                          : namespace_name == state_.own_namespace;
  }

  // The names that this program issues have a suffix. Those of Grafana's provisioner have none.
  static Problem value_unknown(const std::string& name, const Secret& secret,
                               const std::set<std::string>& valid) {
    Problem problem = token_without_secret(name, secret);
    if (valid.contains(name))
      problem.hint =
          "another tool made it; declare a token of another name, move the clients to that one, "
          "and only then set this one to inactive";
    return problem;
  }

  bool report_namesake(const std::string& name) {
    if (!state_.tokens.contains(name) || !works(state_.tokens.at(name))) return false;
    accounted_tokens_.insert(name);
    plan_.problems.push_back(tolerable({{token_kind.name, name},
                                        "it exists, but with another access policy",
                                        "rename the declared token"}));
    return true;
  }

  // Returns the admin API's names of the working tokens that stand for the declared one. A name
  // without an owner may be another declaration's, so our Secret or access policy must vouch for
  // it.
  std::set<std::string> own_tokens_of(const std::string& name) const {
    const Secret secret = state_.secrets.at(name).value_or(Secret{});
    const std::set noted = {secret.stored_token, secret.pending_token, secret.abandoned_token};
    const std::string& policy = declared_.tokens.at(name).access_policy;
    const std::string ours = token_prefix(name, state_.owner);
    const std::string anybodys = token_prefix(name, {});
    const auto is_ours = [&](const std::string& found, const Json& token) {
      if (is_issued_with(ours, found)) return true;
      if (found != name && !is_issued_with(anybodys, found)) return false;
      return noted.contains(found) ||
             (!policy.empty() && text_in(token, "access_policy") == policy);
    };
    std::set<std::string> own;
    for (const std::string& prefix : {name, ours, anybodys})
      for (auto each = state_.tokens.lower_bound(prefix);
           each != state_.tokens.end() && each->first.starts_with(prefix); ++each)
        if (is_ours(each->first, each->second) && works(each->second)) own.insert(each->first);
    return own;
  }

  bool works(const Json& object) const {
    const auto expiry = expiry_of(object);
    return !is_inactive(object) && (!expiry || *expiry > now_);
  }

  void update_token(const std::string& name, const std::string& issued) {
    accounted_tokens_.insert(issued);
    const auto& token = declared_.tokens.at(name);
    Json fields = token_fields(token);
    fields.emplace("expiration", nullptr);
    update(token_kind, issued, fields, state_.tokens.at(issued), unsettled_policy(token));
  }

  void keep(const std::string& name, const Grant& grant, Secret secret) {
    update_token(name, secret.stored_token);
    const std::string user = joined(grant.tenants, "|");
    if (!grant.is_usable() || std::exchange(secret.username, user) == user) return;
    const Resource stored{token_kind.name, secret.stored_token};
    plan_.steps.emplace_back(update_of(secret, "username")).waits_for =
        unsettled_.contains(stored.text()) ? stored.text()
                                           : unsettled_policy(declared_.tokens.at(name));
  }

  void issue(const std::string& name, const Grant& grant, Secret secret, std::string waits_for) {
    const bool is_new = secret.password.empty() || !secret.pending_token.empty();
    if (!is_new && !state_.tokens.contains(secret.stored_token))
      return plan_.problems.push_back(
          tolerable({{token_kind.name, name},
                     "the admin API does not show the token in " + secret.subject().text(),
                     "check --admin-url; if the token is gone, delete the Secret to get a new one",
                     Retry::until_deadline}));
    if (state_.tokens.contains(secret.pending_token))
      secret.abandoned_token = std::exchange(secret.pending_token, {});
    secret.username = joined(grant.tenants, "|");
    const auto& token = declared_.tokens.at(name);
    Json fields = token_fields(token);
    fields.emplace("display_name", name);
    if (waits_for.empty()) waits_for = unsettled_policy(token);
    const std::string prefix =
        token_prefix(name, state_.owner) + place_digits(secret.namespace_name);
    plan_.steps.push_back({{{"issue", {token_kind.name, name}, secret.subject().text()}},
                           IssueToken{secret, prefix, std::move(fields)},
                           std::move(waits_for)});
  }

  // Until its access policy is as declared, a new token might be able to do more than it should.
  std::string unsettled_policy(const DeclaredObjects::Token& token) const {
    const std::string policy = Resource{policy_kind.name, token.access_policy}.text();
    return unsettled_.contains(policy) ? policy : "";
  }

  void deactivate(const std::string& token, const std::string& why) {
    accounted_tokens_.insert(token);
    add({"deactivate", {token_kind.name, token}, why},
        UpdateObject{token_kind, token, {{"status", "inactive"}}}, {});
  }

  void create(AdminKind kind, const std::string& name, Json fields, const std::string& waits_for) {
    fields["name"] = name;
    fields.emplace("display_name", name);
    add({"create", {kind.name, name}}, CreateObject{kind, std::move(fields)}, waits_for);
  }

  void update(AdminKind kind, const std::string& name, const Json& wanted, const Json& found,
              const std::string& waits_for = {}) {
    Json fields;
    std::vector<std::string> names;
    for (const auto& [field, value] : wanted.items()) {
      if (agree_on(field, wanted, found)) continue;
      fields[field] = value;
      names.push_back(field);
    }
    if (names.empty()) return;
    const char* const verb = is_inactive(fields) ? "deactivate" : "update";
    add({verb, {kind.name, name}, joined(names)}, UpdateObject{kind, name, std::move(fields)},
        waits_for);
    plan_.steps.back().grants_nothing = in_use_.contains(Resource{kind.name, name}.text()) &&
                                        std::ranges::all_of(names, [&](const auto& field) {
                                          return adds_no_access(field, wanted, found);
                                        });
  }

  void add(const Action& action, Write write, const std::string& waits_for) {
    unsettled_.insert(action.subject.text());
    plan_.steps.push_back({{action}, std::move(write), waits_for});
  }

  void report_no_cluster(const Resource& subject) {
    unsettled_.insert(subject.text());
    plan_.problems.push_back({subject,
                              "it names no cluster, and the admin API does not have exactly one",
                              "set cluster in the declaration"});
  }

  // Names that start with two underscores are built in.
  template <class Names>
  void report_undeclared(AdminKind kind, const AdminObjects& objects, const Names& known) {
    for (const auto& [name, object] : objects)
      if (!known.contains(name) && !name.starts_with("__") && works(object))
        plan_.undeclared.push_back({kind.name, shown_name(name)});
  }

  const DeclaredObjects& declared_;
  const AdminState& state_;
  std::chrono::sys_seconds now_;
  std::set<std::string> unsettled_;  // the subjects that are not yet as declared
  std::set<std::string> in_use_;     // our tokens, and their access policies and tenants
  std::set<std::string> accounted_tokens_;
  std::set<std::string> ended_;                // tokens that were made for other tenants
  std::map<std::string, std::string> ending_;  // by subject, one of those that it waits for
  Changes plan_;
};

}  // namespace

// A declared name has no underscore, so no name is issued with two prefixes.
std::string token_prefix(const std::string& declared_name, const std::string& owner) {
  const std::string mark = owner_mark(owner);
  return crypto::shortened(declared_name, max_admin_name - mark.size() - suffix_digits) + mark;
}

bool is_issued_with(const std::string& prefix, const std::string& name) {
  return name.starts_with(prefix) && name.size() == prefix.size() + suffix_digits &&
         name.find_first_not_of("0123456789abcdef", prefix.size()) == name.npos;
}

Changes plan_admin_api(const DeclaredObjects& declared, const Grants& grants,
                       const AdminState& state, std::chrono::sys_seconds now) {
  return AdminPlanner(declared, state, now).plan(grants);
}

}  // namespace tempo_admission::provision
